/**
 * Kafka keeps the registration of a controller that has left the quorum, with the levels of features that it read then, and raises none
 * beyond them (KAFKA-20295). So sidecars of controllers register those anew, with what their own release reads.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { METADATA_VERSION } from "../../../kafka/features.ts";
import { CONTROLLER_ID_BASE } from "../../../kafka/quorum.ts";
import type { ClusterView } from "./clusterView.ts";
import type { KafkaNode } from "./node.ts";
import { type Features, registerController, whoIsBehind } from "./protocol/featureRequests.ts";
import type { Quorum } from "./protocol/quorumRequests.ts";

/** Whether a node is a controller now, one included that doesn't vote: it registers by itself. */
export function isController(id: number, { replicas }: Quorum, { dynamic }: KafkaNode): boolean {
  const [replica] = replicas.filter((one) => one.id === id).toSorted((a, b) => Number(b.votes) - Number(a.votes));
  if (!replica || replica.votes) return replica !== undefined;
  // Brokers ask for the log as well. One that may vote has an address among those of the voters.
  return id >= CONTROLLER_ID_BASE || (dynamic?.bootstrap.some((one) => one < CONTROLLER_ID_BASE) ?? false);
}

/** @returns whether every node that is registered reads what this release does, so that there is nothing left to do */
async function registerFormer(
  clusterView: ClusterView,
  quorum: Quorum,
  { supported, finalised }: Features,
  log: (line: string) => void,
): Promise<boolean> {
  const [, newest = 0] = supported.get(METADATA_VERSION) ?? [];
  if ((finalised.get(METADATA_VERSION) ?? 0) >= newest) return true;
  const registered = new Set<number>();
  for (;;) {
    const behind = await clusterView.askLeader(whoIsBehind(newest));
    if (!behind) return true;
    const { node, id } = behind;
    if (node === "broker" || registered.has(id) || isController(id, quorum, clusterView.node)) return false;
    await clusterView.askLeader(registerController(id, supported));
    registered.add(id);
    log(`controller ${id} is gone: its registration no longer keeps the metadata version from being raised`);
  }
}

/** Milliseconds between two looks. */
const PERIOD = 20_000;
/** Looks before it asks: a controller writes a line into its log whenever some node is behind, and one sidecar is enough. */
const TURN = { leader: 1, others: 6 };

/**
 * Looks until no registration is older than the own release.
 * @param own features of the own server: the one that leads may be of another release
 */
export async function watchFormerControllers(
  clusterView: ClusterView,
  own: () => Promise<Features>,
  log: (line: string) => void,
  pause: () => Promise<unknown> = () => sleep(PERIOD, undefined, { ref: false }),
): Promise<void> {
  let said = "";
  let leader: number | undefined;
  let looks = 0;
  for (;;) {
    try {
      const quorum = await clusterView.quorum();
      // A leader that has just begun has yet to hear from those that don't vote.
      looks = quorum !== undefined && quorum.leader === leader ? looks + 1 : 0;
      leader = quorum?.leader;
      if (quorum && looks >= (leader === clusterView.node.id ? TURN.leader : TURN.others)) {
        looks = 0;
        if (await registerFormer(clusterView, quorum, await own(), log)) return;
      }
    } catch (error) {
      const line = `controllers that are gone: ${error instanceof Error ? error.message : String(error)}`;
      if (line !== said) log(line);
      said = line;
    }
    await pause();
  }
}
