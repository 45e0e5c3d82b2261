/**
 * Parses the layers into settings, and collects all problems. A value that the schema rejects is removed from its
 * layer, or replaced with the value that was probably meant. The rest is then parsed again, so that the rules can still
 * check the stack.
 */

import { type ParsedSettings, SettingsSchema } from "../../components/schema.ts";
import {
  formatSettingPath,
  getAtPath,
  isJsonObject,
  type JsonObject,
  listNullPaths,
  parseSettingPath,
  type SettingPathSegment,
  type TreeEdit,
  withEdits,
} from "../../components/shared/settings/path.ts";
import type { SettingsProblem } from "../../components/shared/settings/problem.ts";
import { isUserWrittenLayer } from "./layers.ts";
import { indexLayers, type LayerIndex, mergeSettingsLayers, type SettingsLayer } from "./merge.ts";
import { guessValueForIssue, type SchemaIssue, schemaIssueToProblem } from "./mistakes/issue.ts";
import { canBeUnsetWithNull, isMapEntryPath } from "./schemaKeys.ts";

export interface ParsedLayers {
  readonly parsed: ParsedSettings;
  /** The layers without the rejected values. */
  readonly layers: readonly SettingsLayer[];
  /** The result of merging `layers`. */
  readonly tree: JsonObject;
  readonly problems: readonly SettingsProblem[];
}

/** Parses the layers. Mistakes in a stack file are returned as problems, never thrown. */
export const parseSettingsLayers = (layers: readonly SettingsLayer[]): ParsedLayers =>
  parseValidLayers(layers) ?? parseAndRepairLayers(layers);

/** Parses a stack without mistakes in one pass, or returns undefined. */
function parseValidLayers(layers: readonly SettingsLayer[]): ParsedLayers | undefined {
  const valuesAt = indexLayers(layers);
  // The merged tree shows every misplaced scalar, except in the sections that a higher layer also sets.
  const overridden = layers.map((layer, index) => {
    const sections = Object.entries(layer.tree).filter(([key]) => valuesAt([key]).at(-1)?.layer !== index);
    return { ...layer, tree: Object.fromEntries(sections) };
  });
  if (withoutMisplacedScalars(overridden).problems.length > 0) return undefined;
  const { current, warnings } = withoutEmptyValues(layers);
  const tree = mergeSettingsLayers(current);
  const { data: parsed } = SettingsSchema.safeParse(tree);
  return parsed && { parsed, layers: current, tree, problems: [...warnings, ...protoKeyProblems(tree)] };
}

function parseAndRepairLayers(layers: readonly SettingsLayer[]): ParsedLayers {
  const { current: withMappings, problems: misplaced } = withoutMisplacedScalars(layers);
  const { current: nonEmpty, warnings } = withoutEmptyValues(withMappings);
  const problems = [...misplaced, ...warnings];
  let current = nonEmpty;
  // A path gets one guess. If the schema rejects that too, the value is removed, so the loop always ends.
  const guessed = new Set<string>();
  for (;;) {
    const attempt = current;
    const guessedEarlier = new Set(guessed);
    const tree = mergeSettingsLayers(attempt);
    const result = SettingsSchema.safeParse(tree);
    if (result.success)
      return { parsed: result.data, layers: attempt, tree, problems: [...problems, ...protoKeyProblems(tree)] };
    const edits = attempt.map((): TreeEdit[] => []);
    const valuesAt = indexLayers(attempt);
    const reportedPaths = new Set(problems.map(({ path }) => path));
    for (const issue of result.error.issues) {
      for (const path of issuePaths(issue)) {
        const value = getAtPath(tree, path);
        const problem = schemaIssueToProblem(issue, path, tree);
        // Don't report a value again if it is missing only because an earlier round removed it.
        const isRepeated = value === undefined && reportedPaths.has(problem.path);
        // The stack may be left without brokers only because an earlier round removed its pools.
        const lostItsPools = problem.path === "kafka.replicas" && value === 0 && hasRejectedPool(problems, tree);
        if (!isRepeated && !lostItsPools) {
          problems.push(problem);
          reportedPaths.add(problem.path);
        }
        const { index, keys } = findDefiningLayer(attempt, valuesAt, path);
        const source = JSON.stringify([index, keys]);
        const mayGuess = keys.length === path.length && !guessedEarlier.has(source);
        const intended = mayGuess ? guessValueForIssue(issue, path, value) : undefined;
        if (intended !== undefined) guessed.add(source);
        edits[index]?.push({ path: keys, value: intended });
      }
    }
    current = attempt.map((layer, index) => ({ ...layer, tree: withEdits(layer.tree, edits[index] ?? []) }));
  }
}

/** Whether the schema has rejected a pool as a whole, so that its brokers are missing from `settings`. */
export const hasRejectedPool = (problems: readonly SettingsProblem[], settings: JsonObject): boolean =>
  problems.some(({ severity, path }) => {
    const pool = parseSettingPath(path).slice(0, 3);
    return (
      severity === "error" && pool[0] === "kafka" && pool[1] === "pools" && getAtPath(settings, pool) === undefined
    );
  });

/**
 * Removes and reports scalars that appear where a mapping belongs. Otherwise a mapping from a higher layer would
 * silently replace the scalar, and the values of the lower layers would be lost.
 */
function withoutMisplacedScalars(layers: readonly SettingsLayer[]): {
  current: readonly SettingsLayer[];
  problems: SettingsProblem[];
} {
  const problems: SettingsProblem[] = [];
  const current = layers.map((layer) => {
    if (!isUserWrittenLayer(layer)) return layer;
    const wrong = (SettingsSchema.safeParse(layer.tree).error?.issues ?? []).filter(
      (issue) =>
        issue.code === "invalid_type" &&
        (issue.expected === "object" || issue.expected === "record") &&
        issue.path.every((segment) => typeof segment === "string") &&
        (getAtPath(layer.tree, issue.path) ?? null) !== null,
    );
    const edits = wrong.map((issue) => {
      const path = issue.path.map(String);
      problems.push(schemaIssueToProblem(issue, path, layer.tree));
      return { path };
    });
    return { ...layer, tree: withEdits(layer.tree, edits) };
  });
  return { current, problems };
}

/**
 * Removes and reports each null that has no value in a lower layer to unset. Such a null is probably a mistake, for
 * example from a template with an unset variable.
 */
function withoutEmptyValues(layers: readonly SettingsLayer[]): {
  current: readonly SettingsLayer[];
  warnings: SettingsProblem[];
} {
  const warnings: SettingsProblem[] = [];
  const valuesAt = indexLayers(layers);
  const current = layers.map((layer, index) => {
    if (!isUserWrittenLayer(layer)) return layer;
    const isSetEarlier = (path: readonly string[]) => (valuesAt(path)[0]?.layer ?? index) < index;
    const empty = listNullPaths(layer.tree).filter(
      (path) => !isMapEntryPath(path) && canBeUnsetWithNull(path) && !isSetEarlier(path),
    );
    const edits = empty.map((path) => {
      const name = formatSettingPath(path);
      const remedy = `write a value, or remove ${name} to use the default`;
      const expected = "a value";
      warnings.push({
        severity: "warning",
        rule: "invalid-value",
        message: `${name} has no value, so the default applies.`,
        path: name,
        found: "nothing",
        expected,
        remedy,
      });
      return { path };
    });
    return { ...layer, tree: withEdits(layer.tree, edits) };
  });
  return { current, warnings };
}

/** Reports map entries named `__proto__`, which zod drops silently because no object can safely hold them. */
function protoKeyProblems(tree: JsonObject): SettingsProblem[] {
  const name = "__proto__";
  const find = (mapping: JsonObject, parent: readonly string[]): string[] =>
    Object.keys(mapping).flatMap((key) => {
      if (key === name) return formatSettingPath([...parent, key]);
      const child = mapping[key];
      return isJsonObject(child) ? find(child, [...parent, key]) : [];
    });
  return find(tree, []).map((path) => ({
    severity: "error",
    rule: "invalid-value",
    path,
    found: name,
    expected: "any other name",
    remedy: "rename it",
  }));
}

/**
 * Returns the paths that an issue refers to. There may be several, because a strict object reports all its unknown keys
 * at once.
 */
function issuePaths(issue: SchemaIssue): SettingPathSegment[][] {
  const path = issue.path.map((segment) => (typeof segment === "number" ? segment : String(segment)));
  return issue.code === "unrecognized_keys" ? issue.keys.map((key) => [...path, key]) : [path];
}

/**
 * Finds the layer and the keys to remove in order to get rid of a rejected value. The layer is the last that sets the
 * value. If the value is inside a list, the keys refer to the whole list. If a required value is missing, they refer to
 * the mapping that lacks it.
 * @throws Error if a key of the schema has no default
 */
function findDefiningLayer(
  layers: readonly SettingsLayer[],
  valuesAt: LayerIndex,
  path: readonly SettingPathSegment[],
): { index: number; keys: string[] } {
  const listIndex = path.findIndex((segment) => typeof segment === "number");
  for (
    let keys = path.slice(0, listIndex === -1 ? path.length : listIndex).map(String);
    keys.length > 0;
    keys = keys.slice(0, -1)
  ) {
    const index = valuesAt(keys).at(-1)?.layer ?? -1;
    const isMissing = listIndex === -1 && keys.length < path.length;
    if (isMissing && layers[index]?.name === "defaults") break;
    if (index >= 0) return { index, keys };
  }
  throw new Error(`${formatSettingPath(path)} has no default: add one to the defaults in its settings.ts`);
}
