/** Locates the project folder of the running program. */
import { existsSync } from "node:fs";
import { PROJECT_ROOT } from "../../projectFolder.ts";

/**
 * Returns the folder that the Pulumi engine reports, or this package's root if that folder does not exist.
 * @param engineRoot the folder that the engine reports. Older language hosts omit it, and the SDK then returns a
 * placeholder that is not a folder.
 */
export const resolveProjectRoot = (engineRoot: string): string =>
  engineRoot !== "" && existsSync(engineRoot) ? engineRoot : PROJECT_ROOT;
