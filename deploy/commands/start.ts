import { resolve } from "node:path";
import { Listr, type ListrTask } from "listr2";
import { VERIFY_TOPIC } from "../../kafka/access/platformUsers.ts";
/**
 * Implements `npm start`, which sets up a running Kafka from scratch. It starts a local Kubernetes cluster or uses
 * --kubeconfig, then finds, downloads or builds a Pulumi engine. It deploys the dev stack, writes and reads back
 * records, and prints how to connect. Anything that is already running is reused, so a second start is fast.
 */
import { getErrorMessage } from "../../kafka/values/messageText.ts";
import { ensureLocalCluster, type LocalCluster, type PulumiEngine, startLocalCluster } from "../../local/index.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { UsageError } from "../cli/definition.ts";
import { describeUnreadyPods } from "../cluster/cluster.ts";
import {
  type DeployedPlatform,
  parsePlatformOutputs,
  runRoundTripCheck,
  type VerifyJobLocation,
  verifyJobLocation,
} from "../cluster/roundTrip.ts";
import { ResourceFailedError } from "../engine/errors.ts";
import { withGracefulStop } from "../engine/gracefulStop.ts";
import * as operations from "../engine/operations.ts";
import { findRemediesForError } from "../engine/remedies.ts";
import type { DeployEvent, OperationResult } from "../engine/results.ts";
import { formatPlanDataLosses } from "../plan/notices.ts";
import { formatChangeCounts, formatDeployEvent } from "../plan/progress.ts";
import { formatConnectionGuide } from "../start/connectionGuide.ts";
import {
  componentsOmittedLocally,
  componentsToDeployLater,
  ensureEngineForStack,
  formatKubeconfigFlags,
  localClusterRequirements,
  prepareEngineOptions,
  resolveStateFolder,
  tryLoadLocalSettings,
} from "../start/local.ts";
import { describeOmittedComponents } from "../start/omittedComponents.ts";
import { retryWithRefresh } from "../start/refresh.ts";
import { assertDataLossAllowed } from "./engine/up.ts";

interface Flags {
  readonly stack: string;
  readonly kubeconfig?: string;
  readonly context?: string;
  readonly topic?: string;
  readonly records: number;
  readonly allowDataLoss?: boolean;
  readonly isReleasedForm?: boolean;
}

/** The state that the steps share. */
interface StartContext {
  access: KubeconfigSource;
  /** The local cluster, or undefined if --kubeconfig is used. */
  cluster: LocalCluster | undefined;
  /** Resolves when the cluster can run pods. */
  ready: Promise<void>;
  /** The engine is downloaded or built while the cluster starts. */
  pendingEngine: Promise<PulumiEngine>;
  engine: PulumiEngine;
  platform: DeployedPlatform;
  /** The log of the pod that wrote and read back the records. It resolves to undefined if that check failed. */
  records: Promise<string | undefined> | undefined;
}

type StartStep = ListrTask<StartContext>;

/** Returns a function that shows text below the title of the running step. */
const taskOutputWriter =
  (task: { output: string }) =>
  (text: string): void => {
    task.output = text;
  };

export async function runStart(flags: Flags): Promise<void> {
  const begin = performance.now();
  const elapsedSeconds = (): string => ((performance.now() - begin) / 1000).toFixed(1);
  let firstRecordsSeconds = "";
  if (flags.context !== undefined && flags.kubeconfig === undefined)
    throw new UsageError(
      "start needs --kubeconfig together with --context. To deploy with your own Pulumi backend, use `up`.",
    );
  const isLocal = flags.kubeconfig === undefined;

  /**
   * On a local cluster that does not have the stack yet, the large components are deployed only after the first records
   * are written.
   */
  const deferredComponents = isLocal ? componentsToDeployLater(flags.stack) : [];
  /** The stack's settings without the deferred components. */
  const initialSettings = isLocal ? tryLoadLocalSettings(flags.stack, deferredComponents) : undefined;

  /** Shows the engine's progress below whichever step is running. */
  let showEngineProgress: (text: string) => void;
  /** Stops the preparation of the engine, which would otherwise keep the process alive after the cluster has failed. */
  const engineAbort = new AbortController();

  const kubernetesStep: StartStep = {
    title: isLocal ? "Kubernetes on this machine" : "Kubernetes of your kubeconfig",
    // Keeps the output visible, because it lists each way of starting a cluster that was tried and why it failed.
    rendererOptions: { persistentOutput: true, outputBar: 5 },
    task: async (context, task) => {
      showEngineProgress = taskOutputWriter(task);
      const progress = (text: string): void => {
        showEngineProgress(text);
      };
      context.pendingEngine = ensureEngineForStack(flags.stack, isLocal, progress, engineAbort.signal);
      // The engine's step reports a failure.
      context.pendingEngine.catch(() => undefined);
      if (flags.kubeconfig !== undefined) {
        context.ready = Promise.resolve();
        context.access = {
          kubeconfig: resolve(flags.kubeconfig),
          ...(flags.context ? { context: flags.context } : {}),
        };
        return;
      }
      // The deployment starts while the Kubernetes node is still waiting for its images.
      const { ready, ...cluster } = await startLocalCluster(
        taskOutputWriter(task),
        localClusterRequirements(initialSettings, flags.stack),
      );
      context.ready = ready;
      context.cluster = cluster;
      context.access = { kubeconfig: cluster.kubeconfig };
      task.title += `: ${cluster.origin} answers`;
    },
  };

  const engineStep: StartStep = {
    title: "Pulumi engine",
    rendererOptions: { persistentOutput: true },
    task: async (context, task) => {
      showEngineProgress = taskOutputWriter(task);
      context.engine = await context.pendingEngine;
      task.output = context.engine.describe().join("\n");
    },
  };

  const { topic = VERIFY_TOPIC } = flags;
  async function checkRoundTrip(access: KubeconfigSource, place: VerifyJobLocation): Promise<string> {
    const log = await runRoundTripCheck(access, place, topic, flags.records);
    firstRecordsSeconds ||= elapsedSeconds();
    return log;
  }

  /**
   * Detects that the engine is waiting for the verification Job. Kafka is usable by then, so the round trip can start
   * early.
   */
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

  /**
   * Creates the task that deploys the stack.
   * @param without the components to defer
   * @param dataLoss `allow` skips the preview that checks for data loss
   */
  const createDeployTask =
    (
      without: readonly string[],
      dataLoss: operations.UpOptions["dataLoss"] = "refuse",
    ): NonNullable<StartStep["task"]> =>
    async (context, task) => {
      const folder = resolveStateFolder(context.access, isLocal);
      const omitted = context.cluster ? [...without, ...componentsOmittedLocally(flags.stack, context.cluster)] : [];
      const show = (text: string | undefined): void => {
        // Providers repeat their waiting messages, so duplicates are skipped.
        if (text !== undefined && text !== task.output) task.output = text;
      };
      const options = {
        ...prepareEngineOptions(flags.stack, context.engine, context.access, folder, isLocal, omitted),
        target: isLocal ? "--local" : formatKubeconfigFlags(context.access),
        create: true,
        dataLoss: flags.allowDataLoss ? ("allow" as const) : dataLoss,
        checkPlan: (plan: OperationResult) => {
          assertDataLossAllowed(plan, flags);
        },
        onEvent: (event: DeployEvent) => {
          if (initialSettings && isVerification(event)) {
            context.records ??= checkRoundTrip(context.access, verifyJobLocation(initialSettings)).catch(
              () => undefined,
            );
          }
          if (event.kind === "message") show(event.message.text.split("\n")[0]);
          else show(formatDeployEvent(event));
        },
      };
      const result = await runWhileClusterIsHealthy(context.ready, (signal) =>
        retryWithRefresh((refresh) => operations.up(flags.stack, { ...options, refresh, signal }), show),
      );
      context.platform = parsePlatformOutputs(result.outputs);
      task.title += [`: ${formatChangeCounts(result.changes, false)}`, ...formatPlanDataLosses(result)].join("\n");
    };

  const deployStep: StartStep = {
    title: `pulumi up of stack ${flags.stack}`,
    task: createDeployTask(deferredComponents),
  };
  /** Returns the deferred components that the cluster does not omit, which is known only after the cluster has started. */
  function remainingComponents({ cluster }: StartContext): string[] {
    const omitted = cluster ? componentsOmittedLocally(flags.stack, cluster) : deferredComponents;
    return deferredComponents.filter((component) => !omitted.includes(component));
  }

  const deferredDeployStep: StartStep = {
    title: "pulumi up with the remaining components",
    enabled: (context) => remainingComponents(context).length > 0,
    task: async (context, task) => {
      task.title = `pulumi up with ${remainingComponents(context).join(", ")}`;
      await ensureLocalCluster(taskOutputWriter(task), localClusterRequirements(tryLoadLocalSettings(flags.stack)));
      // No data-loss check is needed, because this run created the stack and only adds to it.
      await createDeployTask([], "allow")(context, task);
    },
  };

  const roundTripStep: StartStep = {
    title: `${flags.records} records written to ${topic} and read back`,
    rendererOptions: { persistentOutput: true },
    task: async (context, task) => {
      task.output = (await context.records) ?? (await checkRoundTrip(context.access, context.platform));
    },
  };

  const steps = new Listr<StartContext>([kubernetesStep, engineStep, deployStep, roundTripStep, deferredDeployStep], {
    ctx: {} as StartContext,
    rendererOptions: { collapseErrors: false, showErrorMessage: false },
  });

  try {
    const { access, platform, cluster } = await steps.run();
    const missing = cluster && describeOmittedComponents(flags.stack, componentsOmittedLocally(flags.stack, cluster));
    console.log(
      [formatConnectionGuide(platform, access, flags, isLocal), ...(missing ? ["", missing] : [])].join("\n"),
    );
    console.log(`\n${firstRecordsSeconds} s to the first records, ${elapsedSeconds()} s in all.`);
  } catch (error) {
    engineAbort.abort();
    const failed = steps.tasks.find((task) => task.hasFailed());
    console.error(`\nThis step failed: ${failed?.title ?? "start"}\n${getErrorMessage(error)}`);
    const { access } = steps.ctx as Partial<StartContext>;
    if (error instanceof ResourceFailedError && access) {
      const namespaces = new Set(
        error.resources.map(({ namespace }) => namespace).filter((name) => name !== undefined),
      );
      for (const name of namespaces) {
        const unreadyPods = (await describeUnreadyPods(access, name).catch(() => [])).join("\n\n");
        console.error([unreadyPods, ...findRemediesForError(unreadyPods)].join("\n"));
      }
    }
    console.error("\nFix the cause and run the same command again. It continues where it stopped.");
    process.exitCode = 1;
  }
}
