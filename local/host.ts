import { accessSync, constants, existsSync, readFileSync, statSync } from "node:fs";
import { delimiter, join } from "node:path";
import { parseEnv } from "node:util";
import { isReleaseBefore } from "../kafka/versions.ts";
import type { DebianPackages } from "./debianPackages.ts";
import { runHostCommand } from "./run.ts";
import { MIN_GO_VERSION } from "./versions.ts";

/** The properties of a machine that determine whether the embedded cluster can run on it. */
export interface HostFacts {
  /** The value of `process.platform`. */
  platform: string;
  /** The value of `process.arch`. */
  arch: string;
  /** The effective user id, or -1 on systems without user ids. */
  uid: number;
  /** The `ID` and `VERSION_ID` from /etc/os-release, such as `debian 12`. */
  distribution: string;
  /** The version of the `go` on PATH, such as `1.27.5`, or undefined if Go is not installed. */
  go: string | undefined;
}

export async function readHostFacts(): Promise<HostFacts> {
  const release = parseEnv(existsSync("/etc/os-release") ? readFileSync("/etc/os-release", "utf8") : "");
  return {
    platform: process.platform,
    arch: process.arch,
    uid: process.geteuid?.() ?? -1,
    distribution: `${release["ID"] ?? "unknown"} ${release["VERSION_ID"] ?? ""}`.trim(),
    go: await readGoVersion(),
  };
}

/** Returns the version of the `go` on PATH, such as `1.27.5`, or undefined if Go is not installed. */
export async function readGoVersion(): Promise<string | undefined> {
  if (findExecutable("go") === undefined) return undefined;
  return /go(\d+\.\d+(\.\d+)?)/.exec(await runHostCommand("go", ["env", "GOVERSION"]))?.[1];
}

/** Returns the reason why this Go version cannot build the tools, or undefined if it can. */
export function goVersionProblem(go: string | undefined): string | undefined {
  const remedy = `Install Go ${MIN_GO_VERSION} or later (https://go.dev/dl) and put its bin folder on PATH.`;
  if (go === undefined) return `There is no \`go\` on PATH. ${remedy}`;
  if (!isReleaseBefore(go, MIN_GO_VERSION)) return undefined;
  return `The \`go\` on PATH is ${go}. ${remedy}`;
}

/**
 * Returns a message that lists why the embedded cluster cannot run on this machine, with remedies and alternatives.
 * Returns undefined if it can run.
 */
export function unsupportedHostMessage(facts: HostFacts): string | undefined {
  const problems = [
    facts.platform === "linux" ? undefined : `This is ${facts.platform}, not Linux.`,
    facts.platform !== "linux" || facts.distribution === "debian 12"
      ? undefined
      : `This is ${facts.distribution}, not Debian 12, whose containerd, runc, etcd and nftables packages are required.`,
    facts.arch === "x64" ? undefined : `The processor is ${facts.arch}, not x64.`,
    facts.platform !== "linux" || facts.uid === 0
      ? undefined
      : `Creating networks and mounts requires root, but this is user id ${facts.uid}. Run the command with sudo -E.`,
    goVersionProblem(facts.go),
  ].filter((problem) => problem !== undefined);
  if (problems.length === 0) return undefined;
  return [
    "The local cluster cannot run directly on this machine:",
    ...problems.map((problem) => `  - ${problem}`),
    "You can use any other Kubernetes cluster instead (kind, k3d, minikube or a cloud provider's). Install the Pulumi CLI",
    "(https://www.pulumi.com/docs/install), and deploy with that cluster's kubeconfig.",
  ].join("\n");
}

/** The file extension of executables on this platform. */
export const EXECUTABLE_SUFFIX = process.platform === "win32" ? ".exe" : "";

/** Returns the path of an executable in the folders of a PATH, or undefined if none of them contains it. */
export function findExecutable(name: string, path = process.env["PATH"] ?? ""): string | undefined {
  return path
    .split(delimiter)
    .filter((folder) => folder !== "")
    .map((folder) => join(folder, name + EXECUTABLE_SUFFIX))
    .find(isExecutable);
}

/**
 * Returns whether the path is an executable file. The file type is checked because folders also have the execute
 * permission.
 */
export function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return statSync(file).isFile();
  } catch {
    return false;
  }
}

/** The packages that the running cluster needs, in addition to those in cluster/daemons.ts. */
export const CLUSTER_DEBIAN_PACKAGES: DebianPackages = {
  // Docker's package installs runc in /usr/bin instead of /usr/sbin.
  runc: findExecutable("runc", "/usr/sbin:/usr/bin") ?? "/usr/sbin/runc",
  "containernetworking-plugins": "/usr/lib/cni/ptp",
  nftables: "/usr/sbin/nft",
  iproute2: "/usr/sbin/ip",
  openssl: "/usr/bin/openssl",
};

/** The packages that are only needed to build images. */
export const IMAGE_BUILD_PACKAGES: DebianPackages = {
  mmdebstrap: "/usr/bin/mmdebstrap",
  maven: "/usr/bin/mvn",
  // The images get a copy of this trust store. Maven does not bring it along if Java comes from another vendor.
  "ca-certificates-java": "/etc/ssl/certs/java/cacerts",
};
