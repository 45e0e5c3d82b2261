/** The options that select a stack's settings on the command line. `config`, `render` and other commands share them. */
import { existsSync } from "node:fs";
import { basename, join } from "node:path";
import { type Command, Option } from "commander";
import { SettingsSchema } from "../../components/schema.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { parsePulumiJson } from "../../stacks/settings/files/engineValue.ts";
import { parsePulumiYaml } from "../../stacks/settings/files/engineYaml.ts";
import { type LoadedSettings, loadSettings, SettingsError, type SettingsProblem } from "../../stacks/settings/load.ts";
import { currentIsoDate, loadStackSettings, type StackSettingsSource } from "../stackSettings.ts";

export interface SettingsFlags {
  readonly stack?: string;
  readonly preset?: string;
  readonly env?: string;
  readonly set?: readonly string[];
  readonly builtOnly?: boolean;
}

export const createSetOption = (): Option =>
  new Option(
    "--set <key=value>",
    'a setting on top of the stack file, its value as YAML; repeatable, e.g. --set kafka.heap=2g --set topics.items["a.b"].partitions=6',
  ).argParser((pair, pairs: readonly string[] | undefined) => [...(pairs ?? []), pair]);

/** Adds the options that select a stack or preset to a command. */
export function addSettingsFlags(command: Command): Command {
  const { preset, environment } = SettingsSchema.shape;
  return command
    .option("--stack <name>", "a stack of this project: reads Pulumi.<name>.yaml; or the path of such a file")
    .addOption(new Option("--preset <name>", "a preset instead of a stack").choices(preset.options).conflicts("stack"))
    .addOption(new Option("--env <name>", "the preset's environment").choices(environment.options).conflicts("stack"))
    .addOption(createSetOption())
    .addOption(new Option("--built-only", "for scripts of before: every part of a preset is built").hideHelp());
}

/**
 * Loads the settings that the flags select.
 * @param dir the folder that contains Pulumi.yaml
 * @throws SettingsError that lists all problems
 */
export function loadSettingsFromFlags(
  { stack, preset, env, set: pairs = [] }: SettingsFlags,
  dir = process.cwd(),
): LoadedSettings {
  const set = parseSetOverrides(pairs);
  if (stack !== undefined) return loadSettingsByNameOrPath(stack, { dir, set, isNew: true });
  // The schema rejects unknown preset and environment names.
  return loadSettings({ preset: preset ?? "none", environment: env ?? "dev" }, { today: currentIsoDate(), set });
}

/**
 * Loads the settings of a stack.
 * @param stack the stack's name, a qualified name such as `organization/project/dev`, or the path of a stack file
 */
export function loadSettingsByNameOrPath(stack: string, source: StackSettingsSource = {}): LoadedSettings {
  const name = basename(stack);
  const isFile = /\.ya?ml$/.test(name) && !existsSync(join(source.dir ?? PROJECT_ROOT, `Pulumi.${name}.yaml`));
  return isFile
    ? loadStackSettings(name.replace(/^Pulumi\.|\.ya?ml$/g, ""), { ...source, file: stack })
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
