/** Zones: replicas were placed by them, and none moves when a broker says that it is elsewhere. */

import type { Settings } from "../../../components/settings.ts";
import type { Finding } from "../../../components/shared/settings/problem.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { CHANGE, type ChangeRule, ERROR, insteadOf, keep, WARNING } from "./rule.ts";

type Zones = Settings["rackAwareness"];

const SWITCH = "rackAwareness.enabled";
const LIST = "rackAwareness.zones";
const EXPECTED = "the zones that the brokers have";
const AFTERWARDS = "a broker that really is elsewhere now has its replicas reassigned afterwards";

/** Where the brokers' zones come from. Switching it on makes no replica stand wrong: none was placed by a zone before. */
function sourceChanged(before: Zones, after: Zones): Finding | undefined {
  if (!after.enabled) {
    const found = insteadOf(false, true);
    return { path: SWITCH, found, expected: EXPECTED, remedy: `${keep(SWITCH, true)}, or allow this rule for a day` };
  }
  const [was, is] = [before, after].map(({ zones }) => (zones.length === 0 ? "those of the nodes" : "a list"));
  if (was === is) return undefined;
  return {
    path: LIST,
    found: `${is}, applied is ${was}`,
    expected: EXPECTED,
    remedy: `keep it; where both say the same of every broker, allow this rule for a day; ${AFTERWARDS}`,
  };
}

function brokerMoved(brokers: number, before: Zones, after: Zones): Finding | undefined {
  if (before.zones.length === 0 || after.zones.length === 0) return undefined;
  const zone = ({ zones }: Zones, broker: number) => zones[broker % zones.length];
  const moved = Array.from({ length: brokers }, (_, broker) => broker).find(
    (broker) => zone(before, broker) !== zone(after, broker),
  );
  if (moved === undefined) return undefined;
  return {
    path: LIST,
    found: `${insteadOf(zone(after, moved), zone(before, moved))} for broker ${moved}`,
    expected: `${EXPECTED}; further ones come after them`,
    remedy: `keep the order; ${AFTERWARDS}`,
  };
}

/** Settings by which a pod may no longer run where its volume is. */
function narrowed({ scheduling: before }: AppliedSettings, { scheduling: after }: Settings): string[] {
  const stricter = (["antiAffinity", "zoneSpread"] as const).filter(
    (key) => after[key] === "required" && before[key] !== "required",
  );
  const selects = Object.entries(after.nodeSelector).some(([label, value]) => before.nodeSelector[label] !== value);
  return [...stricter, ...(selects ? ["nodeSelector"] : [])];
}

export const ZONE_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE,
    id: "placement-narrowed",
    severity: WARNING,
    summary:
      "Scheduling rules still admit the nodes that have the pods' volumes: otherwise a pod stays pending, and the rolling restart with it.",
    check: (previous, next) =>
      narrowed(previous, next).map((key) => ({
        path: `scheduling.${key}`,
        found: "stricter than applied",
        expected: "nodes that fit where each pod is now",
        remedy: "see `kubectl get pods -o wide` first",
      })),
  },
  {
    ...CHANGE,
    id: "zone-changed",
    severity: ERROR,
    summary: "A broker keeps its zone: replicas were assigned by it, and aren't moved when it changes.",
    check: ({ kafka, rackAwareness: before }, { kafka: { replicas }, rackAwareness: after }) => {
      if (!before.enabled || kafka.replicas === 1) return [];
      // Brokers that go are emptied first, wherever they are.
      const finding = sourceChanged(before, after) ?? brokerMoved(Math.min(kafka.replicas, replicas), before, after);
      return finding ? [finding] : [];
    },
  },
];
