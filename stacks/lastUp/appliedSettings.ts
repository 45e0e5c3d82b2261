/**
 * The settings that a stack was last brought up with, as its state keeps them: the next run compares with them. Plain, free of secrets.
 * The output `appliedShape` shows the same, a line a setting, so that Pulumi's preview shows exactly the settings that a change edits.
 */

import { DEFAULTS } from "../../components/defaults.ts";
import { resolvedTree, type Settings, type TopicSettings } from "../../components/settings.ts";
import { shortDigest } from "../../components/shared/digest.ts";
import { formatPath, isTree, leaves, parsePath, type Tree, valueAt } from "../../components/shared/settings/path.ts";
import { withoutSecretsIn } from "../../kafka/values/plainSecrets.ts";
import { onceEach } from "../onceEach.ts";
import { canBeTakenBack } from "../settings/schemaKeys.ts";
import { shownSetting } from "../settings/shownSetting.ts";

/** Where the cluster is says nothing about the platform, and differs from one machine to the next. */
const LEFT_OUT = "kubernetes";
export type AppliedSettings = Omit<Settings, typeof LEFT_OUT>;

/**
 * Each value by its path, as JSON text: the engine sorts the keys of what it keeps, and pods made of the same settings in another order
 * would be other pods. A topic is one value.
 */
export type AppliedValues = Readonly<Record<string, string>>;

export const appliedValues = onceEach((settings: AppliedSettings): AppliedValues => {
  const { topics, ...others } = resolvedTree(settings);
  const { items, ...ofTopics } = topics as Tree;
  const values = [
    ...leaves({ ...others, topics: ofTopics }).filter(([[first]]) => first !== LEFT_OUT),
    ...Object.entries(items as Tree).map(([name, topic]) => [["topics", "items", name], topic] as const),
  ].map(([path, value]) => [formatPath(path), JSON.stringify(value)] as const);
  return Object.fromEntries(values);
});

/** One of them; null where it has none, or nobody can read it. */
export function appliedValue(values: AppliedValues | undefined, path: string): unknown {
  try {
    return JSON.parse(values?.[path] ?? "null") as unknown;
  } catch {
    return null;
  }
}

/** A setting that is another one, as plans say it: `kafka.heap: "2g" → "3g"`. */
export const changeLine = (path: string, before: AppliedValues, after: AppliedValues): string =>
  `${path}: ${shownApplied(path, before[path])} → ${shownApplied(path, after[path])}`;

function shownApplied(path: string, value: string | undefined): string {
  if (value === undefined) return "none";
  try {
    return JSON.stringify(shownSetting(parsePath(path), JSON.parse(value)));
  } catch {
    // Nobody can read it, and nothing compares with it.
    return withoutSecretsIn(value);
  }
}

/** `path = JSON value`, sorted. The form is no YAML on purpose: Pulumi would print such text whole. */
export const formatApplied = (settings: AppliedSettings): string => formatValues(appliedValues(settings));

/** Changes with any of them. */
export const settingsDigest = (settings: AppliedSettings): string => shortDigest(formatApplied(settings));

export const formatValues = (values: AppliedValues): string =>
  Object.entries(values)
    .map(([path, value]) => `${path} = ${value}\n`)
    .sort()
    .join("");

/** A key in quotes may hold anything. */
const LINE = /^((?:[^\s"]|"(?:[^"\\]|\\.)*")+) = (.+)$/;

/** Reads the text back, which is all that the state of the first two releases has. What is no such line stays, for the reader to refuse. */
export function parseApplied(text: string): AppliedValues {
  const lines = text.split("\n").filter((line) => line !== "");
  return Object.fromEntries(lines.map((line) => [LINE.exec(line)?.[1] ?? line, LINE.exec(line)?.[2] ?? NO_VALUE]));
}
const NO_VALUE = "";

/** @throws Error that names what was no `path = JSON value` */
export function settingsOf(values: AppliedValues): AppliedSettings {
  const tree: Tree = { topics: { items: {} } };
  for (const [path, value] of Object.entries(values)) {
    if (value === NO_VALUE) throw new Error(`${JSON.stringify(path)}, which is no "path = JSON value"`);
    set(tree, parsePath(path), JSON.parse(value) as unknown);
  }
  const topics = tree["topics"] as Tree;
  const items = Object.entries(topics["items"] as Tree).map(([name, topic]) => ({
    name,
    ...(topic as Omit<TopicSettings, "name">),
  }));
  return { ...tree, topics: { ...topics, items } } as unknown as AppliedSettings;
}

/**
 * The same with what could not be said then: settings that the program has got since. Where they are none by default there was none of
 * them; else they are as in `next`, and changed nothing. An entry of a free map, or a value that may be missing, was missing on purpose.
 */
export function fillInNewSettings(values: AppliedValues, next: AppliedSettings): AppliedValues {
  const before: Tree = {};
  for (const [path, value] of Object.entries(values)) set(before, parsePath(path), value);
  const added = newValues(before, resolvedTree(next));
  return { ...values, ...Object.fromEntries(added.map(([path, value]) => [formatPath(path), JSON.stringify(value)])) };
}

type Value = readonly [path: readonly string[], value: unknown];

/** @param before undefined where all of it is new */
function newValues(before: Tree | undefined, next: Tree, above: readonly string[] = []): readonly Value[] {
  return Object.entries(next).flatMap(([key, value]) => {
    const path = [...above, key];
    const former = before !== undefined && Object.hasOwn(before, key) ? before[key] : undefined;
    if (isNeverNew(path) || (former !== undefined && !isTree(former))) return [];
    if (former === undefined) {
      if (before !== undefined && canBeTakenBack(path)) return [];
      if (valueAt(DEFAULTS, path) === null) return [[path, null] as const];
      if (formatPath(path) === "additions") return [[path, {}] as const];
      if (!isTree(value) || Object.keys(value).length === 0) return [[path, value] as const];
    }
    return isTree(value) ? newValues(former, value, path) : [];
  });
}

/** A topic is one value; and a user without a team was the stack file's, and may not become a team's in silence. */
const isNeverNew = ([first, second, , fourth, ...below]: readonly string[]): boolean =>
  first === LEFT_OUT ||
  (first === "topics" && second === "items") ||
  (first === "users" && fourth === "team" && below.length === 0);

/** What a stack runs with, for what compares with it; an Error where nobody can read what was applied. */
export function settingsBefore(values: AppliedValues, next: AppliedSettings): AppliedSettings | Error {
  try {
    return settingsOf(fillInNewSettings(values, next));
  } catch (error) {
    return error instanceof Error ? error : new Error(String(error));
  }
}

function set(tree: Tree, path: readonly string[], value: unknown): void {
  const keys = [...path];
  const last = keys.pop() ?? "";
  let at = tree;
  for (const key of keys) {
    const below = Object.hasOwn(at, key) ? at[key] : undefined;
    const next = isTree(below) ? below : {};
    Object.defineProperty(at, key, { value: next, enumerable: true, configurable: true, writable: true });
    at = next;
  }
  Object.defineProperty(at, last, { value, enumerable: true, configurable: true, writable: true });
}
