/** Answers the restart loop's requests to Kafka from the state of the simulated pods (see simulatedNodes.ts). */

import { TransientError } from "../../../../kafka/client/retry.ts";

/** The ids of the nodes in each state that Kafka can see. */
export interface NodeIdsByState {
  readonly all: readonly number[];
  readonly registered: readonly number[];
  readonly inSync: ReadonlySet<number>;
  readonly caughtUp: readonly number[];
  readonly killed: readonly number[];
}

interface Resource {
  readonly resourceType: number;
  readonly resourceName: string;
}

const TOPIC_RESOURCE = 2;
const LEADER_END_OFFSET = 1_000_000_000;
const THROTTLE_KEY = "follower.replication.throttled.rate";

/** Places each partition's three replicas in different zones, as Kafka does. A broker's zone is its id modulo 3. */
export function placeInZones(brokers: number, topics: number, randomBelow: (limit: number) => number) {
  const inZone = (zone: number): number => zone + 3 * randomBelow(Math.ceil((brokers - zone) / 3));
  const place = (topic: number) => [0, 1, 2].map((index) => inZone((topic + index) % 3));
  return new Map(Array.from({ length: topics }, (_, topic) => [`topic-${topic}`, [place(topic)]]));
}

export class SimulatedKafka {
  /** The replicas of each partition, by topic. By default one partition has a replica on every node. */
  topics: Map<string, number[][]> | undefined;
  rackOf: (id: number) => string | null = () => null;
  minIsr = 1;
  /** The broker to which a reassignment is still copying all of its partitions. */
  reassigningTo: number | undefined;
  /** Whether somebody has left a replication throttle on the brokers. */
  isThrottled = false;
  /** The requests that always time out. */
  hanging: readonly string[] = [];
  /** Returns how many records a replica that is out of sync lacks. */
  lag: () => number = () => 1_000;
  /** Without this index, a benchmark of the loop would mainly measure {@link partnersOf}. */
  #indexed: { topics: object; size: number; byNode: Map<number, { replicas: number[] }[]> } | undefined;

  #layout({ all }: NodeIdsByState): [string, readonly (readonly number[])[]][] {
    return this.topics ? [...this.topics] : [["orders", [all]]];
  }

  /** Returns the nodes that share a partition with this one. */
  partnersOf(id: number, ids: NodeIdsByState): Set<number> {
    if (this.topics === undefined) return new Set(ids.all);
    if (this.#indexed?.topics !== this.topics || this.#indexed.size !== this.topics.size) {
      const pairs = [...this.topics.values()]
        .flat()
        .flatMap((replicas) => replicas.map((each) => ({ each, replicas })));
      this.#indexed = { topics: this.topics, size: this.topics.size, byNode: Map.groupBy(pairs, ({ each }) => each) };
    }
    return new Set(this.#indexed.byNode.get(id)?.flatMap(({ replicas }) => replicas));
  }

  answer(ids: NodeIdsByState, leader: number, host: string | undefined, request: string, args: unknown[]): unknown {
    if (ids.killed.includes(Number(host))) throw new TransientError("connect ECONNREFUSED");
    if (this.hanging.includes(request)) throw new TransientError("the request timed out");
    switch (request) {
      case "DescribeQuorum":
        return describeQuorum(ids, leader);
      case "Metadata":
        return this.#metadata(ids, args[0] === null);
      case "ListPartitionReassignments":
        return { errorCode: 0, topics: this.#reassignments(ids) };
      case "DescribeConfigs":
        return { results: (args[0] as Resource[]).map((resource) => this.#configs(resource, args)) };
      case "IncrementalAlterConfigs":
        this.isThrottled = false;
        return { responses: [] };
      case "ListOffsets": {
        const isLagging = !ids.inSync.has(Number(host)) || Number(host) === this.reassigningTo;
        const offset = BigInt(LEADER_END_OFFSET - (isLagging ? this.lag() : 0));
        const topics = args[2] as { name: string; partitions: object[] }[];
        const withOffset = (partition: object) => ({ ...partition, errorCode: 0, offset });
        return { topics: topics.map(({ name, partitions }) => ({ name, partitions: partitions.map(withOffset) })) };
      }
      default:
        throw new Error(`the simulation does not answer ${request}`);
    }
  }

  #metadata(ids: NodeIdsByState, withTopics: boolean): object {
    const { rackOf } = this;
    const describe = (replicaNodes: readonly number[], partitionIndex: number) => {
      const isrNodes = replicaNodes.filter((id) => ids.inSync.has(id) && id !== this.reassigningTo);
      return { partitionIndex, leaderId: isrNodes[0] ?? -1, replicaNodes, isrNodes };
    };
    return {
      // The loop's check of a single broker ignores the answer, so the list is built only on demand.
      get brokers() {
        return ids.registered.map((nodeId) => ({ nodeId, host: String(nodeId), port: 9092, rack: rackOf(nodeId) }));
      },
      topics: withTopics ? this.#layout(ids).map(([name, all]) => ({ name, partitions: all.map(describe) })) : [],
    };
  }

  #reassignments(ids: NodeIdsByState): object[] {
    const { reassigningTo: id } = this;
    if (id === undefined) return [];
    return this.#layout(ids).map(([name, all]) => ({
      name,
      partitions: all.flatMap((replicas, partitionIndex) =>
        replicas.includes(id) ? { partitionIndex, replicas, addingReplicas: [id], removingReplicas: [] } : [],
      ),
    }));
  }

  #configs({ resourceType, resourceName }: Resource, [resources]: unknown[]): object {
    const [{ configurationKeys = [] } = {}] = resources as { configurationKeys?: string[] }[];
    const minIsr = { name: "min.insync.replicas", value: String(this.minIsr) };
    const throttle = { name: THROTTLE_KEY, value: "1024", configSource: 2, synonyms: [] };
    const configs = resourceType === TOPIC_RESOURCE ? [minIsr] : this.isThrottled ? [throttle] : [];
    return { errorCode: 0, resourceName, configs: configs.filter(({ name }) => configurationKeys.includes(name)) };
  }
}

function describeQuorum({ all, caughtUp, killed }: NodeIdsByState, leader: number): object {
  const currentVoters = (all.includes(leader) ? all : [leader]).map((replicaId) => ({
    replicaId,
    lastCaughtUpTimestamp: replicaId === leader || caughtUp.includes(replicaId) ? BigInt(Date.now()) : -1n,
  }));
  const leaderId = killed.includes(leader) ? -1 : leader;
  return { errorCode: 0, topics: [{ partitions: [{ leaderId, currentVoters }] }] };
}
