/** Compares the pools of a recreated stack with the pools that the identity Secret records for the existing volumes. */
import type { Settings } from "../../../components/settings.ts";
import type { GeneratedValues } from "../../../components/shared/generatedValues.ts";
import type { SettingsProblem } from "../../../components/shared/settings/problem.ts";
import { type BrokerSet, listBrokerSets } from "../../../kafka/brokers/pools.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";

/** The key of the identity Secret that lists the pools of the last finished deployment, as JSON. */
export const RECORDED_POOLS_KEY = "pools";

/** This is a stored format. */
type RecordedPool = Pick<BrokerSet, "path" | "statefulSet" | "firstId" | "replicas">;

export const formatRecordedPools = (settings: Settings): string =>
  JSON.stringify(
    listBrokerSets(settings).map(
      ({ path, statefulSet, firstId, replicas }): RecordedPool => ({ path, statefulSet, firstId, replicas }),
    ),
  );

function describeRemedy({ path, statefulSet, firstId, replicas }: RecordedPool, sets: readonly BrokerSet[]): string {
  const size = `${path}.replicas=${replicas}`;
  const own = sets.find((set) => set.statefulSet === statefulSet);
  if (own?.firstId === firstId) return `set ${size}`;
  const renamed = sets.find((set) => own === undefined && set.name !== undefined && set.firstId === firstId);
  return renamed ? `rename ${renamed.path} back to ${path}` : `set ${path}.firstId=${firstId} and ${size}`;
}

/**
 * Returns an error for each recorded pool whose volumes would be left out, or be used with other ids.
 * @param claims the names of all claims in the namespace
 */
export function findChangedPools(
  settings: Settings,
  claims: readonly string[],
  identitySecret: GeneratedValues = {},
): SettingsProblem[] {
  const sets = listBrokerSets(settings);
  return (JSON.parse(identitySecret[RECORDED_POOLS_KEY] ?? "[]") as RecordedPool[]).flatMap((pool) => {
    const { path, statefulSet, firstId, replicas } = pool;
    const set = sets.find((candidate) => candidate.statefulSet === statefulSet) ?? { firstId, replicas: 0 };
    const hasOtherIds = set.firstId !== firstId;
    const affected = Array.from({ length: replicas }, (_, ordinal) => `data-${statefulSet}-${ordinal}`)
      .slice(hasOtherIds ? 0 : set.replicas)
      .filter((claim) => claims.includes(claim));
    if (affected.length === 0) return [];
    return [
      {
        rule: "pools-of-volumes",
        severity: "error",
        message: hasOtherIds
          ? `The volumes of ${statefulSet} are formatted with ids from ${firstId}, so brokers with other ids could not start.`
          : `The records on ${summarizeList(affected)} would not be used, because no broker has these volumes.`,
        path: `${path}.${hasOtherIds ? "firstId" : "replicas"}`,
        found: String(hasOtherIds ? set.firstId : set.replicas),
        expected: `${hasOtherIds ? firstId : replicas}, as in the stack that created the volumes`,
        remedy: `${describeRemedy(pool, sets)}; if you do not need the records, delete the claims instead`,
      },
    ];
  });
}
