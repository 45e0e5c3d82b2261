/** Selects the pods that `restart` stops, and describes what that does to clients. */

import { listPodRefs } from "../../../components/rollout/job/restart/target.ts";
import type { NodeRole } from "../../../components/rollout/names.ts";
import type { Settings } from "../../../components/settings.ts";
import { describeRestartDowntime, type TopicsWithFewReplicas } from "../../../kafka/admin/restartDowntime.ts";
import { countBrokers } from "../../../kafka/brokers/ids.ts";
import { alignTableRows, pluralize, summarizeList } from "../../../kafka/values/messageText.ts";
import { suggestSimilarWords } from "../../../kafka/values/suggestions.ts";
import { UsageError } from "../../usageError.ts";
import type { DeployedNodes } from "./deployedNodes.ts";
import type { ObservedPod } from "./nodePods.ts";

export interface PodSelection {
  /** By default all nodes are selected. */
  readonly pods?: readonly string[];
  readonly outdated?: boolean;
}

export interface RestartPlan {
  readonly pods: readonly ObservedPod[];
  readonly warnings: readonly string[];
}

const ROLE_NOUNS: Readonly<Record<NodeRole, string>> = {
  zookeeper: "ZooKeeper member",
  controllers: "controller",
  brokers: "broker",
};
/** A smaller quorum has no majority while one member is down. */
const SMALLEST_TOLERANT_QUORUM = 3;
const LISTED_PODS = 12;

/**
 * @param liveTopics what Kafka has reported. By default the plan warns only about declared topics.
 * @throws UsageError if a selected pod is not a node of the stack
 */
export function planRestart(
  nodes: DeployedNodes,
  all: readonly ObservedPod[],
  selection: PodSelection,
  liveTopics?: TopicsWithFewReplicas,
): RestartPlan {
  const { pods: names = [], outdated = false } = selection;
  const known = all.map(({ name }) => name).sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) {
    const [similar] = suggestSimilarWords(unknown, known);
    throw new UsageError(
      `found the pod '${unknown}', expected a broker, controller or ZooKeeper member of the stack: ${summarizeList(known, LISTED_PODS)}.` +
        (similar === undefined ? "" : ` Did you mean ${similar}?`),
    );
  }
  const pods = all.filter(
    ({ name, isOutdated }) => (names.length === 0 || names.includes(name)) && (!outdated || isOutdated),
  );
  return { pods, warnings: pods.length === 0 ? [] : listWarnings(nodes, all, pods, liveTopics) };
}

const applicable = (warnings: readonly (readonly [applies: boolean, text: string])[]): string[] =>
  warnings.filter(([applies]) => applies).map(([, text]) => text);

function listWarnings(
  nodes: DeployedNodes,
  all: readonly ObservedPod[],
  pods: readonly ObservedPod[],
  liveTopics: TopicsWithFewReplicas | undefined,
): string[] {
  const { settings, groups, checks, isUnfinished } = nodes;
  const roles = new Set(pods.map(({ role }) => role));
  const areBrokersVoters = settings.coordination.mode === "kraft" && settings.controllers.mode === "combined";
  const quorums = groups.flatMap(({ role, sets }) => {
    const size = listPodRefs(sets).length;
    const isQuorum = role !== "brokers" || (areBrokersVoters && size > 1);
    return roles.has(role) && isQuorum && size < SMALLEST_TOLERANT_QUORUM
      ? `A quorum of ${pluralize(size, ROLE_NOUNS[role])} has no majority during the restart, so Kafka cannot elect leaders or change topics.`
      : [];
  });
  const blocking = all.filter((pod) => checks && roles.has(pod.role) && !pod.isReady && !pods.includes(pod));
  return [
    ...(roles.has("brokers") ? listDowntimeWarnings(settings, liveTopics) : []),
    ...quorums,
    ...blocking.map(({ name, condition }) => `No running pod of its role can stop while ${name} ${condition}.`),
    ...applicable([
      [
        isUnfinished,
        "A deployment is running or did not finish. Restarted pods get that deployment's pod template, if it was applied.",
      ],
      [
        pods.some(({ isOutdated }) => isOutdated),
        "Outdated pods get their StatefulSet's current template, including any manual edits.",
      ],
      [!checks, "The stack overrides the rule preflight, so pods are stopped even if the cluster cannot spare them."],
    ]),
  ];
}

function listDowntimeWarnings(settings: Settings, live: TopicsWithFewReplicas | undefined): string[] {
  if (countBrokers(settings) === 1)
    return ["The stack has a single broker, so Kafka is unavailable while it restarts."];
  if (live) return describeRestartDowntime(live);
  if (settings.kafka.replicationFactor === 1)
    return ["kafka.replicationFactor is 1, so partitions are unavailable while their broker restarts."];
  const topics = settings.topics.items.filter(({ state }) => state === "present");
  const names = (isAffected: (topic: (typeof topics)[number]) => boolean): string[] =>
    topics.filter(isAffected).map(({ name }) => name);
  return describeRestartDowntime({
    single: names(({ replicationFactor }) => replicationFactor === 1),
    strict: names((topic) => topic.replicationFactor > 1 && topic.minInSyncReplicas >= topic.replicationFactor),
  });
}

/** A longer table would push the warnings off the screen, so it lists only the pods that are not Ready or come first. */
const MAX_ROWS = 20;

/** @param batchSize how many brokers may restart at the same time */
export function formatRestartPlan({ pods, warnings }: RestartPlan, batchSize = 1): string {
  const shown = new Set([...pods].sort((a, b) => Number(a.isReady) - Number(b.isReady)).slice(0, MAX_ROWS));
  const rows = pods
    .filter((pod) => shown.has(pod))
    .map(({ name, role, condition, isOutdated }) => [
      name,
      ROLE_NOUNS[role],
      isOutdated ? "outdated" : "current",
      condition.replace(/^is /, ""),
    ]);
  const order =
    "The pods restart one at a time in this order, except that the active controller and ZooKeeper's leader are the last of their role.";
  const batches = `After the first broker, up to ${batchSize} brokers of one zone restart together if they share no partition.`;
  return [
    ...alignTableRows([["POD", "ROLE", "TEMPLATE", "STATE"], ...rows]),
    ...(pods.length > shown.size ? [`… and ${pluralize(pods.length - shown.size, "more pod")}`] : []),
    ...(pods.length > 1 ? [order] : []),
    ...(batchSize > 1 && pods.filter(({ role }) => role === "brokers").length > 2 ? [batches] : []),
    ...warnings.map((warning) => `! ${warning}`),
  ].join("\n");
}
