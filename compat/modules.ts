/** Turns the table of released names into one module for each released path. */
import { globSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join, posix } from "node:path";
import type { ReleasedExportEntry } from "./table.ts";

/** The folder that `exports` in package.json maps `./components/*` to. */
export const GENERATED_FOLDER = "compat/generated";

const COMMAND_ADAPTER = "compat/adapters/commands.ts";
const DEPRECATED = "/** @deprecated This name is not part of the supported API. See docs/package.md. */";

function renderModule(path: string, rows: readonly ReleasedExportEntry[]): string {
  const specifier = (module: string) => `"${posix.relative(posix.dirname(`${GENERATED_FOLDER}/${path}`), module)}"`;
  const statements = rows.map(({ name, kind, module, currentName, isSupported }) => {
    const comment = isSupported ? "" : `${DEPRECATED}\n`;
    if (kind === "command")
      return [
        `import { ${currentName} as current_${name} } from ${specifier(module)};`,
        `${comment}export const ${name}: WithOrder<typeof current_${name}> = withOrder(current_${name});`,
      ].join("\n");
    // `export type` is erased completely, so a type never loads its module.
    const keyword = kind === "type" ? "export type" : "export";
    const binding = name === currentName ? name : `${currentName} as ${name}`;
    return `${keyword} {\n${comment}${binding} } from ${specifier(module)};`;
  });
  if (rows.some(({ kind }) => kind === "command"))
    statements.unshift(`import { type WithOrder, withOrder } from ${specifier(COMMAND_ADAPTER)};`);
  return `// Generated from compat/table.txt.\n${statements.join("\n")}\n`;
}

/** Returns the TypeScript source of each released module, by its path. */
export const renderCompatModules = (rows: readonly ReleasedExportEntry[]): Map<string, string> =>
  new Map([...Map.groupBy(rows, ({ path }) => path)].map(([path, names]) => [path, renderModule(path, names)]));

export function writeCompatModules(root: string, rows: readonly ReleasedExportEntry[]): void {
  const modules = renderCompatModules(rows);
  // A module that is left over from an earlier build would be published. The compiled files of listed paths stay, because a
  // program that links this checkout imports them.
  for (const folder of [GENERATED_FOLDER, `types/${GENERATED_FOLDER}`]) {
    const files = globSync("**/*.{js,ts}", { cwd: join(root, folder) });
    const isListed = (file: string): boolean => modules.has(file.replaceAll("\\", "/").replace(/(?:\.d)?\.[jt]s$/, ""));
    for (const file of files.filter((name) => !isListed(name))) rmSync(join(root, folder, file));
  }
  for (const [path, source] of modules) {
    const file = join(root, GENERATED_FOLDER, `${path}.ts`);
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, source);
  }
}
