/** The topic configs that must not exceed another config. They come from `LogConfig` and `UnifiedLog`. */
import { DEFAULT_MAX_MESSAGE_BYTES, MAX_MESSAGE_BYTES_KEYS } from "../recordSizes.ts";
import { DEFAULT_SEGMENT_BYTES } from "../segments.ts";

type Config = Readonly<Record<string, string>>;

/** A topic config, and the broker property that applies if the topic does not set it. */
interface InheritedKey {
  readonly topic: string;
  readonly broker: string;
  readonly fallback: number;
}

interface TopicLimit {
  readonly lower: InheritedKey;
  readonly upper: InheritedKey;
  /** False if Kafka accepts the configs, and rejects only some records. */
  readonly isRejected: boolean;
  readonly reason: string;
}

export interface TopicConflict extends TopicLimit {
  readonly expected: string;
  /** The smallest value for `upper` that resolves the conflict. */
  readonly value: number;
}

const LIMITS: readonly TopicLimit[] = [
  {
    lower: { topic: "min.compaction.lag.ms", broker: "log.cleaner.min.compaction.lag.ms", fallback: 0 },
    upper: { topic: "max.compaction.lag.ms", broker: "log.cleaner.max.compaction.lag.ms", fallback: Infinity },
    isRejected: true,
    reason: "",
  },
  {
    lower: {
      topic: MAX_MESSAGE_BYTES_KEYS.topic,
      broker: MAX_MESSAGE_BYTES_KEYS.brokers,
      fallback: DEFAULT_MAX_MESSAGE_BYTES,
    },
    upper: { topic: "segment.bytes", broker: "log.segment.bytes", fallback: DEFAULT_SEGMENT_BYTES },
    isRejected: false,
    reason: ", because brokers reject a record that does not fit into a segment",
  },
];

/** A segment of exactly 1 MiB is 12 bytes smaller than Kafka's default record size, which nobody notices. */
const TOLERANCE = DEFAULT_MAX_MESSAGE_BYTES - 2 ** 20;

/** @param brokers the brokers' properties, as far as they are known */
export const findTopicConflicts = (config: Config, brokers: Config): TopicConflict[] =>
  LIMITS.flatMap((limit) => {
    const { lower, upper, isRejected, reason } = limit;
    const valueOf = ({ topic, broker, fallback }: InheritedKey): number =>
      Number(config[topic] ?? brokers[broker] ?? fallback);
    const [low, high] = [valueOf(lower), valueOf(upper)];
    if (!(low > high + (isRejected ? 0 : TOLERANCE))) return [];
    return [
      { ...limit, value: low, expected: `${lower.topic} (${low}) to be at most ${upper.topic} (${high})${reason}` },
    ];
  });
