/**
 * The Kafka requests that the sidecar sends, each with a parser for its response. They use versions that Kafka 3.9 and
 * later support.
 */

import type { LookupFunction } from "node:net";
import type { ConnectionOptions } from "node:tls";
import { additionalListenerKafkaName } from "../../../../../kafka/additionalListeners.ts";
import { MIN_ISR_KEY } from "../../../../../kafka/properties.ts";
import {
  encodeCompactArray,
  encodeCompactString,
  encodeInt8,
  encodeInt16,
  encodeInt32,
  type KafkaResponseReader,
  NO_TAGGED_FIELDS,
} from "./wire.ts";

export interface SidecarRequest<T> {
  readonly name: string;
  readonly key: number;
  readonly version: number;
  readonly body: Buffer;
  readonly parse: (reader: KafkaResponseReader) => T;
}

export interface NodeAddress {
  readonly host: string;
  readonly port: number;
  /** A custom DNS lookup function. Defaults to the system resolver. */
  readonly lookup?: LookupFunction | undefined;
}

/** An address with the TLS options and credentials needed to connect to it. */
export interface NodeEndpoint extends NodeAddress {
  /** Returns the TLS options, if TLS is used. It is called for each connection, because certificates are renewed. */
  readonly tls?: (() => ConnectionOptions) | undefined;
  /** The SASL credentials, if the listener requires them. */
  readonly login?: SidecarCredentials | undefined;
}

/** A partition replica that a broker hosts. */
export interface HostedReplica {
  readonly topic: string;
  readonly partition: number;
  /** The leader's broker id, or -1 if there is no leader. */
  readonly leader: number;
  readonly replicas: readonly number[];
  readonly isr: readonly number[];
}

export interface BrokerMetadataView {
  /** Brokers that are registered and not fenced. */
  readonly brokers: ReadonlyMap<number, NodeAddress>;
  readonly controller: number;
  /** The replicas that the local broker hosts. */
  readonly held: readonly HostedReplica[];
}

/**
 * Builds a request for the cluster's brokers and for the replicas that broker `id` hosts.
 * @param topics an empty list to skip topics, or null for all topics
 */
export function brokerMetadataRequest(
  id: number,
  topics: readonly [] | null = null,
): SidecarRequest<BrokerMetadataView> {
  return {
    name: "Metadata",
    key: 3,
    version: 12,
    body: Buffer.concat([encodeCompactArray(topics), encodeInt8(0), encodeInt8(0), NO_TAGGED_FIELDS]),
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
      const held: HostedReplica[] = [];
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

/** Builds a request for the `topic-partition` names of the replicas that a reassignment is adding to broker `id`. */
export function listAddingReplicasRequest(id: number): SidecarRequest<ReadonlySet<string>> {
  const TIMEOUT_MS = 5_000;
  return {
    name: "ListPartitionReassignments",
    key: 46,
    version: 0,
    body: Buffer.concat([encodeInt32(TIMEOUT_MS), encodeCompactArray(null), NO_TAGGED_FIELDS]),
    parse: (reader) => {
      reader.skip(4);
      throwOnErrorCode("ListPartitionReassignments", reader.int16(), reader.text());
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

const RESOURCE_TYPES = { topic: 2, broker: 4, brokerLogger: 8 } as const;
const UNKNOWN_TOPIC = 3;

/**
 * Builds a request for the configs of resources. Deleted topics are omitted from the result.
 * @param keys null for all keys
 * @param collect turns the rows of the response into the result
 */
function describeConfigsRequest<T>(
  type: number,
  names: readonly string[],
  keys: readonly string[] | null,
  collect: (rows: readonly { name: string; key: string; value: string }[]) => T,
): SidecarRequest<T> {
  const resources = names.map((name) =>
    Buffer.concat([
      encodeInt8(type),
      encodeCompactString(name),
      encodeCompactArray(keys?.map(encodeCompactString) ?? null),
      NO_TAGGED_FIELDS,
    ]),
  );
  return {
    name: "DescribeConfigs",
    key: 32,
    version: 4,
    body: Buffer.concat([encodeCompactArray(resources), encodeInt8(0), encodeInt8(0), NO_TAGGED_FIELDS]),
    parse: (reader) => {
      reader.skip(4);
      const rows = reader.list(() => {
        const code = reader.int16();
        throwOnErrorCode("DescribeConfigs", code === UNKNOWN_TOPIC ? 0 : code, reader.text());
        reader.skip(1);
        const name = reader.text();
        const configs = reader.list(() => {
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
          return { name, key, value };
        });
        reader.tags();
        return configs;
      });
      return collect(rows.flat());
    },
  };
}

/** Builds a request for the effective `min.insync.replicas` of topics. Deleted topics are omitted from the result. */
export const minIsrRequest = (topics: readonly string[]): SidecarRequest<ReadonlyMap<string, number>> =>
  describeConfigsRequest(
    RESOURCE_TYPES.topic,
    topics,
    [MIN_ISR_KEY],
    (rows) => new Map(rows.filter(({ key }) => key === MIN_ISR_KEY).map(({ name, value }) => [name, Number(value)])),
  );

/** Builds a request for whether broker `id` has this config. Kafka hides the value of a config that it does not know. */
export const hasBrokerConfigRequest = (id: number, config: string): SidecarRequest<boolean> =>
  describeConfigsRequest(RESOURCE_TYPES.broker, [String(id)], [config], (rows) =>
    rows.some(({ key }) => key === config),
  );

const [SET, DELETE] = [0, 1];
type ConfigChange = readonly [key: string, operation: number, value: string];

/** Builds a request that changes configs of node `id`, in the given order. */
function alterConfigsRequest(type: number, id: number, changes: readonly ConfigChange[]): SidecarRequest<void> {
  const configs = changes.map(([key, operation, value]) =>
    Buffer.concat([encodeCompactString(key), encodeInt8(operation), encodeCompactString(value), NO_TAGGED_FIELDS]),
  );
  const resource = Buffer.concat([
    encodeInt8(type),
    encodeCompactString(String(id)),
    encodeCompactArray(configs),
    NO_TAGGED_FIELDS,
  ]);
  return {
    name: "IncrementalAlterConfigs",
    key: 44,
    version: 1,
    body: Buffer.concat([encodeCompactArray([resource]), encodeInt8(0), NO_TAGGED_FIELDS]),
    parse: (reader) => {
      reader.skip(4);
      reader.list(() => {
        throwOnErrorCode("IncrementalAlterConfigs", reader.int16(), reader.text());
        reader.skip(1);
        reader.text();
        reader.tags();
      });
    },
  };
}

/**
 * Builds a request that makes a listener of node `id` reload its key store and trust store, by setting the trust store
 * path to its current value (KAFKA-14136). The key store path is deleted instead, so that only server.properties
 * defines it. A stored path would override that file, and a server fails to start if its metadata, or an older
 * snapshot, refers to a file that is no longer mounted.
 *
 * For an additional listener, both paths are deleted, which also causes a reload. Such a listener can have its own
 * trust store, and a stored path would keep overriding it after the listener's settings have changed.
 */
export function reloadCertificatesRequest(
  id: number,
  listener: { name: string; truststore: string },
): SidecarRequest<void> {
  const key = (store: string) => `listener.name.${listener.name.toLowerCase()}.ssl.${store}.location`;
  const isAdditional = listener.name.startsWith(additionalListenerKafkaName(""));
  return alterConfigsRequest(RESOURCE_TYPES.broker, id, [
    [key("keystore"), DELETE, ""],
    isAdditional ? [key("truststore"), DELETE, ""] : [key("truststore"), SET, listener.truststore],
  ]);
}

/** Levels by logger name, in upper case as Kafka reports and requires them. */
export type LoggerLevels = ReadonlyMap<string, string>;

/** Builds a request for the effective level of each logger that node `id` has. Only that node answers it. */
export const describeLoggersRequest = (id: number): SidecarRequest<LoggerLevels> =>
  describeConfigsRequest(
    RESOURCE_TYPES.brokerLogger,
    [String(id)],
    null,
    (rows) => new Map(rows.map(({ key, value }) => [key, value])),
  );

/**
 * Builds a request that sets the levels of existing loggers until node `id` stops. It cannot delete a level, because a
 * logger would then inherit a level instead of returning to the one in the log4j file.
 */
export const setLoggersRequest = (id: number, levels: LoggerLevels): SidecarRequest<void> =>
  alterConfigsRequest(
    RESOURCE_TYPES.brokerLogger,
    id,
    [...levels].map(([logger, level]) => [logger, SET, level]),
  );

/** @throws Error if the code is not 0 */
export function throwOnErrorCode(api: string, code: number, message = ""): void {
  if (code !== 0) throw new Error(`${api}: error ${code}${message === "" ? "" : `: ${message}`}`);
}

/** Encodes a request for the wire, with its length prefix. */
export const encodeRequestFrame = ({
  key,
  version,
  body,
}: Pick<SidecarRequest<unknown>, "key" | "version" | "body">): Buffer =>
  encodeLegacyRequestFrame(key, version, Buffer.concat([NO_TAGGED_FIELDS, body]));

/** Encodes a request whose version has no tagged fields. */
export function encodeLegacyRequestFrame(key: number, version: number, body: Buffer): Buffer {
  const client = Buffer.from("kafka-platform-sidecar");
  const message = Buffer.concat([
    encodeInt16(key),
    encodeInt16(version),
    encodeInt32(0),
    encodeInt16(client.length),
    client,
    body,
  ]);
  return Buffer.concat([encodeInt32(message.length), message]);
}

export interface SidecarCredentials {
  readonly mechanism: "SCRAM-SHA-512" | "PLAIN";
  readonly username: string;
  readonly password: string;
}
