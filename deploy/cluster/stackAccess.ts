/** How the cluster of a stack is reached without its engine: as its stack file says, else as kubectl does. */
import { type ClusterAccess, clusterAccess } from "../../stacks/apiServer/kubeconfig.ts";
import type { LoadedSettings } from "../../stacks/settings/load.ts";
import { type EngineOptions, settingsFile } from "../engine/engine.ts";
import { stackSettings } from "../stackSettings.ts";

export function stackAccess(
  stack: string,
  { workDir, configFile, env }: EngineOptions,
): Pick<LoadedSettings, "settings" | "warnings"> & { readonly access: ClusterAccess } {
  const { settings, warnings } = stackSettings(stack, { dir: workDir, file: settingsFile(stack, configFile) });
  return { settings, warnings, access: clusterAccess(settings.kubernetes, { ...process.env, ...env }) };
}
