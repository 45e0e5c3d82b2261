/** The inputs of the component, as another language sends them, as the plain tree of a stack file. */
import type * as pulumi from "@pulumi/pulumi";
import { formatPath, isTree, parsePath, type Tree, valueAt, withValue } from "../components/shared/settings/path.ts";
import { type Problem, SettingsError, show } from "../components/shared/settings/problem.ts";
import { nearest } from "../kafka/values/nearest.ts";
import { type KafkaPlatformArgs, plainSettings } from "../stacks/ownProgram/inputs.ts";
import { keysAt } from "../stacks/settings/schemaKeys.ts";
import { INPUTS } from "./schema.ts";

/** @throws SettingsError for an input that the component does not have, or that is secret, not known yet or of another form */
export async function settingsOf(inputs: pulumi.Inputs): Promise<Tree> {
  const strays = Object.keys(inputs).filter((key) => !Object.hasOwn(INPUTS, key));
  if (strays.length > 0) throw new SettingsError(strays.map(strayInput));
  const settings = (await plain(inputs["settings"])) ?? {};
  if (!isTree(settings)) throw invalid("settings", settings, "a mapping with the keys of a stack file");
  const nulls = valueAt(await plain({ nulls: inputs["nulls"] as unknown }), ["nulls"]) ?? [];
  if (!Array.isArray(nulls)) throw invalid("nulls", nulls, "a list of paths");
  return nulls.reduce<Tree>(withNull, settings);
}

/** Messages name paths from the top of the value: those of settings as a stack file has them. */
const plain = (value: unknown): Promise<unknown> => plainSettings(value as KafkaPlatformArgs);

function strayInput(key: string): Problem {
  const known = Object.keys(INPUTS);
  const [guess] = nearest(key, known);
  const otherwise = guess === undefined ? "take it out" : `did you mean ${guess}?`;
  return {
    rule: "unknown-key",
    severity: "error",
    path: formatPath([key]),
    found: `an input called ${key}`,
    expected: `one of ${known.join(", ")}`,
    remedy: keysAt([]).includes(key) ? "move it under settings" : otherwise,
  };
}

function withNull(settings: Tree, text: unknown, index: number): Tree {
  const where = formatPath(["nulls", index]);
  const path = typeof text === "string" ? parsePath(text) : [];
  if (path.length === 0) throw invalid(where, text, "the path of a setting, such as topics.drift.schedule");
  // A value on the way, such as a list, would be replaced as well.
  const hasValue = path.some((_, i) => {
    const value = valueAt(settings, path.slice(0, i + 1)) ?? null;
    return value !== null && (i === path.length - 1 || !isTree(value));
  });
  if (hasValue) throw invalid(where, text, "a path that has no value in settings", "take it out of one of the two");
  return withValue(settings, path, null);
}

const invalid = (path: string, value: unknown, expected: string, remedy = "give it a value of that form") =>
  new SettingsError([{ rule: "invalid-value", severity: "error", path, found: show(value), expected, remedy }]);
