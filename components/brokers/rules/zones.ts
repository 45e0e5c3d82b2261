/** Rules for the zones that a stack lists for its brokers. */

import { listBrokers } from "../../../kafka/brokers/brokers.ts";
import { hasPools } from "../../../kafka/brokers/ids.ts";
import { listStatefulNodeSets } from "../../nodeCounts.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING, type SettingsRule } from "../../rule.ts";
import { NODE_SELECTOR_RULES } from "./selectors.ts";

/** With one pod in each zone, a required spread always lets a pod return. */
const USUAL_ZONES = 3;

export const ZONE_RULES: readonly SettingsRule[] = [
  {
    id: "zones-unused",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "If you list zones, you must also enable rack awareness. Otherwise brokers have no zone, and all replicas of a partition may end up in one zone.",
    check: ({ rackAwareness: { enabled, zones } }) =>
      enabled || zones.length === 0
        ? []
        : [
            {
              path: "rackAwareness.zones",
              found: `${zones.join(", ")} with rackAwareness.enabled=false`,
              expected: "no zones, or rackAwareness.enabled=true",
              remedy: "set rackAwareness.enabled=true, or rackAwareness.zones=[]",
            },
          ],
  },
  {
    id: "zone-spread-required",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "If a StatefulSet has more than three pods, `scheduling.zoneSpread` should be `preferred`, because `required` can keep a restarted pod from returning to the zone of its volume.",
    check: (settings) => {
      const large = listStatefulNodeSets(settings).find(
        ({ replicas, pool }) => replicas > USUAL_ZONES && pool?.zone === undefined,
      );
      if (settings.scheduling.zoneSpread !== "required" || !large) return [];
      return [
        {
          path: "scheduling.zoneSpread",
          found: `required, with ${large.path}.replicas=${large.replicas}`,
          expected:
            "preferred, because a required spread blocks restarts once the cluster has another zone, and rackAwareness.strict replaces it",
          remedy: "set scheduling.zoneSpread=preferred; docs/platforms/zones.md describes the hard limit per zone",
        },
      ];
    },
  },
  {
    id: "zones-all-alike",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "The list of zones should contain different zones, because replicas cannot be spread if all brokers are in the same zone.",
    check: (settings) => {
      const { enabled, zones } = settings.rackAwareness;
      const brokers = listBrokers(settings);
      const usesList = enabled && zones.length > 0 && brokers.some(({ pool }) => pool.zone === undefined);
      // Zones are assigned round-robin within each pool, so entries beyond the size of the pools are unused.
      const used = new Set(brokers.map(({ pool, ordinal }) => pool.zone ?? zones[ordinal % zones.length]));
      if (!usesList || brokers.length === 1 || used.size !== 1) return [];
      return [
        {
          path: "rackAwareness.zones",
          found: `${[...used].join()} for all ${brokers.length} brokers`,
          expected: "at least two zones",
          remedy: `${hasPools(settings) ? "give each pool its zone" : "list the zone of each broker by ordinal"}, or remove the list to read the zones from the Kubernetes nodes`,
        },
      ];
    },
  },
  ...NODE_SELECTOR_RULES,
];
