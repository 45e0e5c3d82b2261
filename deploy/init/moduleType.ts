/**
 * Makes a project an ES module. Without `"type": "module"`, Pulumi loads index.mjs with `require` and never calls its
 * default export. It then reports no error, and takes the program to declare no resources.
 */
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

export const MODULE_TYPE_WARNING: readonly string[] = [
  'Warning: package.json has "type": "commonjs". Pulumi then finds no resources, so `pulumi up` would delete a deployed platform.',
  "The type was kept, because this folder may contain your own code. To change it, run: npm pkg set type=module",
];

const mayContainCode = (folder: string): boolean =>
  readdirSync(folder, { withFileTypes: true }).some(
    (entry) => !/^(?:\.|node_modules$)/.test(entry.name) && (entry.isDirectory() || /\.[jt]s$/.test(entry.name)),
  );

/** @returns `conflict` if package.json specifies another type, on which the user's own code may depend */
export function setModuleType(folder: string): "unchanged" | "updated" | "conflict" {
  const file = join(folder, "package.json");
  const manifest = (existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : { private: true }) as { type?: string };
  if (manifest.type === "module") return "unchanged";
  // `npm init` writes "commonjs" since npm 11, so in a folder without code it is not the user's choice.
  if (manifest.type !== undefined && mayContainCode(folder)) return "conflict";
  writeFileSync(file, `${JSON.stringify({ ...manifest, type: "module" }, null, 2)}\n`);
  return "updated";
}
