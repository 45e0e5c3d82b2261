/**
 * Marks the settings that all nodes, or clients and brokers, must agree on until every one of them has been updated. If
 * a deployment that changes such a setting is interrupted, nodes may have either value. The next change must then be
 * valid from both (see stacks/state/interrupted.ts).
 */
import * as z from "zod";

interface SharedSettingOptions {
  /** If set, the mark only applies to this value, given as JSON text. By default it applies to any value. */
  readonly only?: string;
}
export const SHARED_BY_NODES_REGISTRY = z.registry<SharedSettingOptions>();

export const markSharedByNodes = <S extends z.ZodType>(schema: S, options: SharedSettingOptions = {}): S => {
  SHARED_BY_NODES_REGISTRY.add(schema, options);
  return schema;
};
