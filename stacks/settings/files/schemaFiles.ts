/** Loads the schemas that a stack file refers to by path. */
import { existsSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { PROJECT_ROOT } from "../../projectFolder.ts";

/**
 * Returns a schema's text without insignificant whitespace. A value that is neither a schema nor the path of a file is
 * returned unchanged, so that a rule can report it.
 */
export function loadSchemaText(schemaOrPath: string): string {
  const text = /^\s*[{["]/.test(schemaOrPath) ? schemaOrPath : readSchemaFile(schemaOrPath);
  try {
    return JSON.stringify(JSON.parse(text));
  } catch {
    return text;
  }
}

function readSchemaFile(path: string): string {
  // Resolve the path against the running Pulumi program's folder first, because that program may be another project
  // that imports this package. Fall back to this package's root.
  const programPath = resolve(process.env["PULUMI_NODEJS_ROOT_DIRECTORY"] || PROJECT_ROOT, path);
  try {
    return readFileSync(existsSync(programPath) ? programPath : resolve(PROJECT_ROOT, path), "utf8");
  } catch {
    return path;
  }
}
