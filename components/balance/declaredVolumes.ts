/** Lists the declared size of each broker's data volume for the inputs of agent commands. */
import { hasPools, poolBrokerIds } from "../../kafka/brokers/ids.ts";
import { type BrokerSetsView, listBrokerSets } from "../../kafka/brokers/pools.ts";
import { parseQuantityBytes } from "../../kafka/values/units.ts";
import type { DeclaredVolume } from "./job/brokerVolumes.ts";

export interface DeclaredVolumes {
  /** The size of the default pool's data volumes in bytes. */
  readonly volumeBytes: number;
  /** The volumes by broker. Only stacks with pools have this list. */
  readonly volumes?: readonly DeclaredVolume[];
}

export function describeDeclaredVolumes(stack: BrokerSetsView): DeclaredVolumes {
  const pools = listBrokerSets(stack).map((pool) => ({ ...pool, bytes: parseQuantityBytes(pool.storage.data) ?? 0 }));
  const volumeBytes = pools[0]?.bytes ?? 0;
  if (!hasPools(stack)) return { volumeBytes };
  const volumes = pools.flatMap((pool) =>
    poolBrokerIds(pool).map((id) => ({ id, bytes: pool.bytes, path: pool.path })),
  );
  return { volumeBytes, volumes };
}
