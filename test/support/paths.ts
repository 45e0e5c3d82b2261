/** Paths of files in this checkout, so that a test does not depend on the folder that it is in. */
import { join } from "node:path";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";

/** Returns the absolute path of a file or folder, given its path relative to the root of the checkout. */
export const projectPath = (...segments: readonly string[]): string => join(PROJECT_ROOT, ...segments);
