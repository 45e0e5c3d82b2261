/**
 * The annotation that a rollback leaves on each StatefulSet that it has restored. It is written under Pulumi's field
 * manager, so the next deployment removes it.
 */

export const ROLLBACK_ANNOTATION = "kafka-platform/rolled-back";

export interface RollbackRecord {
  /** The uid of the Job. Only the pods of that Job continue the rollback. */
  readonly job?: string | undefined;
  /** Why the restart failed. */
  readonly cause: string;
  /** The digest of the new pod template. It is set only if a pod with that template has failed. */
  readonly failedTemplate?: string | undefined;
  /** Set if a pod crashed after it had become Ready, so that Ready pods with that template cannot be trusted either. */
  readonly crashedLate?: boolean;
}

interface AnnotatedObject {
  readonly metadata?: { readonly annotations?: Readonly<Record<string, string>> | undefined } | undefined;
}

/** An annotation that somebody has edited still shows that the StatefulSet was rolled back. */
export function readRollbackRecord({ metadata }: AnnotatedObject): RollbackRecord | undefined {
  const text = metadata?.annotations?.[ROLLBACK_ANNOTATION];
  if (text === undefined) return undefined;
  try {
    const record = JSON.parse(text) as Partial<RollbackRecord>;
    if (typeof record.cause === "string") return { ...record, cause: record.cause };
  } catch {
    // The text itself is then reported as the cause.
  }
  return { cause: text };
}

export function readOwnRecord(object: AnnotatedObject | undefined, job: string): RollbackRecord | undefined {
  const record = object && readRollbackRecord(object);
  return record?.job === job ? record : undefined;
}
