/** Locates the folder that contains the stack files. */
import { join, sep } from "node:path";

/**
 * The folder that contains Pulumi.yaml and the stack files. If this package is installed under node_modules, it is the
 * current directory. Otherwise it is the root of this repository.
 */
export const PROJECT_ROOT = import.meta.dirname.includes(`${sep}node_modules${sep}`)
  ? process.cwd()
  : join(import.meta.dirname, "..");
