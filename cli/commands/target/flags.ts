/** Resolves `--kubeconfig` and `--context` against the cluster that a stack file names. */
import { resolve } from "node:path";
import type { Settings } from "../../../components/settings.ts";
import { UsageError } from "../../../deploy/usageError.ts";
import {
  type KubeconfigSource,
  loadKubeconfig,
  resolveKubeconfigSource,
} from "../../../stacks/apiServer/kubeconfig.ts";
import type { TargetBehavior } from "../../parser/behavior.ts";

export interface ClusterFlags extends TargetBehavior {
  readonly kubeconfig?: string;
  readonly context?: string;
  readonly local?: boolean;
}

/**
 * Flags override the stack file. `--kubeconfig` also discards the stack file's context, because that belongs to a
 * different kubeconfig.
 * @throws UsageError if both the stack file's context and the kubeconfig's current context could be meant
 */
export function selectCluster(flags: ClusterFlags, configured?: Partial<Settings["kubernetes"]>): KubeconfigSource {
  if (flags.kubeconfig === undefined) return resolveKubeconfigSource({ ...configured, ...flags });
  const access = resolveKubeconfigSource({ ...flags, kubeconfig: resolve(flags.kubeconfig) });
  const pinned = configured?.context;
  if (pinned && flags.context === undefined && !flags.allowsContextMismatch) {
    const kubeconfig = loadKubeconfig(access);
    const current = kubeconfig.getCurrentContext();
    if (current !== pinned && kubeconfig.getContextObject(pinned) !== null)
      throw new UsageError(
        `the stack file names the context ${pinned}, but the current context of ${flags.kubeconfig} is ${current}. ` +
          `Choose one, for example with --context ${pinned}.`,
      );
  }
  return access;
}
