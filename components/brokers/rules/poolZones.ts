/** Rules for pools that are pinned to a zone. */

import { listBrokerSets } from "../../../kafka/brokers/pools.ts";
import { sum } from "../../../kafka/values/lists.ts";
import { pluralize } from "../../../kafka/values/messageText.ts";
import { formatBytes } from "../../../kafka/values/units.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING, type SettingsRule, sizeInBytes } from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import { ZONE_LABEL } from "../../shared/pod.ts";
import type { RuleFinding } from "../../shared/settings/problem.ts";

/** Most regions have no more zones, so a higher replication factor does not ask for more. */
const USUAL_ZONES = 3;
/** The smallest zone may have this share of the largest zone's capacity without a warning. */
const MIN_CAPACITY_FRACTION = 0.9;

/** Returns the size of each zone's data volumes, smallest first. The list is empty if some brokers may run in any zone. */
function listZoneCapacities(settings: Settings): { zone: string; bytes: number }[] {
  const pools = listBrokerSets(settings).filter(({ replicas }) => replicas > 0);
  if (!settings.rackAwareness.enabled || pools.some(({ zone }) => zone === undefined)) return [];
  return [...Map.groupBy(pools, ({ zone = "" }) => zone)]
    .map(([zone, inZone]) => ({
      zone,
      bytes: sum(inZone.map(({ replicas, storage }) => replicas * sizeInBytes(storage.data))),
    }))
    .sort((a, b) => a.bytes - b.bytes);
}

function zoneFindings({ kafka: { pools = {} }, rackAwareness }: Settings): RuleFinding[] {
  const pinned = Object.entries(pools).filter(([, { zone }]) => zone !== undefined);
  const contradictions = pinned.flatMap(([name, { zone, nodeSelector = {} }]) => {
    const selected = nodeSelector[ZONE_LABEL];
    if (selected === undefined || selected === zone) return [];
    return {
      path: `kafka.pools.${name}.zone`,
      found: `${zone}, while the pool's nodeSelector selects the zone ${selected}`,
      expected: "one zone",
      remedy: `remove ${ZONE_LABEL} from kafka.pools.${name}.nodeSelector, because the pool's zone replaces it`,
    };
  });
  if (rackAwareness.enabled || pinned.length === 0) return contradictions;
  return [
    {
      path: "rackAwareness.enabled",
      found: `false, with ${pinned.map(([name]) => `kafka.pools.${name}.zone`).join(", ")}`,
      expected: "true, because Kafka otherwise ignores the zones when it places replicas",
      remedy: "set rackAwareness.enabled=true",
    },
    ...contradictions,
  ];
}

export const POOL_ZONE_RULES: readonly SettingsRule[] = [
  {
    id: "pool-zone",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "If a pool has a zone, rack awareness must be enabled, and the pool's node selector must not select a different zone.",
    check: zoneFindings,
  },
  {
    id: "pool-zones-too-few",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "If every pool has a zone, the pools should cover as many zones as a partition has replicas, up to three. Otherwise the loss of one zone takes down several replicas.",
    check: (settings) => {
      const zones = listZoneCapacities(settings).map(({ zone }) => zone);
      const { replicationFactor } = settings.kafka;
      const needed = Math.min(USUAL_ZONES, replicationFactor);
      if (zones.length === 0 || zones.length >= needed) return [];
      return [
        {
          path: "kafka.pools",
          found: `brokers in ${pluralize(zones.length, "zone")} (${zones.sort().join(", ")})`,
          expected: `${needed} zones, because the replication factor is ${replicationFactor}`,
          remedy: "add a pool in another zone",
        },
      ];
    },
  },
  {
    id: "pool-zones-uneven",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "If each zone stores a replica of every partition, the zones should have the same capacity, because the smallest zone fills up first.",
    check: (settings) => {
      const zones = listZoneCapacities(settings);
      const [smallest, largest] = [zones[0], zones.at(-1)];
      // With more zones than replicas, a small zone can store fewer replicas than the others.
      if (!smallest || !largest || zones.length > settings.kafka.replicationFactor) return [];
      if (smallest.bytes >= largest.bytes * MIN_CAPACITY_FRACTION) return [];
      return [
        {
          path: "kafka.pools",
          found: `${formatBytes(smallest.bytes)} of data volumes in ${smallest.zone}, and ${formatBytes(largest.bytes)} in ${largest.zone}`,
          expected: "about the same capacity in each zone",
          remedy: `add brokers in ${smallest.zone}, or raise storage.data of the pools there`,
        },
      ];
    },
  },
];
