/**
 * Runs Kubernetes in containers with kind, k3d or minikube. Many machines have one of these tools, and they start a
 * cluster within minutes, without root, on any operating system.
 */

import { existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { commandLine } from "../kafka/values/commandLine.ts";
import { localStateFolder, type ProgressCallback } from "./cache.ts";
import { assertClusterReady, assertOnlyLocalCluster, retryUntilDeadline, type WaitLimits } from "./containerApi.ts";
import { ENGINE_TITLES, type EngineMachine, readEngineStatus } from "./containerEngine.ts";
import { assertStackFits, type ResourceRequests } from "./containerSizing.ts";
import { exportNodeLogs } from "./containers/nodeLogs.ts";
import { type ContainerCluster, engineFile, kubeconfigPath, machineFile, stateFolder } from "./containers/state.ts";
import { inspectNodeContainer } from "./containers/status.ts";
import type { UsableContainerTool } from "./containers/survey.ts";
import { CLUSTER_NAME, type ContainerTool, TOOL_COMMANDS } from "./containers/tools.ts";
import { LocalSetupError, messageFromThrownValue } from "./errors.ts";
import { findExecutable } from "./host.ts";
import { recordRestart } from "./restart.ts";

export interface ContainerStartOptions {
  readonly progress: ProgressCallback;
  readonly limits: WaitLimits;
  /** Returns what the stack would request on a machine, or undefined if that is unknown. */
  readonly requestsOn?: ((machine: EngineMachine) => ResourceRequests | undefined) | undefined;
  /** Whether an existing cluster must have room too. Commands such as `destroy` must work even if the stack does not fit. */
  readonly mustFitExistingCluster?: boolean | undefined;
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
  progress(`creating a cluster with ${tool} on ${ENGINE_TITLES[engine]}`);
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
  const context = { engine, kubeconfig, log: prepareLog(tool, "create") };
  try {
    await create(context, machine);
    await waitForCluster(tool, limits);
  } catch (error) {
    const failure = await describeFailedStart({ tool, engine }, context.log, error);
    await remove(context).catch(() => undefined);
    rmSync(stateFolder(tool), { recursive: true, force: true });
    throw new LocalSetupError(failure);
  }
  writeFileSync(machineFile(tool), JSON.stringify(machine));
  writeFileSync(engineFile(tool), engine);
  return { tool, engine, kubeconfig, machine };
}

/**
 * Starts the existing cluster unless it is ready, and creates it again if someone deleted it directly with the tool.
 * @throws LocalSetupError if the container engine is not running, if the stack does not fit, or if the cluster does not
 * become ready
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
  if (isReady) {
    await assertStackStillFits(cluster, options);
    return cluster;
  }
  const machine = await assertToolIsUsable(cluster);
  const { exists, resume } = TOOL_COMMANDS[tool];
  if (!(await exists(engine))) return await createContainerCluster({ tool, engine, machine }, options);
  await assertStackStillFits(cluster, options);
  options.progress(`starting the ${tool} cluster`);
  if (!(await inspectNodeContainer(cluster))?.Running) recordRestart(kubeconfig);
  const log = prepareLog(tool, "start");
  try {
    await resume({ engine, kubeconfig, log });
    await waitForCluster(tool, options.limits);
  } catch (error) {
    throw new LocalSetupError(
      `${await describeFailedStart(cluster, log, error)}\n` +
        `Try again, or delete the cluster and its data with \`${commandLine("local down")}\`.`,
    );
  }
  return cluster;
}

/** The stack may have grown since the cluster was created, or the engine's machine may have shrunk. */
async function assertStackStillFits(
  { tool, engine, machine: original }: ContainerCluster,
  { progress, requestsOn, mustFitExistingCluster }: ContainerStartOptions,
): Promise<void> {
  // The original size decides which components the stack has, so its requests are unknown without that size.
  const requests = mustFitExistingCluster && original ? requestsOn?.(original) : undefined;
  if (requests === undefined) return;
  const status = await readEngineStatus(engine);
  if ("machine" in status)
    assertStackFits(requests, TOOL_COMMANDS[tool].systemRequests, { engine, machine: status.machine }, progress);
}

/** Removes the cluster, its volumes and the state of its stacks. */
export async function deleteContainerCluster(cluster: ContainerCluster, progress: ProgressCallback): Promise<void> {
  const { tool, engine, kubeconfig } = cluster;
  await assertToolIsUsable(cluster);
  progress(`deleting the ${tool} cluster ${CLUSTER_NAME}`);
  await TOOL_COMMANDS[tool].remove({ engine, kubeconfig, log: prepareLog(tool, "delete") });
  rmSync(stateFolder(tool), { recursive: true, force: true });
}

/**
 * Must run before the tool, because without its engine a tool can report that the cluster does not exist.
 * @returns the engine's machine
 */
async function assertToolIsUsable({ tool, engine }: ContainerCluster): Promise<EngineMachine> {
  const status = await readEngineStatus(engine);
  if ("problem" in status) throw new LocalSetupError(`The local cluster runs on ${tool}, but ${status.problem}`);
  if (findExecutable(tool) === undefined) {
    throw new LocalSetupError(
      `The local cluster runs on ${tool}, which is not on PATH. Install ${tool}, and try again.`,
    );
  }
  return status.machine;
}

const waitForCluster = (tool: ContainerTool, limits: WaitLimits): Promise<void> =>
  retryUntilDeadline(
    () => assertClusterReady(kubeconfigPath(tool)),
    limits,
    (lastError) => `The ${tool} cluster was not ready within ${limits.timeoutMs / 1000} s: ${lastError}`,
  );

/**
 * Removes the logs of the previous attempt, and returns the file for the tool's output. The file is outside the
 * cluster's state folder, because a failed creation removes that folder.
 */
function prepareLog(tool: ContainerTool, action: "create" | "start" | "delete"): string {
  const folder = join(localStateFolder(), "logs", `${tool}-${action}`);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  return join(folder, "output.log");
}

/** Saves the node's logs next to the tool's output, and returns the error's message with their path. */
async function describeFailedStart(
  node: Pick<ContainerCluster, "tool" | "engine">,
  log: string,
  error: unknown,
): Promise<string> {
  const nodeLogs = await exportNodeLogs(node, dirname(log));
  return `${messageFromThrownValue(error)}${nodeLogs === undefined ? "" : `\nThe node's logs: ${nodeLogs}`}`;
}
