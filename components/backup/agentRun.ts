/** Describes how to run an agent command that reads or writes backups. */

import type { ComponentClassArgs, ComponentContext } from "../shared/componentContext.ts";
import type { StringInput } from "../shared/deferred.ts";
import type { AgentInvocation } from "../shared/jobs/agentPod.ts";
import { serviceUrl } from "../shared/services.ts";
import { backupBucketAccess } from "./bucketAccess.ts";
import type { BackupSettingsView } from "./settings.ts";

export interface BackupArgs<
  Context extends ComponentContext<BackupSettingsView> = ComponentClassArgs<BackupSettingsView>,
> {
  readonly context: Context;
  readonly bucket: StringInput;
}
/** A variant of {@link BackupArgs} with the context that is available before a deployment. */
export type BackupObjectsInput = BackupArgs<ComponentContext<BackupSettingsView>>;

/** Returns an agent run with what every backup pod needs: the locations of the bucket and of the schema registry. */
export function backupAgentInvocation(
  { context, bucket }: BackupObjectsInput,
  role: string,
  args: readonly string[],
): AgentInvocation {
  const { stack, brokers } = context;
  const { enabled, distribution } = stack.schemaRegistry;
  const access = backupBucketAccess(stack, bucket);
  const registry = { REGISTRY_URL: serviceUrl("schemaRegistry", stack.namespace), REGISTRY_KIND: distribution };
  return {
    role,
    args,
    brokers,
    inputs: {},
    ...access,
    variables: { ...access.variables, ...(enabled ? registry : {}) },
  };
}
