/**
 * Marks the restart-only settings, which are the only settings that can wait for a maintenance window while the rest of
 * the stack file is deployed (see stacks/maintenance/hold.ts). Mark a setting only if it merely replaces pods, if neither
 * its old nor its new value loses data, and if no other setting and no client depends on it.
 */
import * as z from "zod";

interface RestartOnlyOptions {
  /** Limits the mark of a map to some of its entries. */
  readonly keys?: (key: string) => boolean;
  /** The paths of other settings. The mark applies only to a change in which they all keep their values. */
  readonly whileUnchanged?: readonly string[];
}
export const RESTART_ONLY_SETTINGS_REGISTRY = z.registry<RestartOnlyOptions>();

/** @param schema must not be shared with other settings, and must not be extended afterwards */
export const markRestartOnly = <S extends z.ZodType>(schema: S, options: RestartOnlyOptions = {}): S => {
  RESTART_ONLY_SETTINGS_REGISTRY.add(schema, options);
  return schema;
};
