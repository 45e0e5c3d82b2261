/** Change rules for zones. Replicas were placed by zone, and they don't move when a broker reports a different zone. */

import type { Settings } from "../../../components/settings.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import {
  ALWAYS_ERROR,
  ALWAYS_WARNING,
  CHANGE_RULE_DEFAULTS,
  type ChangeRule,
  formatNewAndAppliedValue,
  keepAppliedValueRemedy,
} from "./rule.ts";

type Zones = Settings["rackAwareness"];

const ENABLED_PATH = "rackAwareness.enabled";
const ZONES_PATH = "rackAwareness.zones";
const EXPECTED = "the zones that the brokers have";
const REASSIGN_HINT = "a broker that really is elsewhere now has its replicas reassigned afterwards";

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
      remedy: `${keepAppliedValueRemedy(ENABLED_PATH, true)}, or allow this rule for a day`,
    };
  }
  const [oldSource, newSource] = [before, after].map(({ zones }) =>
    zones.length === 0 ? "those of the nodes" : "a list",
  );
  if (oldSource === newSource) return undefined;
  return {
    path: ZONES_PATH,
    found: `${newSource}, applied is ${oldSource}`,
    expected: EXPECTED,
    remedy: `keep it; where both say the same of every broker, allow this rule for a day; ${REASSIGN_HINT}`,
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
    expected: `${EXPECTED}; further ones come after them`,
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

export const ZONE_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "placement-narrowed",
    severity: ALWAYS_WARNING,
    summary:
      "Scheduling rules still admit the nodes that have the pods' volumes: otherwise a pod stays pending, and the rolling restart with it.",
    check: (previous, next) =>
      stricterSchedulingKeys(previous, next).map((key) => ({
        path: `scheduling.${key}`,
        found: "stricter than applied",
        expected: "nodes that fit where each pod is now",
        remedy: "see `kubectl get pods -o wide` first",
      })),
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "zone-changed",
    severity: ALWAYS_ERROR,
    summary: "A broker keeps its zone: replicas were assigned by it, and aren't moved when it changes.",
    check: ({ kafka, rackAwareness: before }, { kafka: { replicas }, rackAwareness: after }) => {
      if (!before.enabled || kafka.replicas === 1) return [];
      // Compare only the brokers that remain. A removed broker is drained first, so its zone does not matter.
      const finding = sourceChanged(before, after) ?? brokerMoved(Math.min(kafka.replicas, replicas), before, after);
      return finding ? [finding] : [];
    },
  },
];
