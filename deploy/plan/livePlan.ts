/**
 * Completes a plan with the values that Kafka really has, and passes them on to the plan's deployment. The modules that
 * contact Kafka are loaded only if the reconcile Job will run.
 */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { getErrorMessage } from "../../kafka/values/messageText.ts";
import { LIVE_TOPICS_FILE_ENV, type LiveTopics, NO_LIVE_TOPICS } from "../../stacks/approvals/liveTopics.ts";
import { lookupTimeoutMs, resolveAccess, restorePlannedSettings } from "../affected/find.ts";
import { asSentence } from "../affected/lookup.ts";
import type { PlannedSettings } from "../affected/settingsRecorder.ts";
import { withProgramProcess } from "../engine/programProcess.ts";
import type { Message, OperationResult } from "../engine/results.ts";
import type { DeployOptions } from "../engine/runOperation.ts";
import type { LiveComparison } from "./liveComparison.ts";
import { losses } from "./notices.ts";

const RECONCILE_JOB_RESOURCE = "topics-reconcile";
const NOTHING_FOUND: LiveComparison = { ...NO_LIVE_TOPICS, warnings: [] };

export interface PreviewRun {
  readonly result: OperationResult;
  readonly settings: PlannedSettings | undefined;
}

const liveTopicsByPlan = new WeakMap<OperationResult, LiveTopics>();

/** Returns what the deployment of a plan must be told about Kafka, or undefined if the settings say it all. */
export const findLiveTopics = (plan: OperationResult): LiveTopics | undefined => liveTopicsByPlan.get(plan);

async function readKafka({ result, settings }: PreviewRun, options: DeployOptions): Promise<LiveComparison> {
  const runsJob = result.steps.some(({ name }) => name === RECONCILE_JOB_RESOURCE);
  return runsJob ? readKafkaDifferences(result.stack, settings, losses(result).lostData, options) : NOTHING_FOUND;
}

/**
 * It never fails, because the reconcile Job makes the same comparison before it deletes anything.
 * @param lostData the losses that the plan lists so far
 */
export async function readKafkaDifferences(
  stack: string,
  settings: PlannedSettings | undefined,
  lostData: readonly string[],
  options: DeployOptions,
): Promise<LiveComparison> {
  const timeoutMs = lookupTimeoutMs(options);
  if (settings === undefined || timeoutMs <= 0) return NOTHING_FOUND;
  try {
    const { earlier, running, planned } = restorePlannedSettings(settings);
    const [{ withBrokerClient }, { compareWithKafka }, access] = await Promise.all([
      import("../cluster/direct/brokerClient.ts"),
      import("./liveComparison.ts"),
      resolveAccess(stack, running, options),
    ]);
    return await withBrokerClient(
      { access, settings: running },
      (cluster) => compareWithKafka(cluster, earlier, planned, lostData),
      {
        timeoutMs,
        signal: options.signal,
      },
    );
  } catch (error) {
    const warning = `The plan could not be compared with Kafka, so the reconcile Job will refuse a loss if Kafka has another value. ${asSentence(getErrorMessage(error))}`;
    return { ...NOTHING_FOUND, warnings: lostData.length > 0 ? [warning] : [] };
  }
}

/** Calls `work` with options under which the program receives `live`. */
export async function withLiveTopics<T>(
  live: LiveTopics,
  options: DeployOptions,
  work: (options: DeployOptions) => Promise<T>,
): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), "kafka-platform-live-"));
  const file = join(folder, "topics.json");
  try {
    writeFileSync(file, JSON.stringify(live));
    // A shared program process cannot be used, because it was started without the variable.
    return await withProgramProcess<DeployOptions, T>(
      { ...options, env: { ...options.env, [LIVE_TOPICS_FILE_ENV]: file }, program: undefined },
      work,
    );
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Runs a preview, and runs it again with Kafka's values if they lead to other losses. */
export async function previewWithLiveTopics(
  options: DeployOptions & { readonly approved?: string },
  runPreview: (options: DeployOptions) => Promise<PreviewRun>,
): Promise<PreviewRun> {
  const first = await runPreview(options);
  const { warnings, corrections, topicIds } = await readKafka(first, options);
  // An approver who could not reach Kafka has approved the plan without corrections.
  const isApprovedAsItIs = options.approved !== undefined && options.approved === first.result.fingerprint;
  const live = { corrections: isApprovedAsItIs ? [] : corrections, topicIds };
  // The ids are left out of the plan and its fingerprint, for the same reason.
  const run =
    live.corrections.length === 0 ? first : await withLiveTopics({ ...live, topicIds: [] }, options, runPreview);
  if (live.corrections.length + live.topicIds.length > 0) liveTopicsByPlan.set(run.result, live);
  const added = warnings.map((text): Message => ({ severity: "warning", text }));
  // The result must remain the same object, because it is the key of the cached preview.
  Object.assign(run.result, { warnings: [...run.result.warnings, ...added] });
  return run;
}
