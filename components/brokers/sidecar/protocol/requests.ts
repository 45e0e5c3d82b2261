/** The requests of the sidecar, in versions that every Kafka from 3.9 on knows: request, and what is kept of its answer. */
import type { LookupFunction } from "node:net";
import type { ConnectionOptions } from "node:tls";
import { int8, int16, int32, list, type Reader, TAGS, text } from "./wire.ts";

export interface Request<T> {
  readonly name: string;
  readonly key: number;
  readonly version: number;
  readonly body: Buffer;
  readonly parse: (reader: Reader) => T;
}

export interface Address {
  readonly host: string;
  readonly port: number;
  /** Finds the host; default: as any name is found. */
  readonly lookup?: LookupFunction | undefined;
}

/** An address with what it takes to be let in there. */
export interface BrokerEndpoint extends Address {
  /** Read anew for each connection, as certificates are renewed; default: no TLS. */
  readonly tls?: (() => ConnectionOptions) | undefined;
  /** Default: nobody logs in. */
  readonly login?: Login | undefined;
}

/** A replica that one broker holds. */
export interface Replica {
  readonly topic: string;
  readonly partition: number;
  /** -1 without one. */
  readonly leader: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
}

export interface Metadata {
  /** Brokers that are registered and not fenced. */
  readonly brokers: ReadonlyMap<number, Address>;
  readonly controller: number;
  /** Of the broker that asks. */
  readonly held: readonly Replica[];
}

/**
 * What the cluster is made of, as far as broker `id` holds replicas of it.
 * @param topics which of them; default: all
 */
export function metadataOf(id: number, topics: readonly [] | null = null): Request<Metadata> {
  return {
    name: "Metadata",
    key: 3,
    version: 12,
    body: Buffer.concat([list(topics), int8(0), int8(0), TAGS]),
    parse: (reader) => {
      reader.skip(4);
      const brokers = reader.list(() => {
        const broker = [reader.int32(), { host: reader.text(), port: reader.int32() }] as const;
        reader.text();
        reader.tags();
        return broker;
      });
      reader.text();
      const controller = reader.int32();
      const held: Replica[] = [];
      reader.list(() => {
        reader.skip(2);
        const topic = reader.text();
        reader.skip(17);
        reader.list(() => {
          reader.skip(2);
          const partition = reader.int32();
          const leader = reader.int32();
          reader.skip(4);
          const replicas = reader.int32s();
          const isr = reader.int32s();
          reader.int32s();
          reader.tags();
          if (replicas.includes(id)) held.push({ topic, partition, leader, replicas, isr });
        });
        reader.skip(4);
        reader.tags();
      });
      return { brokers: new Map(brokers), controller, held };
    },
  };
}

/** `topic-partition` of the replicas that are only being added to broker `id` by a reassignment. */
export function addedTo(id: number): Request<ReadonlySet<string>> {
  const TIMEOUT_MS = 5_000;
  return {
    name: "ListPartitionReassignments",
    key: 46,
    version: 0,
    body: Buffer.concat([int32(TIMEOUT_MS), list(null), TAGS]),
    parse: (reader) => {
      reader.skip(4);
      refuse("ListPartitionReassignments", reader.int16(), reader.text());
      const added = new Set<string>();
      reader.list(() => {
        const topic = reader.text();
        reader.list(() => {
          const partition = reader.int32();
          reader.int32s();
          const adding = reader.int32s();
          reader.int32s();
          reader.tags();
          if (adding.includes(id)) added.add(`${topic}-${partition}`);
        });
        reader.tags();
      });
      return added;
    },
  };
}

const TOPIC = 2;
const MIN_ISR = "min.insync.replicas";
const UNKNOWN_TOPIC = 3;

/** min.insync.replicas in force for topics; one that is gone meanwhile is left out. */
export function minIsrOf(topics: readonly string[]): Request<ReadonlyMap<string, number>> {
  const resources = topics.map((topic) => Buffer.concat([int8(TOPIC), text(topic), list([text(MIN_ISR)]), TAGS]));
  return {
    name: "DescribeConfigs",
    key: 32,
    version: 4,
    body: Buffer.concat([list(resources), int8(0), int8(0), TAGS]),
    parse: (reader) => {
      reader.skip(4);
      const values = new Map<string, number>();
      reader.list(() => {
        const code = reader.int16();
        refuse("DescribeConfigs", code === UNKNOWN_TOPIC ? 0 : code, reader.text());
        reader.skip(1);
        const topic = reader.text();
        reader.list(() => {
          const key = reader.text();
          const value = reader.text();
          reader.skip(3);
          reader.list(() => {
            reader.text();
            reader.text();
            reader.skip(1);
            reader.tags();
          });
          reader.skip(1);
          reader.text();
          reader.tags();
          if (key === MIN_ISR) values.set(topic, Number(value));
        });
        reader.tags();
      });
      return values;
    },
  };
}

const BROKER = 4;

/**
 * Makes a listener of node `id` read its key store and trust store again, by setting the path of the second to the value that it has
 * (KAFKA-14136). The path of the key store is deleted instead, so that server.properties alone names it. A stored one would
 * override that, and a server does not start if its metadata, or an older snapshot of it, names a file that is no longer mounted.
 */
export function reloadCertificates(id: number, listener: { name: string; truststore: string }): Request<void> {
  const [SET, DELETE] = [0, 1];
  const config = (store: string, operation: number, value: string) => {
    const key = `listener.name.${listener.name.toLowerCase()}.ssl.${store}.location`;
    return Buffer.concat([text(key), int8(operation), text(value), TAGS]);
  };
  const configs = [config("keystore", DELETE, ""), config("truststore", SET, listener.truststore)];
  const resource = Buffer.concat([int8(BROKER), text(String(id)), list(configs), TAGS]);
  return {
    name: "IncrementalAlterConfigs",
    key: 44,
    version: 1,
    body: Buffer.concat([list([resource]), int8(0), TAGS]),
    parse: (reader) => {
      reader.skip(4);
      reader.list(() => {
        refuse("IncrementalAlterConfigs", reader.int16(), reader.text());
        reader.skip(1);
        reader.text();
        reader.tags();
      });
    },
  };
}

/** @throws Error for a code that is an error */
export function refuse(api: string, code: number, message = ""): void {
  if (code !== 0) throw new Error(`${api}: error ${code}${message === "" ? "" : `: ${message}`}`);
}

/** A request as it goes over the wire, length first. */
export const frame = ({ key, version, body }: Pick<Request<unknown>, "key" | "version" | "body">): Buffer =>
  plainFrame(key, version, Buffer.concat([TAGS, body]));

/** The same, of a version without tagged fields. */
export function plainFrame(key: number, version: number, body: Buffer): Buffer {
  const client = Buffer.from("kafka-platform-sidecar");
  const message = Buffer.concat([int16(key), int16(version), int32(0), int16(client.length), client, body]);
  return Buffer.concat([int32(message.length), message]);
}

export interface Login {
  readonly mechanism: "SCRAM-SHA-512" | "PLAIN";
  readonly username: string;
  readonly password: string;
}
