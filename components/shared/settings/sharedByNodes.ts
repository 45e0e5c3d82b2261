/**
 * Marks the settings on which all Kafka nodes, or clients and brokers, must agree, such as the security mode. If a
 * deployment that changes such a setting is interrupted, some nodes have the old value and others the new value. The
 * next change must then be valid starting from either value (see stacks/state/interrupted.ts).
 */
import * as z from "zod";

interface SharedSettingOptions {
  /** If set, the mark only applies to this value, given as JSON text. By default it applies to any value. */
  readonly only?: string;
}
export const NODE_SHARED_SETTINGS_REGISTRY = z.registry<SharedSettingOptions>();

export const markSharedByNodes = <S extends z.ZodType>(schema: S, options: SharedSettingOptions = {}): S => {
  NODE_SHARED_SETTINGS_REGISTRY.add(schema, options);
  return schema;
};
