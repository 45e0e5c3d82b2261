/**
 * Represents broker properties as ordered groups. Each group has a reason, which is written as a comment above it in
 * the file.
 */

/** The key is the same for a broker and for a topic. */
export const MIN_ISR_KEY = "min.insync.replicas";

export type KafkaProperty = readonly [key: string, value: string];

export interface PropertyGroup {
  /** The one-line comment that is written above the group. */
  readonly why: string;
  readonly entries: readonly KafkaProperty[];
  /**
   * Whether running nodes can do without these properties until they next restart for another reason. This lets a
   * release improve a default without restarting every existing cluster.
   */
  readonly waitsForRestart?: boolean;
}

export type GroupedProperties = readonly PropertyGroup[];

/** Returns all properties in file order, without their groups. */
export function flattenProperties(properties: GroupedProperties): KafkaProperty[] {
  return properties.flatMap(({ entries }) => entries);
}

/** Appends a group of overrides and removes its keys from the earlier groups, so that no key appears twice. */
export function overrideProperties(properties: GroupedProperties, overrides: PropertyGroup): GroupedProperties {
  const overriddenKeys = new Set(overrides.entries.map(([key]) => key));
  const remaining = properties.map((group) => ({
    ...group,
    entries: group.entries.filter(([key]) => !overriddenKeys.has(key)),
  }));
  return [...remaining, overrides].filter(({ entries }) => entries.length > 0);
}

/**
 * Renders a Java properties file, with a comment above each group and a blank line between groups. The output is ASCII,
 * because java.util.Properties reads ISO 8859-1, so equal properties give equal bytes.
 */
export function renderProperties(properties: GroupedProperties): string {
  const group = ({ why, entries }: PropertyGroup) =>
    [`# ${escapePropertyText(why, false)}`, ...entries.map(formatPropertyLine)].join("\n");
  return `${properties.map(group).join("\n\n")}\n`;
}

/** Formats one property, escaped so that `java.util.Properties` reads back exactly the same key and value. */
export const formatPropertyLine = ([key, value]: KafkaProperty): string =>
  `${escapePropertyText(key, true)}=${escapePropertyText(value, false)}`;

const ESCAPED_IN_KEY = /[^ -~]|[\\ :=#!]/g;
const ESCAPED_IN_VALUE = /[^ -~]|\\|^ /g;
const NAMED_ESCAPES: Readonly<Record<string, string>> = {
  "\\": "\\\\",
  "\n": "\\n",
  "\r": "\\r",
  "\t": "\\t",
  "\f": "\\f",
};

/**
 * Escapes each UTF-16 code unit as Java does, so a character outside the Basic Multilingual Plane becomes two escapes.
 */
function escapePropertyText(text: string, isKey: boolean): string {
  return text.replace(isKey ? ESCAPED_IN_KEY : ESCAPED_IN_VALUE, (unit) => {
    const named = NAMED_ESCAPES[unit];
    if (named !== undefined) return named;
    return unit < " " || unit > "~" ? `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}` : `\\${unit}`;
  });
}
