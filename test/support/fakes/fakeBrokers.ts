/** An in-memory cluster with replica reassignments, which answers the requests of preflight, settle and reassign. */
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";

export interface FakePartition {
  replicas: number[];
  isr: number[];
  leader: number;
  /** The target replicas of a running reassignment, and how many more ListPartitionReassignments calls list it. */
  target?: { readonly replicas: number[]; looks: number };
  /** The stale replicas that Metadata returns after a reassignment has finished, and for how many more requests. */
  former?: { readonly replicas: number[]; looks: number };
}

export interface FakeBrokers {
  readonly cluster: KafkaClusterClient;
  /** By `topic-partition`. */
  readonly partitions: Map<string, FakePartition>;
  /** Brokers that are up. */
  readonly up: Set<number>;
  readonly registered: Set<number>;
  readonly racks: Map<number, string>;
  /** The advertised host of each broker. Defaults to "broker". */
  readonly hosts: Map<number, string>;
  /** Dynamic configs by `topic:<name>` and `broker:<id>`. */
  readonly configs: Map<string, Map<string, string>>;
  readonly calls: string[];
  /** The brokers that still run on ZooKeeper, and whether each is ready for the migration to KRaft. */
  readonly onZooKeeper: Map<number, { readonly migrating: boolean }>;
  /** The size of each broker's volume in bytes, or 0 if the size is unknown. Each replica uses 1 GiB. */
  volume: number;
  /** The bytes of a broker's volume, where they differ from `volume`. */
  readonly volumes: Map<number, number>;
  /** The bytes per second that producers wrote during the last hour, by `topic-partition`. Defaults to 0. */
  readonly writes: Map<string, number>;
  /** The replicas, as `topic-partition:broker`, that are outside the ISR but have copied the whole log. */
  readonly copied: Set<string>;
  /** Finalised level of metadata.version. */
  metadataLevel: number | undefined;
  /** The id of the quorum leader, or -1 if there is none. */
  quorumLeader: number;
  voters: number[];
  /** The voters that are down. */
  readonly lateVoters: Set<number>;
  clusterId: string;
  minIsr: number;
  /** The number of ListPartitionReassignments calls that list a new reassignment before it finishes. */
  pace: number;
  /** The number of Metadata responses that still show the old replicas after a reassignment has finished. */
  late: number;
  before: (call: string) => void;
}

/**
 * @param brokers the number of brokers, or their ids
 * @param layout the replicas by `topic-partition`. All are in sync, and the first replica is the leader.
 */
export function fakeBrokers(
  brokers: number | readonly number[],
  layout: Readonly<Record<string, number[]>>,
): FakeBrokers {
  const ids = typeof brokers === "number" ? Array.from({ length: brokers }, (_, id) => id) : brokers;
  const fake: FakeBrokers = {
    partitions: new Map(
      Object.entries(layout).map(([name, replicas]) => [
        name,
        { replicas: [...replicas], isr: [...replicas], leader: replicas[0] ?? -1 },
      ]),
    ),
    up: new Set(ids),
    registered: new Set(ids),
    racks: new Map(),
    hosts: new Map(),
    configs: new Map(),
    calls: [],
    copied: new Set(),
    onZooKeeper: new Map(),
    metadataLevel: undefined,
    volume: 0,
    volumes: new Map(),
    writes: new Map(),
    quorumLeader: 100,
    voters: [100, 101, 102],
    lateVoters: new Set(),
    clusterId: "MkU3OEVBNTcwNTJENDM2Qg",
    minIsr: 1,
    pace: 2,
    late: 0,
    before: () => undefined,
    cluster: {
      call: ((target: unknown, name: string, ...args: unknown[]) => {
        fake.calls.push(name);
        return new Promise<unknown>((resolve) => {
          fake.before(name);
          resolve(HANDLERS[name]?.(fake, args, target));
        });
      }) as KafkaClusterClient["call"],
      close: () => Promise.resolve(),
    },
  };
  return fake;
}

const split = (name: string): [topic: string, partition: number] => {
  const at = name.lastIndexOf("-");
  return [name.slice(0, at), Number(name.slice(at + 1))];
};
const byTopic = <T>(fake: FakeBrokers, of: (name: string, one: FakePartition, index: number) => T | undefined) => {
  const topics = new Map<string, T[]>();
  for (const [name, one] of fake.partitions) {
    const [topic, index] = split(name);
    const value = of(name, one, index);
    if (value !== undefined) topics.set(topic, [...(topics.get(topic) ?? []), value]);
  }
  return [...topics].map(([name, partitions]) => ({ name, partitions }));
};

interface ConfigResource {
  readonly resourceType: number;
  readonly resourceName: string;
  readonly configs: readonly { readonly name: string; readonly configOperation: number; readonly value?: string }[];
}
const TOPIC = 2;
const [DELETE, APPEND, SUBTRACT] = [1, 2, 3];
/** `log.dirs` of every broker. */
export const LOG_DIRECTORY = "/var/lib/kafka/data/kafka-log0";
const key = ({ resourceType, resourceName }: Pick<ConfigResource, "resourceType" | "resourceName">) =>
  `${resourceType === TOPIC ? "topic" : "broker"}:${resourceName}`;

const HANDLERS: Record<string, (fake: FakeBrokers, args: readonly unknown[], target: unknown) => unknown> = {
  ApiVersions: (fake, _args, target) => {
    const place = target === "any" ? undefined : fake.onZooKeeper.get((target as { port: number }).port - 9092);
    const apiKeys = [{ apiKey: place === undefined ? 55 : 6 }];
    const level = fake.metadataLevel;
    const finalizedFeatures = level === undefined ? [] : [{ name: "metadata.version", maxVersionLevel: level }];
    return { errorCode: 0, apiKeys, zkMigrationReady: place?.migrating ?? false, finalizedFeatures };
  },
  Metadata: (fake, [names]) => ({
    brokers: [...fake.up].map((nodeId) => ({
      nodeId,
      host: fake.hosts.get(nodeId) ?? "broker",
      port: 9092 + nodeId,
      rack: fake.racks.get(nodeId) ?? null,
    })),
    controllerId: 0,
    clusterId: fake.clusterId,
    topics:
      names === null
        ? byTopic(fake, (_name, one, partitionIndex) => ({
            partitionIndex,
            leaderId: one.leader,
            replicaNodes: one.former && one.former.looks-- > 0 ? one.former.replicas : one.replicas,
            isrNodes: one.isr,
          }))
        : [],
  }),
  ListPartitionReassignments: (fake) => {
    for (const one of fake.partitions.values()) {
      if (!one.target || one.target.looks-- > 0) continue;
      one.former = { replicas: one.replicas, looks: fake.late };
      one.replicas = one.target.replicas;
      one.isr = [...one.replicas];
      if (!one.replicas.includes(one.leader)) one.leader = one.replicas[0] ?? -1;
      delete one.target;
    }
    const topics = byTopic(fake, (_name, { replicas, isr, target }, partitionIndex) =>
      target === undefined
        ? undefined
        : {
            partitionIndex,
            replicas,
            addingReplicas: target.replicas.filter((id) => !isr.includes(id)),
            removingReplicas: replicas.filter((id) => !target.replicas.includes(id)),
          },
    );
    return { errorCode: 0, errorMessage: null, topics };
  },
  DescribeLogDirs: (fake, _args, target) => {
    const id = (target as { port: number }).port - 9092;
    const held = byTopic(fake, (_name, { replicas }, partitionIndex) =>
      replicas.includes(id) ? { partitionIndex, partitionSize: BigInt(2 ** 30) } : undefined,
    );
    const used = held.reduce((sum, { partitions }) => sum + partitions.length, 0) * 2 ** 30;
    const total = fake.volumes.get(id) ?? fake.volume;
    const sizes = { totalBytes: BigInt(total), usableBytes: BigInt(Math.max(0, total - used)) };
    return { errorCode: 0, results: [{ errorCode: 0, topics: held, ...sizes }] };
  },
  // Each offset stands for one byte of a partition's gibibyte, and the log starts at an offset that leaves room for an hour of writes.
  ListOffsets: (fake, args, target) => ({
    topics: (args[2] as { name: string; partitions: { partitionIndex: number; timestamp: bigint }[] }[]).map(
      ({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex, timestamp }) => {
          const written = 3_600 * (fake.writes.get(`${name}-${partitionIndex}`) ?? 0);
          const [key, id] = [`${name}-${partitionIndex}`, (target as { port: number }).port - 9092];
          const isBehind =
            args[0] === -2 && !fake.partitions.get(key)?.isr.includes(id) && !fake.copied.has(`${key}:${id}`);
          const beforeEnd = timestamp === -1n && !isBehind ? 0 : timestamp < 0n ? 2 ** 30 : written;
          return { partitionIndex, errorCode: 0, offset: BigInt(2 ** 50 - beforeEnd) };
        }),
      }),
    ),
  }),
  ListGroups: () => ({ groups: [] }),
  AlterPartitionReassignments: (fake, args) => {
    const topics = args[2] as { name: string; partitions: { partitionIndex: number; replicas: number[] }[] }[];
    return {
      errorCode: 0,
      errorMessage: null,
      responses: topics.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex, replicas }) => {
          const one = fake.partitions.get(`${name}-${partitionIndex}`);
          if (!one) return { partitionIndex, errorCode: 3, errorMessage: null };
          one.target = { replicas, looks: fake.pace };
          one.replicas = [...replicas, ...one.replicas.filter((id) => !replicas.includes(id))];
          return { partitionIndex, errorCode: 0, errorMessage: null };
        }),
      })),
    };
  },
  DescribeQuorum: ({ quorumLeader, voters, lateVoters }) => {
    const currentVoters = voters.map((replicaId) => ({
      replicaId,
      lastCaughtUpTimestamp: lateVoters.has(replicaId) ? -1n : BigInt(Date.now()),
    }));
    return { errorCode: 0, errorMessage: null, topics: [{ partitions: [{ leaderId: quorumLeader, currentVoters }] }] };
  },
  DescribeConfigs: (fake, [resources]) => ({
    results: (resources as ConfigResource[]).map((resource) => {
      const set = [...(fake.configs.get(key(resource)) ?? [])].map(([name, value]) => ({
        name,
        value,
        configSource: resource.resourceType === TOPIC ? 1 : 2,
      }));
      const minIsr = { name: "min.insync.replicas", value: String(fake.minIsr), configSource: 5 };
      const { configurationKeys } = resource as unknown as { configurationKeys: string[] };
      const defaults = [
        { name: "log.dirs", value: LOG_DIRECTORY, configSource: 4 },
        { name: "cordoned.log.dirs", value: "", configSource: 5 },
      ].filter(({ name }) => resource.resourceType !== TOPIC && !set.some((one) => one.name === name));
      const configs = [minIsr, ...defaults, ...set].filter(({ name }) => configurationKeys.includes(name));
      return { resourceName: resource.resourceName, errorCode: 0, errorMessage: null, configs };
    }),
  }),
  IncrementalAlterConfigs: (fake, [resources]) => ({
    responses: (resources as ConfigResource[]).map((resource) => {
      const own = fake.configs.get(key(resource)) ?? new Map<string, string>();
      fake.configs.set(key(resource), own);
      for (const { name, configOperation, value = "" } of resource.configs) {
        const [list, given] = [(own.get(name) ?? "").split(",").filter(Boolean), new Set(value.split(","))];
        if (configOperation === DELETE) own.delete(name);
        else if (configOperation === APPEND) own.set(name, [...new Set([...list, ...given])].join());
        else if (configOperation === SUBTRACT) own.set(name, list.filter((entry) => !given.has(entry)).join());
        else own.set(name, value);
        const now = own.get(name) ?? "";
        if (now.length > 32_767 || /,\*|\*,/.test(now)) {
          return { resourceName: resource.resourceName, errorCode: 40, errorMessage: `${name}: invalid` };
        }
      }
      return { resourceName: resource.resourceName, errorCode: 0, errorMessage: null };
    }),
  }),
  ElectLeaders: (fake, [topics]) => ({
    errorCode: 0,
    topics: (topics as { name: string; partitions: number[] }[]).map(({ name, partitions }) => ({
      name,
      partitions: partitions.map((partitionIndex) => {
        const one = fake.partitions.get(`${name}-${partitionIndex}`);
        if (one) one.leader = one.replicas[0] ?? -1;
        return { partitionIndex, errorCode: 0, errorMessage: null };
      }),
    })),
  }),
  DescribeCluster: (fake) => ({
    errorCode: 0,
    errorMessage: null,
    brokers: [...fake.registered].map((brokerId) => ({ brokerId, isFenced: !fake.up.has(brokerId) })),
  }),
  UnregisterBroker: (fake, [id]) => ({
    errorCode: fake.registered.delete(id as number) ? 0 : 102,
    errorMessage: null,
  }),
};
