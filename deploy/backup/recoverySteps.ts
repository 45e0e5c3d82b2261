/**
 * What brings a lost platform back, in order. Schemas come before records, which name them by their ids, and whatever reads or writes
 * topics by itself comes last: groups with members take no offsets, and topics with other records take none from the archive.
 */

import { archivedTopics } from "../../components/backup/location.ts";
import type { Settings } from "../../components/settings.ts";

export type RecoveryStep =
  | { readonly kind: "up"; readonly without: readonly string[] }
  | { readonly kind: "metadata" }
  | { readonly kind: "records"; readonly topic: string };

const APPLICATIONS = ["connect", "mirrorMaker", "ksqldb"] as const;

export function recoverySteps(settings: Settings): RecoveryStep[] {
  const applications = APPLICATIONS.filter((part) => settings[part].enabled);
  // The role that reads the bucket is made last of all in an `up`, and a new registry begins with the schemas of a backup.
  const waitsForRole = settings.schemaRegistry.enabled && settings.backup.secret === null;
  return [
    ...(waitsForRole ? [{ kind: "up", without: ["schemaRegistry", ...applications] } as const] : []),
    { kind: "up", without: applications },
    { kind: "metadata" },
    ...archivedTopics(settings).map((topic) => ({ kind: "records", topic }) as const),
    ...(applications.length > 0 ? [{ kind: "up", without: [] } as const] : []),
  ];
}

/** For people, and for what is written down of a step that is done. */
export function stepText(step: RecoveryStep): string {
  if (step.kind === "metadata") return "restore topics, ACLs, quotas, committed offsets and schemas";
  if (step.kind === "records") return `restore records of ${step.topic}`;
  return step.without.length === 0 ? "up" : `up without ${step.without.join(", ")}`;
}
