/**
 * Recognises a program that consists of nothing but this package. Only such a program gets the linked files and the
 * patched SDK. This module is JavaScript, because Pulumi's runner loads it before the loader of TypeScript.
 */
import { readFileSync, realpathSync, statSync } from "node:fs";

/** The entry file of a project that `kafka-platform init` created. */
export const PROGRAM_ENTRY_FILE = "index.mjs";
export const PROGRAM_ENTRY_SOURCE = 'export { default } from "kafka-platform/program";\n';

/** Matches the options with which Node.js runs another file before the program. */
const PRELOAD_OPTION = /(?:^|[\s"'])(?:-r|--(?:require|import|(?:experimental[-_])?loader))\b/;

export function runsOnlyThisPackage({ program, nodeOptions }, packageRoot) {
  const stats = statSync(program, { throwIfNoEntry: false });
  if (stats === undefined || PRELOAD_OPTION.test(nodeOptions)) return false;
  if (stats.isDirectory()) return realpathSync(program) === realpathSync(packageRoot);
  // Git may have changed the line ending.
  return readFileSync(program, "utf8").trim() === PROGRAM_ENTRY_SOURCE.trim();
}
