/** The `schemaRegistry` settings. */

import * as z from "zod";
import type { BackupSettings } from "../backup/settings.ts";
import type { BaseSettings } from "../shared/componentContext.ts";
import type { ResourceSettings } from "../shared/pod.ts";
import { SCHEMA_REGISTRY_KINDS } from "../shared/services.ts";
import { defineSettingsSection, type SectionSettings, schemaWithEnabledFlag } from "../shared/settings/section.ts";
import { countSchema, imageSchema, resourcesSchema } from "../shared/settings/values.ts";
import { COMPATIBILITY_LEVELS } from "./distributions.ts";

export const schemaRegistrySettings = defineSettingsSection({
  key: "schemaRegistry",
  description: "Schema Registry",
  schema: schemaWithEnabledFlag({
    distribution: z.enum(SCHEMA_REGISTRY_KINDS).meta({
      description:
        "Which registry runs; both have Confluent's API at the same names and ports. Confluent's has a licence of its own",
    }),
    image: imageSchema.nullable().meta({ description: "Its image; null for the distribution's own" }),
    replicas: countSchema.optional().meta({ description: "Pods; default 2, or 1 with one broker" }),
    resources: resourcesSchema,
    compatibility: z
      .enum(COMPATIBILITY_LEVELS)
      .meta({ description: "Compatibility level that a new version of a schema must meet" }),
    applicationsRegister: z.boolean().meta({
      description: "Whether applications may register schemas; otherwise only those of the stack file exist",
    }),
    schemas: z
      .record(
        z.string().min(1),
        z
          .union([z.string().min(1), z.record(z.string(), z.unknown())], {
            error: "expected a schema, or the path of its file",
          })
          .transform((schema) => (typeof schema === "string" ? schema : JSON.stringify(schema))),
      )
      .meta({
        description:
          "Avro schemas by subject, such as user.events-value: each the path of its .avsc file from the folder of Pulumi.yaml, or the schema itself",
      }),
    aliases: z
      .array(
        z
          .string()
          .regex(/^[a-z](?:[-a-z0-9]{0,61}[a-z0-9])?$/, { error: 'expected a name such as "schema-registry-service"' }),
      )
      .meta({ description: "Further names of its Service" }),
  }),
  // The sizes come from the voicecore preset, which is the only preset that specifies any.
  defaults: {
    enabled: false,
    distribution: "apicurio",
    image: null,
    resources: { requests: { cpu: "1", memory: "2Gi" }, limits: { memory: "2Gi" } },
    compatibility: "BACKWARD",
    applicationsRegister: false,
    schemas: {},
    aliases: [],
  },
  resolve: (settings, { kafka }) => ({ ...settings, replicas: settings.replicas ?? (kafka.replicas === 1 ? 1 : 2) }),
});

export type SchemaRegistrySettings = SectionSettings<typeof schemaRegistrySettings>;

export interface SchemaRegistrySettingsView extends BaseSettings {
  readonly backup: BackupSettings;
  readonly environment: string;
  readonly agent: BaseSettings["agent"] & { readonly sidecarResources: ResourceSettings };
  readonly schemaRegistry: SchemaRegistrySettings;
  readonly topics: BaseSettings["topics"] & { readonly drift: { readonly schedule: string | null } };
}
