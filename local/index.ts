/**
 * Provides a single-node Kubernetes cluster with real pods and a Pulumi engine on a machine that has neither. Users who
 * have a cluster and the Pulumi CLI do not need this code.
 */
import { existsSync, readFileSync } from "node:fs";
import { connect } from "node:net";
import { cacheFolder, type ProgressCallback, withCacheLock } from "./cache.ts";
import type { ClusterRequirements, ClusterStartupStep } from "./cluster/up.ts";
import { assertOnlyLocalCluster, DEFAULT_WAIT_LIMITS, type WaitLimits } from "./containerApi.ts";
import { CERT_MANAGER_RELEASE, type CertManagerRelease, ensureCertManager } from "./containerCertManager.ts";
import type { EngineMachine } from "./containerEngine.ts";
import { withContainerClusterLock } from "./containerLock.ts";
import { MachineTooSmallError } from "./containerSizing.ts";
import { type ContainerCluster, findContainerCluster } from "./containers/state.ts";
import { inspectNodeContainer } from "./containers/status.ts";
import { surveyContainerTools } from "./containers/survey.ts";
import type { ContainerTool } from "./containers/tools.ts";
import { type ContainerStartOptions, createContainerCluster, resumeContainerCluster } from "./containers.ts";
import { loadEmbeddedModule } from "./embeddedPackage.ts";
import { LocalSetupError, messageFromThrownValue } from "./errors.ts";
import { readHostFacts, unsupportedHostMessage } from "./host.ts";
import { EMBEDDED_NODE_NAME, embeddedClusterPaths } from "./layout.ts";
import { findRecentRestart, waitForRecovery } from "./restart.ts";

export { type ProgressCallback } from "./cache.ts";
export type { EmbeddedClusterStatus } from "./cluster/status.ts";
export type { ClusterRequirements } from "./cluster/up.ts";
export type { EngineMachine } from "./containerEngine.ts";
export { type EnsureEngineOptions, ensurePulumiEngine, type PulumiEngine } from "./engine.ts";
export { LocalSetupError } from "./errors.ts";
export type { PulumiProviderName } from "./fetch.ts";

/** A running embedded cluster. */
export interface EmbeddedCluster {
  /** The path of a kubeconfig for the cluster's administrator. */
  kubeconfig: string;
  /** Where the cluster comes from. */
  origin: "embedded";
  /** The name of the cluster's only Kubernetes node. */
  node: string;
  /** The folder that contains the logs of the cluster's processes. */
  logs: string;
}

/** The options of {@link ensureEmbeddedCluster}. */
export interface EmbeddedClusterOptions {
  progress?: ProgressCallback;
  /**
   * Runs one step, so that a terminal can show the steps as a list. The default reports the step's title and then runs
   * it.
   */
  step?: (step: ClusterStartupStep) => Promise<void>;
  /** The images and add-ons to provide. Defaults to all of them. */
  needs?: ClusterRequirements | undefined;
}

/** A cluster whose API server responds, but which may not be able to run pods yet. */
export interface StartingEmbeddedCluster extends EmbeddedCluster {
  /** Resolves when the cluster can run pods, and rejects if the startup fails. */
  ready: Promise<void>;
}

/**
 * Starts or updates the embedded cluster, and changes nothing if it is already running correctly. The first call
 * installs Debian packages and builds the binaries. Later calls take seconds.
 * @throws LocalSetupError if this machine cannot run the cluster (with what to install instead), or if a process fails
 * (with its log)
 */
export async function ensureEmbeddedCluster(options: EmbeddedClusterOptions = {}): Promise<EmbeddedCluster> {
  await assertHostSupportsEmbeddedCluster();
  const { ready, ...cluster } = await startEmbeddedCluster(options);
  await ready;
  return cluster;
}

/**
 * Runs before the cache is locked, because an unsupported machine may also lack `flock`.
 * @param containers why kind, k3d and minikube cannot be used. The reasons come first, because they are easier to fix.
 */
async function assertHostSupportsEmbeddedCluster(containers?: NoContainerCluster): Promise<void> {
  const problem = unsupportedHostMessage(await readHostFacts());
  if (problem === undefined) return;
  // A user whose tool has just failed needs its error, and not the requirements of another type of cluster.
  const last = containers?.wasToolTried ? "Fix the cause, and run the same command again." : problem;
  throw new LocalSetupError([...(containers?.problems ?? []), last].join("\n\n"));
}

/**
 * Starts the embedded cluster without waiting for its Kubernetes node. Pods that are created in the meantime start when
 * the node is ready.
 */
async function startEmbeddedCluster(options: EmbeddedClusterOptions): Promise<StartingEmbeddedCluster> {
  const { progress = () => undefined } = options;
  const cache = cacheFolder();
  const isRunning = await isApiServerListening(embeddedClusterPaths(cache).kubeconfig);
  const announce = async (step: ClusterStartupStep): Promise<void> => {
    if (!isRunning) progress(step.title);
    await step.run(progress);
  };
  const { clusterStartupSteps } = await loadEmbeddedModule();
  let ready = Promise.resolve();
  await new Promise<void>((resolve, reject) => {
    ready = withCacheLock(cache, progress, async () => {
      for (const step of clusterStartupSteps(cache, options.needs)) {
        await (options.step ?? announce)(step);
        if (step.answers) resolve();
      }
    });
    ready.then(resolve, reject);
  });
  const paths = embeddedClusterPaths(cache);
  return { kubeconfig: paths.kubeconfig, origin: "embedded", node: EMBEDDED_NODE_NAME, logs: paths.logs, ready };
}

/** The Kubernetes cluster on this machine that `npm start` deploys to. */
export interface LocalCluster {
  readonly kubeconfig: string;
  readonly origin: "embedded" | ContainerTool;
  /** The container engine's machine when the cluster was created, if that is known. */
  readonly machine?: EngineMachine;
}

/** What a stack needs from the local cluster. */
export interface LocalClusterRequirements
  extends ClusterRequirements,
    Pick<ContainerStartOptions, "requestsOn" | "mustFitExistingCluster"> {
  /** Whether the stack installs cert-manager itself, in which case Helm would reject a copy that it does not own. */
  readonly installsCertManager?: boolean;
}

/** Replaces the defaults for a kind, k3d or minikube cluster. */
export interface ContainerClusterOverrides {
  readonly certManager?: CertManagerRelease;
  readonly limits?: WaitLimits;
}

const toLocalCluster = ({ kubeconfig, tool, machine }: ContainerCluster): LocalCluster => ({
  kubeconfig,
  origin: tool,
  ...(machine && { machine }),
});

/** Returns the existing local cluster, or undefined if none has been started yet. */
export function findLocalCluster(): LocalCluster | undefined {
  const containerCluster = findContainerCluster();
  if (containerCluster) return toLocalCluster(containerCluster);
  const { kubeconfig } = embeddedClusterPaths(cacheFolder());
  return existsSync(kubeconfig) ? { kubeconfig, origin: "embedded" } : undefined;
}

/** Returns whether the server in a kubeconfig accepts connections. */
export async function isApiServerListening(kubeconfig: string): Promise<boolean> {
  const [, host, port] = existsSync(kubeconfig)
    ? (/server: "?https:\/\/\[?([^/"\]]+?)\]?:(\d+)/.exec(readFileSync(kubeconfig, "utf8")) ?? [])
    : [];
  if (host === undefined) return false;
  return await new Promise((resolve) => {
    const connection = connect({ host, port: Number(port), timeout: 2000 });
    const finish = (open: boolean) => () => {
      connection.destroy();
      resolve(open);
    };
    connection.once("connect", finish(true)).once("error", finish(false)).once("timeout", finish(false));
  });
}

/** Explains why kind, k3d and minikube provide no cluster. */
interface NoContainerCluster {
  /** The reasons with their remedies, for the error if the embedded cluster is not possible either. */
  readonly problems: readonly string[];
  /** What to tell the user if the embedded cluster is used instead. */
  readonly notes: readonly string[];
  readonly wasToolTried: boolean;
}

const EMBEDDED_FALLBACK_NOTE = "Using the embedded cluster, because none of kind, k3d and minikube is ready to use.";

/** A local cluster whose API server responds, but which may not be able to run pods yet. */
export interface StartingLocalCluster extends LocalCluster {
  readonly ready: Promise<void>;
}

/**
 * Starts the existing local cluster, or creates one with the fastest method that this machine supports. It reports
 * which method it uses, and why any earlier method failed.
 * @param needs what a stack needs. Without it, the embedded cluster provides all images and add-ons, and the other
 * clusters provide none.
 * @throws LocalSetupError if no method works
 */
export async function ensureLocalCluster(
  progress: ProgressCallback,
  needs?: LocalClusterRequirements,
  overrides: ContainerClusterOverrides = {},
): Promise<LocalCluster> {
  const { ready, ...cluster } = await startLocalCluster(progress, needs, overrides);
  await ready;
  return cluster;
}

/**
 * Resumes the kind, k3d or minikube cluster, or creates one with the first tool that succeeds.
 * @returns the cluster, or the reasons why there is none
 */
async function startContainerCluster(options: ContainerStartOptions): Promise<ContainerCluster | NoContainerCluster> {
  // An existing embedded cluster stays in use, because it has the user's data.
  if (findLocalCluster()?.origin === "embedded") return { problems: [], notes: [], wasToolTried: false };
  return await withContainerClusterLock(options.progress, () => {
    const existing = findContainerCluster();
    return existing ? resumeContainerCluster(existing, options) : createWithFirstWorkingTool(options);
  });
}

async function createWithFirstWorkingTool(
  options: ContainerStartOptions,
): Promise<ContainerCluster | NoContainerCluster> {
  const { usable, problems } = await surveyContainerTools();
  const failures: string[] = [];
  for (const [index, candidate] of usable.entries()) {
    try {
      return await createContainerCluster(candidate, options);
    } catch (error) {
      // Another tool may need less, but a long build of the embedded cluster is no remedy for a small machine.
      const isLast = index === usable.length - 1;
      if (isLast && error instanceof MachineTooSmallError) throw error;
      const failure = `${candidate.tool} could not create a cluster: ${messageFromThrownValue(error)}`;
      failures.push(failure);
      if (!isLast) options.progress(failure.replaceAll("\n", " "));
    }
  }
  // A stopped or incomplete Docker is not an error if the embedded cluster works.
  const notes = problems.length > 0 ? [EMBEDDED_FALLBACK_NOTE] : failures;
  return { problems: [...problems, ...failures], notes, wasToolTried: usable.length > 0 };
}

/** A deployment may be the repair of a pod that does not return after a restart, so it waits only this long. */
const DEPLOYMENT_RECOVERY_WAIT_MS = 90_000;

/** Starts the local cluster like {@link ensureLocalCluster}, but does not wait for a new embedded cluster's node. */
export async function startLocalCluster(
  progress: ProgressCallback,
  needs?: LocalClusterRequirements,
  { certManager = CERT_MANAGER_RELEASE, limits = DEFAULT_WAIT_LIMITS }: ContainerClusterOverrides = {},
): Promise<StartingLocalCluster> {
  const cluster = await startApiServer(progress, needs, limits);
  // A deployment must not see the state from before a restart, so in that case it cannot begin before the node is ready.
  if (findRecentRestart(cluster.kubeconfig)) await cluster.ready;
  await waitForRestartedPods(progress, {
    ...limits,
    timeoutMs: Math.min(limits.timeoutMs, DEPLOYMENT_RECOVERY_WAIT_MS),
  });
  // This is not left to `ready`, because the deployment does not wait for that before it creates Certificates.
  if (cluster.origin !== "embedded" && needs?.certManager && !needs.installsCertManager) {
    await ensureCertManager(cluster.kubeconfig, certManager, limits, progress);
  }
  return cluster;
}

/** A cluster that already has its stacks needs no new images or add-ons. */
const NO_REQUIREMENTS: LocalClusterRequirements = { images: [], certManager: false };

/**
 * Starts the existing cluster if it is stopped, and waits for its pods if it has just restarted. For a running cluster
 * no lock is taken, so that a command that only reads does not wait for a `start` beside it.
 */
export async function resumeLocalCluster(
  existing: LocalCluster,
  progress: ProgressCallback,
  limits: WaitLimits = DEFAULT_WAIT_LIMITS,
): Promise<LocalCluster> {
  const container = findContainerCluster();
  if (container) assertOnlyLocalCluster(container.kubeconfig);
  // k3d's load balancer accepts connections even while the node is stopped.
  const isNodeStopped = container !== undefined && (await inspectNodeContainer(container))?.Running === false;
  const isRunning = !isNodeStopped && (await isApiServerListening(existing.kubeconfig));
  const { ready, ...cluster } = isRunning
    ? { ...existing, ready: Promise.resolve() }
    : await startApiServer(progress, NO_REQUIREMENTS, limits);
  await ready;
  await waitForRestartedPods(progress, limits);
  return cluster;
}

/** Waits for the local cluster's pods if its node has just restarted, whoever has started it. */
export async function waitForRestartedPods(
  progress: ProgressCallback,
  limits: WaitLimits = DEFAULT_WAIT_LIMITS,
): Promise<void> {
  const container = findContainerCluster();
  const { kubeconfig } = container ?? embeddedClusterPaths(cacheFolder());
  const restart = findRecentRestart(kubeconfig, container && (await inspectNodeContainer(container)));
  const node = container ? undefined : EMBEDDED_NODE_NAME;
  if (restart) await waitForRecovery({ kubeconfig, node }, restart, limits, progress);
}

/** Creates or starts the local cluster, and returns as soon as its API server responds. */
async function startApiServer(
  progress: ProgressCallback,
  needs: LocalClusterRequirements | undefined,
  limits: WaitLimits,
): Promise<StartingLocalCluster> {
  const { requestsOn, mustFitExistingCluster } = needs ?? {};
  const container = await startContainerCluster({ progress, limits, requestsOn, mustFitExistingCluster });
  if ("tool" in container) return { ...toLocalCluster(container), ready: Promise.resolve() };
  await assertHostSupportsEmbeddedCluster(container);
  for (const note of container.notes) progress(note.replaceAll("\n", " "));
  const expectedDuration = (await loadEmbeddedModule()).describeStartDuration(cacheFolder());
  if (!(await isApiServerListening(embeddedClusterPaths(cacheFolder()).kubeconfig)))
    progress(`embedded: ${expectedDuration}`);
  const { kubeconfig, ready } = await startEmbeddedCluster({ progress, needs });
  return { kubeconfig, origin: "embedded", ready };
}
