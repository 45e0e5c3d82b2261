/**
 * Works around KAFKA-20295. Kafka keeps the registration of a controller that has left the quorum, and never upgrades a
 * feature beyond the levels in that registration. The controllers' sidecars therefore re-register removed controllers
 * with the levels that the current release supports.
 */
import { setTimeout as sleep } from "node:timers/promises";
import { METADATA_VERSION_FEATURE } from "../../../../kafka/features.ts";
import { CONTROLLER_ID_BASE } from "../../../../kafka/quorum.ts";
import type { SidecarClusterReader } from "./clusterView.ts";
import type { LocalKafkaNode } from "./node.ts";
import { type FeatureLevels, findOutdatedNodeRequest, registerControllerRequest } from "./protocol/featureRequests.ts";
import type { QuorumStatus } from "./protocol/quorumRequests.ts";

/** Returns whether a node is currently a controller, even a non-voting one. Such a node registers itself. */
export function isCurrentController(id: number, { replicas }: QuorumStatus, { dynamic }: LocalKafkaNode): boolean {
  // A node that has lost its volume appears twice, as a voter with its old directory and as an observer with its new one.
  const entries = replicas.filter((replica) => replica.id === id);
  if (entries.length === 0) return false;
  if (entries.some(({ votes }) => votes)) return true;
  // Brokers also fetch the metadata log. A node that may vote has an address in the list of voters.
  return id >= CONTROLLER_ID_BASE || (dynamic?.bootstrap.some((voterId) => voterId < CONTROLLER_ID_BASE) ?? false);
}

/** @returns true if every registered node supports this release's metadata version, so that nothing is left to do */
async function reregisterRemoved(
  clusterView: SidecarClusterReader,
  quorum: QuorumStatus,
  { supported, finalised }: FeatureLevels,
  log: (line: string) => void,
): Promise<boolean> {
  const [, newest = 0] = supported.get(METADATA_VERSION_FEATURE) ?? [];
  if ((finalised.get(METADATA_VERSION_FEATURE) ?? 0) >= newest) return true;
  const registered = new Set<number>();
  for (;;) {
    const behind = await clusterView.askLeader(findOutdatedNodeRequest(newest));
    if (!behind) return true;
    const { node, id } = behind;
    if (node === "broker" || registered.has(id) || isCurrentController(id, quorum, clusterView.node)) return false;
    await clusterView.askLeader(registerControllerRequest(id, supported));
    registered.add(id);
    log(`controller ${id} was removed, and its registration no longer blocks a higher metadata version`);
  }
}

const CHECK_INTERVAL_MS = 20_000;
/**
 * The number of checks to wait before sending a request. The controller logs a line for each request while a node is
 * behind, so one sidecar should go first.
 */
const CHECKS_BEFORE_REQUEST = { leader: 1, others: 6 };

/**
 * Keeps checking until no registration is older than the local release.
 * @param readLocalFeatures returns the features of the local server, because the leader may run another release
 */
export async function watchRemovedControllers(
  clusterView: SidecarClusterReader,
  readLocalFeatures: () => Promise<FeatureLevels>,
  log: (line: string) => void,
  pause: () => Promise<unknown> = () => sleep(CHECK_INTERVAL_MS, undefined, { ref: false }),
): Promise<void> {
  let lastLogged = "";
  let leader: number | undefined;
  let checks = 0;
  for (;;) {
    try {
      const quorum = await clusterView.quorum();
      // A new leader has not yet heard from the non-voting controllers.
      checks = quorum !== undefined && quorum.leader === leader ? checks + 1 : 0;
      leader = quorum?.leader;
      if (
        quorum &&
        checks >= (leader === clusterView.node.id ? CHECKS_BEFORE_REQUEST.leader : CHECKS_BEFORE_REQUEST.others)
      ) {
        checks = 0;
        if (await reregisterRemoved(clusterView, quorum, await readLocalFeatures(), log)) return;
      }
    } catch (error) {
      const line = `could not check for removed controllers: ${error instanceof Error ? error.message : String(error)}`;
      if (line !== lastLogged) log(line);
      lastLogged = line;
    }
    await pause();
  }
}
