/** Gives the sidecar access to the state of its Kafka node and of that node's peers. */
import { LEAVING_BROKER_CONFIG, SIDECAR_CONTRACT } from "../../sidecarContract.ts";
import type { ClusterMembers } from "./fullShutdown.ts";
import { sidecarHttpGet } from "./http.ts";
import type { LocalKafkaNode, TlsListener } from "./node.ts";
import { createPeerResolver } from "./peerResolver.ts";
import { isResponseTimeout } from "./protocol/kafkaConnection.ts";
import { describeQuorumRequest, type QuorumStatus } from "./protocol/quorumRequests.ts";
import {
  type BrokerMetadataView,
  brokerMetadataRequest,
  hasBrokerConfigRequest,
  listAddingReplicasRequest,
  minIsrRequest,
  type NodeAddress,
  type NodeEndpoint,
  reloadCertificatesRequest,
  type SidecarRequest,
} from "./protocol/requests.ts";
import { MAX_QUORUM_LAG_MS, type PeerStatesById, type SidecarPeerState } from "./rules.ts";
import { isNodeListening, sendSidecarRequest } from "./sendRequest.ts";

export interface SidecarClusterReader {
  readonly node: LocalKafkaNode;
  /** Returns the cluster metadata from the local broker. Rejects if the broker does not respond. */
  metadata(): Promise<BrokerMetadataView>;
  /** Returns the `topic-partition` names of the replicas that a reassignment is still adding to this broker. */
  added(metadata: BrokerMetadataView): Promise<ReadonlySet<string>>;
  /** Returns, for each other broker that responds, whether its metadata lists this broker. */
  countedOn(others: BrokerMetadataView["brokers"]): Promise<ReadonlyMap<number, boolean>>;
  /** Returns the `min.insync.replicas` of each topic. */
  minIsr(topics: readonly string[]): Promise<ReadonlyMap<string, number>>;
  /** Returns whether a scale-down has marked the local broker for removal. */
  isLeaving?(): Promise<boolean>;
  /** Returns the metadata quorum as its leader sees it, or undefined if no voter reports being the leader. */
  quorum(): Promise<QuorumStatus | undefined>;
  /** Sends a request to the last known leader of the metadata quorum. */
  askLeader<T>(request: SidecarRequest<T>): Promise<T>;
  /** Makes a listener of the local server reload its certificates. */
  reload(listener: TlsListener): Promise<void>;
  /** Returns whether the local server accepts connections. Rejects if a connection is neither accepted nor refused. */
  serving(): Promise<boolean>;
  /** Returns the nodes with which this node must coordinate its stop. */
  members(): Promise<ClusterMembers>;
  /** Reads the state of the peers' sidecars, omitting any that time out. */
  peers(hosts: ReadonlyMap<number, string>): Promise<PeerStatesById>;
}

/** The time allowed for a peer's sidecar to respond. */
const PEER_TIMEOUT_MS = 1_500;
/** This is short, so that an unresponsive node leaves time to query the others, including the leader. */
const NODE_TIMEOUT_MS = MAX_QUORUM_LAG_MS / 2;

/** @param port the port of every sidecar, by default that of {@link SIDECAR_CONTRACT} */
export function createSidecarClusterReader(
  node: LocalKafkaNode,
  port: number = SIDECAR_CONTRACT.port,
): SidecarClusterReader {
  const localEndpoint = node.broker ?? node.controller;
  const names = createPeerResolver();
  const notePeers = (peers: ReadonlyMap<number, NodeAddress>) => {
    names.note([...peers].filter(([id]) => id !== node.id).map(([, { host }]) => host));
  };
  let lastLeader = node.id;

  let { voters } = node;
  /** In a dynamic quorum, the voters are unknown until the leader reports them. */
  let areVotersKnown = node.dynamic === undefined;
  const updateVoters = ({ lag, endpoints }: QuorumStatus) => {
    if (node.dynamic === undefined) return;
    const { listener } = node.dynamic;
    const [access] = node.voters.values();
    const found = [...lag.keys()].flatMap((id): [number, NodeEndpoint][] => {
      const listeners = endpoints.get(id) ?? [];
      const endpoint = listeners.find(({ name }) => name === listener) ?? listeners[0];
      return endpoint === undefined ? [] : [[id, { ...access, host: endpoint.host, port: endpoint.port }]];
    });
    voters = new Map(found);
    areVotersKnown = true;
    for (const [id, { host }] of voters) addresses.set(id, host);
  };

  /** Returns the voters, starting with the last known leader. */
  const votersLeaderFirst = () => [...voters].sort(([a], [b]) => Number(b === lastLeader) - Number(a === lastLeader));
  const broker = () => {
    if (!node.broker) throw new Error(`node ${node.id} is not a broker`);
    return node.broker;
  };
  const controllerOf = (brokers: BrokerMetadataView["brokers"], controller: number) => {
    const address = node.kraft ? undefined : brokers.get(controller);
    return address && { ...address, ...node.peers };
  };
  /** Includes restarting brokers, because their sidecars still respond while they are missing from the metadata. */
  const addresses = new Map([...node.voters].map(([id, { host }]) => [id, host]));
  const metadata = async () => {
    const found = await sendSidecarRequest(broker(), brokerMetadataRequest(node.id));
    for (const [id, { host }] of found.brokers) addresses.set(id, host);
    notePeers(found.brokers);
    return found;
  };
  /** The voters that were caught up according to the last leader. Without a leader, there is no newer information. */
  let following: ReadonlySet<number> = new Set(node.voters.keys());
  /** Returns further nodes to query, because all voters may have changed since the last check. */
  const fallbackEndpoints = (): (readonly [number, NodeEndpoint])[] => {
    // The local controller can be reached without DNS.
    const itself = node.controller ? [[node.id, node.controller] as const] : [];
    if (node.dynamic === undefined) return itself;
    // A broker forwards the request to the leader.
    if (node.broker) return [[node.id, node.broker]];
    const { bootstrap } = node.dynamic;
    return [...itself, ...[...node.voters].filter(([id]) => bootstrap.includes(id) && !voters.has(id))];
  };
  const readQuorum = async () => {
    if (!node.broker) notePeers(voters);
    for (const [id, address] of [...votersLeaderFirst(), ...fallbackEndpoints()]) {
      const found = await sendSidecarRequest(
        { ...address, lookup: names.lookup },
        describeQuorumRequest(),
        NODE_TIMEOUT_MS,
      ).catch(() => undefined);
      if (found === undefined || found.leader < 0 || (node.dynamic === undefined && found.leader !== id)) continue;
      lastLeader = found.leader;
      updateVoters(found);
      following = new Set([...found.lag].filter(([, lag]) => lag <= MAX_QUORUM_LAG_MS).map(([voter]) => voter));
      return found;
    }
    return undefined;
  };

  const resolvableIds = async (pods: ReadonlyMap<number, NodeAddress>): Promise<number[]> => {
    const found = [...pods].map(async ([id, { host }]) => ((await names.exists(host)) ? [id] : []));
    return (await Promise.all(found)).flat();
  };

  return {
    node,
    metadata,
    added: ({ brokers, controller }) =>
      // On ZooKeeper only the controller knows the reassignments. A KRaft broker forwards the request itself.
      sendSidecarRequest(controllerOf(brokers, controller) ?? broker(), listAddingReplicasRequest(node.id)),
    countedOn: async (others) => {
      const answers = [...others].map(async ([id, address]): Promise<[number, boolean][]> => {
        const endpoint = { ...address, ...node.peers, lookup: names.lookup };
        const found = await sendSidecarRequest(endpoint, brokerMetadataRequest(node.id, []), NODE_TIMEOUT_MS).catch(
          () => undefined,
        );
        return found ? [[id, found.brokers.has(node.id)]] : [];
      });
      return new Map((await Promise.all(answers)).flat());
    },
    minIsr: (topics) => sendSidecarRequest(broker(), minIsrRequest(topics)),
    isLeaving: () => sendSidecarRequest(broker(), hasBrokerConfigRequest(node.id, LEAVING_BROKER_CONFIG)),
    quorum: readQuorum,
    askLeader: async (request) => {
      const leader = voters.get(lastLeader);
      if (!leader) throw new Error("the metadata quorum has no reachable leader");
      return sendSidecarRequest(leader, request);
    },
    reload: async (listener) => {
      const request = reloadCertificatesRequest(node.id, listener);
      if (node.broker) return sendSidecarRequest(node.broker, request);
      // Only the leading controller accepts this request.
      const failures: unknown[] = [];
      for (const [, address] of votersLeaderFirst()) {
        const failure = await sendSidecarRequest(address, request, NODE_TIMEOUT_MS).then(
          () => undefined,
          (error: unknown) => error,
        );
        if (failure === undefined) return;
        failures.push(failure);
      }
      // The caller backs off after a timeout.
      throw new Error(failures.map(String).join("; "), { cause: failures.find(isResponseTimeout) });
    },
    serving: async () => localEndpoint !== undefined && isNodeListening(localEndpoint),
    members: async () => {
      const known = node.broker ? await metadata() : undefined;
      if (!known || !areVotersKnown) await readQuorum();
      // If there has been no leader since this node started, any pod with a DNS name may be a voter.
      const controllers = !node.controller ? [] : areVotersKnown ? [...voters.keys()] : await resolvableIds(voters);
      const active = known ? new Set(known.brokers.keys()) : areVotersKnown ? following : new Set(controllers);
      const holders = known?.held.flatMap(({ replicas }) => replicas) ?? [];
      const all = new Set([...controllers, ...active, ...holders].filter((id) => id !== node.id));
      const partners = known ? new Set([...controllers, ...holders]) : all;
      return { hosts: new Map([...addresses].filter(([id]) => all.has(id))), active, all, partners };
    },
    peers: async (hosts) => {
      const states = await Promise.all(
        [...hosts].map(([id, host]) => fetchPeerState(id, { host, port, lookup: names.lookup })),
      );
      return new Map(states.filter((state) => state !== undefined).map((state) => [state.id, state]));
    },
  };
}

const fetchPeerState = (id: number, address: NodeAddress): Promise<SidecarPeerState | undefined> =>
  sidecarHttpGet(address, SIDECAR_CONTRACT.paths.state, PEER_TIMEOUT_MS).then(
    (text) => parsePeerState(id, text),
    () => undefined,
  );

/** Returns undefined if the response is invalid or comes from another node. */
function parsePeerState(id: number, body: string): SidecarPeerState | undefined {
  try {
    const state = JSON.parse(body) as SidecarPeerState;
    return state.id === id ? state : undefined;
  } catch {
    return undefined;
  }
}
