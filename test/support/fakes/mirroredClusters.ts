/** Two in-memory clusters with MirrorMaker between them, which the steps of a failover can query and change. */
import { randomUUID } from "node:crypto";
import { crc32c } from "@platformatic/kafka";
import { RecordBatchWriter } from "../../../components/backup/job/archive/batchWriter.ts";
import type { ConnectorInfo, ConnectorSourceOffset, ConnectRestClient } from "../../../components/connect/job/rest.ts";
import { mirrorMakerConnectors } from "../../../components/mirrorMaker/flows.ts";
import type { FailoverContext } from "../../../components/mirrorMaker/job/failoverContext.ts";
import { parseReplicationFlows } from "../../../components/mirrorMaker/job/flow.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { BATCH_FIELD_OFFSETS, parseBatchRecords, parseRecordBatches } from "../../../kafka/client/recordBatch.ts";
import { listenerProperties } from "../../../kafka/listeners.ts";
import { buildListenerSets } from "../../../kafka/security/modes.ts";
import { loadSettings } from "../../../stacks/settings/load.ts";
import { INPUT } from "../nodes/serverInput.ts";

interface Kept {
  readonly offset: number;
  readonly time: number;
  readonly value: string;
}
interface Filter {
  readonly resourceName: string;
  readonly principal: string;
}
interface Asked {
  readonly name: string;
  readonly partitions: readonly { readonly partitionIndex: number; readonly timestamp: bigint }[];
}
interface Committing {
  readonly name: string;
  readonly partitions: readonly {
    readonly partitionIndex: number;
    readonly committedOffset: bigint;
    readonly committedMetadata: string;
  }[];
}

const [BROKER, COORDINATOR_LOAD_IN_PROGRESS, UNKNOWN_MEMBER_ID, SECURITY_DISABLED] = [4, 14, 25, 54];
const BROKERS = [0, 1].map((nodeId) => ({ nodeId, host: `broker-${nodeId}`, port: 9092 }));

/** A cluster whose topics have one partition each. */
export class MemoryKafka {
  readonly topics = new Map<string, { records: Kept[]; end: number }>();
  /** The ids of the topics that were created again. Every other topic has its name as its id. */
  readonly #topicIds = new Map<string, string>();
  readonly groups = new Map<string, Map<string, number>>();
  /** The groups that have members. */
  readonly busy = new Set<string>();
  /** The metadata that was committed with each offset, keyed by the group, a space and the topic. */
  readonly notes = new Map<string, string>();
  hasAuthorizer = true;
  /** The number of offsets after the end of each topic that only a reader of uncommitted records sees. */
  uncommitted = 0;
  /** The configs of every topic. */
  configs: Readonly<Record<string, string>> = {};
  entries: Filter[] = [];
  /** Whether the topics use LogAppendTime. */
  appendTime = false;
  /** The delay with which ACL changes reach the second broker. */
  lateMs = 0;
  /**
   * The brokers' external listener. `hosts` is the advertised host, in which `{id}` stands for the broker id, and
   * `closed` lists the brokers that have closed the listener.
   */
  outside = { hosts: "", port: "443", closed: [] as number[] };
  /** The next producer id of each broker. A broker allocates the ids from a block of 1,000. */
  readonly producerIds = [0, 1_000];
  #nextBlock = 2_000;
  #changed = 0;
  #before: Filter[] = [];
  /** Runs before each request, with the API name and the request's first argument. It may throw. */
  before: (name: string, about?: unknown) => void = () => undefined;

  write(topic: string, ...values: readonly string[]): void {
    const found = this.topics.get(topic) ?? { records: [], end: 0 };
    this.topics.set(topic, found);
    for (const value of values) this.add(topic, { time: Date.now(), value });
  }

  add(topic: string, record: Omit<Kept, "offset">): void {
    const found = this.topics.get(topic) ?? { records: [], end: 0 };
    this.topics.set(topic, found);
    found.records.push({ ...record, ...(this.appendTime ? { time: Date.now() } : {}), offset: found.end });
    found.end += 1;
  }

  /** Deletes a topic, and creates it again without records. */
  recreate(topic: string): void {
    this.topics.set(topic, { records: [], end: 0 });
    this.#topicIds.set(topic, randomUUID());
  }

  /** Removes the records with this value and keeps the offsets of the others, as compaction and retention do. */
  forget(topic: string, value: string): void {
    const found = this.topics.get(topic);
    if (found) found.records = found.records.filter((record) => record.value !== value);
  }

  valuesOf(topic: string): string[] {
    return (this.topics.get(topic)?.records ?? []).map(({ value }) => value);
  }

  commit(group: string, topic: string, offset: number): void {
    this.groups.set(group, (this.groups.get(group) ?? new Map<string, number>()).set(topic, offset));
  }

  /** Returns whether a broker lets clients write to a topic. */
  isOpen(topic: string, broker = 0): boolean {
    return !this.#entriesAt(broker).some(({ resourceName }) => resourceName === topic);
  }

  #listenersOf(broker: number): Record<string, string> {
    const host = this.outside.hosts.replace("{id}", String(broker));
    const outside = { host, port: this.outside.port, closed: this.outside.closed.includes(broker) };
    const input = { ...INPUT, externalAccess: { enabled: true, port: 9094, mirrorPort: 9095 } };
    return Object.fromEntries(listenerProperties("broker", "pod", buildListenerSets(input), "kraft", outside));
  }

  #entriesAt(broker: number): Filter[] {
    return broker === 1 && Date.now() < this.#changed + this.lateMs ? this.#before : this.entries;
  }

  #change(entries: Filter[]): void {
    [this.#before, this.#changed] = [this.entries, Date.now()];
    this.entries = entries;
  }

  readonly #answers: Readonly<Record<string, (broker: number, ...args: never[]) => unknown>> = {
    ApiVersions: () => ({}),
    Metadata: (_broker, names: string[] | null) => ({
      brokers: BROKERS,
      topics: (names ?? [...this.topics.keys()]).map((name) => ({
        name,
        topicId: this.#topicIds.get(name) ?? name,
        errorCode: this.topics.has(name) ? 0 : 3,
        topicAuthorizedOperations: -1,
        partitions: this.topics.has(name) ? [{ partitionIndex: 0, leaderId: 0 }] : [],
      })),
    }),
    ListOffsets: (_broker, _replica: number, level: number, asked: Asked[]) => ({
      topics: asked.map(({ name, partitions }) => ({
        name,
        partitions: partitions.map(({ partitionIndex, timestamp }) => {
          const { records = [], end = 0 } = this.topics.get(name) ?? {};
          const since = records.find(({ time }) => time >= timestamp)?.offset ?? -1;
          const latest = level === 0 ? end + this.uncommitted : end;
          const offset = timestamp === -1n ? latest : timestamp === -2n ? (records[0]?.offset ?? end) : since;
          return { partitionIndex, errorCode: 0, offset: BigInt(offset) };
        }),
      })),
    }),
    FetchNamedLog: (_broker, { topic, offset }: { topic: string; offset: number }) => {
      const records = (this.topics.get(topic)?.records ?? []).filter((record) => record.offset >= offset);
      return { errorCode: 0, aborted: [], bytes: Buffer.concat(records.map((one) => batchOf(one, this.appendTime))) };
    },
    DescribeConfigs: (broker, asked: { resourceType: number; resourceName: string }[]) => ({
      results: asked
        .filter(({ resourceType, resourceName }) => resourceType === BROKER || this.topics.has(resourceName))
        .map(({ resourceType, resourceName }) => {
          const configs = Object.entries(resourceType === BROKER ? this.#listenersOf(broker) : this.configs);
          return { resourceName, errorCode: 0, configs: configs.map(([name, value]) => ({ name, value })) };
        }),
    }),
    InitProducerId: (broker) => {
      const id = this.producerIds[broker] ?? -1;
      if (id < 0) {
        this.producerIds[broker] = this.#nextBlock;
        this.#nextBlock += 1_000;
        return { errorCode: COORDINATOR_LOAD_IN_PROGRESS, producerId: -1n };
      }
      this.producerIds[broker] = id % 1_000 === 999 ? -1 : id + 1;
      return { errorCode: 0, producerId: BigInt(id), producerEpoch: 0 };
    },
    AppendBatch: (_broker, { topic, batch }: { topic: string; batch: Buffer }) => {
      for (const parsed of parseRecordBatches(batch))
        for (const { time, content } of parseBatchRecords(parsed))
          this.add(topic, { time, value: content.subarray(2, -1).toString() });
      return { errorCode: 0, errorMessage: null };
    },
    DescribeAcls: (broker) => ({
      errorCode: this.hasAuthorizer ? 0 : SECURITY_DISABLED,
      resources: this.#entriesAt(broker).map((entry) => ({ ...entry, acls: [entry] })),
    }),
    CreateAcls: (_broker, made: Filter[]) => {
      this.#change([...this.entries, ...made]);
      return { results: made.map(() => ({ errorCode: 0 })) };
    },
    DeleteAcls: (_broker, gone: Filter[]) => {
      const texts = gone.map((one) => JSON.stringify(sorted(one)));
      this.#change(this.entries.filter((one) => !texts.includes(JSON.stringify(sorted(one)))));
      return { filterResults: gone.map(() => ({ errorCode: 0 })) };
    },
    ListGroups: (broker) => ({
      errorCode: 0,
      groups: (broker === 0 ? [...this.groups.keys()] : []).map((groupId) => ({
        groupId,
        groupState: this.busy.has(groupId) ? "Stable" : "Empty",
      })),
    }),
    OffsetFetch: (_broker, asked: { groupId: string }[]) => ({
      groups: asked.map(({ groupId }) => ({
        groupId,
        errorCode: 0,
        topics: [...(this.groups.get(groupId) ?? [])].map(([name, offset]) => ({
          name,
          partitions: [
            {
              partitionIndex: 0,
              committedOffset: BigInt(offset),
              errorCode: 0,
              metadata: this.notes.get(`${groupId} ${name}`) ?? "",
            },
          ],
        })),
      })),
    }),
    FindCoordinator: () => ({ coordinators: [{ errorCode: 0, ...BROKERS[0] }] }),
    OffsetCommit: (_broker, group: string, _generation: number, _member: string, _instance: null, to: Committing[]) => {
      const rejected = [{ partitionIndex: 0, errorCode: UNKNOWN_MEMBER_ID }];
      if (this.busy.has(group)) return { topics: to.map(({ name }) => ({ name, partitions: rejected })) };
      for (const { name, partitions } of to)
        for (const { committedOffset, committedMetadata } of partitions) {
          this.commit(group, name, Number(committedOffset));
          this.notes.set(`${group} ${name}`, committedMetadata);
        }
      return { topics: [] };
    },
  };

  readonly cluster: KafkaClusterClient = {
    call: (async (target: unknown, name: string, ...args: never[]) => {
      await Promise.resolve();
      this.before(name, args[0]);
      const broker = BROKERS.findIndex(({ host }) => host === (target as { host?: string }).host);
      return this.#answers[name]?.(Math.max(0, broker), ...args);
    }) as KafkaClusterClient["call"],
    close: () => Promise.resolve(),
  };
}

const sorted = (entry: object) => Object.entries(entry).toSorted(([a], [b]) => (a < b ? -1 : 1));

/** All batches share one writer, because each writer allocates the buffer of a full batch. */
const writer = new RecordBatchWriter();

function batchOf({ offset, time, value }: Kept, appendTime: boolean): Buffer {
  const content = Buffer.concat([Buffer.from([1, 2 * value.length]), Buffer.from(value), Buffer.from([0])]);
  writer.add({ offset, time, content }, 0);
  const batch = writer.take({ producer: -1n, epoch: -1 }, -1);
  batch.writeBigInt64BE(BigInt(offset), BATCH_FIELD_OFFSETS.first);
  if (appendTime) batch.writeInt16BE(1 << 3, BATCH_FIELD_OFFSETS.attributes);
  batch.writeUInt32BE(crc32c(batch.subarray(BATCH_FIELD_OFFSETS.attributes)), BATCH_FIELD_OFFSETS.crc);
  return batch;
}

/** In-memory Connect workers. Their connectors replicate all pending records before each request to the target or for their offsets. */
export class MemoryWorkers {
  readonly found = new Map<string, { config: Record<string, string>; state: string; positions: Map<string, number> }>();
  /** How many more records the workers replicate. */
  room = Infinity;
  /** Whether a stopped connector stays RUNNING after its tasks have stopped, as if it were waiting for its source. */
  hang = false;
  /** Runs before a connector's state or config is changed. It may throw. */
  before: (change: string) => void = () => undefined;
  readonly #kafkas: Readonly<Record<string, MemoryKafka>>;

  constructor(kafkas: Readonly<Record<string, MemoryKafka>>) {
    this.#kafkas = kafkas;
  }

  copy(): void {
    for (const { config, state, positions } of this.found.values()) {
      const from = this.#kafkas[config["source.cluster.alias"] ?? ""];
      const to = this.#kafkas[config["target.cluster.alias"] ?? ""];
      if (state !== "RUNNING" || !from || !to || !config["connector.class"]?.endsWith("SourceConnector")) continue;
      const left = new RegExp(`^(?:${(config["topics.exclude"] ?? "").replaceAll(",", "|")})$`);
      for (const [topic, { records }] of [...from.topics].filter(([name]) => !left.test(name)))
        for (const { offset, ...record } of records) {
          if (offset < (positions.get(topic) ?? 0) || this.room === 0) continue;
          this.room -= 1;
          to.add(topic, record);
          positions.set(topic, offset + 1);
        }
    }
  }

  readonly #of = (name: string) => {
    const found = this.found.get(name);
    if (!found) throw new Error(`no connector ${name}`);
    return found;
  };

  readonly api = {
    connectors: () => {
      const infos = [...this.found].map(([name, { config, state }]): [string, ConnectorInfo] => [
        name,
        { config, state: this.hang ? "RUNNING" : state, tasks: state === "RUNNING" ? [{ id: 0, state }] : [] },
      ]);
      return Promise.resolve(new Map(infos));
    },
    change: async (name: string, action: string) => {
      await Promise.resolve();
      this.before(`${action} ${name}`);
      this.#of(name).state = action === "stop" ? "STOPPED" : "RUNNING";
    },
    put: async (name: string, config: Record<string, string>) => {
      await Promise.resolve();
      this.before(`put ${name}`);
      this.#of(name).config = config;
    },
    create: async (name: string, config: Record<string, string>, state: string) => {
      await Promise.resolve();
      this.found.set(name, { config, state: state.toUpperCase(), positions: new Map() });
    },
    offsets: (name: string) => {
      this.copy();
      const offsets = [...this.#of(name).positions].map(([topic, next]): ConnectorSourceOffset => {
        return { partition: { topic, partition: 0 }, offset: { offset: next - 1 } };
      });
      return Promise.resolve(offsets);
    },
    setOffsets: async (name: string, offsets: readonly ConnectorSourceOffset[]) => {
      await Promise.resolve();
      for (const { partition, offset } of offsets)
        this.#of(name).positions.set(String(partition["topic"]), (offset?.["offset"] ?? -1) + 1);
    },
    forgetOffsets: async (name: string) => {
      await Promise.resolve();
      this.#of(name).positions.clear();
    },
    delete: async (name: string) => {
      await Promise.resolve();
      this.found.delete(name);
    },
  } as unknown as ConnectRestClient;
}

/** Creates a cluster `old` that the stack `eu` replicates without renaming topics, and collects the agent's output. */
export async function mirroredClusters() {
  const [old, here] = [new MemoryKafka(), new MemoryKafka()];
  const workers = new MemoryWorkers({ old, eu: here });
  here.before = () => {
    workers.copy();
  };
  const clusters = { old: { brokers: "old:9092", secret: "old", direction: "from", names: "same" } } as const;
  const { settings } = loadSettings({ mirrorMaker: { enabled: true, alias: "eu", clusters } }, { today: "2026-12-21" });
  const declared = mirrorMakerConnectors(settings, { brokers: "kafka:9092", protocol: "PLAINTEXT" });
  for (const { name, config } of declared) await workers.api.create(name, { ...config }, "running");
  const [flow] = parseReplicationFlows(declared);
  if (!flow) throw new Error("no copy");
  const said: string[] = [];
  const documents: unknown[] = [];
  const say = (text: string) => {
    said.push(text);
  };
  const retry = () => ({ deadline: Date.now() + 5_000, say: () => undefined });
  const scene: FailoverContext = {
    flow,
    from: old.cluster,
    to: here.cluster,
    retry,
    workers: { api: workers.api, retry },
    copiers: { from: "User:mover", to: "User:mirror" },
    out: {
      line: say,
      error: say,
      progress: () => undefined,
      document: (value) => documents.push(value),
      terminationMessage: [],
    },
  };
  return { old, here, workers, scene, said, documents };
}
