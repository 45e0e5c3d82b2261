/** Compares the brokers of a recreated stack with the claims that a destroyed stack left behind. */
import type { Settings } from "../../../components/settings.ts";
import type { SettingsProblem } from "../../../components/shared/settings/problem.ts";
import { listBrokers } from "../../../kafka/brokers/brokers.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";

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
