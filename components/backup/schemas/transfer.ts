/** What openContents asks of each kind of registry. */
import type { SchemaEntry } from "../metadata/format.ts";

/** What each registry does its own way. */
export interface Transfer {
  /** Deleted versions too, since records may name them still. */
  read(): Promise<SchemaEntry[]>;
  /** Into a registry that has none, or some of these from a try that was cut short. */
  bringIn(entries: readonly SchemaEntry[]): Promise<void>;
}
