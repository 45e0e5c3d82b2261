/** Which components have roles. In the bundle this module is replaced by its result, see bundle.ts. */
import { existsSync, readdirSync } from "node:fs";

const FOLDER = new URL("../components/", import.meta.url);

export const componentsWithJobs = (): string[] =>
  readdirSync(FOLDER)
    .filter((name) => existsSync(new URL(`${name}/job.ts`, FOLDER)))
    .sort();
