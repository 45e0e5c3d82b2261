/**
 * Checks that there are enough Kubernetes nodes and zones. An autoscaler may add nodes once pods are waiting, so these
 * rules only warn, unless the user has yet to decide between waiting for a zone and running without it.
 */
import type { V1Taint, V1Toleration } from "@kubernetes/client-node";
import { ZONE_LABEL } from "../../../components/brokers/start/zone.ts";
import type { ApiJson } from "../../../components/shared/runtime/apiObjects.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import type { NodeFacts } from "../facts.ts";
import type { Placement } from "../needs.ts";
import type { ClusterProblem, ClusterRuleInput } from "./rule.ts";

/** The taints that Kubernetes and autoscalers put on a node while it starts, is unwell or is being drained. */
const TEMPORARY_TAINT = /^node\.(?:cloudprovider\.)?kubernetes\.io\/|ClusterAutoscaler$|^karpenter\.sh\/|not-ready$/;

export const zonesOfNodes = (nodes: readonly NodeFacts[]): string[] =>
  [...new Set(nodes.flatMap(({ labels }) => labels[ZONE_LABEL] ?? []))].sort();

const tolerates = ({ key, operator, value = "", effect }: ApiJson<V1Toleration>, taint: ApiJson<V1Taint>): boolean =>
  (!effect || effect === taint.effect) &&
  (!key || key === taint.key) &&
  (operator === "Exists" || value === (taint.value ?? ""));

const blockingTaints = ({ taints }: NodeFacts, { tolerations }: Placement): ApiJson<V1Taint>[] =>
  taints.filter(
    (taint) => taint.effect !== "PreferNoSchedule" && !tolerations.some((toleration) => tolerates(toleration, taint)),
  );

/** Returns the nodes that are meant for the pods, even if they accept none at the moment. */
const eligibleNodes = (nodes: readonly NodeFacts[], placement: Placement): NodeFacts[] =>
  nodes.filter(
    (node) =>
      Object.entries(placement.nodeSelector).every(([label, value]) => node.labels[label] === value) &&
      blockingTaints(node, placement).every(({ key = "" }) => TEMPORARY_TAINT.test(key)),
  );

const hasRoom = (node: NodeFacts, placement: Placement): boolean =>
  blockingTaints(node, placement).length === 0 &&
  node.free.cpu >= placement.requests.cpu &&
  node.free.memory >= placement.requests.memory;

const formatZones = (zones: readonly string[]): string =>
  zones.length === 0 ? "no zone" : `${pluralize(zones.length, "zone")} (${zones.join(", ")})`;

export const nodeProblems = (input: ClusterRuleInput): ClusterProblem[] => [
  ...hostProblems(input),
  ...zoneProblems(input),
];

function hostProblems({ needs, facts: { nodes = [] } }: ClusterRuleInput): ClusterProblem[] {
  // A cluster or a node pool without any node, as on GKE Autopilot, gets its nodes when the pods need them.
  if (nodes.length === 0) return [];
  const [worst] = needs.placements
    .map((placement) => ({ ...placement, found: eligibleNodes(nodes, placement).length }))
    .filter(({ hosts, found }) => hosts > 1 && found < hosts)
    .toSorted((a, b) => b.hosts - a.hosts);
  if (worst === undefined) return [];
  const tainted = worst.found < nodes.length ? ", add the other nodes' taints to scheduling.tolerations" : "";
  return [
    {
      rule: "hosts-too-few",
      severity: "warning",
      path: "scheduling.antiAffinity",
      found: `required, and ${pluralize(worst.found, "Kubernetes node")} that the pods may use`,
      expected: `${worst.hosts} nodes, one for each pod of ${worst.name}`,
      remedy: `unless an autoscaler adds nodes, add them${tainted}, or set scheduling.antiAffinity=preferred`,
    },
  ];
}

function zoneProblems({
  settings,
  chosen,
  hasVolumes,
  needs,
  facts: { nodes = [] },
}: ClusterRuleInput): ClusterProblem[] {
  const path = "rackAwareness.strict";
  const newChoice = hasVolumes === true ? undefined : chosen[path];
  if (newChoice === false)
    return [
      {
        rule: "zones-not-strict",
        severity: "warning",
        path,
        found: "no value, so the stack gets false and keeps it",
        expected: "true and three zones, without which the stack will not survive the loss of a zone",
        remedy: `add zones and set ${path}=true before the first deployment, or set ${path}=false to accept the risk`,
      },
    ];

  const sets = needs.placements.flatMap((placement) => {
    const eligible = eligibleNodes(nodes, placement);
    const withRoom = zonesOfNodes(eligible.filter((node) => hasRoom(node, placement)));
    return eligible.length === 0 ? [] : [{ ...placement, visible: zonesOfNodes(eligible), withRoom }];
  });
  const isStrict = settings.rackAwareness.strict === true;
  const consequence = isStrict ? "some pods stay Pending" : "the stack will not survive the loss of a zone";
  const [lacking] = sets.filter(({ zones, visible }) => visible.length < zones).toSorted((a, b) => b.zones - a.zones);
  if (lacking !== undefined) {
    const isUndecided = newChoice === true;
    const addZone = `add nodes in another zone, with the label ${ZONE_LABEL}`;
    return [
      {
        rule: "zones-too-few",
        severity: isUndecided ? "error" : "warning",
        path,
        found: `${isUndecided ? "nothing" : isStrict}, and Kubernetes nodes in ${formatZones(lacking.visible)}`,
        expected: `${pluralize(lacking.zones, "zone")} for ${lacking.name}, or else ${consequence}`,
        remedy: isUndecided
          ? `${addZone}; or set ${path}=true if an autoscaler adds the zone; or set ${path}=false to accept that the stack will not survive the loss of a zone`
          : `unless an autoscaler adds the zone, ${addZone}`,
      },
    ];
  }

  const crowded = sets.find(({ zones, withRoom }) => zones > 1 && withRoom.length < zones);
  if (crowded === undefined) return [];
  const full = crowded.visible.filter((zone) => !crowded.withRoom.includes(zone));
  return [
    {
      rule: "zones-without-room",
      severity: "warning",
      path: "rackAwareness.enabled",
      found: `room for a pod of ${crowded.name} in ${formatZones(crowded.withRoom)}`,
      expected: `room in ${crowded.zones} zones, or else ${consequence}`,
      // An autoscaler adds a node only for a pod that waits.
      remedy: `${isStrict ? "unless an autoscaler does so, " : ""}add a node or make room in ${full.join(", ")}`,
    },
  ];
}
