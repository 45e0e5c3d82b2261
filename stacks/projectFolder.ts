/** Locates the folder that contains the stack files. */
import { join, sep } from "node:path";

/**
 * The folder of Pulumi.yaml and the stack files. It is this checkout or, if this package is installed as a dependency,
 * the project that runs it.
 */
export const PROJECT_ROOT = import.meta.dirname.includes(`${sep}node_modules${sep}`)
  ? process.cwd()
  : join(import.meta.dirname, "..");
