/**
 * The components that repair the platform's objects between deployments. Rendered manifests have neither, because the
 * tool that applies them restores them itself.
 */
import type { ComponentDefinition } from "../definition.ts";
import { DEPLOYMENT_MARKER_ID } from "../dependencies.ts";
import { deploymentMarkerObjects, repairObjects } from "./objects.ts";

/** Tells the repair that a deployment has begun. All later components wait for it. */
export const deploymentMarker = {
  id: DEPLOYMENT_MARKER_ID,
  type: "KafkaDeploymentMarker",
  // The deployment that disables the repair needs the marker too, because Pulumi deletes the CronJob last.
  isEnabled: ({ repair }) => typeof repair.enabled === "boolean",
  dependsOn: ["namespace"],
  objects: (context) => (context.rollout.isRendered ? [] : deploymentMarkerObjects(context)),
} satisfies ComponentDefinition;

export const repair = {
  id: "restore-objects",
  type: "KafkaRestoreObjects",
  isEnabled: (stack) => stack.repair.enabled === true,
  finalObjects: (context, earlier) => (context.rollout.isRendered ? [] : repairObjects(context, earlier)),
} satisfies ComponentDefinition;
