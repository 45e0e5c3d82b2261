/**
 * The properties of Java clients that must agree with each other or with the brokers. They come from `KafkaProducer`,
 * `ConsumerConfig`, `GroupRebalanceConfig` and the brokers' coordinators in Kafka 3.9 to 4.3.
 */
import { DEFAULT_PRODUCER_BUFFER_BYTES, MAX_REQUEST_BYTES_KEY } from "../recordSizes.ts";
import type { JavaClientKind } from "./catalogue.ts";

type Config = Readonly<Record<string, string>>;

export interface ClientConflict {
  /** The client's properties that take part, with the likeliest cause first. */
  readonly keys: readonly string[];
  /** Set if a property of the brokers takes part. */
  readonly brokerKey?: string | undefined;
  readonly expected: string;
  /** The value that resolves the conflict, for one of `keys` or for `brokerKey`. Null removes the property. */
  readonly fix: readonly [key: string, value: number | null];
  /** False if the client starts, and fails only for some records. */
  readonly preventsStart: boolean;
}

const CLIENT_DEFAULTS: Readonly<Record<string, number>> = {
  "batch.size": 16_384,
  "buffer.memory": DEFAULT_PRODUCER_BUFFER_BYTES,
  "fetch.max.wait.ms": 500,
  "heartbeat.interval.ms": 3_000,
  "linger.ms": 5,
  "max.request.size": 1_048_576,
  "request.timeout.ms": 30_000,
  "session.timeout.ms": 45_000,
  "transaction.timeout.ms": 60_000,
};
const BROKER_DEFAULTS: Readonly<Record<string, number>> = {
  "group.max.session.timeout.ms": 1_800_000,
  "group.min.session.timeout.ms": 6_000,
  [MAX_REQUEST_BYTES_KEY]: 104_857_600,
  "transaction.max.timeout.ms": 900_000,
};

/** The sum of `lower` must not exceed `upper`. A key without a default has no limit while it is unset. */
interface Limit {
  readonly lower: readonly string[];
  readonly upper: string;
  readonly isStrict?: true;
  readonly preventsStart: boolean;
}

const LIMITS: Readonly<Record<JavaClientKind, readonly Limit[]>> = {
  producer: [
    { lower: ["max.request.size"], upper: "buffer.memory", preventsStart: false },
    { lower: ["max.request.size"], upper: MAX_REQUEST_BYTES_KEY, preventsStart: false },
    { lower: ["batch.size"], upper: "buffer.memory", preventsStart: true },
    { lower: ["request.timeout.ms", "linger.ms"], upper: "delivery.timeout.ms", preventsStart: true },
    { lower: ["transaction.timeout.ms"], upper: "transaction.max.timeout.ms", preventsStart: true },
  ],
  consumer: [{ lower: ["fetch.max.wait.ms"], upper: "request.timeout.ms", isStrict: true, preventsStart: false }],
};
const CLASSIC_GROUP_LIMITS: readonly Limit[] = [
  { lower: ["heartbeat.interval.ms"], upper: "session.timeout.ms", isStrict: true, preventsStart: true },
  { lower: ["session.timeout.ms"], upper: "group.max.session.timeout.ms", preventsStart: true },
  { lower: ["group.min.session.timeout.ms"], upper: "session.timeout.ms", preventsStart: true },
];
/** The properties with which a consumer does not start, by its `group.protocol`. */
const UNSUPPORTED_KEYS = {
  classic: ["group.remote.assignor"],
  consumer: ["session.timeout.ms", "heartbeat.interval.ms", "partition.assignment.strategy"],
};

export interface ClientEnvironment {
  /** The brokers' properties. */
  readonly config: Config;
  /** Whether the brokers' release supports `group.protocol=consumer`. */
  readonly consumerProtocol: boolean;
}

function checkLimit(
  { lower, upper, isStrict, preventsStart }: Limit,
  properties: Config,
  brokers: Config,
): ClientConflict[] {
  const valueOf = (key: string): number =>
    Number(key in BROKER_DEFAULTS ? (brokers[key] ?? BROKER_DEFAULTS[key]) : (properties[key] ?? CLIENT_DEFAULTS[key]));
  const describe = (key: string): string => `${key in BROKER_DEFAULTS ? "the brokers' " : ""}${key} (${valueOf(key)})`;
  const sum = lower.reduce((total, key) => total + valueOf(key), 0);
  if (!(isStrict ? sum >= valueOf(upper) : sum > valueOf(upper))) return [];
  const all = [...lower, upper];
  return [
    {
      keys: all.filter((key) => !(key in BROKER_DEFAULTS)),
      brokerKey: all.find((key) => key in BROKER_DEFAULTS),
      expected: `${lower.map(describe).join(" plus ")} to be ${isStrict ? "below" : "at most"} ${describe(upper)}`,
      // Kafka recommends three heartbeats for each session timeout.
      fix: [upper, isStrict ? 3 * sum : sum],
      preventsStart,
    },
  ];
}

function findProtocolConflicts(
  properties: Config,
  protocol: "classic" | "consumer",
  brokers: ClientEnvironment,
): ClientConflict[] {
  const enabled = brokers.config["group.coordinator.rebalance.protocols"];
  const isOffered = enabled === undefined ? brokers.consumerProtocol : /\bconsumer\b/i.test(enabled);
  const conflict = (key: string, expected: string): ClientConflict => ({
    keys: [...new Set([key, "group.protocol"])],
    expected,
    fix: [key, null],
    preventsStart: true,
  });
  if (protocol === "consumer" && !isOffered)
    return [conflict("group.protocol", "the protocol classic, because the brokers do not offer the protocol consumer")];
  return UNSUPPORTED_KEYS[protocol]
    .filter((key) => properties[key]?.trim())
    .map((key) => conflict(key, `no ${key}, which Java clients reject with group.protocol=${protocol}`));
}

/** @param properties all properties of one client that do not have Kafka's default */
export function findClientConflicts(
  client: JavaClientKind,
  properties: Config,
  brokers: ClientEnvironment,
): ClientConflict[] {
  const protocol = properties["group.protocol"]?.trim().toLowerCase() === "consumer" ? "consumer" : "classic";
  const limits = [...LIMITS[client], ...(client === "consumer" && protocol === "classic" ? CLASSIC_GROUP_LIMITS : [])];
  return [
    ...limits.flatMap((limit) => checkLimit(limit, properties, brokers.config)),
    ...(client === "consumer" ? findProtocolConflicts(properties, protocol, brokers) : []),
  ];
}
