/** Rules for node selectors that contradict the zones, or the hosts, over which the pods must spread. */

import { countBrokers } from "../../../kafka/brokers/ids.ts";
import {
  countRequiredZones,
  listNodeSetPlacements,
  type NodeSetPlacement,
  type PlacementSettings,
  ZONE_NAME_LABELS,
} from "../../nodePlacement.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING, type SettingsRule } from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import { HOSTNAME_LABEL, ZONE_LABEL } from "../../shared/pod.ts";
import { formatSettingPath, parseSettingPath } from "../../shared/settings/path.ts";
import type { RuleFinding } from "../../shared/settings/problem.ts";

/** Any of these labels confines a pod to one zone. */
const ONE_ZONE_LABELS = [...ZONE_NAME_LABELS, "topology.k8s.aws/zone-id", HOSTNAME_LABEL];

const findOneZoneLabel = ({ nodeSelector }: NodeSetPlacement): string | undefined =>
  ONE_ZONE_LABELS.find((label) => Object.hasOwn(nodeSelector, label));

const labelFinding = ({ selectorSection, nodeSelector }: NodeSetPlacement, label: string) => ({
  path: formatSettingPath([...parseSettingPath(selectorSection), "nodeSelector", label]),
  found: nodeSelector[label] ?? "",
});

/** Several sets can follow the same selector. */
const oncePerPath = (findings: readonly RuleFinding[]): RuleFinding[] => [
  ...new Map(findings.map((finding) => [finding.path, finding])).values(),
];

function findContradiction(set: NodeSetPlacement, { scheduling }: Settings): RuleFinding | undefined {
  const { name, path, pool, replicas, nodeSelector, selectedZone } = set;
  const otherZone = ZONE_NAME_LABELS.find((label) => (nodeSelector[label] ?? selectedZone) !== selectedZone);
  if (otherZone !== undefined)
    return {
      message: `No Kubernetes node can run the pods of ${name}, because they select two zones at once.`,
      ...labelFinding(set, otherZone),
      expected: `${selectedZone}, as in ${pool?.zone === undefined ? "the other label" : `${path}.zone`}`,
      remedy: "remove the label",
    };
  if (HOSTNAME_LABEL in nodeSelector && scheduling.antiAffinity === "required" && replicas > 1)
    return {
      message: `Only one pod of ${name} can start, because the selector allows one Kubernetes node, and each pod needs its own.`,
      ...labelFinding(set, HOSTNAME_LABEL),
      expected: `a selector for at least ${replicas} Kubernetes nodes`,
      remedy: "remove the label, or set scheduling.antiAffinity=preferred",
    };
  return findZoneLimitConflict(set);
}

function findZoneLimitConflict(set: NodeSetPlacement): RuleFinding | undefined {
  const { name, path, pool, selectedZone } = set;
  const label = findOneZoneLabel(set);
  const zones = countRequiredZones(set);
  if (label === undefined || zones === 1) return undefined;
  const orPin = label === ZONE_LABEL && pool?.name !== undefined ? `, and set ${path}.zone=${selectedZone}` : "";
  return {
    message: `Some pods of ${name} stay Pending, because the selector allows one zone, and rackAwareness.strict requires ${zones}.`,
    ...labelFinding(set, label),
    expected: `a selector for Kubernetes nodes in ${zones} zones`,
    remedy: `remove the label${orPin}; to run in one zone, set rackAwareness.strict=false`,
  };
}

/** Reports the selectors that allow one zone, although `rackAwareness.strict` requires several. */
export const findZoneLimitConflicts = (settings: PlacementSettings): RuleFinding[] =>
  oncePerPath(listNodeSetPlacements(settings).flatMap((set) => findZoneLimitConflict(set) ?? []));

function findRacksInOneZone(settings: Settings): RuleFinding[] {
  const { enabled, zones } = settings.rackAwareness;
  const pools = listNodeSetPlacements(settings).filter(({ section }) => section === "kafka");
  if (!enabled || countBrokers(settings) === 1) return [];
  const places = new Set(pools.map((set) => set.selectedZone ?? set.nodeSelector[findOneZoneLabel(set) ?? ""]));
  return pools.flatMap((set) => {
    const label = findOneZoneLabel(set);
    // Other rules report the pools that have a zone, and the pods that cannot start.
    if (label === undefined || set.pool?.zone !== undefined || findContradiction(set, settings) !== undefined)
      return [];
    const racks = new Set(zones.slice(0, set.replicas));
    if (racks.size < 2 && places.size > 1) return [];
    return {
      message:
        racks.size < 2
          ? "Rack awareness has no effect, because all brokers run in the zone that the selector allows."
          : `The brokers of ${set.name} claim the racks ${[...racks].join(", ")} from rackAwareness.zones, but the selector puts them into one zone.`,
      ...labelFinding(set, label),
      expected: "a selector for Kubernetes nodes in several zones",
      remedy: `remove the label; to run in one zone, set rackAwareness.enabled=false${zones.length > 0 ? " and rackAwareness.zones=[]" : ""}`,
    };
  });
}

function findQuorumInOneZone(settings: Settings): RuleFinding[] {
  const set = listNodeSetPlacements(settings).find(({ section }) => section !== "kafka");
  const label = set && findOneZoneLabel(set);
  if (!settings.rackAwareness.enabled || set === undefined || label === undefined) return [];
  if (set.replicas === 1 || findContradiction(set, settings) !== undefined) return [];
  return [
    {
      message: `The loss of one zone stops the whole cluster, because the selector puts all pods of ${set.name} into that zone.`,
      ...labelFinding(set, label),
      expected: "a selector for Kubernetes nodes in several zones",
      remedy: "remove the label",
    },
  ];
}

export const NODE_SELECTOR_RULES: readonly SettingsRule[] = [
  {
    id: "selector-too-narrow",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "A node selector must allow as many zones and Kubernetes nodes as its pods require. Otherwise some pods stay Pending.",
    check: (settings) =>
      oncePerPath(listNodeSetPlacements(settings).flatMap((set) => findContradiction(set, settings) ?? [])),
  },
  {
    id: "racks-in-one-zone",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "With rack awareness, a node selector should allow several zones, because all replicas or all controllers are otherwise lost together.",
    check: (settings) => oncePerPath([...findQuorumInOneZone(settings), ...findRacksInOneZone(settings)]),
  },
];
