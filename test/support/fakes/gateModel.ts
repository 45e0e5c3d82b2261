/** A model of Kafka nodes and their shutdown gates in one process, in which a scheduler decides the order of events. */
import * as fc from "fast-check";
import type { SidecarClusterReader } from "../../../components/brokers/job/sidecar/clusterView.ts";
import { createSafeShutdownGate, type SafeShutdownGate } from "../../../components/brokers/job/sidecar/gate.ts";
import type { HostedReplica } from "../../../components/brokers/job/sidecar/protocol/requests.ts";
import type { SidecarPeerState } from "../../../components/brokers/job/sidecar/rules.ts";

interface Partition {
  readonly topic: string;
  readonly replicas: readonly number[];
  readonly minIsr: number;
  isr: number[];
}
export interface GateClusterShape {
  readonly nodes: number;
  readonly partitions: readonly Partition[];
  /** Nodes whose sidecar never answers. */
  readonly silent: readonly number[];
  readonly stops: readonly number[];
}
export type GateModelStep = <T>(what: string, then: () => T) => Promise<T>;

/** How long a node may wait at its gate. */
export const STOP_BUDGET_MS = 15_000;
export const MAY_STOP_MESSAGE = "this node may stop";

/** Brokers in one process. `step` decides when each network interaction takes place. */
export class GateModel {
  readonly shape: GateClusterShape;
  readonly verdicts = new Map<number, string>();
  readonly broken: string[] = [];
  readonly #step: GateModelStep;
  readonly #gates = new Map<number, SafeShutdownGate>();
  readonly #away = new Set<number>();
  /** The nodes in `#away` that passed their gate because it timed out, without waiting for their turn. */
  readonly #late = new Set<number>();
  /** Whether a peer had passed its gate when it last responded to a node, by the key `<peer> by <node>`. */
  readonly #told = new Map<string, boolean>();
  readonly #down = new Set<number>();
  readonly #fenced = new Set<number>();
  #vanished: number | undefined;
  #clock = 0;

  constructor(shape: GateClusterShape, step: GateModelStep) {
    this.shape = shape;
    this.#step = step;
    for (let id = 0; id < shape.nodes; id += 1) this.#gates.set(id, this.#gate(id));
  }

  /** Asks the nodes to stop. Each node that passes its gate stops, and returns later unless all nodes are stopping. */
  async run(): Promise<void> {
    await Promise.all(this.shape.stops.map((id) => this.#restart(id)));
  }

  async #restart(id: number): Promise<void> {
    if (this.#whole) await this.#step(`${id} is told to stop`, () => undefined);
    this.verdicts.set(id, (await this.#gates.get(id)?.enter()) ?? "");
    if (this.#whole) return this.#vanish(id);
    // A controlled shutdown removes the broker from the ISR immediately. Otherwise the broker leaves the ISR only when
    // it registers again.
    const left = this.#step(`${id} leaves the ISR`, () => {
      for (const partition of this.shape.partitions) partition.isr = partition.isr.filter((one) => one !== id);
      this.#fenced.add(id);
    });
    await this.#step(`${id} closes its port`, () => this.#down.add(id));
    await this.#step(`${id} is away`, () => this.#gates.delete(id));
    await this.#step(`${id} has a sidecar again`, () => this.#gates.set(id, this.#gate(id)));
    await left;
    await this.#step(`${id} opens its port`, () => {
      this.#down.delete(id);
      this.#fenced.delete(id);
    });
    await this.#step(`${id} is in sync again`, () => {
      this.#away.delete(id);
      this.#late.delete(id);
      for (const partition of this.shape.partitions) {
        if (partition.replicas.includes(id)) partition.isr = [...partition.isr, id];
      }
    });
  }

  /**
   * Removes the first node that passes its gate as soon as one waiting node has seen it stopping. The other nodes may
   * not have seen it yet.
   */
  async #vanish(id: number): Promise<void> {
    this.#vanished ??= id;
    if (this.#vanished !== id) return;
    const seen = () =>
      this.verdicts.size === this.shape.nodes ||
      [...this.#gates].some(([one, gate]) => !this.verdicts.has(one) && gate.state().seen.includes(id));
    while (!seen()) await this.#step(`${id} shuts down`, () => undefined);
    await this.#step(`${id} is gone`, () => {
      this.#gates.delete(id);
      this.#down.add(id);
      this.#fenced.add(id);
      for (const partition of this.shape.partitions) partition.isr = partition.isr.filter((one) => one !== id);
    });
  }

  #gate(id: number): SafeShutdownGate {
    const log = (line: string) => {
      if (!line.startsWith("stop allowed")) return;
      const isLate = line.includes("timed out");
      if (!isLate && !this.#whole) this.#judge(id);
      if (isLate) this.#late.add(id);
      this.#away.add(id);
    };
    return createSafeShutdownGate(this.#outlook(id), {
      budget: STOP_BUDGET_MS,
      log,
      now: () => this.#clock,
      pause: (ms) =>
        this.#step(`${id} pauses`, () => {
          this.#clock += ms / this.shape.nodes;
        }),
    });
  }

  /** Whether all nodes are stopping, in which case no partition can be kept available. */
  get #whole(): boolean {
    return this.shape.stops.length === this.shape.nodes;
  }

  /**
   * Checks that a node that passes its gate before the timeout leaves enough in-sync replicas. The check uses the true
   * state of the cluster, not the responses that the node has received.
   */
  #judge(id: number): void {
    for (const { topic, replicas, minIsr, isr } of this.shape.partitions) {
      if (!isr.includes(id) || replicas.length <= minIsr) continue;
      // If a peer timed out after it had responded to this node, the peer is at fault, so it still counts as present.
      const isUnseen = (one: number) => this.#late.has(one) && this.#told.get(`${one} by ${id}`) === false;
      const left = isr.filter((one) => one !== id && (!this.#away.has(one) || isUnseen(one)));
      if (left.length < minIsr) this.broken.push(`${id} stops and leaves ${left.length} of ${minIsr} to ${topic}`);
    }
  }

  #outlook(id: number): SidecarClusterReader {
    const ids = [...Array(this.shape.nodes).keys()];
    const address = { host: "localhost", port: 1 };
    const held = (): HostedReplica[] =>
      this.shape.partitions
        .filter(({ replicas }) => replicas.includes(id))
        .map(({ topic, replicas, isr }) => ({ topic, partition: 0, leader: isr[0] ?? -1, replicas, isr: [...isr] }));
    return {
      node: { id, broker: address, controller: undefined, kraft: true, voters: new Map() },
      metadata: () =>
        this.#step(`metadata of ${id}`, () => {
          // The gate must query its peers again after it has read the metadata, so their earlier responses are
          // discarded.
          for (const one of ids) this.#told.delete(`${one} by ${id}`);
          return { brokers: new Map(), controller: 0, held: held() };
        }),
      minIsr: (topics) =>
        this.#step(`configs of ${id}`, () => {
          const found = this.shape.partitions.filter(({ topic }) => topics.includes(topic));
          return new Map(found.map(({ topic, minIsr }) => [topic, minIsr]));
        }),
      countedOn: () => Promise.resolve(new Map()),
      added: () => Promise.resolve(new Set()),
      reload: () => Promise.resolve(),
      askLeader: () => Promise.reject(new Error("nobody leads")),
      quorum: () => Promise.resolve(undefined),
      serving: () => this.#step(`port of ${id}`, () => !this.#down.has(id)),
      members: () =>
        this.#step(`brokers by ${id}`, () => {
          const all = ids.filter((one) => one !== id);
          const active = new Set(all.filter((one) => !this.#fenced.has(one)));
          const partners = new Set(held().flatMap(({ replicas }) => replicas));
          return { hosts: new Map(all.map((one) => [one, String(one)])), active, all: new Set(all), partners };
        }),
      peers: async (hosts) => {
        const answers = await Promise.all(
          [...hosts.keys()].map((peer) => this.#step(`${id} asks ${peer}`, () => this.#answer(peer, id))),
        );
        return new Map(answers.filter((state) => state !== undefined).map((state) => [state.id, state]));
      },
    };
  }

  #answer(id: number, by: number): SidecarPeerState | undefined {
    const gate = this.#gates.get(id);
    if (!gate || this.shape.silent.includes(id)) return undefined;
    const state = gate.state();
    this.#told.set(`${id} by ${by}`, state.passed);
    return { ...state, serving: !this.#down.has(id) };
  }
}

/** @param spared the number of nodes, starting at id 0, that never stop. With 0, all nodes stop in every run. */
export const gateClusterShapes = ({
  healthy,
  spared = 1,
}: {
  healthy: boolean;
  spared?: number;
}): fc.Arbitrary<GateClusterShape> =>
  fc.integer({ min: 3, max: 5 }).chain((nodes) => {
    const ids = [...Array(nodes).keys()];
    const partition = fc.shuffledSubarray(ids, { minLength: healthy ? 3 : 1 }).chain((replicas) =>
      fc.record({
        replicas: fc.constant(replicas),
        minIsr: healthy ? fc.constant(2) : fc.integer({ min: 1, max: replicas.length }),
        isr: healthy ? fc.constant(replicas) : fc.shuffledSubarray(replicas, { minLength: 1 }),
      }),
    );
    return fc.record({
      nodes: fc.constant(nodes),
      partitions: fc
        .array(partition, { minLength: 1, maxLength: 4 })
        .map((all) => all.map((one, index) => ({ ...one, isr: [...one.isr], topic: `topic-${index}` }))),
      silent: healthy ? fc.constant([]) : fc.subarray(ids, { maxLength: 1 }),
      stops: fc.subarray(ids.slice(spared), { minLength: spared === 0 ? nodes : 2 }),
    });
  });
