/**
 * Carries out a plan: hundreds of topics a request, the broker's own message for every topic that it will not change. What
 * passes by itself (a moved controller, a busy broker) is tried again until the deadline; what somebody else did meanwhile
 * is reported as a race, for which the caller looks again.
 */
import { randomUUID } from "node:crypto";
import {
  ConfigResourceTypes,
  IncrementalAlterConfigOperationTypes,
  protocolErrors,
  protocolErrorsCodesById,
} from "@platformatic/kafka";
import { weighed } from "../../../kafka/client/chunks.ts";
import { CHANGE_TIMEOUT, type Cluster } from "../../../kafka/client/connection.ts";
import type { Failure, Outcome } from "../../../kafka/client/outcome.ts";
import { explainCode, type RetryOptions, retryUntil, TransientError } from "../../../kafka/client/retry.ts";
import { count } from "../../../kafka/values/words.ts";
import type { ConfigChange } from "./configChange.ts";
import { awaitTopic } from "./leaders.ts";
import type { Plan, TopicAction } from "./plan.ts";

/** Half of what a KRaft controller takes in one request, so that records which it adds itself find room too. */
const RECORDS_PER_REQUEST = 5_000;
/** Topics of one request where each is a record or two: short enough for a progress line now and then. */
const TOPICS_PER_REQUEST = 500;

type Of<K extends TopicAction["kind"]> = Extract<TopicAction, { kind: K }>;
type Creates = Of<"create"> | Of<"recreate">;
interface Answer {
  readonly name: string;
  readonly errorCode: number;
  readonly errorMessage?: string | null | undefined;
}
interface Step<A extends { readonly topic: string }> {
  readonly done: string;
  readonly actions: readonly A[];
  /** Metadata records that a change makes, about. */
  readonly records: (action: A) => number;
  readonly send: (batch: readonly A[]) => Promise<readonly Answer[]>;
  /** Errors which say that somebody else was quicker. */
  readonly races: readonly string[];
  /** Waits until brokers have caught up with a change of this topic. Default: they keep up. */
  readonly caughtUp?: (topic: string, retry: RetryOptions) => Promise<void>;
}

/**
 * Asks the brokers whether they would accept the plan, without changing anything, so that one topic's bad config does not
 * leave half a plan applied.
 */
export async function rehearse(cluster: Cluster, plan: Plan, retry: RetryOptions): Promise<Outcome> {
  // A topic that is to be recreated still has its name; under a free one the rest of it can be tried all the same.
  const standIns = new Map(actionsOf(plan, "recreate").map((action) => [`rehearsal-${randomUUID()}`, action]));
  const recreates = [...standIns].map(([topic, action]) => ({ ...action, topic }));
  const { failures, raced } = total([
    await run(creating(cluster, [...actionsOf(plan, "create"), ...recreates], true), retry),
    await run(growing(cluster, plan, true), retry),
    await run(altering(cluster, plan, true), retry),
  ]);
  return { raced, failures: failures.map((one) => ({ ...one, topic: standIns.get(one.topic)?.topic ?? one.topic })) };
}

/**
 * Applies the plan; deletes come first, so that what is recreated finds its name free.
 * @param progress told after each request of a step that takes several
 */
export async function apply(cluster: Cluster, plan: Plan, retry: RetryOptions, progress = retry.say): Promise<Outcome> {
  const creates = plan.actions.filter((action) => action.kind === "create" || action.kind === "recreate");
  return total([
    await run(deleting(cluster, plan), retry, progress),
    await run(creating(cluster, creates, false), retry, progress),
    await run(growing(cluster, plan, false), retry, progress),
    await run(altering(cluster, plan, false), retry, progress),
  ]);
}

function deleting(cluster: Cluster, plan: Plan): Step<Of<"delete"> | Of<"recreate">> {
  return {
    done: "deleted",
    actions: plan.actions.filter((action) => action.kind === "delete" || action.kind === "recreate"),
    records: () => RECORDS_PER_REQUEST / TOPICS_PER_REQUEST,
    send: async (batch) => {
      // By id: under the same name there may be a new topic by now, with new records.
      const topics = batch.map(({ topic, topicId }) => (topicId ? { name: null, topicId } : { name: topic }));
      const answer = await cluster.call("controller", "DeleteTopics", topics, CHANGE_TIMEOUT);
      // An id that is gone is answered without a name.
      const names = new Map(batch.map(({ topic, topicId }) => [topicId, topic]));
      return answer.responses.map((one) => ({ ...one, name: one.name ?? names.get(one.topicId) ?? "" }));
    },
    races: ["UNKNOWN_TOPIC_OR_PARTITION", "UNKNOWN_TOPIC_ID"],
  };
}

function creating(cluster: Cluster, actions: readonly Creates[], validateOnly: boolean): Step<Creates> {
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
      return (await cluster.call("controller", "CreateTopics", topics, CHANGE_TIMEOUT, validateOnly)).topics;
    },
    races: ["TOPIC_ALREADY_EXISTS"],
    caughtUp: (topic, retry) => awaitTopic(cluster, topic, retry),
  };
}

function growing(cluster: Cluster, plan: Plan, validateOnly: boolean): Step<Of<"grow">> {
  return {
    done: "grown",
    actions: actionsOf(plan, "grow"),
    records: ({ from, to }) => Math.max(to - from, RECORDS_PER_REQUEST / TOPICS_PER_REQUEST),
    send: async (batch) => {
      const topics = batch.map(({ topic, to }) => ({ name: topic, count: to, assignments: null }));
      return (await cluster.call("controller", "CreatePartitions", topics, CHANGE_TIMEOUT, validateOnly)).results;
    },
    races: ["UNKNOWN_TOPIC_OR_PARTITION", "INVALID_PARTITIONS"],
  };
}

function altering(cluster: Cluster, plan: Plan, validateOnly: boolean): Step<Of<"alter">> {
  return {
    done: "altered",
    actions: actionsOf(plan, "alter"),
    records: ({ changes }) => Math.max(changes.length, RECORDS_PER_REQUEST / TOPICS_PER_REQUEST),
    send: async (batch) => {
      const resources = batch.map(({ topic, changes }) => ({
        resourceType: ConfigResourceTypes.TOPIC,
        resourceName: topic,
        configs: changes.map(operation),
      }));
      const answer = await cluster.call("controller", "IncrementalAlterConfigs", resources, validateOnly);
      return answer.responses.map((one) => ({ ...one, name: one.resourceName }));
    },
    races: ["UNKNOWN_TOPIC_OR_PARTITION"],
  };
}

function operation({ key, to }: ConfigChange) {
  return to === null
    ? { name: key, configOperation: IncrementalAlterConfigOperationTypes.DELETE }
    : { name: key, configOperation: IncrementalAlterConfigOperationTypes.SET, value: to };
}

/** Sends one step's requests, each again for the topics whose error passes, until every topic is done, raced or failed. */
async function run<A extends { readonly topic: string }>(
  step: Step<A>,
  retry: RetryOptions,
  progress?: (line: string) => void,
): Promise<Outcome> {
  const failures: Failure[] = [];
  let raced = false;
  let done = 0;
  const batches = weighed(step.actions, step.records, RECORDS_PER_REQUEST);
  for (const batch of batches) {
    let open: readonly A[] = batch;
    let passing: Failure[] = [];
    let last: string | undefined;
    const attempt = async (): Promise<void> => {
      passing = [];
      const answers = new Map((await step.send(open)).map((answer) => [answer.name, answer]));
      const again: A[] = [];
      for (const action of open) {
        const answer = answers.get(action.topic);
        const id = answer && protocolErrorsCodesById[answer.errorCode];
        const failure = { topic: action.topic, message: explainCode(answer?.errorCode ?? -1, answer?.errorMessage) };
        if (answer?.errorCode === 0) last = action.topic;
        else if (id !== undefined && step.races.includes(id)) raced = true;
        else if (id !== undefined && protocolErrors[id]?.canRetry === true) {
          again.push(action);
          passing.push(failure);
        } else failures.push(failure);
      }
      open = again;
      if (passing[0]) throw new TransientError(`${passing[0].topic}: ${passing[0].message}`);
    };
    try {
      await retryUntil(`${count(batch.length, "topic")} to be ${step.done}`, retry, attempt);
    } catch (error) {
      // Without an answer there is nothing to tell topic by topic.
      if (passing.length === 0) throw error;
      failures.push(...passing);
    }
    done += batch.length;
    if (!progress || batches.length === 1) continue;
    if (last !== undefined) await step.caughtUp?.(last, retry);
    progress(`${step.done} ${done}/${step.actions.length} topics`);
  }
  return { failures, raced };
}

export function total(outcomes: readonly Outcome[]): Outcome {
  return {
    failures: outcomes.flatMap((outcome) => outcome.failures),
    raced: outcomes.some((outcome) => outcome.raced),
  };
}

function actionsOf<K extends TopicAction["kind"]>(plan: Plan, kind: K): Of<K>[] {
  return plan.actions.filter((action): action is Of<K> => action.kind === kind);
}
