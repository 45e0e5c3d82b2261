/**
 * Applies a topic plan in batches of hundreds of topics, and reports the broker's error message for each topic that
 * fails. Transient errors, such as a controller change or a busy broker, are retried until the deadline. A concurrent
 * change by somebody else is reported as a race, and the caller then plans again.
 */
import { randomUUID } from "node:crypto";
import {
  ConfigResourceTypes,
  IncrementalAlterConfigOperationTypes,
  protocolErrors,
  protocolErrorsCodesById,
} from "@platformatic/kafka";
import { chunkByWeight } from "../../../kafka/client/chunks.ts";
import { ADMIN_OPERATION_TIMEOUT_MS, type KafkaClusterClient } from "../../../kafka/client/connection.ts";
import type { AdminRequestFailure, AdminRequestOutcome } from "../../../kafka/client/outcome.ts";
import {
  describeErrorCode,
  type RetryOptions,
  retryUntilDeadline,
  TransientError,
} from "../../../kafka/client/retry.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import type { ConfigChange } from "./configChange.ts";
import { waitForTopicMetadata } from "./leaders.ts";
import type { ReconcilePlan, TopicAction } from "./plan.ts";

/**
 * This is half of what a KRaft controller accepts per request, which leaves room for the records that the controller
 * adds.
 */
const RECORDS_PER_REQUEST = 5_000;
/** The maximum batch size if each topic needs only a record or two. It is small enough to report progress regularly. */
const TOPICS_PER_REQUEST = 500;

type ActionOfKind<K extends TopicAction["kind"]> = Extract<TopicAction, { kind: K }>;
type CreateAction = ActionOfKind<"create"> | ActionOfKind<"recreate">;
interface TopicResult {
  readonly name: string;
  readonly errorCode: number;
  readonly errorMessage?: string | null | undefined;
}
interface ApplyStep<A extends { readonly topic: string }> {
  /** The verb for progress messages, such as `created`. */
  readonly done: string;
  readonly actions: readonly A[];
  /** Estimates the number of metadata records that an action writes. */
  readonly records: (action: A) => number;
  readonly send: (batch: readonly A[]) => Promise<readonly TopicResult[]>;
  /** The error names which mean that somebody else changed the topic first. */
  readonly races: readonly string[];
  /** Waits until the brokers have caught up with a change to this topic. By default there is no wait. */
  readonly caughtUp?: (topic: string, retry: RetryOptions) => Promise<void>;
}

/**
 * Asks the brokers whether they would accept the plan, without changing anything. This keeps one topic's bad config
 * from leaving the plan half applied.
 */
export async function dryRunTopicPlan(
  cluster: KafkaClusterClient,
  plan: ReconcilePlan,
  retry: RetryOptions,
): Promise<AdminRequestOutcome> {
  // A topic that will be recreated still occupies its name, so its new definition is validated under a temporary name.
  const actionsByTempName = new Map(
    actionsOfKind(plan, "recreate").map((action) => [`rehearsal-${randomUUID()}`, action]),
  );
  const recreates = [...actionsByTempName].map(([topic, action]) => ({ ...action, topic }));
  const { failures, raced } = mergeApplyOutcomes([
    await runStep(createStep(cluster, [...actionsOfKind(plan, "create"), ...recreates], true), retry),
    await runStep(addPartitionsStep(cluster, plan, true), retry),
    await runStep(alterConfigsStep(cluster, plan, true), retry),
  ]);
  return {
    raced,
    failures: failures.map((failure) => ({
      ...failure,
      topic: actionsByTempName.get(failure.topic)?.topic ?? failure.topic,
    })),
  };
}

/**
 * Applies the plan. Deletions come first, so that the names of recreated topics are free.
 * @param progress called after each request of a step that needs several requests
 */
export async function applyTopicPlan(
  cluster: KafkaClusterClient,
  plan: ReconcilePlan,
  retry: RetryOptions,
  progress = retry.say,
): Promise<AdminRequestOutcome> {
  const creates = plan.actions.filter((action) => action.kind === "create" || action.kind === "recreate");
  return mergeApplyOutcomes([
    await runStep(deleteStep(cluster, plan), retry, progress),
    await runStep(createStep(cluster, creates, false), retry, progress),
    await runStep(addPartitionsStep(cluster, plan, false), retry, progress),
    await runStep(alterConfigsStep(cluster, plan, false), retry, progress),
  ]);
}

function deleteStep(
  cluster: KafkaClusterClient,
  plan: ReconcilePlan,
): ApplyStep<ActionOfKind<"delete"> | ActionOfKind<"recreate">> {
  return {
    done: "deleted",
    actions: plan.actions.filter((action) => action.kind === "delete" || action.kind === "recreate"),
    records: () => RECORDS_PER_REQUEST / TOPICS_PER_REQUEST,
    send: async (batch) => {
      // Delete by id, because a new topic with new records may have the same name by now.
      const topics = batch.map(({ topic, topicId }) => (topicId ? { name: null, topicId } : { name: topic }));
      const answer = await cluster.call("controller", "DeleteTopics", topics, ADMIN_OPERATION_TIMEOUT_MS);
      // The response has no name for an id that no longer exists.
      const names = new Map(batch.map(({ topic, topicId }) => [topicId, topic]));
      return answer.responses.map((response) => ({
        ...response,
        name: response.name ?? names.get(response.topicId) ?? "",
      }));
    },
    races: ["UNKNOWN_TOPIC_OR_PARTITION", "UNKNOWN_TOPIC_ID"],
  };
}

function createStep(
  cluster: KafkaClusterClient,
  actions: readonly CreateAction[],
  validateOnly: boolean,
): ApplyStep<CreateAction> {
  return {
    done: "created",
    actions,
    records: ({ spec }) =>
      Math.max(1 + spec.partitions + Object.keys(spec.config).length, RECORDS_PER_REQUEST / TOPICS_PER_REQUEST),
    send: async (batch) => {
      const topics = batch.map(({ topic, spec }) => ({
        name: topic,
        numPartitions: spec.partitions,
        replicationFactor: spec.replicationFactor,
        assignments: [],
        configs: Object.entries(spec.config).map(([name, value]) => ({ name, value })),
      }));
      return (await cluster.call("controller", "CreateTopics", topics, ADMIN_OPERATION_TIMEOUT_MS, validateOnly))
        .topics;
    },
    races: ["TOPIC_ALREADY_EXISTS"],
    caughtUp: (topic, retry) => waitForTopicMetadata(cluster, topic, retry),
  };
}

function addPartitionsStep(
  cluster: KafkaClusterClient,
  plan: ReconcilePlan,
  validateOnly: boolean,
): ApplyStep<ActionOfKind<"grow">> {
  return {
    done: "grown",
    actions: actionsOfKind(plan, "grow"),
    records: ({ from, to }) => Math.max(to - from, RECORDS_PER_REQUEST / TOPICS_PER_REQUEST),
    send: async (batch) => {
      const topics = batch.map(({ topic, to }) => ({ name: topic, count: to, assignments: null }));
      return (await cluster.call("controller", "CreatePartitions", topics, ADMIN_OPERATION_TIMEOUT_MS, validateOnly))
        .results;
    },
    races: ["UNKNOWN_TOPIC_OR_PARTITION", "INVALID_PARTITIONS"],
  };
}

function alterConfigsStep(
  cluster: KafkaClusterClient,
  plan: ReconcilePlan,
  validateOnly: boolean,
): ApplyStep<ActionOfKind<"alter">> {
  return {
    done: "altered",
    actions: actionsOfKind(plan, "alter"),
    records: ({ changes }) => Math.max(changes.length, RECORDS_PER_REQUEST / TOPICS_PER_REQUEST),
    send: async (batch) => {
      const resources = batch.map(({ topic, changes }) => ({
        resourceType: ConfigResourceTypes.TOPIC,
        resourceName: topic,
        configs: changes.map(toConfigOperation),
      }));
      const answer = await cluster.call("controller", "IncrementalAlterConfigs", resources, validateOnly);
      return answer.responses.map((response) => ({ ...response, name: response.resourceName }));
    },
    races: ["UNKNOWN_TOPIC_OR_PARTITION"],
  };
}

function toConfigOperation({ key, to }: ConfigChange) {
  return to === null
    ? { name: key, configOperation: IncrementalAlterConfigOperationTypes.DELETE }
    : { name: key, configOperation: IncrementalAlterConfigOperationTypes.SET, value: to };
}

/**
 * Sends the requests of one step. Topics with a transient error are retried until every topic has succeeded, raced or
 * failed.
 */
async function runStep<A extends { readonly topic: string }>(
  step: ApplyStep<A>,
  retry: RetryOptions,
  progress?: (line: string) => void,
): Promise<AdminRequestOutcome> {
  const failures: AdminRequestFailure[] = [];
  let raced = false;
  let done = 0;
  const batches = chunkByWeight(step.actions, step.records, RECORDS_PER_REQUEST);
  for (const batch of batches) {
    let pending: readonly A[] = batch;
    let transientFailures: AdminRequestFailure[] = [];
    let lastApplied: string | undefined;
    const attempt = async (): Promise<void> => {
      transientFailures = [];
      const answers = new Map((await step.send(pending)).map((answer) => [answer.name, answer]));
      const toRetry: A[] = [];
      for (const action of pending) {
        const answer = answers.get(action.topic);
        const id = answer && protocolErrorsCodesById[answer.errorCode];
        const failure = {
          topic: action.topic,
          message: describeErrorCode(answer?.errorCode ?? -1, answer?.errorMessage),
        };
        if (answer?.errorCode === 0) lastApplied = action.topic;
        else if (id !== undefined && step.races.includes(id)) raced = true;
        else if (id !== undefined && protocolErrors[id]?.canRetry === true) {
          toRetry.push(action);
          transientFailures.push(failure);
        } else failures.push(failure);
      }
      pending = toRetry;
      if (transientFailures[0])
        throw new TransientError(`${transientFailures[0].topic}: ${transientFailures[0].message}`);
    };
    try {
      await retryUntilDeadline(`${pluralize(batch.length, "topic")} to be ${step.done}`, retry, attempt);
    } catch (error) {
      // Without a response, there are no per-topic errors to report.
      if (transientFailures.length === 0) throw error;
      failures.push(...transientFailures);
    }
    done += batch.length;
    if (!progress || batches.length === 1) continue;
    if (lastApplied !== undefined) await step.caughtUp?.(lastApplied, retry);
    progress(`${step.done} ${done}/${step.actions.length} topics`);
  }
  return { failures, raced };
}

export function mergeApplyOutcomes(outcomes: readonly AdminRequestOutcome[]): AdminRequestOutcome {
  return {
    failures: outcomes.flatMap((outcome) => outcome.failures),
    raced: outcomes.some((outcome) => outcome.raced),
  };
}

function actionsOfKind<K extends TopicAction["kind"]>(plan: ReconcilePlan, kind: K): ActionOfKind<K>[] {
  return plan.actions.filter((action): action is ActionOfKind<K> => action.kind === kind);
}
