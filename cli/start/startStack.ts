/**
 * Sets up a running Kafka from scratch. It starts a local Kubernetes cluster or uses a given one, finds, downloads or
 * builds a Pulumi engine, deploys the stack, and writes and reads back records. Anything that is already running is
 * reused, so a second start is fast.
 */

import type { Settings } from "../../components/settings.ts";
import {
  type DeployedPlatform,
  parsePlatformOutputs,
  runRoundTripCheck,
  type VerifyJobLocation,
  verifyJobLocation,
} from "../../deploy/cluster/roundTrip.ts";
import type { EngineOptions } from "../../deploy/engine/engine.ts";
import { withGracefulStop } from "../../deploy/engine/gracefulStop.ts";
import * as operations from "../../deploy/engine/operations.ts";
import { readReconcileWarnings } from "../../deploy/engine/reports/jobLogs.ts";
import type { DeployEvent, UpResult } from "../../deploy/engine/results.ts";
import type { ProgressDisplay, ProgressTask } from "../../deploy/progress/liveProgress.ts";
import { VERIFY_TOPIC } from "../../kafka/access/platformUsers.ts";
import { pluralize } from "../../kafka/values/messageText.ts";
import {
  ensureLocalCluster,
  ensurePulumiEngine,
  type LocalCluster,
  type PulumiEngine,
  startLocalCluster,
} from "../../local/index.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { formatClusterFlags } from "../parser/formatClusterFlags.ts";
import {
  assertLocalClusterHasRoom,
  componentsOmittedLocally,
  componentsToDeployLater,
  localClusterRequirements,
  prepareEngineOptions,
  requirementsForStart,
  resolveStateFolder,
  tryLoadLocalSettings,
} from "./local.ts";
import { retryWithRefresh } from "./refresh.ts";
import { isAboutMissingNode, reportSetupTo } from "./setupProgress.ts";

export interface StartRequest extends Required<Pick<operations.UpOptions, "dataLoss" | "checkPlan">> {
  readonly stack: string;
  /** The cluster to deploy to. Defaults to the local cluster. */
  readonly access?: KubeconfigSource | undefined;
  readonly topic?: string | undefined;
  readonly records: number;
  readonly verbose?: boolean | undefined;
  /** Is called as soon as the cluster is known. The namespace is undefined if the stack file is invalid. */
  readonly onTarget: (access: KubeconfigSource, namespace: string | undefined) => void;
}

export interface StartedStack {
  readonly access: KubeconfigSource;
  readonly platform: DeployedPlatform;
  /** The result of the first deployment. A second deployment only adds the components that start slowly. */
  readonly result: UpResult;
  /** The components that this machine cannot run. */
  readonly omitted: readonly string[];
  readonly secondsToFirstRecords: number;
  readonly seconds: number;
}

interface StartingCluster {
  readonly access: KubeconfigSource;
  /** Is absent if the request names a cluster. */
  readonly local?: LocalCluster;
  /** Resolves when the cluster can run pods. */
  readonly ready: Promise<void>;
}

export async function startStack(request: StartRequest, display: ProgressDisplay): Promise<StartedStack> {
  const { stack, topic = VERIFY_TOPIC, records, verbose, dataLoss, checkPlan } = request;
  const begin = performance.now();
  const elapsedSeconds = (): number => (performance.now() - begin) / 1000;
  const isLocal = request.access === undefined;
  // If the local cluster does not have the stack yet, the large components are deployed after the first records.
  const deferred = isLocal ? componentsToDeployLater(stack) : [];
  const initialSettings = isLocal ? tryLoadLocalSettings(stack, deferred) : undefined;
  const { cluster, engine } = await prepareClusterAndEngine(request, initialSettings, display);
  const { access, local, ready } = cluster;
  const omitted = local ? componentsOmittedLocally(stack, local) : [];
  if (local) await assertLocalClusterHasRoom(stack, access, omitted);

  let secondsToFirstRecords = 0;
  const checkRoundTrip = async (location: VerifyJobLocation): Promise<string> => {
    const log = await runRoundTripCheck(access, location, topic, records);
    secondsToFirstRecords = elapsedSeconds();
    return log;
  };
  /** Resolves to undefined if the check failed. */
  let earlyRoundTrip: Promise<string | undefined> | undefined;
  let isNodeReady = false;
  ready.then(
    () => (isNodeReady = true),
    () => undefined,
  );
  const onEvent = (event: DeployEvent): void => {
    if (initialSettings && isVerification(event)) {
      earlyRoundTrip ??= checkRoundTrip(verifyJobLocation(initialSettings)).catch(() => undefined);
    }
    if (isNodeReady || !isAboutMissingNode(event)) display.onEvent(event);
  };
  const engineOptions = (without: readonly string[]): EngineOptions => ({
    ...prepareEngineOptions(stack, engine, access, resolveStateFolder(access, isLocal), isLocal, without),
    target: formatClusterFlags({ ...access, local: isLocal }),
    create: true,
  });
  const deploy = async (options: operations.UpOptions): Promise<UpResult> => {
    const deployed = await runWhileClusterIsHealthy(ready, (signal) =>
      retryWithRefresh(
        (refresh) => operations.up(stack, { ...options, onEvent, ...(refresh && { refresh }), signal }),
        display.print,
      ),
    );
    for (const message of await readReconcileWarnings(stack, options, deployed.steps))
      display.onEvent({ kind: "message", message });
    return deployed;
  };

  const result = await deploy({ ...engineOptions([...deferred, ...omitted]), dataLoss, checkPlan });
  let platform = parsePlatformOutputs(result.outputs);

  const writing = display.begin("Writing and reading records");
  const log = await failTaskOnError(writing, async () => (await earlyRoundTrip) ?? checkRoundTrip(platform));
  if (verbose) display.print(log.trimEnd());
  writing.finish(`Wrote ${pluralize(records, "record")} to topic ${topic}, and read them back`);

  const remaining = deferred.filter((component) => !omitted.includes(component));
  if (remaining.length > 0) {
    const preparing = display.begin(`Preparing the cluster for ${remaining.join(", ")}`);
    const needs = localClusterRequirements(tryLoadLocalSettings(stack));
    await failTaskOnError(preparing, () => ensureLocalCluster(reportSetupTo(display, preparing), needs));
    preparing.finish();
    // No data-loss check is needed, because this run created the stack and only adds to it.
    platform = parsePlatformOutputs((await deploy({ ...engineOptions(omitted), dataLoss: "allow" })).outputs);
  }
  return { access, platform, result, omitted, secondsToFirstRecords, seconds: elapsedSeconds() };
}

/** Downloads or builds the engine while the cluster starts. */
async function prepareClusterAndEngine(
  { stack, access, verbose, onTarget }: StartRequest,
  settings: Settings | undefined,
  display: ProgressDisplay,
): Promise<{ readonly cluster: StartingCluster; readonly engine: PulumiEngine }> {
  if (access) onTarget(access, tryLoadLocalSettings(stack)?.namespace.name);
  const task = display.begin("Preparing Pulumi");
  const abort = new AbortController();
  const report = reportSetupTo(display, task);
  let wasPresent = true;
  const onProgress = (line: string): void => {
    wasPresent = false;
    report(line);
  };
  const announced = ensurePulumiEngine({ progress: onProgress, fetch: true, signal: abort.signal }).then((engine) => {
    task.finish(wasPresent ? undefined : "Prepared Pulumi");
    // On a cluster that the user keeps, it matters which providers have written the state.
    if (verbose || access) for (const line of engine.describe()) display.print(`Using ${line}`);
    return engine;
  });
  // A failure is reported below, once the cluster has started.
  announced.catch(() => undefined);
  try {
    const cluster = access ? { access, ready: Promise.resolve() } : await startCluster(stack, settings, display);
    if (!access) onTarget(cluster.access, settings?.namespace.name);
    return { cluster, engine: await failTaskOnError(task, () => announced) };
  } catch (error) {
    // A build would otherwise keep the process alive.
    abort.abort();
    throw error;
  }
}

/** Returns as soon as the API server answers, so that the deployment starts while the node waits for its images. */
async function startCluster(
  stack: string,
  settings: Settings | undefined,
  display: ProgressDisplay,
): Promise<StartingCluster> {
  const task = display.begin("Starting the local cluster");
  const { ready, ...local } = await failTaskOnError(task, () =>
    startLocalCluster(reportSetupTo(display, task), requirementsForStart(settings, stack)),
  );
  ready.then(() => {
    task.finish(`Prepared the local cluster (${local.origin})`);
  }, task.fail);
  return { access: { kubeconfig: local.kubeconfig }, local, ready };
}

async function failTaskOnError<T>(task: ProgressTask, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (error) {
    task.fail();
    throw error;
  }
}

/** Detects that the engine is waiting for the verification Job. Kafka is usable by then, so the round trip can start early. */
const isVerification = (event: DeployEvent): boolean =>
  event.kind === "message" && event.message.urn?.endsWith("::verify-check") === true;

/** Runs the engine. If the cluster fails in the meantime, stops the engine and throws the cluster's error. */
async function runWhileClusterIsHealthy<T>(
  ready: Promise<void>,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const broken = new AbortController();
  ready.catch(() => {
    broken.abort();
  });
  try {
    return await withGracefulStop((signal) => work(AbortSignal.any([signal, broken.signal])));
  } catch (error) {
    if (broken.signal.aborted) await ready;
    throw error;
  }
}
