/**
 * Resolves how to reach a stack's cluster without the Pulumi engine. It uses the stack file, and falls back to
 * kubectl's defaults.
 */
import { type KubeconfigSource, resolveKubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import type { LoadedSettings } from "../../stacks/settings/load.ts";
import { type EngineOptions, requireStackFile } from "../engine/engine.ts";
import { loadStackSettings } from "../stackSettings.ts";

export function resolveStackAccess(
  stack: string,
  { workDir, configFile, env }: EngineOptions,
): Pick<LoadedSettings, "settings" | "warnings"> & { readonly access: KubeconfigSource } {
  const { settings, warnings } = loadStackSettings(stack, { dir: workDir, file: requireStackFile(stack, configFile) });
  return { settings, warnings, access: resolveKubeconfigSource(settings.kubernetes, { ...process.env, ...env }) };
}
