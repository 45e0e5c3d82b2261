/** Serves `kafka-platform/components/*` from the table in compat/, so that tests need not build the package. */
import { readFileSync } from "node:fs";
import { registerHooks } from "node:module";
import { pathToFileURL } from "node:url";
import { GENERATED_FOLDER, renderCompatModules } from "../../compat/modules.ts";
import { readReleasedNamesTable } from "../../compat/table.ts";
import { projectPath } from "./paths.ts";

export const RELEASED_PREFIX = "kafka-platform/components/";

export interface ReleasedExport {
  readonly path: string;
  readonly name: string;
  readonly isValue: boolean;
}

/**
 * Returns what the released commits exported, from lists that were frozen independently of the table. 68ae1e10 exported
 * exactly the names of these two lists.
 */
export const readReleasedExports = (): ReleasedExport[] =>
  ["12e4443", "7152b08"].flatMap((commit) =>
    readFileSync(projectPath(`test/released/exports-${commit}.txt`), "utf8")
      .split("\n")
      .filter((line) => line !== "" && !line.startsWith("#"))
      .flatMap((line) => {
        const [path = "", ...kinds] = line.split(/[:|]/);
        return kinds.flatMap((names, index) =>
          (names.match(/\w+/g) ?? []).map((name) => ({ path, name, isValue: index === 0 })),
        );
      }),
  );

/** Returns the exports of a source file, each with whether it is a value. The compiler would need seconds for this. */
export function exportsOf(source: string): Map<string, boolean> {
  const found = new Map<string, boolean>();
  const add = (name = "", isValue: boolean) => found.set(name, isValue || found.get(name) === true);
  for (const [, keyword = "", name] of source.matchAll(/^export (?:async |abstract )?(\w+)\*? (\w+)/gm))
    add(name, keyword !== "type" && keyword !== "interface");
  for (const [, keyword, list = ""] of source.matchAll(/^export (type |const )?\{([^}]*)\}/gm))
    for (const item of list.split(","))
      add(/(\w+)\s*$/.exec(item)?.[1], keyword !== "type " && !/^\s*type /.test(item));
  return found;
}

const moduleUrl = (path: string): string => pathToFileURL(projectPath(`${GENERATED_FOLDER}/${path}.ts`)).href;

let sourceByUrl: ReadonlyMap<string, string> | undefined;

/**
 * Imports a program of test/released/, or a released path. The specifier is a parameter so that the compiler does not
 * follow it, because these modules only resolve after `node compat/generate.ts`.
 */
export async function importReleased<Module>(specifier: string): Promise<Module> {
  sourceByUrl ??= new Map(
    [...renderCompatModules(readReleasedNamesTable())].map(([path, source]) => [moduleUrl(path), source]),
  );
  const hooks = registerHooks({
    resolve: (name, context, next) =>
      name.startsWith(RELEASED_PREFIX)
        ? { url: moduleUrl(name.slice(RELEASED_PREFIX.length)), shortCircuit: true }
        : next(name, context),
    load: (url, context, next) => {
      const source = sourceByUrl?.get(url);
      return source === undefined ? next(url, context) : { format: "module-typescript", source, shortCircuit: true };
    },
  });
  try {
    const isPath = specifier.startsWith(RELEASED_PREFIX);
    return (await import(isPath ? specifier : pathToFileURL(projectPath(specifier)).href)) as Module;
  } finally {
    hooks.deregister();
  }
}
