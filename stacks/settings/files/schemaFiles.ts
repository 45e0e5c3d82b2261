/** Schemas that a stack file names by their files, as text. */
import { readFileSync } from "node:fs";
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
  try {
    return readFileSync(resolve(PROJECT_ROOT, path), "utf8");
  } catch {
    return path;
  }
}
