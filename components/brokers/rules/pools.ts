/** Rules for the names and ids of broker pools, and for the settings that pools need or exclude. */

import { hasPools, listPoolRanges, type PoolRange } from "../../../kafka/brokers/ids.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import { listExternalListeners } from "../../externalAccess/externalListeners.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING, type SettingsRule } from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import { listenerSettingPath } from "../../shared/settings/listenerPath.ts";
import { formatSettingPath } from "../../shared/settings/path.ts";
import type { RuleFinding } from "../../shared/settings/problem.ts";
import { POOL_ZONE_RULES } from "./poolZones.ts";
import { MAX_BROKERS } from "./sizeLimits.ts";

/** A letter must come first, because the StatefulSet of a pool `0` would have the name of the pod `kafka-0`. */
const POOL_NAME = /^[a-z](?:[-a-z0-9]*[a-z0-9])?$/;
/** Messages use this word for the pool of `kafka.replicas`. */
const RESERVED_NAME = "default";

const poolNames = ({ kafka }: Settings): string[] => Object.keys(kafka.pools ?? {});

const nameFindings = (settings: Settings): RuleFinding[] =>
  poolNames(settings)
    .filter((name) => !POOL_NAME.test(name) || name === RESERVED_NAME)
    .map((name) => ({
      path: formatSettingPath(["kafka", "pools", name]),
      found: JSON.stringify(name),
      expected:
        name === RESERVED_NAME
          ? "another name, because the default pool is the pool of kafka.replicas"
          : "a name of a-z, 0-9 and -, with a letter first, not ending with -",
      remedy: "rename the pool",
    }));

type IdRange = Pick<PoolRange, "firstId" | "replicas">;

const lastId = ({ firstId, replicas }: IdRange): number => firstId + Math.max(1, replicas) - 1;

const formatIds = (range: IdRange): string =>
  range.replicas > 1 ? `the ids ${range.firstId} to ${lastId(range)}` : `the id ${range.firstId}`;

/** A pool without brokers uses no ids. */
const overlaps = (a: IdRange, b: IdRange): boolean =>
  a.replicas > 0 && b.replicas > 0 && a.firstId <= lastId(b) && b.firstId <= lastId(a);

/** Prefers a multiple of ten, which leaves the pool below it room to grow. */
export function findFreeFirstId(replicas: number, others: readonly IdRange[]): number | undefined {
  const free = Array.from({ length: MAX_BROKERS }, (_, firstId) => ({ firstId, replicas })).filter(
    (range) => lastId(range) < MAX_BROKERS && !others.some((other) => overlaps(range, other)),
  );
  return (free.find(({ firstId }) => firstId > 0 && firstId % 10 === 0) ?? free[0])?.firstId;
}

function idFindings(settings: Settings): RuleFinding[] {
  const pools = listPoolRanges(settings);
  // The ids that one remedy suggests must not be suggested for another pool.
  const suggested: IdRange[] = [];
  const poolsPerId = Array.from({ length: MAX_BROKERS }, (_, firstId) => {
    const id = { firstId, replicas: 1 };
    return { id, count: pools.filter((pool) => overlaps(pool, id)).length };
  });
  // The pools are sorted, so a pool that ends below one of them also ends below all later pools.
  let lowest = 0;
  const endsBelow = (other: IdRange | undefined, { firstId }: IdRange): boolean =>
    other !== undefined && (other.replicas === 0 || lastId(other) < firstId);
  return pools.flatMap((pool, index) => {
    // The rule `too-many-brokers` checks the default pool.
    if (pool.name === undefined) return [];
    while (lowest < index && endsBelow(pools[lowest], pool)) lowest += 1;
    const lower = lowest < index && pool.replicas > 0 ? pools[lowest] : undefined;
    if (lower === undefined && lastId(pool) < MAX_BROKERS) return [];

    const usedByOthers = poolsPerId.filter(({ id, count }) => count > (overlaps(pool, id) ? 1 : 0)).map(({ id }) => id);
    const firstId = findFreeFirstId(pool.replicas, [...usedByOthers, ...suggested]);
    if (firstId !== undefined && pool.replicas > 0) suggested.push({ firstId, replicas: pool.replicas });
    const path = `${pool.path}.firstId`;
    const addPool = "restore its size and add another pool";
    return [
      {
        path,
        found: `${pool.firstId}, which gives the pool ${formatIds(pool)}`,
        expected: lower
          ? `unused ids, but ${lower.name === undefined ? "the default pool" : `pool ${lower.name}`} has ${formatIds(lower)}`
          : `ids below ${MAX_BROKERS}, because higher ids are reserved for the controllers`,
        remedy:
          firstId === undefined
            ? `use fewer brokers, because there is no free range of ${pool.replicas} ids below ${MAX_BROKERS}`
            : `if the pool is new, set ${path}=${firstId}; if a deployed pool has outgrown its range, ${addPool}`,
      },
    ];
  });
}

function controllerFindings(settings: Settings): RuleFinding[] {
  if (!hasPools(settings)) return [];
  const { coordination, controllers } = settings;
  const migrateFirst = (target: string): string =>
    `for a running stack, run \`${commandLine(`migrate <stack> ${target}`)}\` before you add pools`;
  const findings: RuleFinding[] = [];
  if (coordination.mode !== "kraft")
    findings.push({
      path: "coordination.mode",
      found: `${coordination.mode}, with kafka.pools`,
      expected: "kraft",
      remedy: `for a new stack, set coordination.mode=kraft; ${migrateFirst("kraft")}`,
    });
  else if (controllers.mode !== "dedicated")
    findings.push({
      path: "controllers.mode",
      found: `${controllers.mode}, with kafka.pools`,
      expected: "dedicated",
      remedy: `for a new stack, set controllers.mode=dedicated; ${migrateFirst("controllers")}`,
    });
  if (controllers.joining === true)
    findings.push({
      path: "controllers.joining",
      found: "true, with kafka.pools",
      expected: "brokers that no longer vote",
      remedy: "remove controllers.joining and deploy before you add pools",
    });
  return findings;
}

/** The objects of a stack cannot be built if it breaks one of these rules, so they are checked before the others. */
export const POOL_LAYOUT_RULES: readonly SettingsRule[] = [
  {
    id: "pool-name",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "A pool's name must be a DNS label that starts with a letter, because it is part of the names of its pods.",
    check: nameFindings,
  },
  {
    id: "pool-ids",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: `The ids of the pools must not overlap and must be below ${MAX_BROKERS}, because each Kafka node needs its own id.`,
    check: idFindings,
  },
  {
    id: "pool-needs-controllers",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "To use pools, the stack must run KRaft with dedicated controllers, so that a pool can be removed without changing the quorum.",
    check: controllerFindings,
  },
];

const POOL_UNSUPPORTED_RULE: SettingsRule = {
  id: "pool-unsupported",
  severity: ALWAYS_ERROR,
  overridable: false,
  summary:
    "A stack with pools must not list fixed addresses for its brokers' load balancers, because the list assigns addresses by position.",
  check: (settings) =>
    listExternalListeners(settings)
      .filter(({ addresses }) => hasPools(settings) && addresses.brokers.length > 0)
      .map((listener) => ({
        path: listenerSettingPath(listener, "addresses", "brokers"),
        found: `${listener.addresses.brokers.join(", ")}, with kafka.pools`,
        expected: "no list, because it assigns addresses by position, and the ids of pools have gaps",
        remedy: `remove it and use ${listenerSettingPath(listener, "hostTemplate")}; to keep fixed addresses, request them in ${listenerSettingPath(listener, "brokerAnnotations")}`,
      })),
};

export const POOL_RULES: readonly SettingsRule[] = [
  ...POOL_LAYOUT_RULES,
  ...POOL_ZONE_RULES,
  POOL_UNSUPPORTED_RULE,
  {
    id: "restart-first-unknown",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "`kafka.restartFirst` must refer to a pool in `kafka.pools`.",
    check: (settings) => {
      const [names, { restartFirst }] = [poolNames(settings), settings.kafka];
      if (restartFirst === undefined || names.includes(restartFirst)) return [];
      return [
        {
          path: "kafka.restartFirst",
          found: JSON.stringify(restartFirst),
          expected: names.length === 0 ? "nothing, because the stack has no pools" : `one of ${names.join(", ")}`,
          remedy: `${names.length === 0 ? "" : "correct the name, or "}remove it, so that the default pool restarts first`,
        },
      ];
    },
  },
  {
    id: "pools-restart-together",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary: "`kafka.restartTogether` should be removed, because it has no effect.",
    check: (settings) =>
      settings.kafka.restartTogether === true
        ? [
            {
              path: "kafka.restartTogether",
              found: "true",
              expected: "nothing, because a deployment replaces the brokers that are down in all pools without it",
              remedy: "remove kafka.restartTogether",
            },
          ]
        : [],
  },
];
