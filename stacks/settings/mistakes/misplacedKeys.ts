/** Recognizes keys that users put where other tools have them, and tells them where the setting belongs here. */

import {
  formatSettingPath,
  type SettingPathSegment,
  withValueAtPath,
} from "../../../components/shared/settings/path.ts";
import { formatInlineYaml } from "../../../components/shared/settings/problem.ts";
import { clientsSupportingKey, versionsSupportingKey } from "../../../kafka/catalogue/catalogue.ts";
import { managedBrokerKeyReason, managedTopicKeyReason } from "../../../kafka/managedKeys.ts";
import { redactPropertyValue } from "../../../kafka/values/redaction.ts";
import { isSettingPath, settingKeysAt } from "../schemaKeys.ts";
import { parseSetFlagPath } from "../setPath.ts";
import { remedyForOtherToolsKey } from "./foreignKeys.ts";

/** The places where users write Kafka properties next to the settings instead of under `config`. */
const KAFKA_PROPERTY_LOCATIONS = [
  {
    kind: "topic",
    isAt: ([top, map]: readonly SettingPathSegment[]) => top === "topics" && map === "items",
    owned: managedTopicKeyReason,
  },
  { kind: "broker", isAt: ([top]: readonly SettingPathSegment[]) => top === "kafka", owned: managedBrokerKeyReason },
] as const;
const DEPTH = { topic: 4, broker: 2 } as const;

/** Returns the advice for a producer or consumer property, which has no effect in a broker or topic config. */
export function remedyForClientProperty(key: string): string | undefined {
  const clients = clientsSupportingKey(key);
  if (clients.length === 0) return undefined;
  const where = clients.map((client) => `clients.${client}`);
  return `move it to ${where.join(" or ")}, because it is a ${clients.join(" and ")} property`;
}

/**
 * Returns the Kafka property for a different spelling of its name, such as `logSegmentBytes`, `log-segment-bytes` or
 * the environment variable `KAFKA_LOG_SEGMENT_BYTES`.
 */
export function toKafkaPropertyName(kind: "topic" | "broker", key: string): string | undefined {
  const words = key.replace(/^KAFKA_(?:CFG_)?/, "").replaceAll(/([a-z0-9])([A-Z])/g, "$1.$2");
  const property = words.toLowerCase().replaceAll(/[_-]/g, ".");
  return property !== key && property.includes(".") && versionsSupportingKey(kind, property).length > 0
    ? property
    : undefined;
}

/** Returns the advice for an unknown key that is valid somewhere else, or `undefined` for any other key. */
export function remedyForMisplacedKey(path: readonly SettingPathSegment[], value: unknown): string | undefined {
  return remedyForOtherToolsKey(path) ?? remedyForKafkaProperty(path) ?? remedyForUnsplitKey(path, value);
}

/**
 * Returns the advice for three mistakes: a missing space after a key's colon, a whole path written as one key (as
 * `pulumi config set` does without --path), and a setting of `kafka` at the top level.
 */
function remedyForUnsplitKey(path: readonly SettingPathSegment[], value: unknown): string | undefined {
  const [parentPath, key] = [path.slice(0, -1).map(String), String(path.at(-1))];
  const [, name = "", valueText = ""] = /^([\w-]+):(\S+)$/.exec(key) ?? [];
  if (value === null && settingKeysAt(parentPath).includes(name))
    return `put a space after the colon: ${name}: ${redactPropertyValue(name, valueText)}`;
  const splitPath = key.includes(".") ? parseSetFlagPath([...parentPath, key].join("."), {}) : [];
  if (splitPath.length > path.length && isSettingPath(splitPath))
    return `nest the names, as in ${formatInlineYaml(withValueAtPath({}, splitPath.slice(parentPath.length), value))}, or use pulumi config set --path`;
  const isKafkaSetting = parentPath.length === 0 && settingKeysAt(["kafka"]).includes(key);
  return isKafkaSetting ? "indent it under kafka" : undefined;
}

function remedyForKafkaProperty(path: readonly SettingPathSegment[]): string | undefined {
  const writtenKey = String(path.at(-1));
  const location = KAFKA_PROPERTY_LOCATIONS.find(({ kind, isAt }) => path.length === DEPTH[kind] && isAt(path));
  if (location === undefined) return undefined;
  const key = toKafkaPropertyName(location.kind, writtenKey) ?? writtenKey;
  // Other tools, such as Strimzi, call a topic's replication factor `replicas`.
  if (location.kind === "topic" && key === "replicas") return "did you mean replicationFactor?";
  const [why, instead] = location.owned(key)?.split("; ") ?? [];
  if (why !== undefined) return instead ?? `remove it, because ${why}`;
  if (versionsSupportingKey(location.kind, key).length === 0) return remedyForClientProperty(key);
  const config = formatSettingPath([...path.slice(0, -1), "config"]);
  return key === writtenKey ? `move it under ${config}` : `write it as ${key} under ${config}`;
}
