/**
 * Whether the cluster still counts on a broker. It cannot tell by itself: its own metadata is as old as the last word that it had from a
 * controller. Other brokers are asked, not the quorum: while that has no leader nobody is fenced, and brokers that serve go on.
 */
import type { ClusterView } from "./clusterView.ts";
import type { Metadata } from "./protocol/requests.ts";
import { brokerCutOff } from "./rules.ts";

/**
 * Why the broker is cut off, nothing if it is not.
 * @param wasReady then one other broker that counts on it is enough, and all are asked only when that one does not
 */
export async function cutOff(clusterView: ClusterView, { brokers }: Metadata, wasReady: boolean): Promise<string[]> {
  const { id } = clusterView.node;
  const others = [...brokers].filter(([one]) => one !== id);
  const any = others[Math.floor(Math.random() * others.length)];
  if (!any) return [];
  if (wasReady && (await clusterView.countedOn(new Map([any]))).get(any[0]) === true) return [];
  const words = await clusterView.countedOn(new Map(others));
  // A broker that is busy or starts says nothing, and its sidecar answers all the same.
  const unheard = others.filter(([one]) => !words.has(one)).map(([one, { host }]) => [one, host] as const);
  const reached = unheard.length === 0 ? new Map() : await clusterView.peers(new Map(unheard));
  return brokerCutOff(
    id,
    others.filter(([one]) => words.get(one) === false).map(([one]) => one),
    unheard.filter(([one]) => !reached.has(one)).map(([one]) => one),
    others.length,
  );
}
