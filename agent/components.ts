/**
 * Lists the components that have agent commands. In the bundle, agent/bundle.ts replaces this module with its result.
 */
import { existsSync, readdirSync } from "node:fs";

const COMPONENTS_DIR = new URL("../components/", import.meta.url);

export const componentsWithJobs = (): string[] =>
  readdirSync(COMPONENTS_DIR)
    .filter((name) => existsSync(new URL(`${name}/job/index.ts`, COMPONENTS_DIR)))
    .sort();
