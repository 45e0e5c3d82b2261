/** Reads table.txt, which maps every released name under `kafka-platform/components/*` to the code that serves it. */
import { readFileSync } from "node:fs";
import { join } from "node:path";

export interface ReleasedExportEntry {
  /** The import path, without `kafka-platform/components/`. */
  readonly path: string;
  readonly name: string;
  /** A `command` is a JSON agent command, which is published with its released method `order`. */
  readonly kind: "value" | "type" | "command";
  /** The file that serves the name, relative to the project root. */
  readonly module: string;
  readonly currentName: string;
  /** Whether the name belongs to the supported API. All other names are marked as deprecated. */
  readonly isSupported: boolean;
}

const PATH_LINE = /^\[(\w+(?:\/\w+)*)\]$/;
const MODULE_LINE = /^from (\S+\.ts)$/;
const NAME_LINE = /^ {2}(value|type|command) (\w+)(?: = (\w+))?( supported)?$/;

export function parseReleasedNamesTable(text: string): ReleasedExportEntry[] {
  const rows: ReleasedExportEntry[] = [];
  let path: string | undefined;
  let module: string | undefined;
  for (const [index, line] of text.split(/\r?\n/).entries()) {
    if (line === "" || line.startsWith("#")) continue;
    const [, kind, name, currentName, supported] = NAME_LINE.exec(line) ?? [];
    if (PATH_LINE.test(line)) [path, module] = [line.slice(1, -1), undefined];
    else if (MODULE_LINE.test(line)) module = line.slice("from ".length);
    else if (name !== undefined && path !== undefined && module !== undefined)
      rows.push({
        path,
        name,
        kind: kind as ReleasedExportEntry["kind"],
        module,
        currentName: currentName ?? name,
        isSupported: supported !== undefined,
      });
    else
      throw new Error(
        `compat/table.txt:${index + 1}: found "${line}"; expected [path], then "from file.ts", then indented names.`,
      );
  }
  return rows;
}

export const readReleasedNamesTable = (): ReleasedExportEntry[] =>
  parseReleasedNamesTable(readFileSync(join(import.meta.dirname, "table.txt"), "utf8"));
