/** The options by which a command line names the settings that it is about: `config`, `render` and others share them. */
import { existsSync } from "node:fs";
import { basename, join } from "node:path";
import { type Command, Option } from "commander";
import { SettingsSchema } from "../../components/schema.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { fromJson } from "../../stacks/settings/files/engineValue.ts";
import { parseYaml } from "../../stacks/settings/files/engineYaml.ts";
import { type LoadedSettings, loadSettings, type Problem, SettingsError } from "../../stacks/settings/load.ts";
import { type StackSource, stackSettings, today } from "../stackSettings.ts";

export interface StackOptions {
  readonly stack?: string;
  readonly preset?: string;
  readonly env?: string;
  readonly set?: readonly string[];
  readonly builtOnly?: boolean;
}

export const setOption = (): Option =>
  new Option(
    "--set <key=value>",
    'a setting on top of the stack file, its value as YAML; repeatable, e.g. --set kafka.heap=2g --set topics.items["a.b"].partitions=6',
  ).argParser((pair, pairs: readonly string[] | undefined) => [...(pairs ?? []), pair]);

/** Adds the options to a command. */
export function stackOptions(command: Command): Command {
  const { preset, environment } = SettingsSchema.shape;
  return command
    .option("--stack <name>", "a stack of this project: reads Pulumi.<name>.yaml; or the path of such a file")
    .addOption(new Option("--preset <name>", "a preset instead of a stack").choices(preset.options).conflicts("stack"))
    .addOption(new Option("--env <name>", "the preset's environment").choices(environment.options).conflicts("stack"))
    .addOption(setOption())
    .addOption(new Option("--built-only", "for scripts of before: every part of a preset is built").hideHelp());
}

/**
 * The settings that the options name.
 * @param dir folder of Pulumi.yaml
 * @throws SettingsError with every problem at once
 */
export function settingsFromOptions(
  { stack, preset, env, set: pairs = [] }: StackOptions,
  dir = process.cwd(),
): LoadedSettings {
  const set = parseSet(pairs);
  if (stack !== undefined) return namedSettings(stack, { dir, set, isNew: true });
  // An unknown name is left for the schema to refuse.
  return loadSettings({ preset: preset ?? "none", environment: env ?? "dev" }, { today: today(), set });
}

/** @param stack its name, also that of `organization/project/dev`, or the path of its file */
export function namedSettings(stack: string, source: StackSource = {}): LoadedSettings {
  const name = basename(stack);
  const isFile = /\.ya?ml$/.test(name) && !existsSync(join(source.dir ?? PROJECT_ROOT, `Pulumi.${name}.yaml`));
  return isFile
    ? stackSettings(name.replace(/^Pulumi\.|\.ya?ml$/g, ""), { ...source, file: stack })
    : stackSettings(name, source);
}

/**
 * `key=value` pairs, values as YAML scalars, lists or mappings: `kafka.heap=2g`, `kafka.replicas=3`, `namespace.quota=null`.
 * @throws SettingsError naming every pair that is none
 */
export function parseSet(pairs: readonly string[]): [path: string, value: unknown][] {
  const set: [string, unknown][] = [];
  const problems: Problem[] = [];
  for (const pair of pairs) {
    const [, key, text] = /^([^=]+)=([^]*)$/.exec(pair) ?? [];
    try {
      if (key === undefined || text === undefined) throw new Error("no key=value");
      set.push([key.trim(), valueOf(text)]);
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

/** The same text is the same value here and in a stack file. */
function valueOf(text: string): unknown {
  const document = parseYaml(text);
  const [error] = document.errors;
  if (error) throw error;
  return fromJson(JSON.stringify(document.toJS()));
}
