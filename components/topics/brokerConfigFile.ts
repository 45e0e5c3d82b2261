/**
 * The file format of the cluster-wide broker configuration, which is a JSON object that maps Kafka's keys to strings.
 * The Pulumi program writes the file and the agent reads it. A diff of the ConfigMap shows which value changes.
 */

import { getErrorMessage } from "../../kafka/values/messageText.ts";
import { formatRedacted } from "../../kafka/values/redaction.ts";

export const BROKER_CONFIG_FILE = "broker-config.json";

/** Sorts the keys, so that equal configurations produce the same text. */
export function renderBrokerConfigFile(config: Readonly<Record<string, string>>): string {
  const sorted = Object.entries(config).sort(([a], [b]) => (a < b ? -1 : 1));
  return `${JSON.stringify(Object.fromEntries(sorted), null, 2)}\n`;
}

/**
 * Parses and validates the file.
 * @param file the file name to use in messages
 * @throws Error that gives the file name, the actual value and the expected value
 */
export function parseBrokerConfigFile(file: string, text: string): Record<string, string> {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    const reason = getErrorMessage(error);
    throw new Error(`${file}: expected a JSON object of broker keys: ${reason}`, { cause: error });
  }
  if (typeof value !== "object" || value === null || Array.isArray(value)) {
    throw new Error(`${file}: found ${formatRedacted(value)}, expected an object such as {"num.io.threads": "16"}`);
  }
  for (const [key, found] of Object.entries(value)) {
    if (typeof found !== "string") {
      throw new Error(
        `${file}: found ${key}: ${formatRedacted(found, key)}, expected a string, because Kafka's config values are strings`,
      );
    }
  }
  return value as Record<string, string>;
}
