/**
 * Shell that pods run, from .sh files. Each file is valid as it stands, so that editors and shellcheck read it as it is.
 * What running pods have of it stays the same to the byte, so each line keeps the indentation of its file, wherever it is put.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";

/**
 * What stands for `__NAME__`: text; a list, for which its line is written once an entry; or undefined, which leaves out the option
 * that it belongs to.
 */
export type Values = Readonly<Record<string, string | number | readonly (string | number)[] | undefined>>;

/**
 * Whether the text of a file comes in the place where another one sources it; default true. For a list it comes once an entry,
 * with the entry's values.
 */
export type Parts = Readonly<Record<string, boolean | readonly Values[]>>;

/** Remarks, directives for shellcheck, and names of variables that other files set. */
const FOR_READERS = /^ *(?:##|# shellcheck|:) /;
const SOURCED = /(?:^ +)?\. \.\/((?:\w+\/)?(\w+))\.sh/;
const NAME = /__([A-Z]+(?:_[A-Z]+)*)__/g;
/** A word of a command, with the `-e` before it. */
const OPTION = /(?: -e)? (?:"[^"]*"|[^ "]+)/g;

/**
 * The text of a file, without its last line end.
 * @param folder of the file and of those that it sources
 */
export function shellText(file: string, values: Values, parts: Parts, folder: string): string {
  const lines = readFileSync(join(folder, `${file}.sh`), "utf8")
    .trimEnd()
    .split("\n")
    .filter((line) => !FOR_READERS.test(line));
  const written = lines.flatMap((line) => {
    const [source, path = "", part = ""] = SOURCED.exec(line) ?? [];
    const own = filled(line, values);
    if (source === undefined) return own;
    const uses = parts[part] ?? true;
    const each = typeof uses === "boolean" ? (uses ? [{}] : []) : uses;
    return each.flatMap((more) =>
      own.map((text) => text.replace(source, () => shellText(path, { ...values, ...more }, parts, folder))),
    );
  });
  return written.join("\n");
}

function filled(line: string, values: Values): string[] {
  const valuesIn = (text: string) => [...text.matchAll(NAME)].map(([, name = ""]) => valueOf(name, values));
  const used = valuesIn(line);
  if (used.length === 0) return [line];
  const text = line.replace(OPTION, (option) => (valuesIn(option).includes(undefined) ? "" : option));
  const list = used.find((value) => typeof value === "object") ?? [""];
  return list.map((_, index) =>
    text.replace(NAME, (_, name: string) => {
      const value = valueOf(name, values);
      return String(typeof value === "object" ? value[index] : value);
    }),
  );
}

function valueOf(name: string, values: Values): Values[string] {
  if (!(name in values)) throw new Error(`shell that pods run: nothing stands for __${name}__`);
  return values[name];
}
