/**
 * What somebody meant by a value that a setting does not take: its type, its unit or its form is that of another tool. Nothing is
 * guessed that the setting would refuse as well.
 */

import { isTree, type Segment, type Tree } from "../../../components/shared/settings/path.ts";
import { plainText, scalarReadings } from "../../../kafka/values/scalarReadings.ts";
import { parseYaml } from "../files/engineYaml.ts";
import { keysAt, takes } from "../schemaKeys.ts";

/** The value to write in place of another; `undefined` where nothing is near. */
export function meantValue(path: readonly Segment[], value: unknown): unknown {
  return [...readings(value), ...asMappings(path, value)].find((one) => takes(path, one));
}

function readings(value: unknown): unknown[] {
  if (typeof value === "number") return scalarReadings(value);
  if (typeof value === "string") return ofText(value);
  if (isTree(value)) return [[value], ...ofHelm(value)];
  if (!Array.isArray(value)) return [];
  const list: readonly unknown[] = value;
  // `cleanupPolicy: [compact, delete]`, and a list of one.
  return [list.join(","), [...list].reverse().join(","), ...(list.length === 1 ? list : [])];
}

/** An image in parts, and JVM flags by their names, as Helm values and Strimzi's resources have them. */
function ofHelm(value: Tree): unknown[] {
  const text = (one: unknown) => (typeof one === "string" || typeof one === "number" ? String(one) : "{}");
  const entries = Object.entries(value).map(([key, one]) => [key, text(one)] as const);
  const { registry = "", repository = "", tag = "latest" } = Object.fromEntries(entries);
  const name = [registry, repository].filter((part) => part !== "").join("/");
  const isOfJvm = entries.every(([key, one]) => key.startsWith("-X") && one !== "{}");
  return [`${name}:${tag}`, ...(isOfJvm ? [entries.map(([key, one]) => `${key}${one}`)] : [])];
}

function ofText(value: string): unknown[] {
  const plain = plainText(value);
  return [
    ...scalarReadings(value),
    plain.split(",").reverse().join(","),
    ...mappings(value),
    plain.split(plain.startsWith("-") ? /\s+/ : /\s*,\s*/),
  ];
}

/** `{ replicas: 3 }` in quotes, `replicas:3` and the lines of a properties file. */
function mappings(text: string): unknown[] {
  if (/^\s*[{[]/.test(text)) return [plainData(text)];
  const lines = text.split(text.includes("\n") ? "\n" : /\s+/).filter((line) => !/^\s*(?:#|$)/.test(line));
  const pairs = lines.map((line) => /^\s*([\w.-]+)\s*[:=]\s*(.*?)\s*$/.exec(line));
  const entries = pairs.map((pair): [string, unknown] => [pair?.[1] ?? "", plainData(pair?.[2] ?? "")]);
  const isWhole = entries.length > 0 && entries.every(([key, value]) => key !== "" && value !== undefined);
  return isWhole ? [Object.fromEntries(entries)] : [];
}

/** What text is to YAML; `undefined` for none. */
function plainData(text: string): unknown {
  const document = parseYaml(text);
  try {
    return document.errors.length > 0 ? undefined : document.toJS();
  } catch {
    // An asterisk stands for an anchor, of which there is none.
    return undefined;
  }
}

/** The key that a mapping is mostly written for: `security: scram`, `monitoring: true`, `orders: 6`. */
const MAIN_KEYS = ["enabled", "mode", "name", "port", "partitions", "data"];

function asMappings(path: readonly Segment[], value: unknown): Tree[] {
  if (Array.isArray(value)) return [...byName(value), ...joined(value)];
  if (value === null || isTree(value)) return [];
  return MAIN_KEYS.filter((key) => keysAt(path).includes(key)).flatMap((key) => {
    const meant = takes([...path, key], value) ? value : meantValue([...path, key], value);
    return meant === undefined ? [] : [{ [key]: meant }];
  });
}

/** `[{ name: orders, partitions: 6 }]` and `[orders]`, as Helm values and Strimzi's resources have them. */
function byName(list: readonly unknown[]): Tree[] {
  const entries = list.map((one): readonly [unknown, unknown] => {
    if (!isTree(one)) return [one, {}];
    const { name, ...rest } = one;
    return [name, rest];
  });
  const isNamed = entries.length > 0 && entries.every(([name]) => typeof name === "string");
  return isNamed ? [Object.fromEntries(entries as [string, unknown][])] : [];
}

/** `["disk=ssd", { zone: a }]` */
function joined(list: readonly unknown[]): Tree[] {
  const parts = list.map((one) => (typeof one === "string" ? mappings(one)[0] : one));
  return parts.length > 0 && parts.every(isTree) ? [Object.assign({}, ...parts) as Tree] : [];
}
