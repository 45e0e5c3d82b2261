/**
 * Relates the pods of a running cluster to pools and broker ids. Unlike the list of declared brokers, it also covers a
 * pod beyond the size of its pool, which is still running while it is drained.
 */
import { type BrokerPodsView, listPoolRanges, poolStatefulSetName } from "../../kafka/brokers/ids.ts";
import { ordinalOfPod, statefulSetOfPod } from "../../kafka/values/podNames.ts";

/** Returns undefined for the default pool. The pool need not be in the settings. */
export function poolOfPod({ names }: Pick<BrokerPodsView, "names">, pod: string): string | undefined {
  const statefulSet = statefulSetOfPod(pod);
  return statefulSet.startsWith(`${names.brokers}-`) ? statefulSet.slice(names.brokers.length + 1) : undefined;
}

/** Returns undefined if the settings do not have the pod's pool. */
export function brokerIdOfPod(settings: BrokerPodsView, pod: string): number | undefined {
  const pool = listPoolRanges(settings).find(({ name }) => name === poolOfPod(settings, pod));
  return pool && pool.firstId + ordinalOfPod(pod);
}

/** An id that no pool declares is attributed to the pool below it, because pools shrink from their highest id. */
export function podOfBrokerId(settings: BrokerPodsView, id: number): string {
  const below = listPoolRanges(settings).filter(({ firstId }) => firstId <= id);
  const pool = below.find(({ firstId, replicas }) => id < firstId + replicas) ?? below.at(-1);
  return `${poolStatefulSetName(settings.names.brokers, pool?.name)}-${id - (pool?.firstId ?? 0)}`;
}

/** Returns the pod whose name starts a broker's advertised host, or undefined if the host has another form. */
export function podOfBrokerHost({ names }: Pick<BrokerPodsView, "names">, host: string): string | undefined {
  const [pod = ""] = host.split(".");
  return pod.startsWith(`${names.brokers}-`) && /-\d+$/.test(pod) ? pod : undefined;
}
