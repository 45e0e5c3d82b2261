/**
 * Runs Kubernetes in containers with kind, k3d or minikube. Many machines have one of these tools, and they start a
 * cluster within minutes, without root, on any operating system.
 */

import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { totalmem } from "node:os";
import { join } from "node:path";
import { commandLine } from "../kafka/values/commandLine.ts";
import { localStateFolder, type ProgressCallback } from "./cache.ts";
import { assertClusterReady, assertOnlyLocalCluster, retryUntilDeadline, type WaitLimits } from "./containerApi.ts";
import {
  CONTAINER_ENGINES,
  type ContainerEngine,
  ENGINE_TITLES,
  type EngineMachine,
  type EngineStatus,
  readEngineStatus,
} from "./containerEngine.ts";
import { assertStackFits, type ResourceRequests } from "./containerSizing.ts";
import { LocalSetupError } from "./errors.ts";
import { findExecutable } from "./host.ts";
import { runHostCommand } from "./run.ts";

export const CONTAINER_TOOLS = ["kind", "k3d", "minikube"] as const;
export type ContainerTool = (typeof CONTAINER_TOOLS)[number];

/** The cluster has a fixed name, so that `down` never deletes another cluster. */
const CLUSTER_NAME = "kafka-platform";
const MIB = 2 ** 20;

interface ToolCommands {
  readonly engines: readonly ContainerEngine[];
  /** The requests of the pods that the tool's clusters run by default. */
  readonly systemRequests: ResourceRequests;
  /** The command with which a user deletes the cluster. */
  readonly deleteCommand: string;
  /** Returns whether the tool has a cluster with our name. */
  readonly exists: (engine: ContainerEngine) => Promise<boolean>;
  /** Creates the cluster. Both `create` and `resume` write the kubeconfig. */
  readonly create: (kubeconfig: string, engine: ContainerEngine, machine: EngineMachine) => Promise<unknown>;
  /** Starts the cluster if it is stopped, for example after a reboot. */
  readonly resume: (kubeconfig: string, engine: ContainerEngine) => Promise<unknown>;
  readonly remove: (kubeconfig: string, engine: ContainerEngine) => Promise<unknown>;
}

const listsOurCluster = (listed: string): boolean =>
  listed.split("\n").some((line) => line.split(/\s/)[0] === CLUSTER_NAME);

const kind = (engine: ContainerEngine, ...args: readonly string[]): Promise<string> =>
  runHostCommand("kind", [...args, "--name", CLUSTER_NAME], {
    env: { ...process.env, KIND_EXPERIMENTAL_PROVIDER: engine },
  });

/**
 * By default k3s evicts pods when less than 5% of the disk is free, and then reclaims another 10%. On a laptop's disk
 * that is tens of gigabytes. kind and minikube turn this eviction off.
 */
const K3D_EVICTION_FLAGS = [
  "eviction-hard=imagefs.available<1Gi,nodefs.available<1Gi",
  "eviction-minimum-reclaim=imagefs.available=500Mi,nodefs.available=500Mi",
].map((flag) => `--k3s-arg=--kubelet-arg=${flag}@server:*`);

const writeK3dConfig = async (kubeconfig: string): Promise<void> => {
  writeFileSync(kubeconfig, await runHostCommand("k3d", ["kubeconfig", "get", CLUSTER_NAME]), { mode: 0o600 });
};

const minikube = (kubeconfig: string, ...args: readonly string[]): Promise<string> =>
  runHostCommand("minikube", [...args, "--profile", CLUSTER_NAME], { env: { ...process.env, KUBECONFIG: kubeconfig } });
const startMinikube = (kubeconfig: string, engine: ContainerEngine, ...flags: readonly string[]): Promise<string> =>
  minikube(kubeconfig, "start", "--driver", engine, "--embed-certs", "--wait=all", ...flags);

/**
 * Lets minikube use the whole machine, as kind and k3d do. By default it limits its container to two CPUs and a quarter
 * of the host's memory. It rejects a size above the engine's or the host's memory.
 */
function minikubeSizeFlags({ cpus, memory }: EngineMachine): string[] {
  const reservedMib = 128;
  return ["--cpus", String(cpus), "--memory", `${Math.floor(Math.min(memory, totalmem()) / MIB) - reservedMib}mb`];
}

const TOOL_COMMANDS: Record<ContainerTool, ToolCommands> = {
  kind: {
    engines: ["docker", "podman"],
    systemRequests: { cpu: 0.95, memory: 290 * MIB },
    deleteCommand: `kind delete cluster --name ${CLUSTER_NAME}`,
    // `kind get clusters` fails with kind 0.32 and Podman 6.
    exists: async (engine) => (await kind(engine, "get", "nodes")).includes(`${CLUSTER_NAME}-`),
    create: (kubeconfig, engine) => kind(engine, "create", "cluster", "--kubeconfig", kubeconfig, "--wait", "5m"),
    resume: async (kubeconfig, engine) => {
      await runHostCommand(engine, ["start", `${CLUSTER_NAME}-control-plane`]);
      await kind(engine, "export", "kubeconfig", "--kubeconfig", kubeconfig);
    },
    remove: (kubeconfig, engine) => kind(engine, "delete", "cluster", "--kubeconfig", kubeconfig),
  },
  k3d: {
    engines: ["docker"],
    systemRequests: { cpu: 0.2, memory: 140 * MIB },
    deleteCommand: `k3d cluster delete ${CLUSTER_NAME}`,
    exists: async () => listsOurCluster(await runHostCommand("k3d", ["cluster", "list", "--no-headers"])),
    create: async (kubeconfig) => {
      const keepUserKubeconfig = ["--kubeconfig-update-default=false", "--kubeconfig-switch-context=false"];
      await runHostCommand("k3d", [
        "cluster",
        "create",
        CLUSTER_NAME,
        "--wait",
        ...keepUserKubeconfig,
        ...K3D_EVICTION_FLAGS,
      ]);
      await writeK3dConfig(kubeconfig);
    },
    resume: async (kubeconfig) => {
      await runHostCommand("k3d", ["cluster", "start", CLUSTER_NAME, "--wait"]);
      await writeK3dConfig(kubeconfig);
    },
    remove: () => runHostCommand("k3d", ["cluster", "delete", CLUSTER_NAME]),
  },
  minikube: {
    engines: ["docker", "podman"],
    systemRequests: { cpu: 0.75, memory: 170 * MIB },
    deleteCommand: `minikube delete --profile ${CLUSTER_NAME}`,
    exists: async () => {
      // The command fails if there are no profiles.
      const listed = await runHostCommand("minikube", ["profile", "list", "--output", "json"]).catch(() => "{}");
      const { valid } = JSON.parse(listed) as { readonly valid?: readonly { readonly Name: string }[] | null };
      return valid?.some(({ Name }) => Name === CLUSTER_NAME) ?? false;
    },
    create: (kubeconfig, engine, machine) => startMinikube(kubeconfig, engine, ...minikubeSizeFlags(machine)),
    resume: (kubeconfig, engine) => startMinikube(kubeconfig, engine),
    remove: (kubeconfig) => minikube(kubeconfig, "delete"),
  },
};

/**
 * Returns the folder that contains the kubeconfig and the state of the stacks. They share a folder because a cluster
 * must have both or neither.
 */
const stateFolder = (tool: ContainerTool): string => join(localStateFolder(), tool);
const kubeconfigPath = (tool: ContainerTool): string => join(stateFolder(tool), "kubeconfig");
/** Returns the file that records which container engine runs the cluster. */
const engineFile = (tool: ContainerTool): string => join(stateFolder(tool), "engine");
/**
 * Returns the file that records the engine's machine when the cluster was created. Components are selected by this
 * record, so that resizing the machine never removes a component from a running stack.
 */
const machineFile = (tool: ContainerTool): string => join(stateFolder(tool), "machine.json");

export interface ContainerCluster {
  readonly tool: ContainerTool;
  readonly engine: ContainerEngine;
  readonly kubeconfig: string;
  /** Undefined for a cluster that an earlier release created. */
  readonly machine: EngineMachine | undefined;
}

/** Returns the existing cluster, whether it is running or stopped. */
export function findContainerCluster(): ContainerCluster | undefined {
  const tool = CONTAINER_TOOLS.find((name) => existsSync(engineFile(name)));
  if (tool === undefined) return undefined;
  const engine = readFileSync(engineFile(tool), "utf8") as ContainerEngine;
  const machine = existsSync(machineFile(tool))
    ? (JSON.parse(readFileSync(machineFile(tool), "utf8")) as EngineMachine)
    : undefined;
  return { tool, engine, kubeconfig: kubeconfigPath(tool), machine };
}

/** An installed cluster tool and a running container engine that it supports. */
export interface UsableContainerTool {
  readonly tool: ContainerTool;
  readonly engine: ContainerEngine;
  readonly machine: EngineMachine;
}

export interface ContainerToolSurvey {
  readonly usable: readonly UsableContainerTool[];
  /** Why no tool is usable, with remedies. It is empty if one is usable, or if no tool and no engine is installed. */
  readonly problems: readonly string[];
}

const INSTALL_TOOL_REMEDY = "Install one of them, for example kind (https://kind.sigs.k8s.io/docs/user/quick-start).";

/** Finds the cluster tools that can create a cluster now. */
export async function surveyContainerTools(): Promise<ContainerToolSurvey> {
  const tools = CONTAINER_TOOLS.filter((name) => findExecutable(name) !== undefined);
  const engines = CONTAINER_ENGINES.filter((name) => findExecutable(name) !== undefined);
  const statuses = new Map<ContainerEngine, EngineStatus>(
    await Promise.all(engines.map(async (engine) => [engine, await readEngineStatus(engine)] as const)),
  );
  const usable = tools.flatMap((tool) =>
    TOOL_COMMANDS[tool].engines
      .flatMap((engine) => {
        const status = statuses.get(engine);
        return status && "machine" in status ? [{ tool, engine, ...status }] : [];
      })
      // The tools drive Podman differently from Docker, so Podman under the name `docker` is the last choice.
      .toSorted((a, b) => Number(a.isAlias) - Number(b.isAlias))
      .slice(0, 1),
  );
  return { usable, problems: usable.length > 0 ? [] : explainUnusableTools(tools, statuses) };
}

function explainUnusableTools(
  tools: readonly ContainerTool[],
  statuses: ReadonlyMap<ContainerEngine, EngineStatus>,
): string[] {
  const [tool] = tools;
  if (tool === undefined) {
    return [...statuses].map(([engine, status]) =>
      "machine" in status
        ? `${ENGINE_TITLES[engine]} is running, but kind, k3d and minikube are not on PATH. ${INSTALL_TOOL_REMEDY}`
        : `${status.problem}
You also need kind, k3d or minikube on PATH. ${INSTALL_TOOL_REMEDY}`,
    );
  }
  const { engines } = TOOL_COMMANDS[tool];
  const problems = engines.flatMap((engine) => {
    const status = statuses.get(engine);
    return status && "problem" in status ? [`${tool} is installed, but ${status.problem}`] : [];
  });
  const supported = engines.map((engine) => ENGINE_TITLES[engine]).join(" or ");
  return problems.length > 0
    ? problems
    : [`${tool} is installed, but it needs ${supported}, which is not on PATH. Install Docker, and try again.`];
}

export interface ContainerStartOptions {
  readonly progress: ProgressCallback;
  readonly limits: WaitLimits;
  /** Returns what the stack would request on a machine, or undefined if that is unknown. */
  readonly requestsOn?: ((machine: EngineMachine) => ResourceRequests | undefined) | undefined;
}

/**
 * Creates the cluster, and waits until it is ready.
 * @throws LocalSetupError if the stack does not fit, if the tool fails, or if the tool has a cluster with the same name
 * that this project did not create
 */
export async function createContainerCluster(
  { tool, engine, machine }: UsableContainerTool,
  { progress, limits, requestsOn }: ContainerStartOptions,
): Promise<ContainerCluster> {
  const { exists, create, remove, systemRequests, deleteCommand } = TOOL_COMMANDS[tool];
  const requests = requestsOn?.(machine);
  if (requests) assertStackFits(requests, systemRequests, { engine, machine }, progress);
  if (await exists(engine)) {
    throw new LocalSetupError(
      `${tool} already has a cluster named ${CLUSTER_NAME}. Either someone else created it, or its creation was ` +
        `interrupted. If you do not need it, run \`${deleteCommand}\` and try again.`,
    );
  }
  progress(`creating a cluster with ${tool} on ${ENGINE_TITLES[engine]}, which takes a few minutes`);
  const kubeconfig = kubeconfigPath(tool);
  if (existsSync(engineFile(tool))) {
    // The old cluster may still exist under another Docker context, and its passwords are only in this state.
    const backup = `${stateFolder(tool)}.${Date.now()}`;
    renameSync(stateFolder(tool), backup);
    progress(`${tool} no longer lists the previous cluster, so its state is now in ${backup}`);
  }
  // Remove what an interrupted creation left behind.
  rmSync(stateFolder(tool), { recursive: true, force: true });
  mkdirSync(stateFolder(tool), { recursive: true, mode: 0o700 });
  try {
    await create(kubeconfig, engine, machine);
    await waitForCluster(tool, limits);
  } catch (error) {
    await remove(kubeconfig, engine).catch(() => undefined);
    rmSync(stateFolder(tool), { recursive: true, force: true });
    throw error;
  }
  writeFileSync(machineFile(tool), JSON.stringify(machine));
  writeFileSync(engineFile(tool), engine);
  return { tool, engine, kubeconfig, machine };
}

/**
 * Starts the existing cluster unless it is ready, and creates it again if someone deleted it directly with the tool.
 * @throws LocalSetupError if the container engine is not running, or if the cluster does not become ready
 */
export async function resumeContainerCluster(
  cluster: ContainerCluster,
  options: ContainerStartOptions,
): Promise<ContainerCluster> {
  const { tool, engine, kubeconfig } = cluster;
  assertOnlyLocalCluster(kubeconfig);
  const isReady = await assertClusterReady(kubeconfig).then(
    () => true,
    () => false,
  );
  if (isReady) return cluster;
  // This check comes first, because without its engine a tool can report that the cluster does not exist.
  const status = await readEngineStatus(engine);
  if ("problem" in status) throw new LocalSetupError(`The local cluster runs on ${tool}, but ${status.problem}`);
  if (findExecutable(tool) === undefined) {
    throw new LocalSetupError(
      `The local cluster is stopped, and \`${tool}\` is not on PATH. Install ${tool}, and try again.`,
    );
  }
  const { exists, resume } = TOOL_COMMANDS[tool];
  if (!(await exists(engine))) return await createContainerCluster({ tool, engine, machine: status.machine }, options);
  options.progress(`starting the ${tool} cluster`);
  await resume(kubeconfig, engine);
  await waitForCluster(
    tool,
    options.limits,
    `\nTry again, or delete the cluster and its data with \`${commandLine("local down")}\`.`,
  );
  return cluster;
}

const waitForCluster = (tool: ContainerTool, limits: WaitLimits, remedy = ""): Promise<void> =>
  retryUntilDeadline(
    () => assertClusterReady(kubeconfigPath(tool)),
    limits,
    (lastError) => `The ${tool} cluster was not ready within ${limits.timeoutMs / 1000} s: ${lastError}${remedy}`,
  );

/** Removes the cluster, its volumes and the state of its stacks. */
export async function deleteContainerCluster(
  { tool, engine, kubeconfig }: ContainerCluster,
  progress: ProgressCallback,
): Promise<void> {
  progress(`deleting the ${tool} cluster ${CLUSTER_NAME}`);
  await TOOL_COMMANDS[tool].remove(kubeconfig, engine);
  rmSync(stateFolder(tool), { recursive: true, force: true });
}
