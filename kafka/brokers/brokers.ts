/** Lists the brokers of all pools with their host names and claims. */

import { type NamespaceDnsSettings, podHostname } from "../listeners.ts";
import { parseQuantityBytes } from "../values/units.ts";
import type { DeclaredBroker } from "./declared.ts";
import { type BrokerPod, hasPools, poolBrokerIds } from "./ids.ts";
import { type BrokerSet, type BrokerSetsView, listBrokerSets } from "./pools.ts";

export interface BrokersView extends BrokerSetsView {
  readonly names: { readonly brokers: string; readonly headless: string };
  readonly namespace: NamespaceDnsSettings;
}

export interface Broker extends BrokerPod {
  /** The pod's position in its StatefulSet. */
  readonly ordinal: number;
  /** The pod's name in the headless Service, which all pools share. */
  readonly host: string;
  readonly dataClaim: string;
  /** The data claim, followed by the claim of the log volume if the pool has one. */
  readonly claims: readonly string[];
  readonly pool: BrokerSet;
}

/** Returns the brokers, sorted by id. */
export function listBrokers(settings: BrokersView): Broker[] {
  const { names, namespace } = settings;
  return listBrokerSets(settings)
    .flatMap((pool) =>
      poolBrokerIds(pool).map((id, ordinal) => {
        const pod = `${pool.statefulSet}-${ordinal}`;
        const dataClaim = `data-${pod}`;
        const claims = pool.storage.logs ? [dataClaim, `logs-${pod}`] : [dataClaim];
        return { id, ordinal, pod, host: podHostname(pod, names.headless, namespace), dataClaim, claims, pool };
      }),
    )
    .sort((a, b) => a.id - b.id);
}

/**
 * Returns the list of brokers for the input of a Job. Without pools it is undefined, because the number of brokers then
 * describes them, and a different input would run the Job again.
 */
export function listDeclaredBrokers(
  settings: BrokersView & { readonly listeners: { readonly client: { readonly port: number } } },
): DeclaredBroker[] | undefined {
  if (!hasPools(settings)) return undefined;
  return listBrokers(settings).map(({ id, pod, host, dataClaim, pool }) => ({
    id,
    pod,
    address: `${host}:${settings.listeners.client.port}`,
    claim: dataClaim,
    bytes: parseQuantityBytes(pool.storage.data) ?? 0,
  }));
}
