/**
 * Determines which layout of the chart the values are for. Version 24 replaced the top-level keys of a single
 * StatefulSet with the sections `controller` and `broker`, and ignores the old keys.
 */
import { isJsonObject, type JsonObject } from "../../../components/shared/settings/path.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";
import { type FieldProblems, FieldReader } from "../fields.ts";
import { CURRENT_KEYS, KEY_VERSIONS, LEGACY_KEYS } from "./chartKeys.ts";

export interface Chart {
  readonly values: FieldReader;
  /** The chart's major version, if it is known. */
  readonly major: number | undefined;
  /** Whether the values are for chart 23 or older. */
  readonly isLegacy: boolean;
  /** The converters add the items that are not imported, with the reasons. */
  readonly notes: string[];
  /** The converters add the ways in which the stack differs from the release. */
  readonly changes: string[];
  /** The converters add the decisions that the user must make. */
  readonly problems: string[];
  /** The converters add the sections that have no effect in this release, with the reasons. */
  readonly unusedSections: Map<string, string>;
}

const FIRST_MAJOR = 11;
const FIRST_CURRENT_MAJOR = 24;

/** Returns undefined if the text is not a version of the chart, for example because it is Kafka's version. */
export function parseChartMajor(version: string | undefined): number | undefined {
  const major = Number(/^(?:kafka-|[\^~v=])?(\d+)(?:\.[\w.*+-]*)?$/.exec(version ?? "")?.[1]);
  return major >= FIRST_MAJOR ? major : undefined;
}

export function identifyChart(
  all: JsonObject,
  major: number | undefined,
  files: string,
  fieldProblems: FieldProblems,
): Chart {
  const ignored: string[] = [];
  const values = new FieldReader(
    major === undefined ? all : withoutKeysOfOtherVersions(all, major, ignored),
    `${files}: `,
    fieldProblems,
  );
  const keys = values.keys;
  const legacy = keys.filter((key) => isLegacyKey(values, key));
  const current = keys.filter((key) => isCurrentKey(values, key));
  // Chart 24 came with Kafka 3.5.
  const signs = /^(?:[0-2]\.\d|3\.[0-4]\b)/.test(values.field("image").peek("tag") ?? "")
    ? [...legacy, "an old image.tag"]
    : legacy;
  const isLegacy = major === undefined ? signs.length > 0 && current.length === 0 : major < FIRST_CURRENT_MAJOR;
  const changes =
    major === undefined && isLegacy
      ? [
          `the values are read as those of chart 23 or older, because they contain ${summarizeList(signs)}; if the release is newer, add --chart-version`,
        ]
      : [];
  const unusedSections = new Map(
    isLegacy
      ? current.map((key) => [key, "chart 23 and older ignore these keys"])
      : legacy.map((key) => [key, describeLegacyOnly("these keys", major)]),
  );
  const notes = ignored.length > 0 ? [`${ignored.join(", ")}: chart ${major} ignores these keys`] : [];
  return { values, major, isLegacy, notes, changes, problems: [], unusedSections };
}

/** Explains why a value for chart 23 or older has no effect. */
export const describeLegacyOnly = (what: string, major: number | undefined): string =>
  `chart 24 and newer ignore ${what}${major === undefined ? " (if the release is older, add --chart-version)" : ""}`;

/** @param ignored receives the paths of the removed keys that have a value */
function withoutKeysOfOtherVersions(values: JsonObject, major: number, ignored: string[], prefix = ""): JsonObject {
  const entries = Object.entries(values).flatMap(([key, value]): [string, unknown][] => {
    if (prefix === "" && ["controller", "broker"].includes(key) && isJsonObject(value))
      return [[key, withoutKeysOfOtherVersions(value, major, ignored, `${key}.`)]];
    const [first, last] = (Object.hasOwn(KEY_VERSIONS, key) && KEY_VERSIONS[key]) || [major, major];
    if (first <= major && major <= last) return [[key, value]];
    if (value !== null && value !== "") ignored.push(prefix + key);
    return [];
  });
  return Object.fromEntries(entries);
}

/** `listeners` is a list up to chart 23, and a mapping after that. */
const isLegacyKey = (values: FieldReader, key: string): boolean =>
  key === "listeners" ? !isJsonObject(values.field(key).value) : LEGACY_KEYS.has(key);

const isCurrentKey = (values: FieldReader, key: string): boolean =>
  key === "listeners" ? isJsonObject(values.field(key).value) : CURRENT_KEYS.has(key);

/** The chart evaluates most values as templates, which only Helm can do. */
export const TEMPLATE_REASON = "it contains a Helm template expression; write the resulting value into the stack file";

/** Returns the mapping at a path such as `listeners.client`, and reports any other value as invalid. */
export const sectionAt = (parent: FieldReader, path: string): FieldReader =>
  path.split(".").reduce((section, key) => section.at(key), parent);

/** Returns a text field, or undefined if it is empty or a template. A template stays unread, so it is reported. */
export function plainText(section: FieldReader, key: string): string | undefined {
  return section.peekRaw(key)?.includes("{{") ? undefined : section.text(key) || undefined;
}
