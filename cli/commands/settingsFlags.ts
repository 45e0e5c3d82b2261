/** Loads the settings that a command's stack, `--preset` and `--set` select. */
import { existsSync } from "node:fs";
import { basename, join } from "node:path";
import {
  addChosenSettings,
  currentIsoDate,
  type LoadedStackSettings,
  loadStackSettings,
  type SettingChooser,
  type StackSettingsSource,
} from "../../deploy/stackSettings.ts";
import { UsageError } from "../../deploy/usageError.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { parsePulumiJson } from "../../stacks/settings/files/engineValue.ts";
import { parsePulumiYaml } from "../../stacks/settings/files/engineYaml.ts";
import { loadSettings, SettingsError, type SettingsProblem } from "../../stacks/settings/load.ts";
import { printStderr } from "./output.ts";

export interface SettingsFlags {
  readonly stack?: string;
  readonly preset?: string;
  readonly env?: string;
  readonly set?: readonly string[];
}

/**
 * Loads the settings that the flags select.
 * @param dir the folder that contains Pulumi.yaml
 * @throws SettingsError that lists all problems
 */
export function loadSettingsFromFlags(
  { stack, preset, env, set: pairs = [] }: SettingsFlags,
  dir = process.cwd(),
  choose?: SettingChooser,
): LoadedStackSettings {
  const set = parseSetOverrides(pairs);
  if (stack !== undefined) {
    const loaded = loadSettingsByNameOrPath(stack, { dir, set, choose, isNew: true });
    if (env !== undefined) assertEnvironment(stack, loaded.settings.environment, env);
    return loaded;
  }
  // The schema rejects unknown preset and environment names.
  const stackFile = { preset: preset ?? "none", environment: env ?? "dev" };
  const { set: overrides, chosenPaths } = addChosenSettings(stackFile, set, choose);
  // Spreading the result would compute its provenance, which few commands need.
  return Object.assign(loadSettings(stackFile, { today: currentIsoDate(), set: overrides }), { chosenPaths });
}

/** A script that passes the stack's own environment gets the right result, and must keep working. */
function assertEnvironment(stack: string, environment: string, env: string): void {
  if (env !== environment)
    throw new UsageError(
      `--env applies only to --preset, and the stack '${stack}' has the environment ${environment}. To override it, use --set environment=${env}.`,
    );
  printStderr("warning: --env has no effect together with a stack.");
}

/**
 * Loads the settings of a stack.
 * @param stack the stack's name, a qualified name such as `organization/project/dev`, or the path of a stack file
 */
export function loadSettingsByNameOrPath(stack: string, source: StackSettingsSource = {}): LoadedStackSettings {
  const name = basename(stack);
  const isFile = /\.ya?ml$/i.test(name) && !existsSync(join(source.dir ?? PROJECT_ROOT, `Pulumi.${name}.yaml`));
  return isFile
    ? loadStackSettings(name.replace(/^Pulumi\.|\.ya?ml$/gi, ""), { ...source, file: stack })
    : loadStackSettings(name, source);
}

/**
 * Parses `key=value` pairs whose values are YAML, such as `kafka.heap=2g`, `kafka.replicas=3` or
 * `namespace.quota=null`.
 * @throws SettingsError that lists every malformed pair
 */
export function parseSetOverrides(pairs: readonly string[]): [path: string, value: unknown][] {
  const set: [string, unknown][] = [];
  const problems: SettingsProblem[] = [];
  for (const pair of pairs) {
    const [, key, text] = /^([^=]+)=([^]*)$/.exec(pair) ?? [];
    try {
      if (key === undefined || text === undefined) throw new Error("no key=value");
      set.push([key.trim(), parseYamlValue(text)]);
    } catch {
      problems.push({
        rule: "set-malformed",
        severity: "error",
        path: `--set ${pair}`,
        found: pair,
        expected: "key=value with a value in YAML",
        remedy: "write it as e.g. --set kafka.replicas=3; quote text that YAML reads as something else",
      });
    }
  }
  if (problems.length > 0) throw new SettingsError(problems);
  return set;
}

/** Parses a value in the same way as a stack file, so that the same text means the same in both places. */
function parseYamlValue(text: string): unknown {
  const document = parsePulumiYaml(text);
  const [error] = document.errors;
  if (error) throw error;
  return parsePulumiJson(JSON.stringify(document.toJS()));
}
