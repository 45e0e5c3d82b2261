/**
 * Provides containerd and etcd. Their Debian packages are unpacked into the cache, because installing them would enable
 * system services that start at every boot. A program that is already installed, such as Docker's containerd, is used
 * instead.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { ProgressCallback } from "../cache.ts";
import { unpackDebianPackage, unpackedPackageFolder } from "../debianPackages.ts";

const PACKAGE_BY_PROGRAM = { containerd: "containerd", ctr: "containerd", etcd: "etcd-server" } as const;
type DaemonProgram = keyof typeof PACKAGE_BY_PROGRAM;

/** Returns the path of the installed program or, if there is none, of the unpacked program. */
export function daemonPath(cache: string, program: DaemonProgram): string {
  const installed = join("/usr/bin", program);
  return existsSync(installed) ? installed : join(unpackedPackageFolder(cache, PACKAGE_BY_PROGRAM[program]), installed);
}

/** Unpacks the packages of the programs that are missing. */
export async function ensureDaemons(cache: string, progress: ProgressCallback): Promise<void> {
  for (const [program, name] of Object.entries(PACKAGE_BY_PROGRAM)) {
    if (existsSync(daemonPath(cache, program as DaemonProgram))) continue;
    progress(`unpacking the Debian package ${name}`);
    await unpackDebianPackage(cache, name);
  }
}
