/**
 * Provides a single-node Kubernetes cluster with real pods and a Pulumi engine on a machine that has neither. Users who
 * have a cluster and the Pulumi CLI do not need this code.
 */
import { existsSync, readFileSync } from "node:fs";
import { connect } from "node:net";
import { cacheFolder, type ProgressCallback, withCacheLock } from "./cache.ts";
import type { ClusterRequirements, ClusterStartupStep } from "./cluster/up.ts";
import {
  type ContainerTool,
  findContainerCluster,
  findUsableContainerTools,
  startContainerCluster,
} from "./containers.ts";
import { loadEmbeddedModule } from "./embeddedPackage.ts";
import { messageFromThrownValue } from "./errors.ts";
import { EMBEDDED_NODE_NAME, embeddedClusterPaths } from "./layout.ts";

export { type ProgressCallback } from "./cache.ts";
export type { EmbeddedClusterStatus } from "./cluster/status.ts";
export type { ClusterRequirements } from "./cluster/up.ts";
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
  const { ready, ...cluster } = await startEmbeddedCluster(options);
  await ready;
  return cluster;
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
}

/** Returns the existing local cluster, or undefined if none has been started yet. */
export function findLocalCluster(): LocalCluster | undefined {
  const containerCluster = findContainerCluster();
  if (containerCluster) return { kubeconfig: containerCluster.kubeconfig, origin: containerCluster.tool };
  const { kubeconfig } = embeddedClusterPaths(cacheFolder());
  return existsSync(kubeconfig) ? { kubeconfig, origin: "embedded" } : undefined;
}

/**
 * Returns whether the server in a kubeconfig accepts connections. If it does, callers need not report the startup
 * steps.
 */
async function isApiServerListening(kubeconfig: string): Promise<boolean> {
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

/** A local cluster whose API server responds, but which may not be able to run pods yet. */
export interface StartingLocalCluster extends LocalCluster {
  readonly ready: Promise<void>;
}

/**
 * Starts the existing local cluster, or creates one with the fastest method that this machine supports. It reports
 * which method it uses, and why any earlier method failed.
 * @param needs the images and add-ons that a stack needs from the embedded cluster; defaults to all of them
 * @throws LocalSetupError if no method works
 */
export async function ensureLocalCluster(
  progress: ProgressCallback,
  needs?: ClusterRequirements,
): Promise<LocalCluster> {
  const { ready, ...cluster } = await startLocalCluster(progress, needs);
  await ready;
  return cluster;
}

/** Starts the local cluster like {@link ensureLocalCluster}, but does not wait for its Kubernetes node. */
export async function startLocalCluster(
  progress: ProgressCallback,
  needs?: ClusterRequirements,
): Promise<StartingLocalCluster> {
  const containerCluster = findContainerCluster();
  if (containerCluster) {
    if (!(await isApiServerListening(containerCluster.kubeconfig)))
      progress(`starting the cluster of ${containerCluster.tool}`);
    return {
      kubeconfig: await startContainerCluster(containerCluster.tool, containerCluster.engine),
      origin: containerCluster.tool,
      ready: Promise.resolve(),
    };
  }
  for (const [tool, engine] of findLocalCluster() ? [] : await findUsableContainerTools()) {
    progress(`by ${tool} on ${engine}: some three minutes`);
    try {
      return { kubeconfig: await startContainerCluster(tool, engine), origin: tool, ready: Promise.resolve() };
    } catch (error) {
      progress(`${tool} did not bring up a cluster: ${messageFromThrownValue(error).replaceAll("\n", " ")}`);
    }
  }
  const { goBinariesFolder } = await loadEmbeddedModule();
  const built = existsSync(goBinariesFolder(cacheFolder(), "kubernetes"));
  const expectedDuration = built
    ? "about a minute"
    : "built from source first, with the engine some 15 minutes on two idle cores";
  if (!(await isApiServerListening(embeddedClusterPaths(cacheFolder()).kubeconfig)))
    progress(`embedded: ${expectedDuration}`);
  const { kubeconfig, ready } = await startEmbeddedCluster({ progress, needs });
  return { kubeconfig, origin: "embedded", ready };
}
