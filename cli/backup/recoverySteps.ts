/**
 * Plans the steps that recover a lost platform. Schemas are restored before records, because records refer to schemas
 * by ID. Components that read or write topics start last, because offsets cannot be restored to a group with members,
 * and archived records cannot be restored to a topic that contains other records.
 */

import { archivedTopics, createsBackupRole } from "../../components/backup/location.ts";
import type { Settings } from "../../components/settings.ts";

export type RecoveryStep =
  | { readonly kind: "up"; readonly without: readonly string[] }
  | { readonly kind: "metadata" }
  | { readonly kind: "records"; readonly topic: string };

const APPLICATIONS = ["connect", "mirrorMaker", "ksqldb"] as const;

export function planRecoverySteps(settings: Settings): RecoveryStep[] {
  const applications = APPLICATIONS.filter((component) => settings[component].enabled);
  // A new Schema Registry starts with the schemas of a backup, but the IAM role that reads the bucket is created last
  // in a deployment.
  const waitsForIamRole = settings.schemaRegistry.enabled && createsBackupRole(settings.backup);
  return [
    ...(waitsForIamRole ? [{ kind: "up", without: ["schemaRegistry", ...applications] } as const] : []),
    { kind: "up", without: applications },
    { kind: "metadata" },
    ...archivedTopics(settings).map((topic) => ({ kind: "records", topic }) as const),
    ...(applications.length > 0 ? [{ kind: "up", without: [] } as const] : []),
  ];
}

/** Returns the text that is shown to the user. The same text records the step as done in the recovery state. */
export function describeRecoveryStep(step: RecoveryStep): string {
  if (step.kind === "metadata") return "restore topics, ACLs, quotas, committed offsets and schemas";
  if (step.kind === "records") return `restore records of ${step.topic}`;
  return step.without.length === 0 ? "up" : `up without ${step.without.join(", ")}`;
}
