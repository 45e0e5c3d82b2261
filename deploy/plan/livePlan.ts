/**
 * Completes a plan with the values that Kafka really has. The program does not read Kafka itself, because plain `pulumi up`
 * would then approve values that nobody has seen. The modules that contact Kafka are loaded only if the reconcile Job will run
 * or brokers restart.
 */
import { topicOfLoss } from "../../components/topics/losses.ts";
import { completeCommands } from "../../kafka/values/commandLine.ts";
import { getErrorMessage } from "../../kafka/values/messageText.ts";
import type { PlatformPlan } from "../../stacks/plan/types.ts";
import { lookupTimeoutMs, resolveAccess, restorePlannedSettings } from "../affected/find.ts";
import { asSentence } from "../affected/lookup.ts";
import { RefusedByRuleError } from "../engine/errors.ts";
import type { Message, OperationResult } from "../engine/results.ts";
import { type DeployOptions, findCachedPreview } from "../engine/runOperation.ts";
import type { LiveComparison } from "./liveComparison.ts";

const RECONCILE_JOB_RESOURCE = "topics-reconcile";
const NOTHING_FOUND: LiveComparison = { corrections: [], topicIds: new Map(), refusals: [], warnings: [] };

/** It never fails, because the reconcile Job makes the same comparison before it deletes anything. */
async function readKafka(
  result: OperationResult,
  options: DeployOptions,
  mayCorrect: boolean,
): Promise<LiveComparison> {
  const settings = findCachedPreview(result)?.settings;
  const timeoutMs = lookupTimeoutMs(options);
  const runsJob = result.steps.some(({ name }) => name === RECONCILE_JOB_RESOURCE);
  const plan = result.platformPlans?.find(({ name }) => name === undefined);
  const restarting = (plan?.restarts.nodeSets ?? []).flatMap(({ role, restart, name }) =>
    role === "brokers" && restart ? name : [],
  );
  if ((!runsJob && restarting.length === 0) || settings === undefined || timeoutMs <= 0) return NOTHING_FOUND;
  const listed = plan?.losses.map(({ line }) => line) ?? [];
  try {
    const { earlier, running, planned } = restorePlannedSettings(settings);
    const [{ withBrokerClient }, { compareWithKafka, describeInterruptedTopics }, access] = await Promise.all([
      import("../cluster/direct/brokerClient.ts"),
      import("./liveComparison.ts"),
      resolveAccess(result.stack, running, options),
    ]);
    return await withBrokerClient(
      { access, settings: running },
      async (cluster) => {
        const [found, interrupted] = await Promise.all([
          runsJob ? compareWithKafka(cluster, { earlier, planned, listed, mayCorrect }) : NOTHING_FOUND,
          describeInterruptedTopics(cluster, planned, restarting),
        ]);
        return { ...found, warnings: [...found.warnings, ...interrupted] };
      },
      { timeoutMs, signal: options.signal },
    );
  } catch (error) {
    const warning = `The plan could not be compared with Kafka, so the reconcile Job will refuse a loss if Kafka has another value. ${asSentence(getErrorMessage(error))}`;
    return { ...NOTHING_FOUND, warnings: listed.length > 0 ? [warning] : [] };
  }
}

const withTopicIds = (plan: PlatformPlan, topicIds: LiveComparison["topicIds"]): PlatformPlan => ({
  ...plan,
  losses: plan.losses.map((loss) => {
    const topicId = plan.name === undefined ? topicIds.get(topicOfLoss(loss.line)) : undefined;
    return topicId === undefined ? loss : { ...loss, topicId };
  }),
});

/**
 * Compares a preview with Kafka, and previews again if Kafka's values lead to other losses.
 * @throws RefusedByRuleError if the reconcile Job would refuse a topic
 */
export async function completeWithKafka(
  first: OperationResult,
  options: DeployOptions & { readonly approved?: string },
  previewWith: (corrections: readonly string[]) => Promise<OperationResult>,
): Promise<OperationResult> {
  // An approver who could not reach Kafka has approved the plan without corrections. The topics' ids are not part of the
  // fingerprint for the same reason.
  const isApprovedAsItIs = options.approved !== undefined && options.approved === first.fingerprint;
  const { corrections, topicIds, refusals, warnings } = await readKafka(first, options, !isApprovedAsItIs);
  const complete = (text: string): string => completeCommands(text, first.stack, options.target);
  if (refusals.length > 0)
    throw new RefusedByRuleError(
      first.stack,
      refusals.map((problem) => ({ ...problem, remedy: complete(problem.remedy) })),
    );
  const result = corrections.length === 0 ? first : await previewWith(corrections);
  // The result must remain the same object, because it is the key of the cached preview.
  return Object.assign(result, {
    platformPlans: result.platformPlans?.map((plan) => withTopicIds(plan, topicIds)),
    warnings: [...result.warnings, ...warnings.map((text): Message => ({ severity: "warning", text }))],
  });
}
