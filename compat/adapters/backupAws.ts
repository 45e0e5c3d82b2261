/** Creates the backup bucket and the IAM role from the settings alone, if the stack needs them. */
import type * as pulumi from "@pulumi/pulumi";
import { createBackupAwsResources } from "../../components/backup/aws.ts";
import { backupBucket } from "../../components/backup/index.ts";
import type { BackupSettingsView } from "../../components/backup/settings.ts";
import type { PlatformContext } from "../../components/context.ts";
import type { ResourceContext } from "../../components/definition.ts";
import type { Settings } from "../../components/settings.ts";
import { DeferredValue, NAMESPACE_DEFERRED_KEY_PREFIX, type StringInput } from "../../components/shared/deferred.ts";
import type { Labels } from "../../components/shared/labels.ts";

interface AwsContext extends Omit<ResourceContext, "providers"> {
  /** The calling program's AWS provider. If it is undefined, a provider is created for `backup.region`. */
  readonly provider: pulumi.ProviderResource | undefined;
  readonly namespace: pulumi.Output<string>;
}

export function createLegacyBackupAwsResources(stack: BackupSettingsView, labels: Labels, context: AwsContext): void {
  if (!backupBucket.isEnabled(stack as Settings)) return;
  // The caller passes the namespace separately, so its `text` need not know it.
  const text = (value: StringInput) =>
    value instanceof DeferredValue && value.from === NAMESPACE_DEFERRED_KEY_PREFIX + stack.namespace.name
      ? context.namespace
      : context.text(value);
  // The function reads only these members of its two contexts.
  const platform = { stack, labels: () => labels } as unknown as PlatformContext;
  const providers = { aws: context.provider } as ResourceContext["providers"];
  createBackupAwsResources(platform, { ...context, text, providers });
}
