/** The interface that openRegistryContents needs from each kind of registry. */
import type { SubjectBackupEntry } from "../metadata/format.ts";

/** The operations that each kind of registry implements differently. */
export interface SchemaTransfer {
  /** Reads all schemas, including deleted versions, because records may still refer to them. */
  read(): Promise<SubjectBackupEntry[]>;
  /** Imports schemas into a registry that is empty or holds only some of them from an interrupted attempt. */
  bringIn(entries: readonly SubjectBackupEntry[]): Promise<void>;
}
