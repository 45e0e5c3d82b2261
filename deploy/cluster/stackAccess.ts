/** How the cluster of a stack is reached without its engine: as its stack file says, else as kubectl does. */
import { basename } from "node:path";
import type { Settings } from "../../components/settings.ts";
import type { Problem } from "../../components/shared/settings/problem.ts";
import type { ClusterAccess } from "../../stacks/apiServer/kubeconfig.ts";
import { defaultKubeconfig } from "../../stacks/apiServer/kubeconfig.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { stackFileInput } from "../../stacks/settings/files/stackFile.ts";
import { loadSettings } from "../../stacks/settings/load.ts";
import { teamFilesOf } from "../../stacks/settings/teams/files.ts";
import { type EngineOptions, settingsFile } from "../engine/engine.ts";

export function stackAccess(
  stack: string,
  options: EngineOptions,
): { readonly access: ClusterAccess; readonly settings: Settings; readonly warnings: readonly Problem[] } {
  const file = settingsFile(stack, options.configFile);
  const folder = options.workDir ?? PROJECT_ROOT;
  const input = stackFileInput(folder, basename(stack), file);
  const today = new Date().toISOString().slice(0, 10);
  const { settings, warnings } = loadSettings(input, {
    today,
    running: (next) => next,
    teamFiles: teamFilesOf(folder, stack),
  });
  const own = defaultKubeconfig({ ...process.env, ...options.env });
  const { context, kubeconfig } = settings.kubernetes;
  return { settings, warnings, access: { kubeconfig: kubeconfig ?? own, ...(context === null ? {} : { context }) } };
}
