/** Chooses the stack's Kafka version, so that leaving the chart is as small an upgrade as possible. */
import { defaultKafkaVersion, findKafkaVersionInfo, KAFKA_VERSION_LINES } from "../../../kafka/versions.ts";
import type { Chart } from "./chart.ts";

export interface ImportedVersion {
  /** Undefined for the stack's default. */
  readonly version: string | undefined;
  /** Whether the release runs Kafka 3 or older. */
  readonly isBeforeKafka4: boolean;
}

/** The first chart with Kafka 4.0, which is also the last chart. */
const KAFKA_4_MAJOR = 32;

/** @param needsNewest whether a feature, such as tiered storage, requires the default version */
export function chooseKafkaVersion({ values, major, isLegacy, changes }: Chart, needsNewest: boolean): ImportedVersion {
  const image = values.at("image");
  const [tagged, line] = /^(\d+\.\d+)(?:\.\d+)?(?![\d.])/.exec(image.peek("tag") ?? "") ?? [];
  if (line !== undefined) image.text("tag");
  const newest = defaultKafkaVersion("kraft");
  if (line === undefined && major === undefined) {
    changes.push(
      `Kafka ${newest}, because neither image.tag nor --chart-version shows the release's version (kafka.version)`,
    );
    return { version: undefined, isBeforeKafka4: isLegacy };
  }
  const isBeforeKafka4 = line === undefined ? (major ?? 0) < KAFKA_4_MAJOR : Number.parseInt(line, 10) < 4;
  const closest = findKafkaVersionInfo(`${isBeforeKafka4 ? KAFKA_VERSION_LINES[0] : (line ?? "4.0")}.0`);
  const version = needsNewest || !closest || closest.optIn ? newest : closest.newest;
  const hint = version === newest ? "" : `; remove kafka.version to get ${newest}`;
  changes.push(`Apache's image of Kafka ${version} instead of Bitnami's image of ${tagged ?? `chart ${major}`}${hint}`);
  return { version: version === newest ? undefined : version, isBeforeKafka4 };
}
