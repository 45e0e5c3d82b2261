/** One top-level key of a stack file, with all that belongs to it. components/schema.ts collects them. */
import "./notCompiled.ts";
import * as z from "zod";

export interface Section<Key extends string = string, Schema extends z.ZodType = z.ZodType, Resolved = unknown> {
  readonly key: Key;
  /** A few words for Pulumi.yaml and docs/settings.md. */
  readonly description: string;
  readonly schema: Schema;
  /**
   * What a stack gets where neither its preset nor its file says anything. Kafka's own defaults are marked as such; every other number
   * is ours, and small enough for a test cluster.
   */
  readonly defaults: z.input<Schema>;
  /** Fills in the values that follow from others. Never throws: what makes no sense is left for the rules to name. */
  resolve?(own: z.output<Schema>, stack: { readonly kafka: { readonly replicas: number } }): Resolved;
}

/** Keeps key and types exact, and checks the defaults against the schema. */
export const section = <const Key extends string, Schema extends z.ZodType, Resolved = z.output<Schema>>(
  one: Section<Key, Schema, Resolved>,
): Section<Key, Schema, Resolved> => one;

/** Schema of a component that can be switched off. */
export const switchable = <Shape extends z.ZodRawShape>(shape: Shape) =>
  z.strictObject({ enabled: z.boolean().meta({ description: "Deploys the component" }), ...shape });

/** A section's settings as the program sees them: parsed, resolved and frozen. */
export type SettingsOf<One> = One extends Section<string, z.ZodType, infer Resolved> ? DeepReadonly<Resolved> : never;

export type DeepReadonly<T> = T extends readonly (infer U)[]
  ? readonly DeepReadonly<U>[]
  : T extends object
    ? { readonly [K in keyof T]: DeepReadonly<T[K]> }
    : T;
