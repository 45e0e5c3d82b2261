/** Change rules for zones. Replicas were placed by zone, and they don't move when a broker reports a different zone. */

import type { Settings } from "../../../components/settings.ts";
import { zoneLimitFor } from "../../../components/shared/scheduling/zoneLimit.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import { listStatefulNodeSets, type StatefulNodeSet } from "../../../components/statefulNodes.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import { groupBy } from "../../../kafka/values/lists.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import {
  ALWAYS_ERROR,
  ALWAYS_WARNING,
  CHANGE_RULE_DEFAULTS,
  type ChangeRule,
  formatNewAndAppliedValue,
  keepAppliedValueRemedy,
  THEN_OVERRIDE,
} from "./rule.ts";

type Zones = Settings["rackAwareness"];

const ENABLED_PATH = "rackAwareness.enabled";
const ZONES_PATH = "rackAwareness.zones";
const STRICT_PATH = "rackAwareness.strict";
const EXPECTED = "the brokers' current zones";
const REASSIGN_HINT = "if a broker has really moved, reassign its replicas afterwards";

/**
 * Reports that rack awareness is turned off, or that the brokers' zones switch between the Kubernetes nodes' labels and
 * the list in the settings. The caller has already checked that rack awareness was on before the change.
 */
function sourceChanged(before: Zones, after: Zones): RuleFinding | undefined {
  if (!after.enabled) {
    const found = formatNewAndAppliedValue(false, true);
    return {
      path: ENABLED_PATH,
      found,
      expected: EXPECTED,
      remedy: keepAppliedValueRemedy(ENABLED_PATH, true),
    };
  }
  const [oldSource, newSource] = [before, after].map(({ zones }) =>
    zones.length === 0 ? "the Kubernetes nodes' labels" : "a list",
  );
  if (oldSource === newSource) return undefined;
  return {
    path: ZONES_PATH,
    found: formatNewAndAppliedValue(newSource, oldSource),
    expected: EXPECTED,
    remedy: `undo the change, or check that both give every broker the same zone, ${THEN_OVERRIDE}; ${REASSIGN_HINT}`,
  };
}

function brokerMoved(brokers: number, before: Zones, after: Zones): RuleFinding | undefined {
  if (before.zones.length === 0 || after.zones.length === 0) return undefined;
  const zone = ({ zones }: Zones, broker: number) => zones[broker % zones.length];
  const moved = Array.from({ length: brokers }, (_, broker) => broker).find(
    (broker) => zone(before, broker) !== zone(after, broker),
  );
  if (moved === undefined) return undefined;
  return {
    path: ZONES_PATH,
    found: `${formatNewAndAppliedValue(zone(after, moved), zone(before, moved))} for broker ${moved}`,
    expected: `${EXPECTED}, followed by any new zones`,
    remedy: `keep the order; ${REASSIGN_HINT}`,
  };
}

/** Returns the scheduling settings that have become stricter. They may stop a pod from running where its volume is. */
function stricterSchedulingKeys({ scheduling: before }: AppliedSettings, { scheduling: after }: Settings): string[] {
  const stricter = (["antiAffinity", "zoneSpread"] as const).filter(
    (key) => after[key] === "required" && before[key] !== "required",
  );
  const hasNewSelector = Object.entries(after.nodeSelector).some(
    ([label, value]) => before.nodeSelector[label] !== value,
  );
  return [...stricter, ...(hasNewSelector ? ["nodeSelector"] : [])];
}

/**
 * Reports the sets whose running pods may exceed their new limit per zone. That happens when the limit is switched on,
 * and when a quorum shrinks, because five voters may have two pods in a zone and three voters may not.
 */
function narrowedZoneLimits(previous: AppliedSettings, next: Settings): RuleFinding[] {
  const limitOf = ({ rackAwareness }: AppliedSettings, { votes, replicas }: StatefulNodeSet) =>
    zoneLimitFor(rackAwareness, votes ? replicas : 0);
  const narrowed = listStatefulNodeSets(next).flatMap((set) => {
    const limit = limitOf(next, set);
    const old = limit && listStatefulNodeSets(previous).find(({ section }) => section === set.section);
    if (!limit || !old || Math.min(old.replicas, set.replicas) <= limit.maxPerZone) return [];
    const oldLimit = limitOf(previous, old);
    if (oldLimit && oldLimit.maxPerZone <= limit.maxPerZone) return [];
    const last = Math.min(limit.pods, set.replicas) - 1;
    const expected = `${limit.maxPerZone} of ${set.name}-0 to ${set.name}-${last}`;
    // Brokers that stop voting keep their number, and get the limit of plain brokers.
    const sizePath = old.votes === set.votes ? `${set.section}.replicas` : "controllers.joining";
    return [{ path: oldLimit ? sizePath : STRICT_PATH, expected }];
  });
  return [...groupBy(narrowed, ({ path }) => path)].map(([path, sets]) => ({
    path,
    found: "a lower limit of pods per zone than before",
    expected: `no zone with more than ${sets.map(({ expected }) => expected).join(", or ")}`,
    remedy: `check the zones with \`${commandLine("verify <stack>")}\` first; if a zone has more, set ${STRICT_PATH}=false until you have moved a pod (docs/platforms/zones.md)`,
  }));
}

export const ZONE_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "placement-narrowed",
    severity: ALWAYS_WARNING,
    summary:
      "Stricter scheduling must still allow each pod on a Kubernetes node that can reach its volume. Otherwise the pod stays Pending and blocks the rolling restart.",
    check: (previous, next) =>
      stricterSchedulingKeys(previous, next).map((key) => ({
        path: `scheduling.${key}`,
        found: "a stricter value than before",
        expected: "a value that allows each pod where it is now",
        remedy: `first check where the pods run, with \`kubectl -n ${next.namespace.name} get pods -o wide\``,
      })),
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "zone-limit-narrowed",
    severity: ALWAYS_WARNING,
    summary:
      "Running pods must fit a new limit per zone. A pod that exceeds the limit cannot return to its volume, and stops the rolling restart.",
    check: narrowedZoneLimits,
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "zone-changed",
    severity: ALWAYS_ERROR,
    summary:
      "A broker must keep its zone, because its replicas were assigned by zone and do not move when the zone changes.",
    check: ({ kafka, rackAwareness: before }, { kafka: { replicas }, rackAwareness: after }) => {
      if (!before.enabled || kafka.replicas === 1) return [];
      // Compare only the brokers that remain. A removed broker is drained first, so its zone does not matter.
      const finding = sourceChanged(before, after) ?? brokerMoved(Math.min(kafka.replicas, replicas), before, after);
      return finding ? [finding] : [];
    },
  },
];
