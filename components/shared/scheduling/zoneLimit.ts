/**
 * Limits how many brokers, controllers or ZooKeeper members the scheduler puts into one zone. A pod's volume keeps it
 * in its first zone, so the limit must hold from the start.
 */
import type { types } from "@pulumi/kubernetes";
import { majoritySize } from "../../../kafka/quorum.ts";
import type { Labels } from "../labels.ts";
import { podPlacement, type SchedulingSettings, ZONE_LABEL } from "../pod.ts";

/** The StatefulSet controller labels each pod with its ordinal (Kubernetes 1.28 and later). */
const POD_INDEX_LABEL = "apps.kubernetes.io/pod-index";

/** No zone gets more than `maxPerZone` of the first `pods` pods of a StatefulSet. */
export interface ZoneLimit {
  readonly pods: number;
  readonly maxPerZone: number;
}

/** The settings that switch the limit on. Settings from an earlier release have no `strict`. */
export interface ZoneLimitSettings {
  readonly enabled: boolean;
  readonly strict?: boolean | null | undefined;
}

/**
 * Puts the first three pods into three zones. That gives brokers three racks, across which Kafka spreads the replicas
 * of each partition. The limit is the same for any number of pods, so scaling restarts no pod.
 */
const THREE_ZONES: ZoneLimit = { pods: 3, maxPerZone: 1 };

/**
 * Returns the limit for a StatefulSet, or undefined if it has none.
 * @param voters the size of the quorum that the pods form, or 0 if they do not vote
 */
export function zoneLimitFor(settings: ZoneLimitSettings | undefined, voters: number): ZoneLimit | undefined {
  if (settings?.enabled !== true || settings.strict !== true) return undefined;
  const spareVoters = voters - majoritySize(voters);
  // A single voter gets the limit of three voters, so that it need not restart when the quorum grows. Four
  // voters get it too, although three zones cannot protect them, because they would otherwise need a fourth zone.
  return spareVoters > 1 ? { pods: voters, maxPerZone: spareVoters } : THREE_ZONES;
}

export interface ZoneLimitArgs {
  readonly scheduling: SchedulingSettings;
  readonly selector: Labels;
  readonly zoneLimit?: ZoneLimit | undefined;
}

/**
 * Returns the spread constraints that replace those of {@link podPlacement} if there is a limit. A pod may have only
 * one hard constraint on zones, so `zoneSpread: required` becomes a preference.
 */
export function zoneLimitPlacement(args: ZoneLimitArgs): Partial<types.input.core.v1.PodSpec> {
  const { scheduling, selector, zoneLimit } = args;
  if (!zoneLimit) return {};
  const zoneSpread = scheduling.zoneSpread === "none" ? "none" : "preferred";
  const preferred = podPlacement({ ...scheduling, zoneSpread }, selector).topologySpreadConstraints;
  return {
    topologySpreadConstraints: [hardConstraint(zoneLimit, selector), ...(Array.isArray(preferred) ? preferred : [])],
  };
}

/**
 * The scheduler measures skew against the emptiest zone, or against 0 if there are fewer zones than `minDomains`. With
 * as many zones as counted pods, one of them is empty while a pod is being placed. So the baseline is always 0, and
 * `maxSkew` is an absolute limit that does not depend on which other zones exist or are down.
 */
function hardConstraint(
  { pods, maxPerZone }: ZoneLimit,
  selector: Labels,
): types.input.core.v1.TopologySpreadConstraint {
  const ordinals = Array.from({ length: pods }, (_, ordinal) => String(ordinal));
  return {
    maxSkew: maxPerZone,
    minDomains: pods,
    topologyKey: ZONE_LABEL,
    whenUnsatisfiable: "DoNotSchedule",
    labelSelector: {
      matchLabels: selector,
      matchExpressions: [{ key: POD_INDEX_LABEL, operator: "In", values: ordinals }],
    },
    // A pod occupies its zone even if its Kubernetes node is cordoned or no longer matches the node selector.
    nodeAffinityPolicy: "Ignore",
    nodeTaintsPolicy: "Ignore",
  };
}

interface SpreadConstraint extends types.input.core.v1.TopologySpreadConstraint {
  readonly labelSelector: { readonly matchExpressions?: types.input.meta.v1.LabelSelectorRequirement[] };
}

/** Returns a placement whose spread constraints do not count the pods that have the label `key`. */
export function ignoringPodsWithLabel(
  placement: Partial<types.input.core.v1.PodSpec>,
  key: string,
): Partial<types.input.core.v1.PodSpec> {
  const constraints = (placement.topologySpreadConstraints ?? []) as readonly SpreadConstraint[];
  const topologySpreadConstraints = constraints.map(({ labelSelector, ...constraint }) => {
    const matchExpressions = [...(labelSelector.matchExpressions ?? []), { key, operator: "DoesNotExist" }];
    return { ...constraint, labelSelector: { ...labelSelector, matchExpressions } };
  });
  return { ...placement, topologySpreadConstraints };
}
