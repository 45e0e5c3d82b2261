/** Reads which files of the repository import each other. */
import { posix } from "node:path";

const STATIC_IMPORT = /^(?:import|export)\s(?:[^;]*?from )?"(\.[^"]+)"/gm;
const DYNAMIC_IMPORT = /\bimport\(\s*"(\.[^"]+)"/g;

/**
 * Returns the files that a module imports, relative to the repository. That includes type imports and `import()`.
 * @param file the module's path, relative to the repository
 */
export const listImports = (file: string, text: string): string[] =>
  [...text.matchAll(STATIC_IMPORT), ...text.matchAll(DYNAMIC_IMPORT)].map(([, path = ""]) =>
    posix.join(posix.dirname(file), path),
  );
