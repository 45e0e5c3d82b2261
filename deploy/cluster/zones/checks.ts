/**
 * The zone checks of `verify`. They warn and never fail, because a cluster that would not survive the loss of a
 * zone is still healthy.
 */

import type { Settings } from "../../../components/settings.ts";
import type { UntimedCheckResult } from "../../../components/verify/job/results.ts";
import type { BrokerZones, ReplicaZoneOutcome, TopicSample } from "../../../components/verify/zoneReport.ts";
import { majoritySize } from "../../../kafka/quorum.ts";
import { pluralize, summarizeList } from "../../../kafka/values/messageText.ts";
import { podOfBrokerId } from "../brokerPods.ts";
import { brokerZonesOf, type PlacedNodeSet, type PlacedPod, type PodZones } from "./podZones.ts";

const TOPICS_TITLE = "topics survive the loss of a zone";
const NO_REPORT = "the agent did not report its replicas. If an earlier release deployed this stack, run `up`";

const seeSection = (heading: string): string => `See docs/platforms/zones.md, “${heading}”`;
const countZones = (zones: BrokerZones): number => new Set(Object.values(zones)).size;
const zonesOf = (pods: readonly PlacedPod[]): string[] => [...new Set(pods.flatMap(({ zone }) => zone ?? []))].sort();
const formatNames = (pods: readonly PlacedPod[]): string => pods.map(({ name }) => name).join(", ");

function result(id: string, title: string, state: UntimedCheckResult["state"], detail: string): UntimedCheckResult {
  return { id, title, state, detail };
}

/** Whether the checks need the agent's report. Without racks and in one zone, it could not add anything. */
export const needsReplicaZoneReport = (placement: PodZones, { rackAwareness }: Settings): boolean =>
  rackAwareness.enabled || countZones(brokerZonesOf(placement)) > 1;

/** @param outcome the agent's report, or undefined if it printed none */
export function checkZones(
  placement: PodZones,
  outcome: ReplicaZoneOutcome | undefined,
  settings: Settings,
): UntimedCheckResult[] {
  const { sets, unreadable } = placement;
  const racks = outcome && "racks" in outcome ? outcome.racks : {};
  const nodeZones = brokerZonesOf(placement);
  const allZones = zonesOf(sets.flatMap(({ pods }) => pods));
  const brokerZoneCount = countZones(allZones.length > 0 ? nodeZones : racks);
  const isSpread = brokerZoneCount > 1 || sets.some(({ pods }) => zonesOf(pods).length > 1);
  // A stack that is not spread gets no warnings, unless it is a production stack that asks for zones.
  const isExpectedToSurvive = isSpread || (settings.profile === "production" && settings.rackAwareness.enabled);

  const overview = allZones.length > 0 ? describeSets(sets, allZones) : [describeUnknownZones(unreadable, racks)];
  if (!isExpectedToSurvive) return overview;
  // While dedicated controllers take over from combined nodes, the brokers have already left the quorum.
  const dedicated = sets.filter(({ pool }) => pool === undefined);
  const quorums = dedicated.length > 0 ? dedicated : sets.filter(({ votes }) => votes);
  const advice = adviseOnSpreading(brokerZoneCount, nodeZones, racks);
  return [
    ...overview,
    ...quorums.flatMap((set) => checkQuorum(allZones.length === 0 && set.app === "kafka" ? byRack(set, racks) : set)),
    ...(brokerZoneCount === 1 ? [warnOfSingleBrokerZone()] : []),
    ...(brokerZoneCount !== 1 && needsReplicaZoneReport(placement, settings) ? checkTopics(outcome, advice) : []),
    ...checkRacks(settings, nodeZones, racks),
  ];
}

function describeSets(sets: readonly PlacedNodeSet[], allZones: readonly string[]): UntimedCheckResult[] {
  if (allZones.length === 1 && sets.every(({ pods }) => pods.every(({ zone }) => zone !== undefined)))
    return [result("zones", "zones", "ok", `all pods are in ${allZones.join()}`)];
  const used = sets.filter(({ replicas, pods }) => replicas + pods.length > 0);
  return used.map(({ name, path, pods }) => {
    const byZone = Map.groupBy(pods, ({ zone }) => zone);
    const groups = [...zonesOf(pods), undefined].flatMap((zone) => {
      const inZone = byZone.get(zone);
      return inZone ? [`${zone ?? "no zone"} (${formatNames(inZone)})`] : [];
    });
    return result(`zones ${path}`, `zones of ${name}`, "ok", groups.join(", ") || "it has no pods");
  });
}

function describeUnknownZones(unreadable: string | undefined, racks: BrokerZones): UntimedCheckResult {
  const reason = unreadable ?? "the pods' Kubernetes nodes have no zone label";
  const names = [...new Set(Object.values(racks))].sort();
  const fallback = `, so only the brokers' racks are known (${names.join(", ")}). They were not compared with the nodes, and dedicated controllers and ZooKeeper were not checked`;
  const skipped = result("zones", "zones", "skip", names.length > 0 ? `${reason}${fallback}` : reason);
  return unreadable === undefined && names.length === 0 ? { ...skipped, isInapplicable: true } : skipped;
}

/** Returns combined nodes, whose ids are their ordinals, with their racks in place of the unknown zones. */
function byRack(set: PlacedNodeSet, racks: BrokerZones): PlacedNodeSet {
  const pods = Array.from({ length: set.replicas }, (_, ordinal) => ({
    name: `${set.name}-${ordinal}`,
    ordinal,
    zone: racks[ordinal],
  }));
  return { ...set, pods };
}

function checkQuorum({ section, pods }: PlacedNodeSet): UntimedCheckResult[] {
  const [fullest] = zonesOf(pods)
    .map((zone) => ({ zone, voters: pods.filter((pod) => pod.zone === zone) }))
    .sort((left, right) => right.voters.length - left.voters.length);
  if (!fullest) return [];
  const id = `zone loss ${section}`;
  const title = `${section === "zookeeper" ? "ZooKeeper" : "quorum"} survives the loss of a zone`;
  const remaining = pods.length - fullest.voters.length;
  if (remaining >= majoritySize(pods.length)) {
    const unplaced = pods.filter(({ zone }) => zone === undefined);
    return unplaced.length > 0
      ? [result(id, title, "skip", `no zone is known for ${formatNames(unplaced)}`)]
      : [result(id, title, "ok", `at least ${remaining} of ${pods.length} voters remain`)];
  }
  const remedy =
    pods.length < 3
      ? `To survive that, you need at least three voters (${section}.replicas)`
      : seeSection("Move a pod to another zone");
  const found = `the loss of ${fullest.zone} (${formatNames(fullest.voters)}) would leave ${remaining} of ${pluralize(pods.length, "voter")}`;
  return [result(id, title, "warn", `${found}, which is not a majority. ${remedy}`)];
}

function warnOfSingleBrokerZone(): UntimedCheckResult {
  const detail = `all running brokers are in one zone. ${seeSection("Move a pod to another zone")}`;
  return result("zone loss topics", TOPICS_TITLE, "warn", detail);
}

/** `rebalance` spreads replicas over the brokers' racks, so it helps only if these stand for enough real zones. */
function adviseOnSpreading(zoneCount: number, nodeZones: BrokerZones, racks: BrokerZones): string {
  const prerequisites = [
    ...(Object.keys(racks).length === 0 ? ["enable rackAwareness"] : []),
    ...(Object.entries(racks).some(([id, rack]) => (nodeZones[id] ?? rack) !== rack) ? ["correct the racks"] : []),
    ...(zoneCount < 3 ? ["add brokers in a third zone"] : []),
  ];
  return prerequisites.length === 0
    ? "Run `rebalance` to spread the replicas"
    : `To spread the replicas, ${prerequisites.join(" and ")}, and then run \`rebalance\``;
}

function checkTopics(outcome: ReplicaZoneOutcome | undefined, advice: string): UntimedCheckResult[] {
  const topicResult = (state: UntimedCheckResult["state"], detail: string): UntimedCheckResult =>
    result("zone loss topics", TOPICS_TITLE, state, detail);
  if (!outcome || "error" in outcome) return [topicResult("skip", outcome?.error ?? NO_REPORT)];
  const { topics, concentrated, withoutSpare } = outcome;
  const losses = Object.entries(concentrated)
    .sort(([left], [right]) => left.localeCompare(right))
    .map(([zone, found]) => `the loss of ${zone} would take ${formatTopics(found)} below min.insync.replicas`);
  const warnings = [
    ...(losses.length > 0 ? [`${losses.join("; ")}. ${advice}`] : []),
    ...(withoutSpare.count > 0
      ? [
          `the loss of a single replica would take ${formatTopics(withoutSpare)} below min.insync.replicas. Raise the replication factor`,
        ]
      : []),
  ];
  if (warnings.length > 0) return warnings.map((detail) => topicResult("warn", detail));
  return [topics > 0 ? topicResult("ok", `${topics}/${topics}`) : topicResult("skip", "no topic has known zones")];
}

const formatTopics = ({ count, examples }: TopicSample): string =>
  `${pluralize(count, "topic")} (${count > examples.length ? "such as " : ""}${examples.join(", ")})`;

function checkRacks(settings: Settings, nodeZones: BrokerZones, racks: BrokerZones): UntimedCheckResult[] {
  const compared = Object.entries(racks).filter(([id]) => id in nodeZones);
  if (compared.length === 0) return [];
  const title = "racks match the zones of the nodes";
  const wrong = compared
    .filter(([id, rack]) => nodeZones[id] !== rack)
    .map(([id, rack]) => `${podOfBrokerId(settings, Number(id))} has rack ${rack} in zone ${nodeZones[id]}`);
  if (wrong.length === 0) return [result("racks", title, "ok", `${compared.length}/${compared.length}`)];
  const cause =
    settings.rackAwareness.zones.length > 0
      ? "rackAwareness.zones assigns racks, but does not place pods"
      : "A broker reads its zone when its pod starts";
  return [
    result("racks", title, "warn", `${summarizeList(wrong)}. ${cause}. ${seeSection("Correct a broker's rack")}`),
  ];
}
