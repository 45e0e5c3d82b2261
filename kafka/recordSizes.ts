/**
 * Derives request size limits from record size limits, because a broker closes the connection if a request is too
 * large.
 */
import type { KafkaProperty, PropertyGroup } from "./properties.ts";
import { parseQuantityBytes } from "./values/units.ts";

type Config = Readonly<Record<string, string>>;

interface TeamView {
  readonly requests?: true;
  /** Without `object`, TypeScript would reject the limits of released programs, which share no property with this type. */
  readonly limits: object & { readonly recordSize?: string | undefined };
}

export interface RecordSizeSettingsView {
  readonly kafka: { readonly config: Config };
  readonly topics?:
    | { readonly items: readonly { readonly name: string; readonly state: string; readonly config: Config }[] }
    | undefined;
  readonly teams?: { readonly items: Readonly<Record<string, TeamView>> } | undefined;
}

export const MAX_REQUEST_BYTES_KEY = "socket.request.max.bytes";
/** The keys that limit the record size on brokers and on a topic. */
export const MAX_MESSAGE_BYTES_KEYS = { brokers: "message.max.bytes", topic: "max.message.bytes" } as const;

/** Kafka's default for `socket.request.max.bytes`. */
const DEFAULT_MAX_REQUEST_BYTES = 104_857_600;
/** Kafka's default for both {@link MAX_MESSAGE_BYTES_KEYS}. By default its producers send no larger records. */
export const DEFAULT_MAX_MESSAGE_BYTES = 1_048_588;
/** Kafka's default for a producer's `buffer.memory`. The producer rejects a record that does not fit in the buffer. */
export const DEFAULT_PRODUCER_BUFFER_BYTES = 33_554_432;
/** Our allowance for the names, ids and tokens that a request carries in addition to its records. */
const REQUEST_OVERHEAD_BYTES = 2 ** 20;
/**
 * This is just below the first bytes of a TLS handshake when they are read as a size. With a higher limit, a broker
 * would allocate that much memory for every client that speaks TLS to a plaintext listener. Only an explicit setting
 * can exceed it.
 */
const MAX_SAFE_REQUEST_BYTES = 0x16_03_00_00 - 1;

/** A record size limit that the stack configures. The brokers' limit has neither `topic` nor `team`. */
export interface RecordSizeLimit {
  readonly topic?: string;
  readonly team?: string;
  readonly bytes: number;
}

export function listRecordSizeLimits({ kafka, topics, teams }: RecordSizeSettingsView): RecordSizeLimit[] {
  const brokers = kafka.config[MAX_MESSAGE_BYTES_KEYS.brokers];
  const present = (topics?.items ?? []).filter(({ state }) => state === "present");
  return [
    ...(brokers === undefined ? [] : [{ bytes: Number(brokers) }]),
    ...present.flatMap(({ name, config }) => {
      const topicLimit = config[MAX_MESSAGE_BYTES_KEYS.topic];
      return topicLimit === undefined ? [] : [{ topic: name, bytes: Number(topicLimit) }];
    }),
    // A deployment does not know the topics that a team requests by ConfigMap, so the team's limit stands for them.
    ...Object.entries(teams?.items ?? {}).flatMap(([team, { requests, limits }]) => {
      const bytes = requests ? parseQuantityBytes(limits.recordSize ?? "") : undefined;
      return bytes === undefined ? [] : [{ team, bytes }];
    }),
  ];
}

/** Returns the size of a request that holds a record of the given size, capped at the maximum of a Java int. */
export const requestBytesForRecord = (record: number): number => Math.min(record + REQUEST_OVERHEAD_BYTES, 2 ** 31 - 1);

/**
 * Returns the brokers' request size limit. It is the configured value, or else enough for the largest record, up to the
 * safe maximum.
 */
export function brokerMaxRequestBytes(input: RecordSizeSettingsView): number {
  const { [MAX_REQUEST_BYTES_KEY]: configured, "queued.max.request.bytes": queue } = input.kafka.config;
  if (configured !== undefined) return Number(configured);
  // Brokers do not start if the request queue is smaller than one request.
  const queued = Number(queue ?? -1) > 0 ? Number(queue) : MAX_SAFE_REQUEST_BYTES;
  const needed = Math.max(0, ...listRecordSizeLimits(input).map(({ bytes }) => requestBytesForRecord(bytes)));
  return Math.max(DEFAULT_MAX_REQUEST_BYTES, Math.min(needed, queued, MAX_SAFE_REQUEST_BYTES));
}

/**
 * Returns the request size limit for the platform's producers. They measure records before compression, and brokers and
 * topics enforce the real limit. The result is therefore the size of the producer's buffer, or more if topics accept
 * larger records.
 */
export const producerMaxRequestBytes = (input: RecordSizeSettingsView): number =>
  Math.max(
    DEFAULT_PRODUCER_BUFFER_BYTES,
    ...listRecordSizeLimits(input).map(({ bytes }) =>
      Math.min(requestBytesForRecord(bytes), DEFAULT_MAX_REQUEST_BYTES),
    ),
  );

/**
 * Returns the producer properties that allow records as large as the topics accept. The group is empty if they use
 * Kafka's defaults.
 * @param prefix is prepended to each key
 */
export function producerSizeProperties(input: RecordSizeSettingsView, prefix: string): PropertyGroup {
  const request = producerMaxRequestBytes(input);
  const entries: KafkaProperty[] = [
    [`${prefix}max.request.size`, String(request)],
    ...(request > DEFAULT_PRODUCER_BUFFER_BYTES ? [[`${prefix}buffer.memory`, String(request)] as const] : []),
  ];
  const usesDefaults = listRecordSizeLimits(input).every(({ bytes }) => bytes <= DEFAULT_MAX_MESSAGE_BYTES);
  return { why: "Records as large as topics take", entries: usesDefaults ? [] : entries };
}
