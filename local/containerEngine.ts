/** Asks Docker or Podman whether it is running, and how much CPU and memory its containers can use. */
import { messageFromThrownValue } from "./errors.ts";
import { findExecutable } from "./host.ts";
import { runHostCommand } from "./run.ts";

export const CONTAINER_ENGINES = ["docker", "podman"] as const;
export type ContainerEngine = (typeof CONTAINER_ENGINES)[number];
export const ENGINE_TITLES: Readonly<Record<ContainerEngine, string>> = { docker: "Docker", podman: "Podman" };

/** The machine that runs the containers. On macOS and Windows it is a virtual machine that is smaller than the host. */
export interface EngineMachine {
  readonly cpus: number;
  /** The total memory in bytes. */
  readonly memory: number;
  /** The processor architecture as Kubernetes spells it, such as `amd64` or `arm64`. */
  readonly arch: string;
}

/** Either the machine of a running engine, or a sentence that explains why the engine is unusable and what to do. */
export type EngineStatus = RunningEngine | { readonly problem: string };

interface RunningEngine {
  readonly machine: EngineMachine;
  /** Whether the command `docker` runs Podman. */
  readonly isAlias: boolean;
}

/** Docker's fields are capitalized. Podman's are under `host`, also when Podman is installed under the name `docker`. */
interface EngineInfo {
  readonly NCPU?: number;
  readonly MemTotal?: number;
  readonly Architecture?: string;
  readonly ServerErrors?: readonly string[];
  readonly host?: { readonly cpus?: number; readonly memTotal?: number; readonly arch?: string };
}

/** The client of a container engine can hang while the engine is starting or paused. */
const INFO_TIMEOUT_MS = 20_000;
const KERNEL_ARCHITECTURES: Readonly<Record<string, string>> = { x86_64: "amd64", aarch64: "arm64" };

const START_REMEDIES: Readonly<Record<ContainerEngine, string>> = {
  docker: "Start Docker (open Docker Desktop, or run `sudo systemctl start docker`), and try again.",
  podman: "Start Podman (on macOS and Windows, run `podman machine start`), and try again.",
};
const PERMISSION_REMEDY =
  "Your user is not allowed to use Docker. Run `sudo usermod -aG docker $USER`, log in again, and try again.";

export async function readEngineStatus(engine: ContainerEngine): Promise<EngineStatus> {
  if (findExecutable(engine) === undefined) {
    return { problem: `\`${engine}\` is not on PATH. Install ${ENGINE_TITLES[engine]}, and try again.` };
  }
  try {
    const info = await runHostCommand(engine, ["info", "--format", "{{json .}}"], { timeoutMs: INFO_TIMEOUT_MS });
    return parseEngineInfo(engine, info);
  } catch (error) {
    const message = messageFromThrownValue(error);
    const cause = message.endsWith("(SIGTERM).")
      ? `no response within ${INFO_TIMEOUT_MS / 1000} s`
      : message.trim().split("\n").at(-1);
    const isDenied = engine === "docker" && /permission denied/i.test(message);
    return { problem: `\`${engine} info\` failed: ${cause}\n${isDenied ? PERMISSION_REMEDY : START_REMEDIES[engine]}` };
  }
}

function parseEngineInfo(engine: ContainerEngine, text: string): RunningEngine {
  const { NCPU, MemTotal, Architecture, ServerErrors = [], host } = JSON.parse(text) as EngineInfo;
  // With `--format`, Docker exits with 0 after some errors and lists them in the output.
  if (ServerErrors.length > 0) throw new Error(ServerErrors.join(" "));
  const [cpus, memory, arch = ""] = [host?.cpus ?? NCPU, host?.memTotal ?? MemTotal, host?.arch ?? Architecture];
  if (!cpus || !memory) throw new Error("its output contains no CPU count or memory size");
  return {
    machine: { cpus, memory, arch: KERNEL_ARCHITECTURES[arch] ?? arch },
    isAlias: engine === "docker" && host !== undefined,
  };
}
