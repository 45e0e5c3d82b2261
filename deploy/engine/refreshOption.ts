/**
 * Decides whether the engine refreshes, and tells the engine explicitly. A refresh saves the state before the program's
 * checks run, so the guards must know about every refresh.
 */
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { Stack } from "@pulumi/pulumi/automation/index.js";
import { getAtPath } from "../../components/shared/settings/path.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { readYamlFile } from "../../stacks/settings/files/yamlFile.ts";
import type { EngineOptions } from "./engine.ts";
import { withEngineFlag } from "./programProcess.ts";

/** In the order in which Pulumi looks for them. */
const PROJECT_FILES = ["Pulumi.json", "Pulumi.yaml", "Pulumi.yml"];

/** Whether Pulumi's own options, in the environment or in the project, ask for a refresh. */
export function isRefreshConfigured({ workDir = PROJECT_ROOT, env }: EngineOptions): boolean {
  const variable = { ...process.env, ...env }["PULUMI_OPTION_REFRESH"];
  if (variable) return /^(?:1|t|true)$/i.test(variable);
  const file = PROJECT_FILES.find((name) => existsSync(join(workDir, name)));
  return file !== undefined && getAtPath(readYamlFile(workDir, file).content, ["options", "refresh"]) === "always";
}

/** The Automation API can only switch a refresh on. */
export const withoutRefresh = (stack: Stack): Stack =>
  withEngineFlag(stack, ["preview", "up", "destroy"], "--refresh=false");
