/**
 * Runs Kubernetes in containers with kind, k3d or minikube. Many machines have one of these tools, and they start a
 * cluster within minutes, without root, on any operating system.
 */
import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { localStateFolder, type ProgressCallback } from "./cache.ts";
import { LocalSetupError } from "./errors.ts";
import { findExecutable } from "./host.ts";
import { runHostCommand } from "./run.ts";

export const CONTAINER_TOOLS = ["kind", "k3d", "minikube"] as const;
export type ContainerTool = (typeof CONTAINER_TOOLS)[number];
type ContainerEngine = "docker" | "podman";

/** The cluster has a fixed name, so that `down` never deletes another cluster. */
const CLUSTER_NAME = "kafka-platform";
/** This timeout is needed because the client of a container engine can hang if the engine is not running. */
const ENGINE_TIMEOUT_MS = 20_000;

interface ToolCommands {
  readonly engines: readonly ContainerEngine[];
  /** Returns whether the tool has a cluster with our name. */
  readonly exists: () => Promise<boolean>;
  /** Creates the cluster. Both `create` and `resume` write the kubeconfig. */
  readonly create: (kubeconfig: string, engine: ContainerEngine) => Promise<unknown>;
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

const writeK3dConfig = async (kubeconfig: string): Promise<void> => {
  writeFileSync(kubeconfig, await runHostCommand("k3d", ["kubeconfig", "get", CLUSTER_NAME]), { mode: 0o600 });
};

const minikube = (kubeconfig: string, ...args: readonly string[]): Promise<string> =>
  runHostCommand("minikube", [...args, "--profile", CLUSTER_NAME], { env: { ...process.env, KUBECONFIG: kubeconfig } });
const startMinikube: ToolCommands["create"] = (kubeconfig, engine) =>
  minikube(kubeconfig, "start", "--driver", engine, "--embed-certs", "--wait=all");

const TOOL_COMMANDS: Record<ContainerTool, ToolCommands> = {
  kind: {
    engines: ["docker", "podman"],
    exists: async () => listsOurCluster(await runHostCommand("kind", ["get", "clusters"])),
    create: (kubeconfig, engine) => kind(engine, "create", "cluster", "--kubeconfig", kubeconfig, "--wait", "5m"),
    resume: async (kubeconfig, engine) => {
      await runHostCommand(engine, ["start", `${CLUSTER_NAME}-control-plane`]);
      await kind(engine, "export", "kubeconfig", "--kubeconfig", kubeconfig);
    },
    remove: (kubeconfig, engine) => kind(engine, "delete", "cluster", "--kubeconfig", kubeconfig),
  },
  k3d: {
    engines: ["docker"],
    exists: async () => listsOurCluster(await runHostCommand("k3d", ["cluster", "list", "--no-headers"])),
    create: async (kubeconfig) => {
      const keepUserKubeconfig = ["--kubeconfig-update-default=false", "--kubeconfig-switch-context=false"];
      await runHostCommand("k3d", ["cluster", "create", CLUSTER_NAME, "--wait", ...keepUserKubeconfig]);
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
    exists: async () => {
      // The command fails if there are no profiles.
      const listed = await runHostCommand("minikube", ["profile", "list", "--output", "json"]).catch(() => "{}");
      const { valid = [] } = JSON.parse(listed) as { readonly valid?: readonly { readonly Name: string }[] };
      return valid.some(({ Name }) => Name === CLUSTER_NAME);
    },
    create: startMinikube,
    resume: startMinikube,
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

export interface ContainerCluster {
  readonly tool: ContainerTool;
  readonly engine: ContainerEngine;
  readonly kubeconfig: string;
}

/** Returns the existing cluster, whether it is running or stopped. */
export function findContainerCluster(): ContainerCluster | undefined {
  const tool = CONTAINER_TOOLS.find((name) => existsSync(engineFile(name)));
  if (tool === undefined) return undefined;
  const engine = readFileSync(engineFile(tool), "utf8") as ContainerEngine;
  return { tool, engine, kubeconfig: kubeconfigPath(tool) };
}

/** Returns the installed cluster tools, each paired with a running container engine that it supports. */
export async function findUsableContainerTools(): Promise<readonly (readonly [ContainerTool, ContainerEngine])[]> {
  const tools = CONTAINER_TOOLS.filter((name) => findExecutable(name) !== undefined);
  if (tools.length === 0) return [];
  const running: ContainerEngine[] = [];
  for (const engine of ["docker", "podman"] as const) {
    if (findExecutable(engine) === undefined) continue;
    const info = runHostCommand(engine, ["info"], { timeoutMs: ENGINE_TIMEOUT_MS });
    if (
      await info.then(
        () => true,
        () => false,
      )
    )
      running.push(engine);
  }
  return tools.flatMap((tool) => {
    const engine = TOOL_COMMANDS[tool].engines.find((candidate) => running.includes(candidate));
    return engine === undefined ? [] : [[tool, engine] as const];
  });
}

/**
 * Creates the cluster, or starts it again if it already exists.
 * @returns the path of its kubeconfig
 * @throws LocalSetupError if the tool fails, or if it has a cluster with the same name that this project did not create
 */
export async function startContainerCluster(tool: ContainerTool, engine: ContainerEngine): Promise<string> {
  const { exists, create, resume, remove } = TOOL_COMMANDS[tool];
  const kubeconfig = kubeconfigPath(tool);
  if (existsSync(engineFile(tool)) && (await exists())) {
    await resume(kubeconfig, engine);
    return kubeconfig;
  }
  if (await exists())
    throw new LocalSetupError(`${tool} has a cluster ${CLUSTER_NAME} already, which was not made here`);
  // Remove any state that is left from a cluster that someone deleted directly with the tool.
  rmSync(stateFolder(tool), { recursive: true, force: true });
  mkdirSync(stateFolder(tool), { recursive: true, mode: 0o700 });
  try {
    await create(kubeconfig, engine);
  } catch (error) {
    await remove(kubeconfig, engine).catch(() => undefined);
    rmSync(stateFolder(tool), { recursive: true, force: true });
    throw error;
  }
  writeFileSync(engineFile(tool), engine);
  return kubeconfig;
}

/** Removes the cluster, its volumes and the state of its stacks. */
export async function deleteContainerCluster(
  { tool, engine, kubeconfig }: ContainerCluster,
  progress: ProgressCallback,
): Promise<void> {
  progress(`removing the cluster ${CLUSTER_NAME} of ${tool}`);
  await TOOL_COMMANDS[tool].remove(kubeconfig, engine);
  rmSync(stateFolder(tool), { recursive: true, force: true });
}
