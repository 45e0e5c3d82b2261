/** Change rules for zones. Replicas were placed by zone, and they don't move when a broker reports a different zone. */

import { isDeepStrictEqual } from "node:util";
import { findZoneLimitConflicts } from "../../../components/brokers/rules/selectors.ts";
import { listStatefulNodeSets, type StatefulNodeSet } from "../../../components/nodeCounts.ts";
import { controllerScheduling } from "../../../components/nodePlacement.ts";
import type { Settings } from "../../../components/settings.ts";
import { zoneLimitFor } from "../../../components/shared/scheduling/zoneLimit.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import { countBrokers } from "../../../kafka/brokers/ids.ts";
import { type BrokerPool, ZONE_LABEL } from "../../../kafka/brokers/pools.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { countRemainingBrokers, type PoolPair, pairPools, poolSpecifies } from "./poolPairs.ts";
import {
  ALWAYS_ERROR,
  ALWAYS_WARNING,
  CHANGE_RULE_DEFAULTS,
  type ChangeRule,
  formatNewAndAppliedValue,
  hasDedicatedControllers,
  keepAppliedValueRemedy,
  THEN_OVERRIDE,
} from "./rule.ts";

type Zones = Settings["rackAwareness"];

const ENABLED_PATH = "rackAwareness.enabled";
const ZONES_PATH = "rackAwareness.zones";
const STRICT_PATH = "rackAwareness.strict";
const EXPECTED = "the brokers' current zones";
const REASSIGN_HINT = "if a broker has really moved, reassign its replicas afterwards";

const rackAwarenessOffFinding = (): RuleFinding => ({
  path: ENABLED_PATH,
  found: formatNewAndAppliedValue(false, true),
  expected: EXPECTED,
  remedy: keepAppliedValueRemedy(ENABLED_PATH, true),
});

const NODE_LABELS = "the Kubernetes nodes' labels";
const CHECK_SOURCES_REMEDY = `undo the change, or check that both give every broker the same zone, ${THEN_OVERRIDE}; ${REASSIGN_HINT}`;

/** Reports that the brokers' zones switch between the Kubernetes nodes' labels and the list in the settings. */
function sourceChanged(before: Zones, after: Zones): RuleFinding | undefined {
  const [oldSource, newSource] = [before, after].map(({ zones }) => (zones.length === 0 ? NODE_LABELS : "a list"));
  if (oldSource === newSource) return undefined;
  return {
    path: ZONES_PATH,
    found: formatNewAndAppliedValue(newSource, oldSource),
    expected: EXPECTED,
    remedy: CHECK_SOURCES_REMEDY,
  };
}

/** Returns the zone that the settings give a broker, or undefined if the broker reads the zone from its node. */
const declaredZone = ({ zones }: Zones, { zone }: BrokerPool, ordinal: number): string | undefined =>
  zone ?? zones[ordinal % zones.length];

/**
 * Returns the first broker of a pool whose zone differs. It compares only the brokers that remain. A removed broker is
 * drained first, so its zone does not matter.
 */
const firstMovedBroker = (pair: PoolPair, before: Zones, after: Zones) =>
  Array.from({ length: countRemainingBrokers(pair) }, (_, ordinal) => ({
    id: pair.before.firstId + ordinal,
    from: declaredZone(before, pair.before, ordinal),
    to: declaredZone(after, pair.after, ordinal),
  })).find(({ from, to }) => from !== to);

function listedZoneChanged(pairs: readonly PoolPair[], before: Zones, after: Zones): RuleFinding | undefined {
  const [moved] = pairs.flatMap((pair) => firstMovedBroker(pair, before, after) ?? []);
  if (moved === undefined) return undefined;
  return (
    sourceChanged(before, after) ?? {
      path: ZONES_PATH,
      found: `${formatNewAndAppliedValue(moved.to, moved.from)} for broker ${moved.id}`,
      expected: `${EXPECTED}, followed by any new zones`,
      remedy: `keep the order; ${REASSIGN_HINT}`,
    }
  );
}

function poolZoneChanged(pair: PoolPair, before: Zones, after: Zones): RuleFinding | undefined {
  const moved = firstMovedBroker(pair, before, after);
  if (moved === undefined) return undefined;
  const path = `${pair.after.path}.zone`;
  const undo = pair.before.zone === undefined ? `remove ${path}` : keepAppliedValueRemedy(path, pair.before.zone);
  return {
    path,
    found: `${formatNewAndAppliedValue(moved.to ?? NODE_LABELS, moved.from ?? NODE_LABELS)} for broker ${moved.id}`,
    expected: EXPECTED,
    remedy:
      moved.from === undefined || moved.to === undefined
        ? CHECK_SOURCES_REMEDY
        : `${undo}; for another zone, add a pool there and move the brokers' data to it (docs/broker-pools.md)`,
  };
}

function changedZoneFindings(previous: AppliedSettings, next: Settings): RuleFinding[] {
  const [before, after] = [previous.rackAwareness, next.rackAwareness];
  if (!before.enabled || countBrokers(previous) === 1) return [];
  if (!after.enabled) return [rackAwarenessOffFinding()];
  const pairs = pairPools(previous, next);
  const isPinned = (pair: PoolPair): boolean => (pair.before.zone ?? pair.after.zone) !== undefined;
  return [
    listedZoneChanged(
      pairs.filter((pair) => !isPinned(pair)),
      before,
      after,
    ),
    ...pairs.filter(isPinned).map((pair) => poolZoneChanged(pair, before, after)),
  ].filter((finding) => finding !== undefined);
}

type NodeSelector = Readonly<Record<string, string>>;

const newSelectorLabels = (before: NodeSelector, after: NodeSelector): string[] =>
  Object.keys(after).filter((label) => before[label] !== after[label]);

function stricterControllerPaths(previous: AppliedSettings, next: Settings): string[] {
  if (![previous, next].every(hasDedicatedControllers)) return [];
  const [before, after] = [controllerScheduling(previous), controllerScheduling(next)];
  const isStricter = {
    nodeSelector: newSelectorLabels(before.nodeSelector, after.nodeSelector).length > 0,
    tolerations: before.tolerations.some((old) => !after.tolerations.some((kept) => isDeepStrictEqual(kept, old))),
  };
  return (["nodeSelector", "tolerations"] as const)
    .filter((key) => isStricter[key] && (previous.controllers[key] ?? next.controllers[key]) !== undefined)
    .map((key) => `controllers.${key}`);
}

/** Returns the paths of the settings that have become stricter. They may stop a pod from running where its volume is. */
function stricterSchedulingPaths(previous: AppliedSettings, next: Settings): string[] {
  const [before, after] = [previous.scheduling, next.scheduling];
  const stricter = (["antiAffinity", "zoneSpread"] as const).filter(
    (key) => after[key] === "required" && before[key] !== "required",
  );
  const hasNewSelector = newSelectorLabels(before.nodeSelector, after.nodeSelector).length > 0;
  const poolPaths = pairPools(previous, next)
    .filter((pair) => countRemainingBrokers(pair) > 0)
    .flatMap(({ before: old, after: pool }) =>
      newSelectorLabels(old.scheduling.nodeSelector, pool.scheduling.nodeSelector).flatMap((label) => {
        if (label === ZONE_LABEL && pool.zone !== undefined) return [`${pool.path}.zone`];
        const hasOwnSelector = [previous, next].some((settings) => poolSpecifies(settings, pool, "nodeSelector"));
        return hasOwnSelector ? [`${pool.path}.nodeSelector`] : [];
      }),
    );
  return [
    ...[...stricter, ...(hasNewSelector ? ["nodeSelector"] : [])].map((key) => `scheduling.${key}`),
    ...stricterControllerPaths(previous, next),
    ...new Set(poolPaths),
  ];
}

/**
 * Reports the sets whose running pods may exceed their new limit per zone. That happens when the limit is switched on,
 * and when a quorum shrinks, because five voters may have two pods in a zone and three voters may not.
 */
function narrowedZoneLimits(previous: AppliedSettings, next: Settings): RuleFinding[] {
  const limitOf = ({ rackAwareness }: AppliedSettings, { votes, replicas, pool }: StatefulNodeSet) =>
    pool?.zone === undefined ? zoneLimitFor(rackAwareness, votes ? replicas : 0) : undefined;
  const narrowed = listStatefulNodeSets(next).flatMap((set) => {
    const limit = limitOf(next, set);
    const old = limit && listStatefulNodeSets(previous).find(({ path }) => path === set.path);
    if (!limit || !old || Math.min(old.replicas, set.replicas) <= limit.maxPerZone) return [];
    const oldLimit = limitOf(previous, old);
    if (oldLimit && oldLimit.maxPerZone <= limit.maxPerZone) return [];
    const last = Math.min(limit.pods, set.replicas) - 1;
    const expected = `${limit.maxPerZone} of ${set.name}-0 to ${set.name}-${last}`;
    // Brokers that stop voting keep their number, and get the limit of plain brokers.
    const sizePath = old.votes === set.votes ? `${set.path}.replicas` : "controllers.joining";
    return [{ path: oldLimit ? sizePath : STRICT_PATH, expected }];
  });
  return [...Map.groupBy(narrowed, ({ path }) => path)].map(([path, sets]) => ({
    path,
    found: "a lower limit of pods per zone than before",
    expected: `no zone with more than ${sets.map(({ expected }) => expected).join(", or ")}`,
    remedy: `check the zones with \`${commandLine("verify <stack>")}\` first; if a zone has more, set ${STRICT_PATH}=false until you have moved a pod (docs/platforms/zones.md)`,
  }));
}

/** The rule `selector-too-narrow` sees only the stack file, and so not the `strict` that the first deployment chose. */
function newZoneLimitConflicts(previous: AppliedSettings, next: Settings): RuleFinding[] {
  const conflicts = findZoneLimitConflicts(next);
  if (conflicts.length === 0 || next.allowUnsafe.some(({ rule }) => rule === "selector-too-narrow")) return [];
  const known = new Set(findZoneLimitConflicts(previous).map(({ path }) => path));
  return conflicts.filter(({ path }) => !known.has(path));
}

export const ZONE_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "selector-against-zone-limit",
    severity: ALWAYS_ERROR,
    ignoresInterrupted: true,
    summary:
      "If the first deployment has enabled `rackAwareness.strict`, a new node selector must allow several zones. Otherwise a restarted pod stays Pending.",
    check: newZoneLimitConflicts,
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "placement-narrowed",
    severity: ALWAYS_WARNING,
    summary:
      "Stricter scheduling settings should still allow each pod to run on a Kubernetes node that can reach its volume. Otherwise the pod stays Pending and blocks the rolling restart.",
    check: (previous, next) =>
      stricterSchedulingPaths(previous, next).map((path) => ({
        path,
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
      "A new limit of pods per zone should not be below the number of pods that already run in a zone. Otherwise a pod cannot return to the zone of its volume, which blocks the rolling restart.",
    check: narrowedZoneLimits,
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "zone-changed",
    severity: ALWAYS_ERROR,
    summary:
      "A broker must keep its zone, because its replicas were assigned by zone and do not move when the zone changes.",
    check: changedZoneFindings,
  },
];
