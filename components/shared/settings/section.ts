/**
 * Defines a settings section, which is one top-level key of a stack file with its schema and defaults.
 * components/schema.ts collects the sections.
 */
import type { BrokerIdsView } from "../../../kafka/brokers/ids.ts";
import type { ImageRegistrySettingsView } from "./imageRegistry.ts";
import "./disableZodJit.ts";
import * as z from "zod";

export interface SettingsSection<
  Key extends string = string,
  Schema extends z.ZodType = z.ZodType,
  Resolved = unknown,
> {
  readonly key: Key;
  /** A short description for Pulumi.yaml and docs/settings.md. */
  readonly description: string;
  readonly schema: Schema;
  /**
   * The values that apply if neither the preset nor the stack file sets them. Kafka's own defaults are marked as such.
   * All other numbers are our choice, and small enough for a test cluster.
   */
  readonly defaults: z.input<Schema>;
  /** Fills in derived values. It must not throw, because the rules report invalid settings. */
  resolve?(value: z.output<Schema>, stack: ImageRegistrySettingsView & BrokerIdsView): Resolved;
}

/** Defines a section. It preserves the exact key and types, and type-checks the defaults against the schema. */
export const defineSettingsSection = <const Key extends string, Schema extends z.ZodType, Resolved = z.output<Schema>>(
  definition: SettingsSection<Key, Schema, Resolved>,
): SettingsSection<Key, Schema, Resolved> => definition;

/** Returns the schema for an optional component: the given fields plus `enabled`, which the fields may describe better. */
export const schemaWithEnabledFlag = <Shape extends z.ZodRawShape>(shape: Shape) =>
  z.strictObject({ enabled: z.boolean().meta({ description: "Whether to deploy this component" }), ...shape });

/** The type of a section's settings after they are parsed, resolved and frozen. */
export type SectionSettings<S> =
  S extends SettingsSection<string, z.ZodType, infer Resolved> ? DeepReadonly<Resolved> : never;

export type DeepReadonly<T> = T extends readonly (infer U)[]
  ? readonly DeepReadonly<U>[]
  : T extends object
    ? { readonly [K in keyof T]: DeepReadonly<T[K]> }
    : T;
