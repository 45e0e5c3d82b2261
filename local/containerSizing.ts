/** Checks that a stack fits the container engine's machine, before minutes are spent on a cluster or a deployment. */
import type { ProgressCallback } from "./cache.ts";
import { type ContainerEngine, ENGINE_TITLES, type EngineMachine } from "./containerEngine.ts";
import { LocalSetupError } from "./errors.ts";

/** The sum of the resource requests of some pods. */
export interface ResourceRequests {
  /** The CPU in cores. */
  readonly cpu: number;
  /** The memory in bytes. */
  readonly memory: number;
}

const GIB = 2 ** 30;
/** The API server and cert-manager request no memory, so they need some in addition to all requests. */
const HEADROOM_BYTES = GIB;

function resizeRemedy(engine: ContainerEngine, platform: NodeJS.Platform, cpus: number, gibibytes: number): string {
  const size = `at least ${cpus} CPUs and ${gibibytes} GiB`;
  // Both engines run in WSL by default, whose size neither of them can change.
  if (platform === "win32") return `Give WSL ${size} (in %USERPROFILE%\\.wslconfig, then run \`wsl --shutdown\`)`;
  if (engine === "docker") return `Give Docker ${size} (in Docker Desktop, under Settings > Resources)`;
  // On Linux, Podman runs containers without a virtual machine.
  if (platform === "linux") return `Use a machine with ${size}`;
  return `Run \`podman machine stop && podman machine set --cpus ${cpus} --memory ${gibibytes * 1024} && podman machine start\``;
}

/** The stack's pods could never be scheduled on the container engine's machine. */
export class MachineTooSmallError extends LocalSetupError {}

const formatSize = (cpu: number, memory: number): string =>
  `${Number(cpu.toFixed(2))} CPUs and ${(memory / GIB).toFixed(1)} GiB of memory`;

/**
 * Prints a warning if the stack only just fits.
 * @param system the requests of Kubernetes' own pods
 * @throws MachineTooSmallError if the requests exceed the machine
 */
export function assertStackFits(
  stack: ResourceRequests,
  system: ResourceRequests,
  { engine, machine }: { readonly engine: ContainerEngine; readonly machine: EngineMachine },
  progress: ProgressCallback,
  platform: NodeJS.Platform = process.platform,
): void {
  const [cpu, memory] = [stack.cpu + system.cpu, stack.memory + system.memory];
  if (cpu <= machine.cpus && memory + HEADROOM_BYTES <= machine.memory) return;
  const resize = resizeRemedy(
    engine,
    platform,
    Math.max(machine.cpus, Math.ceil(cpu)),
    Math.ceil(Math.max(machine.memory, memory + HEADROOM_BYTES) / GIB),
  );
  const message =
    `${ENGINE_TITLES[engine]} has ${formatSize(machine.cpus, machine.memory)}, and the stack and Kubernetes ` +
    `request ${formatSize(cpu, memory)}. ${resize}, or lower kafka.replicas or kafka.resources in the stack file.`;
  if (cpu > machine.cpus || memory > machine.memory)
    throw new MachineTooSmallError(`The stack does not fit. ${message}`);
  progress(`Memory is tight. ${message}`);
}
