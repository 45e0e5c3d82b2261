/** Schemas that a stack file names by their files, as text. */
import { existsSync, readFileSync } from "node:fs";
import { resolve } from "node:path";
import { PROJECT_ROOT } from "../../projectFolder.ts";

/**
 * The schema itself, without the blanks that make no difference. What is neither a schema nor the path of a file stays as it is, for a
 * rule to name.
 */
export function schemaText(said: string): string {
  const text = /^\s*[{["]/.test(said) ? said : fileText(said);
  try {
    return JSON.stringify(JSON.parse(text));
  } catch {
    return text;
  }
}

function fileText(path: string): string {
  // The folder of the Pulumi program, as its language host names it: that may be another program's, which only imports this one.
  const own = resolve(process.env["PULUMI_NODEJS_ROOT_DIRECTORY"] || PROJECT_ROOT, path);
  try {
    return readFileSync(existsSync(own) ? own : resolve(PROJECT_ROOT, path), "utf8");
  } catch {
    return path;
  }
}
