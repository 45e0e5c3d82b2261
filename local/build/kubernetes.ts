/**
 * Provides the programs of Kubernetes. Downloading conda-forge's build takes seconds, whereas compiling them takes ten
 * minutes, so they are compiled only if the download is not possible.
 */
import { existsSync, realpathSync, renameSync, rmSync } from "node:fs";
import { join } from "node:path";
import { buildFolderOnce, cacheKey, type ProgressCallback } from "../cache.ts";
import { LocalSetupError, messageFromThrownValue } from "../errors.ts";
import { findExecutable } from "../host.ts";
import { runHostCommand } from "../run.ts";
import { EMBEDDED_VERSIONS } from "../versions.ts";
import { sha256 } from "./archive.ts";
import { buildGoBinaries, goBinariesFolder } from "./go.ts";

/** One build of Kubernetes on conda-forge. */
export interface PrebuiltKubernetes {
  readonly version: string;
  /** The build string of the conda packages. */
  readonly build: string;
  /** The SHA-256 of each program. The programs run as root, so no other file is accepted. */
  readonly digests: Readonly<Record<string, string>>;
}

export const PREBUILT_KUBERNETES: PrebuiltKubernetes = {
  version: EMBEDDED_VERSIONS.prebuiltKubernetes,
  build: "h6950dcc_0",
  digests: {
    "kube-apiserver": "05062aeefc3ba1cd7cf8cbd5c8a69f03655f3b034c35a61f3e2fddc20993e5bb",
    "kube-controller-manager": "ad5d27036dbfc02ba7b512ff7e3b924e38702a2366ca0dc2628de195ef8d77d9",
    "kube-scheduler": "2a1ceda5d5bb23ff2c63c7a0fbd955bb5d4efa7446a0bf7170fbd07db63d86fa",
    "kube-proxy": "0ce1b5dd2ecfbd9f83086f74545a3d4289d636254c23969f3ca88b5b7fe48558",
    kubelet: "2ad870ad8534b0060053fae12b24bd7983ca093ab445e1f8effb52b5cf0690d7",
    kubectl: "2b517868691cbf8eb1d628969c6233f8d82ea30397e9ccac92d5cf680e8ea83a",
  },
};

/** The tools that can download from conda-forge, fastest first. They follow the user's mirror and proxy settings. */
const CONDA_TOOLS = ["micromamba", "mamba", "conda"];

/** An unresponsive channel must not block the fallback of building from source. */
const DOWNLOAD_TIMEOUT_MS = 600_000;

/** The programs that are compiled together if they are not downloaded. */
type ProgramSet = "kubernetes" | "kubectl";

/** Returns the conda tool to use, or undefined if there is none or the pinned build does not run on this machine. */
export const findCondaTool = (): string | undefined =>
  process.platform === "linux" && process.arch === "x64"
    ? CONDA_TOOLS.find((name) => findExecutable(name) !== undefined)
    : undefined;

const downloadFolder = (cache: string, { version, digests }: PrebuiltKubernetes): string =>
  join(cache, "tools", cacheKey("kubernetes", version, digests));

/**
 * Returns the folder of the programs. Programs that were compiled earlier take precedence, so that a later download
 * does not restart a running cluster.
 */
export function kubernetesFolder(cache: string, set: ProgramSet, prebuilt = PREBUILT_KUBERNETES): string {
  const compiled = goBinariesFolder(cache, set);
  return existsSync(compiled) ? compiled : downloadFolder(cache, prebuilt);
}

/** Downloads or compiles the programs, unless they are cached. The caller must hold the cache's lock. */
export async function ensureKubernetes(
  cache: string,
  set: ProgramSet,
  progress: ProgressCallback,
  { prebuilt = PREBUILT_KUBERNETES, signal }: { prebuilt?: PrebuiltKubernetes; signal?: AbortSignal } = {},
): Promise<void> {
  if (existsSync(kubernetesFolder(cache, set, prebuilt))) return;
  const tool = findCondaTool();
  if (tool !== undefined) {
    progress(`downloading Kubernetes ${prebuilt.version} from conda-forge with ${tool}`);
    try {
      await buildFolderOnce(downloadFolder(cache, prebuilt), (folder) => download(tool, prebuilt, folder));
      return;
    } catch (error) {
      progress(`building Kubernetes from source, because the download failed: ${messageFromThrownValue(error)}`);
    }
  }
  await buildGoBinaries(cache, set, progress, signal);
}

function download(tool: string, { version, build, digests }: PrebuiltKubernetes, folder: string): Promise<void> {
  const packages = ["server", "node", "client"].map((name) => `kubernetes-${name}=${version}=${build}`);
  return downloadCondaPrograms(tool, packages, digests, folder);
}

/** Downloads packages from conda-forge, and moves the programs that `digests` lists into the folder. */
export async function downloadCondaPrograms(
  tool: string,
  packages: readonly string[],
  digests: Readonly<Record<string, string>>,
  folder: string,
): Promise<void> {
  const root = join(folder, "conda");
  const prefix = join(root, "env");
  // The kubelet needs only glibc and the other programs are static, so no dependencies are installed.
  const flags = [
    "--yes",
    "--quiet",
    "--no-deps",
    "--prefix",
    prefix,
    "--override-channels",
    "--channel",
    "conda-forge",
  ];
  await runHostCommand(tool, ["create", ...flags, ...packages], {
    // These variables keep the downloads and the temporary environment out of the user's conda installation.
    env: { ...process.env, CONDA_PKGS_DIRS: join(root, "pkgs"), CONDA_REGISTER_ENVS: "false" },
    timeoutMs: DOWNLOAD_TIMEOUT_MS,
  });
  for (const [name, expected] of Object.entries(digests)) {
    const program = realpathSync(join(prefix, "bin", name));
    const found = await sha256(program);
    if (found !== expected) throw new LocalSetupError(`${name} has the SHA-256 ${found}, expected ${expected}.`);
    renameSync(program, join(folder, name));
  }
  rmSync(root, { recursive: true });
}
