/** Compares the brokers of a recreated stack with the claims that a destroyed stack left behind. */
import type { Settings } from "../../../components/settings.ts";
import type { SettingsProblem } from "../../../components/shared/settings/problem.ts";
import { listBrokers } from "../../../kafka/brokers/brokers.ts";
import { listBrokerSets } from "../../../kafka/brokers/pools.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";
import { appendToSettingPath } from "../../../kafka/values/settingPath.ts";
import type { PoolUse } from "../usedIdentities/format.ts";

/**
 * Returns an error for each pool of the destroyed stack whose volumes would be left out, or be used with other ids.
 * @param claims the names of all claims in the namespace
 * @param recorded the pools that the identity Secret lists
 */
export function findChangedPools(
  settings: Settings,
  claims: readonly string[],
  recorded: readonly PoolUse[] = [],
): SettingsProblem[] {
  const sets = listBrokerSets(settings);
  return recorded.flatMap(({ statefulSet, firstId, replicas }) => {
    const ownClaims = Array.from({ length: replicas }, (_, ordinal) => `data-${statefulSet}-${ordinal}`).filter(
      (claim) => claims.includes(claim),
    );
    const set = sets.find((candidate) => candidate.statefulSet === statefulSet && candidate.replicas > 0);
    if (ownClaims.length === 0 || set?.firstId === firstId) return [];
    const isDefaultPool = statefulSet === settings.names.brokers;
    const path = isDefaultPool
      ? "kafka"
      : appendToSettingPath("kafka.pools", statefulSet.slice(settings.names.brokers.length + 1));
    const restore = `set ${isDefaultPool ? "" : `${path}.firstId=${firstId} and `}${path}.replicas=${replicas}`;
    return [
      {
        rule: "pools-of-volumes",
        severity: "error",
        message: set
          ? `The volumes of ${statefulSet} are formatted with ids from ${firstId}, so brokers with other ids could not start.`
          : `The records on ${summarizeList(ownClaims)} would not be used, because their pool has no brokers.`,
        path: set ? `${path}.firstId` : `${path}.replicas`,
        found: set ? String(set.firstId) : "no brokers",
        expected: set ? String(firstId) : `${replicas}, as in the stack that created the volumes`,
        remedy: `${restore}; if you do not need the records, destroy the stack and delete its claims instead`,
      },
    ];
  });
}

/**
 * Warns if some brokers would start empty while the claims of other brokers stay unused, as happens if a pool was
 * renamed and an earlier release did not record it. It is no error, because a drained pool leaves its claims behind too.
 * @param claims the names of all claims in the namespace
 */
export function findUnusedPoolVolumes(settings: Settings, claims: readonly string[]): SettingsProblem[] {
  const { brokers: brokerSet, ...otherNames } = settings.names;
  const brokers = listBrokers(settings);
  const isBrokerClaim = (claim: string): boolean => {
    const [, statefulSet = ""] = /^data-(.+)-\d+$/.exec(claim) ?? [];
    if (statefulSet === brokerSet) return true;
    return statefulSet.startsWith(`${brokerSet}-`) && !Object.values(otherNames).includes(statefulSet);
  };
  const unused = claims.filter(
    (claim) => isBrokerClaim(claim) && brokers.every(({ dataClaim }) => dataClaim !== claim),
  );
  const empty = brokers.filter(({ dataClaim }) => !claims.includes(dataClaim)).map(({ pod }) => pod);
  if (unused.length === 0 || empty.length === 0) return [];
  const [pods, unusedClaims] = [summarizeList(empty), summarizeList(unused.sort())];
  return [
    {
      rule: "brokers-without-volumes",
      severity: "warning",
      message: `Some brokers would start with empty volumes (${pods}), and the records on ${unusedClaims} would not be used.`,
      path: "kafka.pools",
      found: `no claims of ${pods}, but the unused claims ${unusedClaims}`,
      expected: "the pools of the destroyed stack",
      remedy:
        "restore the names, ids and sizes that the pools had, or delete the unused claims if their brokers were drained",
    },
  ];
}
