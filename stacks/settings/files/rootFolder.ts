/** Where the files of a running program's project lie. */
import { existsSync } from "node:fs";
import { PROJECT_ROOT } from "../../projectFolder.ts";

/** @param stated what the engine says: older language hosts leave it out, and the SDK has a word in its place that is no folder */
export const rootFolder = (stated: string): string => (stated !== "" && existsSync(stated) ? stated : PROJECT_ROOT);
