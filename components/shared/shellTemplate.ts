/**
 * Renders the shell scripts that pods run from .sh templates. Each template is a valid script, so editors and
 * shellcheck can read it. Included lines are not re-indented, because the rendered scripts must stay identical, byte
 * for byte, to those that existing pods run.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";

/**
 * The values of the `__NAME__` placeholders. A list repeats the placeholder's line once per entry, and undefined
 * removes the option that contains the placeholder.
 */
export type ShellTemplateValues = Readonly<Record<string, string | number | readonly (string | number)[] | undefined>>;

/**
 * Decides for each file whether it is inlined where another file sources it. Files are inlined by default. A list
 * inlines the file once per entry, with that entry's values.
 */
export type ShellTemplateIncludes = Readonly<Record<string, boolean | readonly ShellTemplateValues[]>>;

/**
 * Matches lines that are left out of the output: `##` comments, shellcheck directives, and declarations of variables
 * that other files set.
 */
const SOURCE_ONLY_LINE = /^ *(?:##|# shellcheck|:) /;
const SOURCE_COMMAND = /(?:^ +)?\. \.\/((?:\w+\/)?(\w+))\.sh/;
const PLACEHOLDER = /__([A-Z]+(?:_[A-Z]+)*)__/g;
/** Matches one argument of a command, including a preceding `-e`. */
const OPTION = /(?: -e)? (?:"[^"]*"|[^ "]+)/g;

interface TemplateLine {
  readonly text: string;
  readonly hasPlaceholder: boolean;
  readonly sourceCommand: RegExpExecArray | null;
}

/** Caches the parsed templates by path, because checking the settings renders the same files many times. */
const templates = new Map<string, readonly TemplateLine[]>();

/**
 * Returns the rendered script, without its final newline.
 * @param folder the folder that contains the file and the files that it sources
 */
export function renderShellTemplate(
  file: string,
  values: ShellTemplateValues,
  includes: ShellTemplateIncludes,
  folder: string,
): string {
  const output = readTemplate(join(folder, `${file}.sh`)).flatMap((line) => {
    const [source, path = "", includeName = ""] = line.sourceCommand ?? [];
    const rendered = line.hasPlaceholder ? fillPlaceholders(line.text, values) : [line.text];
    if (source === undefined) return rendered;
    const uses = includes[includeName] ?? true;
    const each = typeof uses === "boolean" ? (uses ? [{}] : []) : uses;
    return each.flatMap((extraValues) =>
      rendered.map((text) =>
        text.replace(source, () => renderShellTemplate(path, { ...values, ...extraValues }, includes, folder)),
      ),
    );
  });
  return output.join("\n");
}

function readTemplate(path: string): readonly TemplateLine[] {
  const cached = templates.get(path);
  if (cached) return cached;
  const lines = readFileSync(path, "utf8")
    .trimEnd()
    .split("\n")
    .filter((text) => !SOURCE_ONLY_LINE.test(text))
    .map((text) => ({ text, hasPlaceholder: text.search(PLACEHOLDER) >= 0, sourceCommand: SOURCE_COMMAND.exec(text) }));
  templates.set(path, lines);
  return lines;
}

function fillPlaceholders(line: string, values: ShellTemplateValues): string[] {
  const valuesIn = (text: string) =>
    [...text.matchAll(PLACEHOLDER)].map(([, name = ""]) => placeholderValue(name, values));
  const used = valuesIn(line);
  const text = line.replace(OPTION, (option) => (valuesIn(option).includes(undefined) ? "" : option));
  const list = used.find((value) => typeof value === "object") ?? [""];
  return list.map((_, index) =>
    text.replace(PLACEHOLDER, (_, name: string) => {
      const value = placeholderValue(name, values);
      return String(typeof value === "object" ? value[index] : value);
    }),
  );
}

function placeholderValue(name: string, values: ShellTemplateValues): ShellTemplateValues[string] {
  if (!(name in values)) throw new Error(`the pod's shell script has no value for the placeholder __${name}__`);
  return values[name];
}
