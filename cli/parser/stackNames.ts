/** Lists the project's stacks for completion and for error messages, without loading their settings. */
import { readdirSync } from "node:fs";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";

export const listStackNames = (): string[] =>
  readdirSync(PROJECT_ROOT).flatMap((file) => /^Pulumi\.(.+)\.yaml$/.exec(file)?.[1] ?? []);
