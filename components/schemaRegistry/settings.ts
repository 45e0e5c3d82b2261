/** The `schemaRegistry` settings. */

import * as z from "zod";
import { countBrokers } from "../../kafka/brokers/ids.ts";
import type { BackupSettings } from "../backup/settings.ts";
import type { BaseSettings } from "../shared/componentContext.ts";
import type { ResourceSettings } from "../shared/pod.ts";
import { SCHEMA_REGISTRY_KINDS } from "../shared/services.ts";
import { defineSettingsSection, type SectionSettings, schemaWithEnabledFlag } from "../shared/settings/section.ts";
import { countSchema, imageSchema, resourcesSchema } from "../shared/settings/values.ts";
import { COMPATIBILITY_LEVELS } from "./distributions.ts";
import { schemaInputSchema } from "./schemas/input.ts";

export const schemaRegistrySettings = defineSettingsSection({
  key: "schemaRegistry",
  description: "Schema Registry",
  schema: schemaWithEnabledFlag({
    enabled: z
      .boolean()
      .meta({ description: "Whether to deploy a schema registry, which stores the schemas of your records" }),
    distribution: z.enum(SCHEMA_REGISTRY_KINDS).meta({
      description:
        "Which registry to run. Both serve Confluent's API at the same address. Confluent distributes its registry under its own licence",
    }),
    image: imageSchema
      .nullable()
      .meta({ description: "Container image of the registry. If null, the default image for `distribution` is used" }),
    replicas: countSchema
      .optional()
      .meta({ description: "Number of registry pods. Default: 2, or 1 if there is only one broker" }),
    resources: resourcesSchema.meta({ description: "CPU and memory of each registry pod" }),
    compatibility: z.enum(COMPATIBILITY_LEVELS).meta({
      description: "Compatibility level that a new version of a schema must meet, unless its subject has its own level",
    }),
    applicationsRegister: z.boolean().meta({
      description:
        "Whether applications may register schemas themselves. If false, only the schemas in the stack file are registered",
    }),
    schemas: z.record(z.string().min(1), schemaInputSchema).meta({
      description:
        "Avro, Protobuf and JSON schemas to register, keyed by subject, for example `user.events-value`. Each value is a schema, the path of its file relative to `Pulumi.yaml`, or a mapping with `schema`, `format`, `references` and `compatibility`",
    }),
    aliases: z
      .array(
        z
          .string()
          .regex(/^[a-z](?:[-a-z0-9]{0,61}[a-z0-9])?$/, { error: 'expected a name such as "schema-registry-service"' }),
      )
      .meta({ description: "Additional Service names under which the registry is reachable" }),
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
  resolve: (settings, stack) => ({ ...settings, replicas: settings.replicas ?? (countBrokers(stack) === 1 ? 1 : 2) }),
});

export type SchemaRegistrySettings = SectionSettings<typeof schemaRegistrySettings>;

export interface SchemaRegistrySettingsView extends BaseSettings {
  readonly backup: BackupSettings;
  readonly environment: string;
  readonly agent: BaseSettings["agent"] & { readonly sidecarResources: ResourceSettings };
  readonly schemaRegistry: SchemaRegistrySettings;
  readonly topics: BaseSettings["topics"] & { readonly drift: { readonly schedule: string | null } };
}
