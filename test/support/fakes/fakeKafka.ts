/** An in-memory cluster that implements the agent's Kafka client, with topics, configs, users and Kafka's errors. */
import { randomUUID } from "node:crypto";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";

export interface FakeTopic {
  partitions: number;
  replicationFactor: number;
  config: Record<string, string>;
}
export interface FakeKafka {
  readonly cluster: KafkaClusterClient;
  readonly topics: Map<string, FakeTopic>;
  /** Cluster-wide configuration of the brokers. */
  readonly brokerConfig: Map<string, string>;
  /** The values in the server.properties with which the brokers were started. */
  readonly brokerFile: Map<string, string>;
  /** The feature levels that are finalised for the cluster. `supported` has the levels that every broker supports. */
  readonly finalised: Map<string, number>;
  readonly supported: Map<string, number>;
  /** The per-broker configs, which override the cluster-wide configs, by `<id> <key>`. */
  readonly brokerOwn: Map<string, string>;
  /** SCRAM credentials by user, ACLs and client quotas, as they were sent. */
  readonly credentials: Map<string, object>;
  readonly acls: object[];
  readonly quotas: QuotaItem[];
  /** The API names in the order of the calls. The name of a validateOnly call ends in `?`. */
  readonly calls: string[];
  /** The number of topics or other items in each call, in the same order as `calls`. */
  readonly sizes: number[];
  /** The running reassignments, in the form in which Kafka lists them. */
  moving: readonly {
    readonly name: string;
    readonly partitions: readonly {
      readonly partitionIndex: number;
      readonly replicas: readonly number[];
      readonly addingReplicas: readonly number[];
      readonly removingReplicas: readonly number[];
    }[];
  }[];
  /** Whether topics have ids. */
  hasIds: boolean;
  /** Returns the leader of a topic's partitions, or -1 if they have none. */
  leader: (topic: string) => number;
  /** Runs before each call. It may throw, or change topics to simulate another client. */
  before: (call: string) => void;
  /** Returns the error code for one item (such as a topic) of a call that changes the cluster, or 0 for no error. */
  answer: (call: string, topic: string) => number;
}

const ALREADY_EXISTS = 36;
const UNKNOWN_TOPIC = 3;
const UNKNOWN_TOPIC_ID = 100;
const NO_ID = "00000000-0000-0000-0000-000000000000";
const INVALID_CONFIG = 40;
const KNOWN = /^(retention|cleanup|compression|min\.insync|min\.compaction|segment|max|leader|follower)\./;
const TOPIC_CONFIG = 1;
const DEFAULT_CONFIG = 5;
const INVALID_REQUEST = 42;
const INVALID_UPDATE = 95;
const BROKER = 4;
const BROKER_OWN = 2;
const BROKER_CLUSTER_WIDE = 3;
const BROKER_FILE = 4;
/** The keys that the fake brokers know. */
const BROKER_DEFAULTS: Record<string, string> = {
  "num.io.threads": "8",
  "log.cleaner.threads": "1",
  "log.cleanup.policy": "delete",
  "log.retention.bytes": "-1",
  "message.max.bytes": "1048588",
  "min.insync.replicas": "1",
  "leader.replication.throttled.rate": "9223372036854775807",
};

export function fakeKafka(topics: Record<string, FakeTopic> = {}, brokers = 3): FakeKafka {
  const kafka: FakeKafka = {
    topics: new Map(Object.entries(structuredClone(topics))),
    brokerConfig: new Map(),
    brokerFile: new Map(),
    brokerOwn: new Map(),
    finalised: new Map(),
    supported: new Map(),
    credentials: new Map(),
    acls: [],
    quotas: [],
    calls: [],
    sizes: [],
    moving: [],
    hasIds: true,
    leader: () => 0,
    before: () => undefined,
    answer: () => 0,
    cluster: {
      // The cast provides the typed signature that callers expect. `HANDLERS` interprets the arguments by API name.
      call: ((_target: unknown, name: string, ...args: unknown[]) => {
        const validateOnly = args.at(-1) === true && name !== "Metadata";
        const call = validateOnly ? `${name}?` : name;
        kafka.calls.push(call);
        kafka.sizes.push(Array.isArray(args[0]) ? args[0].length : 0);
        return new Promise<unknown>((resolve) => {
          kafka.before(call);
          resolve(HANDLERS[name]?.(kafka, args[0] as never, validateOnly, brokers, args[1] as never));
        });
      }) as KafkaClusterClient["call"],
      close: () => Promise.resolve(),
    },
  };
  return kafka;
}

const ids = new WeakMap<FakeTopic, string>();
/** Returns a topic's id. A topic that is recreated under the same name gets a new id. */
function idOf({ hasIds }: FakeKafka, topic: FakeTopic | undefined): string {
  if (!topic || !hasIds) return NO_ID;
  const id = ids.get(topic) ?? randomUUID();
  ids.set(topic, id);
  return id;
}

type Handler = (kafka: FakeKafka, items: never, validateOnly: boolean, brokers: number, second: never) => unknown;
interface FeatureUpdate {
  readonly feature: string;
  readonly maxVersionLevel: number;
}

/**
 * Builds the response for each item. If the test injects an error, that error is returned. Otherwise `change` applies
 * the item and returns its error code.
 */
function each<T>(
  kafka: FakeKafka,
  call: string,
  items: readonly T[],
  name: (item: T) => string,
  change: (item: T) => number,
) {
  return items.map((item) => {
    const errorCode = kafka.answer(call, name(item)) || change(item);
    return {
      name: name(item),
      resourceName: name(item),
      errorCode,
      errorMessage: errorCode ? `broker says ${errorCode}` : null,
    };
  });
}

interface CreateItem {
  readonly name: string;
  readonly numPartitions: number;
  readonly replicationFactor: number;
  readonly configs: readonly { readonly name: string; readonly value: string }[];
}
interface AlterItem {
  readonly resourceType: number;
  readonly resourceName: string;
  readonly configs: readonly { readonly name: string; readonly configOperation: number; readonly value?: string }[];
}

interface CredentialItem {
  readonly name: string;
  readonly mechanism: number;
  readonly iterations: number;
}
interface QuotaItem {
  readonly entities: readonly { readonly entityName: string | null }[];
  readonly ops: readonly object[];
}

interface DeleteItem {
  /** A request specifies either the name or the topic id. */
  readonly name: string | null;
  readonly topicId?: string;
}

interface DescribeItem {
  readonly resourceType: number;
  readonly resourceName: string;
  readonly configurationKeys: readonly string[] | null;
}

/** Returns a broker's effective configs, or only the cluster-wide configs if `id` is empty. */
function describeBroker(kafka: FakeKafka, id: string, keys: readonly string[]) {
  return keys.flatMap((name) => {
    const sources = [
      [BROKER_OWN, kafka.brokerOwn.get(`${id} ${name}`)],
      [BROKER_CLUSTER_WIDE, kafka.brokerConfig.get(name)],
      ...(id === "" ? [] : [[BROKER_FILE, kafka.brokerFile.get(name)] as const]),
      ...(id === "" ? [] : [[DEFAULT_CONFIG, BROKER_DEFAULTS[name]] as const]),
    ] as const;
    const synonyms = sources.flatMap(([source, value]) => (value === undefined ? [] : [{ name, value, source }]));
    const [first] = synonyms;
    return first ? [{ name, value: first.value, configSource: first.source, synonyms }] : [];
  });
}

/**
 * Applies a config change like a broker, which accepts only known keys and at most doubles or halves a thread count.
 */
function alterBrokers(kafka: FakeKafka, configs: AlterItem["configs"], validateOnly: boolean): number {
  for (const { name, value } of configs) {
    const now = Number(describeBroker(kafka, "0", [name])[0]?.value);
    const next = Number(value ?? kafka.brokerFile.get(name) ?? BROKER_DEFAULTS[name]);
    const tooFar = name.endsWith("threads") && (next > 2 * now || next < Math.floor(now / 2));
    if (!(name in BROKER_DEFAULTS) || tooFar) return INVALID_REQUEST;
  }
  if (validateOnly) return 0;
  for (const { name, configOperation, value } of configs) {
    if (configOperation === 0) kafka.brokerConfig.set(name, value ?? "");
    else kafka.brokerConfig.delete(name);
  }
  return 0;
}

const HANDLERS: Record<string, Handler> = {
  Metadata: (kafka, names: readonly string[] | null, _validateOnly, brokers) => ({
    brokers: Array.from({ length: brokers }, (_, nodeId) => ({ nodeId, host: "broker", port: 9092 + nodeId })),
    controllerId: 0,
    topics: (names ?? [...kafka.topics.keys()]).map((name) => {
      const topic = kafka.topics.get(name);
      const replicas = Array.from({ length: topic?.replicationFactor ?? 0 }, (_, id) => id);
      const partitions = Array.from({ length: topic?.partitions ?? 0 }, (_, partitionIndex) => ({
        partitionIndex,
        leaderId: kafka.leader(name),
        replicaNodes: replicas,
        isrNodes: replicas,
      }));
      return { name, errorCode: topic ? 0 : UNKNOWN_TOPIC, topicId: idOf(kafka, topic), partitions };
    }),
  }),
  DescribeCluster: (_kafka, _items, _validateOnly, brokers) => ({
    errorCode: 0,
    brokers: Array.from({ length: brokers }, (_, brokerId) => ({ brokerId, isFenced: false })),
  }),
  DescribeUserScramCredentials: ({ credentials }) => ({
    errorCode: 0,
    results: [...credentials].map(([user, info]) => ({ user, credentialInfos: [info] })),
  }),
  DescribeAcls: ({ acls }) => ({ errorCode: 0, resources: acls.map((acl) => ({ ...acl, acls: [acl] })) }),
  DescribeClientQuotas: ({ quotas }) => ({
    errorCode: 0,
    entries: quotas.map(({ entities, ops }) => ({ entity: entities, values: ops })),
  }),
  CreateAcls: (kafka, items: readonly object[]) => {
    kafka.acls.push(...items);
    return { results: items.map(() => ({ errorCode: 0 })) };
  },
  // Kafka does not keep the order of the request in these two responses, so the fake reverses it.
  AlterUserScramCredentials: (kafka, _gone, _validateOnly, _brokers, items: readonly CredentialItem[]) => ({
    results: items.toReversed().map(({ name: user, mechanism, iterations }) => {
      const errorCode = kafka.answer("AlterUserScramCredentials", user);
      if (errorCode === 0) kafka.credentials.set(user, { mechanism, iterations });
      return { user, errorCode };
    }),
  }),
  AlterClientQuotas: (kafka, items: readonly QuotaItem[]) => ({
    entries: items.toReversed().map((item) => {
      const errorCode = kafka.answer("AlterClientQuotas", item.entities[0]?.entityName ?? "");
      if (errorCode === 0) kafka.quotas.push(item);
      return { entity: item.entities.toReversed(), errorCode };
    }),
  }),
  ListPartitionReassignments: (kafka) => ({ errorCode: 0, errorMessage: null, topics: kafka.moving }),
  DescribeConfigs: (kafka, items: readonly DescribeItem[]) => ({
    results: items.map(({ resourceType, resourceName, configurationKeys }) => {
      if (resourceType === BROKER) {
        const configs = describeBroker(kafka, resourceName, configurationKeys ?? [...kafka.brokerConfig.keys()]);
        return { resourceName, errorCode: 0, errorMessage: null, configs };
      }
      const topic = kafka.topics.get(resourceName);
      const own = Object.entries(topic?.config ?? {}).map(([name, value]) => ({
        name,
        value,
        configSource: TOPIC_CONFIG,
      }));
      const all = [...own, { name: "file.delete.delay.ms", value: "60000", configSource: DEFAULT_CONFIG }];
      // The inherited retention is only listed on request, which is how the agent reads the brokers' defaults.
      const inherited = (configurationKeys ?? []).flatMap((name) =>
        describeBroker(kafka, "0", [`log.${name}`]).map((config) => ({ ...config, name })),
      );
      const listed = all.filter(({ name }) => configurationKeys?.includes(name) ?? true);
      const configs = [
        ...listed.map((config) => ({
          ...config,
          synonyms: inherited.find(({ name }) => name === config.name)?.synonyms ?? [],
        })),
        ...inherited.filter(({ name }) => !listed.some((config) => config.name === name)),
      ];
      return { resourceName, errorCode: topic ? 0 : UNKNOWN_TOPIC, errorMessage: null, configs };
    }),
  }),
  ApiVersions: (kafka) => ({
    finalizedFeatures: [...kafka.finalised].map(([name, maxVersionLevel]) => ({ name, maxVersionLevel })),
    supportedFeatures: [...kafka.supported].map(([name, maxVersion]) => ({ name, maxVersion })),
  }),
  UpdateFeatures: (kafka, _timeout, validateOnly, _brokers, updates: readonly FeatureUpdate[]) => {
    const refused = updates.find(
      ({ feature, maxVersionLevel }) => maxVersionLevel > (kafka.supported.get(feature) ?? 0),
    );
    if (refused) {
      const results = [{ feature: refused.feature, errorCode: INVALID_UPDATE, errorMessage: "too old" }];
      return { errorCode: 0, errorMessage: null, results };
    }
    if (!validateOnly)
      for (const { feature, maxVersionLevel } of updates) kafka.finalised.set(feature, maxVersionLevel);
    return { errorCode: 0, errorMessage: null, results: [] };
  },
  CreateTopics: (kafka, items: readonly CreateItem[], validateOnly) => ({
    topics: each(
      kafka,
      validateOnly ? "CreateTopics?" : "CreateTopics",
      items,
      (item) => item.name,
      (item) => {
        if (kafka.topics.has(item.name)) return ALREADY_EXISTS;
        if (item.configs.some(({ name }) => !KNOWN.test(name))) return INVALID_CONFIG;
        const config = Object.fromEntries(item.configs.map(({ name, value }) => [name, value]));
        const { numPartitions: partitions, replicationFactor } = item;
        if (!validateOnly) kafka.topics.set(item.name, { partitions, replicationFactor, config });
        return 0;
      },
    ),
  }),
  CreatePartitions: (kafka, items: readonly { readonly name: string; readonly count: number }[], validateOnly) => ({
    results: each(
      kafka,
      validateOnly ? "CreatePartitions?" : "CreatePartitions",
      items,
      (item) => item.name,
      ({ name, count }) => {
        const topic = kafka.topics.get(name);
        if (!topic) return UNKNOWN_TOPIC;
        if (!validateOnly) topic.partitions = count;
        return 0;
      },
    ),
  }),
  IncrementalAlterConfigs: (kafka, items: readonly AlterItem[], validateOnly) => ({
    responses: each(
      kafka,
      validateOnly ? "IncrementalAlterConfigs?" : "IncrementalAlterConfigs",
      items,
      (item) => item.resourceName,
      ({ resourceType, resourceName, configs }) => {
        if (resourceType === BROKER) return alterBrokers(kafka, configs, validateOnly);
        const topic = kafka.topics.get(resourceName);
        if (!topic) return UNKNOWN_TOPIC;
        if (configs.some(({ name }) => !KNOWN.test(name))) return INVALID_CONFIG;
        if (validateOnly) return 0;
        const removed = new Set(configs.map(({ name }) => name));
        const kept = Object.entries(topic.config).filter(([name]) => !removed.has(name));
        const set = configs
          .filter((config) => config.configOperation === 0)
          .map(({ name, value }) => [name, value ?? ""]);
        topic.config = Object.fromEntries([...kept, ...set] as [string, string][]);
        return 0;
      },
    ),
  }),
  DeleteTopics: (kafka, items: readonly DeleteItem[]) => ({
    responses: items.flatMap(({ name: given, topicId = NO_ID }) => {
      const found = [...kafka.topics].find(([, topic]) => topicId !== NO_ID && idOf(kafka, topic) === topicId);
      const name = given ?? found?.[0] ?? null;
      const change = () => {
        if ((given === null) === (topicId === NO_ID)) return INVALID_REQUEST;
        if (name !== null && kafka.topics.delete(name)) return 0;
        return given === null ? UNKNOWN_TOPIC_ID : UNKNOWN_TOPIC;
      };
      return each(kafka, "DeleteTopics", [name ?? ""], String, change).map((one) => ({ ...one, name, topicId }));
    }),
  }),
};
