/** Recognizes keys that users put where other tools have them, and tells them where the setting belongs here. */

import { remedyForUnsupportedKey } from "../../../components/additions/unsupportedKeys.ts";
import {
  formatSettingPath,
  getAtPath,
  isJsonObject,
  type SettingPathSegment,
  withValueAtPath,
} from "../../../components/shared/settings/path.ts";
import { formatInlineYaml } from "../../../components/shared/settings/problem.ts";
import { clientsSupportingKey, versionsSupportingKey } from "../../../kafka/catalogue/catalogue.ts";
import { findConfigKeySynonym } from "../../../kafka/catalogue/keySynonyms.ts";
import { managedBrokerKeyReason, managedTopicKeyReason } from "../../../kafka/managedKeys.ts";
import { redactPropertyValue } from "../../../kafka/values/redaction.ts";
import { isSettingPath, settingAcceptsValue, settingKeysAt } from "../schemaKeys.ts";
import { parseSetFlagPath } from "../setPath.ts";
import { remedyForBrokerProperty, toKafkaPropertyName } from "./brokerProperty.ts";
import { remedyForOtherToolsKey } from "./foreignKeys.ts";
import { readSwitch, remedyForSwitch } from "./switchOff.ts";

/** Returns the advice for a producer or consumer property, which has no effect in a broker or topic config. */
export function remedyForClientProperty(key: string): string | undefined {
  const clients = clientsSupportingKey(key);
  if (clients.length === 0) return undefined;
  const where = clients.map((client) => `clients.${client}`);
  return `move it to ${where.join(" or ")}, because it is a ${clients.join(" and ")} property`;
}

/** Returns the advice for an unknown key that is valid somewhere else, or `undefined` for any other key. */
export function remedyForMisplacedKey(path: readonly SettingPathSegment[], tree: unknown): string | undefined {
  const value = getAtPath(tree, path);
  return (
    remedyForPodKey(path) ??
    remedyForUnknownSwitch(path, value) ??
    remedyForOtherToolsKey(path, tree) ??
    remedyForLooseBrokerProperty(path, value) ??
    remedyForLooseTopicProperty(path) ??
    remedyForUnsplitKey(path, value)
  );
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

/** Returns the advice for a broker property at the top level or next to the settings of Kafka's nodes. */
function remedyForLooseBrokerProperty(path: readonly SettingPathSegment[], value: unknown): string | undefined {
  const isNearNodes = path.length === 1 || (path.length === 2 && (path[0] === "kafka" || path[0] === "controllers"));
  if (!isNearNodes) return undefined;
  const writtenKey = String(path.at(-1));
  const key = toKafkaPropertyName("broker", writtenKey) ?? writtenKey;
  if (managedBrokerKeyReason(key) !== undefined || versionsSupportingKey("broker", key).length > 0)
    return key === writtenKey && managedBrokerKeyReason(key) === undefined
      ? "move it under kafka.config"
      : remedyForBrokerProperty(key, value);
  // Charts also use the names of topic properties, such as maxMessageBytes.
  const synonym = findConfigKeySynonym("broker", toKafkaPropertyName("topic", writtenKey) ?? writtenKey);
  return synonym === undefined ? remedyForClientProperty(key) : remedyForBrokerProperty(synonym, value);
}

/** Returns the advice for a topic property next to a topic's settings instead of under its `config`. */
function remedyForLooseTopicProperty(path: readonly SettingPathSegment[]): string | undefined {
  if (path.length !== 4 || path[0] !== "topics" || path[1] !== "items") return undefined;
  const writtenKey = String(path.at(-1));
  const key = toKafkaPropertyName("topic", writtenKey) ?? writtenKey;
  // Other tools, such as Strimzi, call a topic's replication factor `replicas`.
  if (key === "replicas") return "did you mean replicationFactor?";
  const [why, instead] = managedTopicKeyReason(key)?.split("; ") ?? [];
  if (why !== undefined) return instead ?? `remove it, because ${why}`;
  if (versionsSupportingKey("topic", key).length === 0) return remedyForClientProperty(key);
  const config = formatSettingPath([...path.slice(0, -1), "config"]);
  return key === writtenKey ? `move it under ${config}` : `write it as ${key} under ${config}`;
}

function remedyForPodKey(path: readonly SettingPathSegment[]): string | undefined {
  const isInAdditions = path.length === 3 && path[0] === "additions";
  return isInAdditions ? remedyForUnsupportedKey(String(path[1]), String(path[2])) : undefined;
}

function remedyForUnknownSwitch(path: readonly SettingPathSegment[], value: unknown): string | undefined {
  const isOn = path.length > 1 ? readSwitch(String(path.at(-1)), value) : undefined;
  return isOn === undefined ? undefined : remedyForSwitch(path.slice(0, -1), isOn);
}

/** The sections whose settings apply to the whole stack, although other tools repeat them for each component. */
const STACK_WIDE_SECTIONS = [[], ["namespace"], ["scheduling"], ["security"], ["coordination"], ["certificates"]];
/** These keys mean something else in each section. */
const GENERIC_KEYS = new Set(["name", "mode", "create", "duration", "environment", "profile", "quota", "namespace"]);

/** Returns the advice for a key that is a setting of the whole stack, if the setting accepts its value. */
export function remedyForStackWideKey(path: readonly SettingPathSegment[], value: unknown): string | undefined {
  const key = String(path.at(-1));
  if (path.length > 2 || GENERIC_KEYS.has(key)) return undefined;
  const section = STACK_WIDE_SECTIONS.find((keys) => settingAcceptsValue([...keys, key], value));
  return section && `use ${formatSettingPath([...section, key])} instead, which applies to the whole stack`;
}

/** The words that other tools add to the name of a number or a list. */
const FILLER_WORDS = /^(?:num|number|of|count|list|default|connector|initial)$/;

/** Reduces `partitions_count`, `numPartitions` and `partitions` to the same text. */
const keyStem = (key: string): string =>
  key
    .split(/[-_. ]|(?<=[a-z])(?=[A-Z])/)
    .map((word) => word.toLowerCase())
    .filter((word) => !FILLER_WORDS.test(word))
    .map((word) => word.replace(/s$/, ""))
    .join("");

/**
 * Returns the advice for a key that has another spelling here, or that belongs one level higher or lower. Without it, a
 * user would remove the key and get a default.
 */
export function remedyForNearbyKey(path: readonly SettingPathSegment[], value: unknown): string | undefined {
  const [parent, key] = [path.slice(0, -1), String(path.at(-1))];
  const findIn = (section: readonly SettingPathSegment[], written = key) =>
    settingKeysAt(section).find((known) => keyStem(known) === keyStem(written));
  const sibling = findIn(parent);
  if (sibling !== undefined) return `use ${sibling} instead`;
  const wrapsSettings = isJsonObject(value) && Object.keys(value).some((child) => findIn(parent, child) !== undefined);
  if (wrapsSettings && parent.length > 0) return `move its keys directly under ${formatSettingPath(parent)}`;
  const sections = [
    parent.slice(0, -1),
    ...(parent.length > 0 ? settingKeysAt(parent).map((child) => [...parent, child]) : []),
  ];
  const [target, other] = sections.flatMap((section) => {
    const known = GENERIC_KEYS.has(key) || key === "enabled" ? undefined : findIn(section);
    return known !== undefined && settingAcceptsValue([...section, known], value) ? [[...section, known]] : [];
  });
  return target !== undefined && other === undefined ? `use ${formatSettingPath(target)} instead` : undefined;
}
