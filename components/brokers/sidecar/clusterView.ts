/** What a node can learn of itself and of its peers. */
import { SIDECAR } from "../sidecarContract.ts";
import { ask, listens } from "./ask.ts";
import type { ClusterMembers } from "./fullShutdown.ts";
import { get } from "./http.ts";
import { rememberNames } from "./names.ts";
import type { KafkaNode, TlsListener } from "./node.ts";
import { type Quorum, quorum } from "./protocol/quorumRequests.ts";
import {
  type Address,
  addedTo,
  type BrokerEndpoint,
  type Metadata,
  metadataOf,
  minIsrOf,
  type Request,
  reloadCertificates,
} from "./protocol/requests.ts";
import { type PeerState, type Peers, QUORUM_LAG } from "./rules.ts";

export interface ClusterView {
  readonly node: KafkaNode;
  /** The cluster as the own broker knows it; rejects where that does not answer. */
  metadata(): Promise<Metadata>;
  /** `topic-partition` of the replicas that the broker is only being given. */
  added(metadata: Metadata): Promise<ReadonlySet<string>>;
  /** Whether other brokers count on this one, by what each knows of the cluster; one that does not answer is left out. */
  countedOn(others: Metadata["brokers"]): Promise<ReadonlyMap<number, boolean>>;
  /** min.insync.replicas of topics. */
  minIsr(topics: readonly string[]): Promise<ReadonlyMap<string, number>>;
  /** The metadata quorum as its leader sees it; undefined where no voter says that it leads. */
  quorum(): Promise<Quorum | undefined>;
  /** Sends a request to the node that leads the metadata quorum, as it was last seen. */
  askLeader<T>(request: Request<T>): Promise<T>;
  /** Makes a listener of the own server read its certificates again. */
  reload(listener: TlsListener): Promise<void>;
  /** Whether the own server accepts connections; rejects where it neither does nor refuses them. */
  serving(): Promise<boolean>;
  /** The nodes that a stop of this one has to be agreed with. */
  members(): Promise<ClusterMembers>;
  /** Asks the sidecars of peers; one that does not answer in time is left out. */
  peers(hosts: ReadonlyMap<number, string>): Promise<Peers>;
}

/** Milliseconds that a peer's sidecar gets. */
const PEER_TIMEOUT = 1_500;
/** A node that does not answer must not use up the time of others, such as the voter that leads. */
const NODE_TIMEOUT = QUORUM_LAG / 2;

/** @param port of every sidecar; default {@link SIDECAR} */
export function openClusterView(node: KafkaNode, port: number = SIDECAR.port): ClusterView {
  const own = node.broker ?? node.controller;
  const names = rememberNames();
  const notePeers = (peers: ReadonlyMap<number, Address>) => {
    names.note([...peers].filter(([id]) => id !== node.id).map(([, { host }]) => host));
  };
  let lastLeader = node.id;

  let { voters } = node;
  /** Where voters can change, their leader tells who they are. */
  let areKnown = node.dynamic === undefined;
  const learn = ({ lag, endpoints }: Quorum) => {
    if (node.dynamic === undefined) return;
    const { listener } = node.dynamic;
    const [access] = node.voters.values();
    const found = [...lag.keys()].flatMap((id): [number, BrokerEndpoint][] => {
      const listeners = endpoints.get(id) ?? [];
      const own = listeners.find(({ name }) => name === listener) ?? listeners[0];
      return own === undefined ? [] : [[id, { ...access, host: own.host, port: own.port }]];
    });
    voters = new Map(found);
    areKnown = true;
    for (const [id, { host }] of voters) addresses.set(id, host);
  };

  /** The one that led last comes first. */
  const votersByTurn = () => [...voters].sort(([a], [b]) => Number(b === lastLeader) - Number(a === lastLeader));
  const broker = () => {
    if (!node.broker) throw new Error(`node ${node.id} is no broker`);
    return node.broker;
  };
  const controllerOf = (brokers: Metadata["brokers"], controller: number) => {
    const address = node.kraft ? undefined : brokers.get(controller);
    return address && { ...address, ...node.peers };
  };
  /** Also of brokers that restart: they are not in the metadata, and their sidecars answer all the same. */
  const addresses = new Map([...node.voters].map(([id, { host }]) => [id, host]));
  const metadata = async () => {
    const found = await ask(broker(), metadataOf(node.id));
    for (const [id, { host }] of found.brokers) addresses.set(id, host);
    notePeers(found.brokers);
    return found;
  };
  /** Voters that keep up, as the last leader had it: without one, nobody can tell. */
  let following: ReadonlySet<number> = new Set(node.voters.keys());
  /** Since the last look all voters may have changed. */
  const othersThatKnow = (): (readonly [number, BrokerEndpoint])[] => {
    // The own one needs no name to be found.
    const itself = node.controller ? [[node.id, node.controller] as const] : [];
    if (node.dynamic === undefined) return itself;
    // A broker passes the question on to whoever leads.
    if (node.broker) return [[node.id, node.broker]];
    const { bootstrap } = node.dynamic;
    return [...itself, ...[...node.voters].filter(([id]) => bootstrap.includes(id) && !voters.has(id))];
  };
  const view = async () => {
    if (!node.broker) notePeers(voters);
    for (const [id, address] of [...votersByTurn(), ...othersThatKnow()]) {
      const found = await ask({ ...address, lookup: names.lookup }, quorum(), NODE_TIMEOUT).catch(() => undefined);
      if (found === undefined || found.leader < 0 || (node.dynamic === undefined && found.leader !== id)) continue;
      lastLeader = found.leader;
      learn(found);
      following = new Set([...found.lag].filter(([, lag]) => lag <= QUORUM_LAG).map(([voter]) => voter));
      return found;
    }
    return undefined;
  };

  const thatExist = async (pods: ReadonlyMap<number, Address>): Promise<number[]> => {
    const found = [...pods].map(async ([id, { host }]) => ((await names.exists(host)) ? [id] : []));
    return (await Promise.all(found)).flat();
  };

  return {
    node,
    metadata,
    added: ({ brokers, controller }) =>
      // With ZooKeeper only the controller knows; a KRaft broker asks it by itself.
      ask(controllerOf(brokers, controller) ?? broker(), addedTo(node.id)),
    countedOn: async (others) => {
      const answers = [...others].map(async ([id, address]): Promise<[number, boolean][]> => {
        const endpoint = { ...address, ...node.peers, lookup: names.lookup };
        const found = await ask(endpoint, metadataOf(node.id, []), NODE_TIMEOUT).catch(() => undefined);
        return found ? [[id, found.brokers.has(node.id)]] : [];
      });
      return new Map((await Promise.all(answers)).flat());
    },
    minIsr: (topics) => ask(broker(), minIsrOf(topics)),
    quorum: view,
    askLeader: async (request) => {
      const leader = voters.get(lastLeader);
      if (!leader) throw new Error("the metadata quorum has no leader that answers");
      return ask(leader, request);
    },
    reload: async (listener) => {
      const request = reloadCertificates(node.id, listener);
      if (node.broker) return ask(node.broker, request);
      // The controller that leads is the one that takes it.
      const refusals: string[] = [];
      for (const [, address] of votersByTurn()) {
        const refusal = await ask(address, request, NODE_TIMEOUT).then(
          () => undefined,
          (error: unknown) => String(error),
        );
        if (refusal === undefined) return;
        refusals.push(refusal);
      }
      throw new Error(refusals.join("; "));
    },
    serving: async () => own !== undefined && listens(own),
    members: async () => {
      const known = node.broker ? await metadata() : undefined;
      if (!known || !areKnown) await view();
      // Where none has ever led since this one began, whoever has an address may vote.
      const controllers = !node.controller ? [] : areKnown ? [...voters.keys()] : await thatExist(voters);
      const active = known ? new Set(known.brokers.keys()) : areKnown ? following : new Set(controllers);
      const holders = known?.held.flatMap(({ replicas }) => replicas) ?? [];
      const all = new Set([...controllers, ...active, ...holders].filter((id) => id !== node.id));
      return { hosts: new Map([...addresses].filter(([id]) => all.has(id))), active, all };
    },
    peers: async (hosts) => {
      const states = await Promise.all(
        [...hosts].map(([id, host]) => peerState(id, { host, port, lookup: names.lookup })),
      );
      return new Map(states.filter((state) => state !== undefined).map((state) => [state.id, state]));
    },
  };
}

const peerState = (id: number, address: Address): Promise<PeerState | undefined> =>
  get(address, SIDECAR.paths.state, PEER_TIMEOUT).then(
    (text) => readState(id, text),
    () => undefined,
  );

/** Undefined where the answer is another node's, or none. */
function readState(id: number, body: string): PeerState | undefined {
  try {
    const state = JSON.parse(body) as PeerState;
    return state.id === id ? state : undefined;
  } catch {
    return undefined;
  }
}
