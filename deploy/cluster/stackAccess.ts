/**
 * Resolves how to reach a stack's cluster without the Pulumi engine. It uses the stack file, and falls back to
 * kubectl's defaults.
 */
import { type KubeconfigSource, resolveKubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import type { LoadedSettings } from "../../stacks/settings/load.ts";
import { type EngineOptions, requireStackFile, stackFilePath } from "../engine/engine.ts";
import { loadStackSettings } from "../stackSettings.ts";

export function resolveStackAccess(
  stack: string,
  options: EngineOptions,
): Pick<LoadedSettings, "settings" | "warnings"> & { readonly access: KubeconfigSource } {
  const file = requireStackFile(stack, stackFilePath(stack, options));
  const { settings, warnings } = loadStackSettings(stack, { dir: options.workDir, file });
  return {
    settings,
    warnings,
    access: resolveKubeconfigSource(settings.kubernetes, { ...process.env, ...options.env }),
  };
}
