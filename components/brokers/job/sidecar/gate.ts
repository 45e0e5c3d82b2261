/**
 * The gate that a node must pass before it stops. It opens when the cluster can spare the node, and lets nodes that
 * depend on each other through one at a time. It also opens if the whole cluster is stopping, or after half of the grace period.
 */
import { setTimeout as sleep } from "node:timers/promises";
import type { SidecarClusterReader } from "./clusterView.ts";
import {
  type ClusterMembers,
  isWholeClusterStopping,
  type LastPeerStatesByNodeId,
  stoppingPeerIds,
  updateLastPeerStates,
} from "./fullShutdown.ts";
import { isResponseTimeout } from "./protocol/kafkaConnection.ts";
import {
  availablePeerIds,
  brokerStopBlockers,
  controllerStopBlockers,
  leavingBrokerStopBlockers,
  type PeerStatesById,
  type SidecarPeerState,
  topicsNeedingMinIsrCheck,
} from "./rules.ts";
import { peersAheadInShutdownQueue, type ShutdownQueueTicket, takeShutdownQueueTicket } from "./stopQueue.ts";

export interface SafeShutdownGateOptions {
  /** The milliseconds after which a stop is allowed even if it is unsafe. */
  readonly budget: number;
  readonly log: (line: string) => void;
  readonly now?: () => number;
  readonly pause?: (milliseconds: number) => Promise<unknown>;
}

export interface SafeShutdownGate {
  /** Resolves with the reason when the node may stop. Concurrent callers wait for the same result. */
  enter(): Promise<string>;
  /** Returns the state to share with peers. */
  state(): Omit<SidecarPeerState, "serving">;
  /** Whether a stop has been requested. */
  readonly stopping: boolean;
  /**
   * Call this periodically with whether the server is running. If the server restarts in the same pod, the gate resets.
   */
  observe(serving: boolean): void;
}

const ROUND_INTERVAL_MS = 1_000;
const QUEUE_POLL_MS = 200;
/**
 * A server that is unresponsive for this long may stop, because the cluster no longer relies on it. A burst of
 * connections is over by then, and any response, even a rejection, shows that the server is alive.
 */
const SERVER_SILENT_MS = 30_000;
/** In a full shutdown, controllers wait this long, because brokers need a controller for their controlled shutdown. */
const BROKERS_FIRST_MS = 15_000;
/** A running broker fetches metadata twice a second. */
const BROKER_SILENT_MS = 3_000;
/** A single miss may be a busy leader. After this many misses in a row, the brokers cannot find a leader either. */
const MAX_LEADER_MISSES = 3;

type Verdict = { readonly pass: boolean; readonly why: string };
const pass = (why: string): Verdict => ({ pass: true, why });
const wait = (why: string): Verdict => ({ pass: false, why });

/**
 * Lists the peers that do not respond, so that an operator looks for the cause of a blocked stop in the right place.
 */
function silentPeerReasons(all: ClusterMembers["all"], peers: PeerStatesById): string[] {
  const silent = [...all].filter((id) => !peers.has(id));
  return silent.length === 0 ? [] : [`no answer from the sidecars of nodes ${silent.join(", ")}`];
}

/**
 * Rethrows a timeout as an ordinary error. The broker just returned metadata, so it is alive and may only be waiting
 * for configs from ZooKeeper.
 */
function throwMinIsrUnknown(error: unknown): never {
  throw new Error(`min.insync.replicas is not known: ${error instanceof Error ? error.message : String(error)}`);
}

export function createSafeShutdownGate(
  clusterView: SidecarClusterReader,
  options: SafeShutdownGateOptions,
): SafeShutdownGate {
  const { id, broker, controller, dynamic, voters } = clusterView.node;
  const mayVote = new Set(dynamic ? voters.keys() : []);
  const { budget, log, now = Date.now, pause = sleep } = options;
  const ticket: ShutdownQueueTicket = { choosing: false, number: 0 };
  let entered: Promise<string> | undefined;
  let passedAt: number | undefined;
  /** The time at which the requested stop is allowed regardless of safety. */
  let deadline = Number.POSITIVE_INFINITY;
  let wasDown = false;
  let history: LastPeerStatesByNodeId = new Map();

  async function enter(): Promise<string> {
    deadline = now() + budget;
    let silentSince: number | undefined;
    let lastLogged = "";
    for (;;) {
      let verdict: Verdict;
      try {
        verdict = await attemptStop();
        silentSince = undefined;
      } catch (error) {
        silentSince = isResponseTimeout(error) ? (silentSince ?? now()) : undefined;
        const message = error instanceof Error ? error.message : String(error);
        const dead = silentSince !== undefined && now() - silentSince >= SERVER_SILENT_MS;
        verdict = dead ? pass(`the Kafka server does not respond: ${message}`) : wait(message);
      }
      if (!verdict.pass && now() >= deadline) verdict = pass(`timed out after ${budget / 1000} s: ${verdict.why}`);
      if (verdict.pass) {
        passedAt = now();
        log(`stop allowed: ${verdict.why}`);
        return verdict.why;
      }
      if (verdict.why !== lastLogged) log(`stop waits: ${verdict.why}`);
      lastLogged = verdict.why;
      await pause(ROUND_INTERVAL_MS);
    }
  }

  /** Queues for a turn and checks once whether stopping is safe. A blocked node goes to the back of the queue. */
  async function attemptStop(): Promise<Verdict> {
    if (!(await clusterView.serving())) return pass("the Kafka server is already down");
    const members = await clusterView.members();
    const { all, partners = all } = members;
    const readPeers = async (): Promise<PeerStatesById> => {
      const peers = await clusterView.peers(members.hosts);
      history = updateLastPeerStates(history, members, peers, now());
      return peers;
    };
    const isClusterStopping = (peers: PeerStatesById) => isWholeClusterStopping(history, peers, now());
    if (isClusterStopping(await readPeers()) || (all.size === 0 && !broker)) return shutdownVerdict();
    await takeShutdownQueueTicket(ticket, readPeers);
    try {
      for (;;) {
        const peers = await readPeers();
        if (isClusterStopping(peers)) return await shutdownVerdict();
        const ahead = peersAheadInShutdownQueue(id, ticket, peers).filter((peer) => partners.has(peer));
        if (ahead.length === 0) return await checkSafeToStop(peers, members, readPeers);
        if (now() >= deadline) return wait(`nodes ${ahead.join(", ")} come first`);
        await pause(QUEUE_POLL_MS);
      }
    } finally {
      ticket.number = 0;
    }
  }

  async function checkSafeToStop(
    peers: PeerStatesById,
    { all, partners = all }: ClusterMembers,
    readPeers: () => Promise<PeerStatesById>,
  ): Promise<Verdict> {
    const up = availablePeerIds(peers);
    const reasons: string[] = [];
    if (broker) {
      const { held } = await clusterView.metadata();
      const isNewPartner = (other: number): boolean => other !== id && !partners.has(other);
      // This node has not queued behind a broker with which it has only just come to share a partition.
      if (held.some(({ replicas }) => replicas.some(isNewPartner))) return wait("the broker's partitions have changed");
      const topics = topicsNeedingMinIsrCheck(id, up, held);
      const minIsr =
        topics.length === 0 ? new Map<string, number>() : await clusterView.minIsr(topics).catch(throwMinIsrUnknown);
      reasons.push(...brokerStopBlockers(id, up, held, minIsr));
      const ifLeaving = leavingBrokerStopBlockers(held);
      if (ifLeaving.length > 0 && (await clusterView.isLeaving?.())) reasons.push(...ifLeaving);
    }
    if (controller) reasons.push(...controllerStopBlockers(id, up, await clusterView.quorum(), mayVote));
    if (reasons.length > 0) return wait([...reasons, ...silentPeerReasons(all, peers)].join("; "));
    // A node that timed out skips the queue, so it may have passed its gate while we queried the broker.
    const gone = [...(await readPeers()).values()].filter(
      ({ id: peerId, passed }) => passed && partners.has(peerId) && peers.get(peerId)?.passed !== true,
    );
    if (gone.length > 0) return wait(`nodes ${gone.map((peer) => peer.id).join(", ")} have just been allowed to stop`);
    // Set this before releasing the ticket, so that the next node treats this node as gone.
    passedAt = now();
    return pass("this node may stop");
  }

  async function shutdownVerdict(): Promise<Verdict> {
    if (broker) return pass("all nodes are stopping");
    const until = Math.min(deadline, now() + BROKERS_FIRST_MS);
    for (let missed = 0; now() < until;) {
      const view = await clusterView.quorum();
      missed = view ? 0 : missed + 1;
      const brokers = [...(view?.observers ?? [])].filter(([, silent]) => silent < BROKER_SILENT_MS);
      if (missed >= MAX_LEADER_MISSES || (view && brokers.length === 0))
        return pass("all controllers are stopping, and no broker is left");
      await pause(ROUND_INTERVAL_MS);
    }
    return pass("all controllers are stopping, and the wait for the brokers has timed out");
  }

  return {
    enter: () => (entered ??= enter()),
    state: () => ({
      id,
      ...ticket,
      stopping: entered !== undefined,
      // The hook gives up shortly after the deadline, even if a slow server still delays the verdict.
      passed: passedAt !== undefined || now() >= deadline,
      seen: stoppingPeerIds(history),
    }),
    get stopping() {
      return entered !== undefined;
    },
    observe(serving) {
      if (passedAt === undefined) return;
      wasDown ||= !serving;
      // If the server still runs after the grace period, the caller did not intend to stop it.
      const cameBack = serving && (wasDown || now() - passedAt > 2 * budget);
      if (!cameBack) return;
      log("the Kafka server is running again, so the stop has finished");
      entered = undefined;
      passedAt = undefined;
      deadline = Number.POSITIVE_INFINITY;
      wasDown = false;
      history = new Map();
    },
  };
}
