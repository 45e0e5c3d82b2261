/**
 * Passes what a preview has read from Kafka to the program. The program does not read Kafka itself, because it runs again
 * for the deployment, and would then approve values that nobody has seen.
 */
import { readFileSync } from "node:fs";

/** The environment variable with the path of a JSON file that contains {@link LiveTopics}. The deploy library sets it. */
export const LIVE_TOPICS_FILE_ENV = "KAFKA_PLATFORM_LIVE_TOPICS";

export interface LiveTopics {
  /** The losses that the change causes in Kafka, where the comparison of the settings lists another value or nothing. */
  readonly corrections: readonly string[];
  /** The id of each topic that the plan deletes or recreates. */
  readonly topicIds: readonly (readonly [topic: string, id: string])[];
}

export const NO_LIVE_TOPICS: LiveTopics = { corrections: [], topicIds: [] };

export function readLiveTopicsFile(): LiveTopics {
  const path = process.env[LIVE_TOPICS_FILE_ENV];
  return path ? (JSON.parse(readFileSync(path, "utf8")) as LiveTopics) : NO_LIVE_TOPICS;
}
