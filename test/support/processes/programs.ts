/** Runs third-party programs on this machine against the cluster, with the cluster's DNS as their only name server. */
import { execFile } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, mkdtempSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import { cacheFolder } from "../../../local/cache.ts";
import { type DebianPackages, installDebianPackages } from "../../../local/debianPackages.ts";
import { findExecutable } from "../../../local/host.ts";
import { EMBEDDED_NETWORK } from "../../../local/layout.ts";

const run = promisify(execFile);

/** Installs Debian packages that a test needs and the machine does not have. */
export const ensureDebianPackages = (packages: DebianPackages): Promise<void> =>
  installDebianPackages(packages, join(cacheFolder(), "test-packages.log"), (line) => {
    console.log(`      ${line}`);
  });

export const PYTHON = findExecutable("python3") ?? "python3";

export const CONFLUENT_KAFKA = "confluent-kafka==2.16.2";

/** Installs librdkafka's Python client into the cache, and returns the folder for PYTHONPATH. */
export const installConfluentKafka = (): Promise<string> => installPythonPackages(CONFLUENT_KAFKA, [CONFLUENT_KAFKA]);

/** Returns a folder in the cache for packages. Compiled packages work only with one minor version of Python. */
export async function findPythonCache(name: string): Promise<string> {
  const { stdout } = await run(PYTHON, ["-c", "import sys; print(sys.implementation.cache_tag)"]);
  return join(cacheFolder(), "test-python", `${name}-${stdout.trim()}`);
}

/** Installs the packages of a requirements file, which must pin all their dependencies, and returns the folder for PYTHONPATH. */
export function pythonRequirements(file: string): Promise<string> {
  const digest = createHash("sha256").update(readFileSync(file)).digest("hex").slice(0, 8);
  return installPythonPackages(`${basename(file, ".txt")}-${digest}`, ["--requirement", file]);
}

async function installPythonPackages(name: string, packages: readonly string[]): Promise<string> {
  const folder = await findPythonCache(name);
  if (existsSync(folder)) return folder;
  const half = `${folder}.${process.pid}`;
  await run(PYTHON, ["-m", "pip", "install", "--quiet", "--no-deps", "--target", half, ...packages]);
  renameSync(half, folder);
  return folder;
}

/** Writes a resolv.conf for the cluster's name server to a folder, and returns the arguments of `unshare` that use it. */
export function unshareArguments(folder: string, command: readonly string[]): string[] {
  const resolv = join(folder, "resolv.conf");
  writeFileSync(resolv, `nameserver ${EMBEDDED_NETWORK.node}\n`);
  return ["--mount", "sh", "-c", 'mount --bind "$0" /etc/resolv.conf && exec "$@"', resolv, ...command];
}

/**
 * Runs a program with a private resolv.conf that points to the cluster's name server. If the program times out, which
 * can happen on a busy machine, it is run once more.
 * @returns the program's standard output
 * @throws an error that contains the program's standard error if the program fails
 */
export async function withClusterNames(
  command: string,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<string> {
  const folder = mkdtempSync(join(tmpdir(), "names-"));
  const once = async () => {
    const { stdout } = await run("unshare", unshareArguments(folder, [command, ...args]), {
      timeout: 120_000,
      env: { ...process.env, ...env },
    });
    return stdout;
  };
  try {
    return await once().catch((error: unknown) => {
      if ((error as { killed?: boolean }).killed) return once();
      throw error;
    });
  } finally {
    rmSync(folder, { recursive: true });
  }
}
