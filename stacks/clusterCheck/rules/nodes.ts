/**
 * Checks that there are enough Kubernetes nodes and zones. An autoscaler may add nodes once pods are waiting, so these
 * rules only warn, unless the user has yet to decide between waiting for a zone and running without it.
 */
import { ZONE_LABEL } from "../../../components/brokers/start/zone.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import { eligibleNodes, hasRoom, zonesOfNodes } from "./eligibleNodes.ts";
import { hostProblems } from "./hosts.ts";
import { poolNodeProblems } from "./poolNodes.ts";
import type { ClusterProblem, ClusterRuleInput } from "./rule.ts";

const formatZones = (zones: readonly string[]): string =>
  zones.length === 0 ? "no zone" : `${pluralize(zones.length, "zone")} (${zones.join(", ")})`;

export const nodeProblems = (input: ClusterRuleInput): ClusterProblem[] => [
  ...poolNodeProblems(input),
  ...hostProblems(input),
  ...zoneProblems(input),
];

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
    const orPin = lacking.pool?.name === undefined ? "" : `, or give the pool one zone in ${lacking.pool.path}.zone`;
    const addZone = `add nodes in another zone, with the label ${ZONE_LABEL}${orPin}`;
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
