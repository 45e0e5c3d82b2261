/**
 * Layers → parsed settings, with every problem at once. A value that the schema refuses is taken out of its layer, or gives way to
 * the value that was meant by it, and the rest is read again, so that the rules still see what the stack would be.
 */

import { type ParsedSettings, SettingsSchema } from "../../components/schema.ts";
import {
  formatPath,
  leaves,
  type Segment,
  type Tree,
  valueAt,
  without,
  withValue,
} from "../../components/shared/settings/path.ts";
import type { Problem } from "../../components/shared/settings/problem.ts";
import { isOwn } from "./layers.ts";
import { has, type Layer, mergeLayers } from "./merge.ts";
import { type Issue, issueProblem, meantBy } from "./mistakes/issue.ts";
import { canBeTakenBack, isEntry } from "./schemaKeys.ts";

export interface Parsed {
  readonly parsed: ParsedSettings;
  /** The layers without what was taken out. */
  readonly layers: readonly Layer[];
  /** Those layers merged. */
  readonly tree: Tree;
  readonly problems: readonly Problem[];
}

/** Reads the layers; never throws for what a stack file says. */
export function parseLayers(layers: readonly Layer[]): Parsed {
  const { current: stated, problems } = withoutText(layers);
  const { current: whole, warnings } = withoutEmpty(stated);
  problems.push(...warnings);
  let current = whole;
  for (;;) {
    const round = current;
    const tree = mergeLayers(round);
    const result = SettingsSchema.safeParse(tree);
    if (result.success) return { parsed: result.data, layers: round, tree, problems: [...problems, ...dropped(tree)] };
    for (const issue of result.error.issues) {
      for (const path of offenders(issue)) {
        const value = valueAt(tree, path);
        const problem = issueProblem(issue, path, tree);
        // What is missing since it was taken out has been told.
        if (value !== undefined || !problems.some((one) => one.path === problem.path)) problems.push(problem);
        const { index, keys } = holder(round, path);
        const meant = keys.length === path.length ? meantBy(issue, path, value) : undefined;
        const mended = (own: Tree) => (meant === undefined ? without(own, keys) : withValue(own, keys, meant));
        current = current.map((layer, i) => (i === index ? { ...layer, tree: mended(layer.tree) } : layer));
      }
    }
  }
}

/**
 * Takes out text and the like where a mapping belongs. Merged, a mapping of another layer would take its place without a word, and
 * without what the layers below it say.
 */
function withoutText(layers: readonly Layer[]): { current: readonly Layer[]; problems: Problem[] } {
  const problems: Problem[] = [];
  const current = layers.map((layer) => {
    if (!isOwn(layer)) return layer;
    const wrong = (SettingsSchema.safeParse(layer.tree).error?.issues ?? []).filter(
      (issue) =>
        issue.code === "invalid_type" &&
        (issue.expected === "object" || issue.expected === "record") &&
        issue.path.every((segment) => typeof segment === "string") &&
        (valueAt(layer.tree, issue.path) ?? null) !== null,
    );
    return wrong.reduce((kept, issue) => {
      const path = issue.path.map(String);
      problems.push(issueProblem(issue, path, layer.tree));
      return { ...kept, tree: without(kept.tree, path) };
    }, layer);
  });
  return { current, problems };
}

/** Takes out values that are left empty, as by a template whose variable has none: null is for what a layer below says. */
function withoutEmpty(layers: readonly Layer[]): { current: readonly Layer[]; warnings: Problem[] } {
  const warnings: Problem[] = [];
  const current = layers.map((layer, index) => {
    if (!isOwn(layer)) return layer;
    const isSaid = (path: readonly string[]) => layers.slice(0, index).some(({ tree }) => has(tree, path));
    const empty = leaves(layer.tree).filter(
      ([path, value]) => value === null && !isEntry(path) && canBeTakenBack(path) && !isSaid(path),
    );
    return empty.reduce((kept, [path]) => {
      const name = formatPath(path);
      const remedy = `write one, or leave ${name} out for the default`;
      const expected = "a value, as no preset has one to take back";
      warnings.push({ severity: "warning", rule: "invalid-value", path: name, found: "nothing", expected, remedy });
      return { ...kept, tree: without(kept.tree, path) };
    }, layer);
  });
  return { current, warnings };
}

/** Entries of maps that the schema's library leaves out without a word, as no object can safely hold them. */
function dropped(tree: Tree): Problem[] {
  const name = "__proto__";
  const paths = leaves(tree).flatMap(([path]) => {
    const at = path.indexOf(name);
    return at === -1 ? [] : [formatPath(path.slice(0, at + 1))];
  });
  return [...new Set(paths)].map((path) => ({
    severity: "error",
    rule: "invalid-value",
    path,
    found: name,
    expected: "any other name",
    remedy: "rename it",
  }));
}

/** Paths that an issue is about: a strict object reports all its unknown keys at once. */
function offenders(issue: Issue): Segment[][] {
  const path = issue.path.map((segment) => (typeof segment === "number" ? segment : String(segment)));
  return issue.code === "unrecognized_keys" ? issue.keys.map((key) => [...path, key]) : [path];
}

/**
 * Where a value is said last, to take it out there; a list goes as a whole, a missing value takes its mapping along.
 * @throws Error for a key of the schema whose default was forgotten
 */
function holder(layers: readonly Layer[], path: readonly Segment[]): { index: number; keys: string[] } {
  const list = path.findIndex((segment) => typeof segment === "number");
  for (
    let keys = path.slice(0, list === -1 ? path.length : list).map(String);
    keys.length > 0;
    keys = keys.slice(0, -1)
  ) {
    const index = layers.findLastIndex(({ tree }) => has(tree, keys));
    const isMissing = list === -1 && keys.length < path.length;
    if (isMissing && layers[index]?.name === "defaults") break;
    if (index >= 0) return { index, keys };
  }
  throw new Error(`${formatPath(path)} has no default: add one to the defaults in its settings.ts`);
}
