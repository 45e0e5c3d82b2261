/**
 * Builds the specs of the optional components, such as Schema Registry and Connect, in the order in which they start.
 */
import { PRE_CHANGE_BACKUP_ID, preChangeBackupObjects } from "../components/backup/objects.ts";
import { enabledComponents } from "../components/optionalComponents.ts";
import { type ComponentSpec, componentSpec } from "../components/shared/objects.ts";
import { selfServiceTeams } from "../components/teams/part.ts";
import type { PlatformContext } from "./context.ts";
import { settingsDigest } from "./state/appliedSettings.ts";

export function optionalComponentSpecs({ settings, parts: input }: PlatformContext): ComponentSpec[] {
  // With self-service teams, a component also creates objects in the teams' namespaces, which `clients` may have to
  // create first.
  const dependencies = selfServiceTeams(settings).length > 0 ? ["topics", "clients"] : ["topics"];
  return enabledComponents(settings)
    .map((component) =>
      componentSpec(component.resource.type, component.resource.id, component.objects(input), dependencies),
    )
    .filter(({ objects }) => objects.length > 0);
}

/** Returns the backup Job that must finish before a deployment changes nodes, topics or users. */
export function preChangeBackupSpec({ settings, parts: input }: PlatformContext): ComponentSpec | undefined {
  const objects = settings.backup.enabled ? preChangeBackupObjects(input, settingsDigest(settings)) : [];
  const dependencies = ["namespace", "agent", "network-policies", "preflight"];
  return objects.length > 0
    ? componentSpec("KafkaBackupAhead", PRE_CHANGE_BACKUP_ID, objects, dependencies)
    : undefined;
}
