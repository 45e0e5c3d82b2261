/** The part of the schema that describes the schema registry. */

import * as z from "zod";
import type { BackupSettings } from "../backup/settings.ts";
import type { PartStack } from "../shared/part.ts";
import type { StatedResources } from "../shared/pod.ts";
import { REGISTRIES } from "../shared/services.ts";
import { type SettingsOf, section, switchable } from "../shared/settings/section.ts";
import { count, image, resources } from "../shared/settings/values.ts";
import { COMPATIBILITY_LEVELS } from "./distributions.ts";

export const schemaRegistrySettings = section({
  key: "schemaRegistry",
  description: "Schema Registry",
  schema: switchable({
    distribution: z.enum(REGISTRIES).meta({
      description:
        "Which registry runs; both have Confluent's API at the same names and ports. Confluent's has a licence of its own",
    }),
    image: image.nullable().meta({ description: "Its image; null for the distribution's own" }),
    replicas: count.optional().meta({ description: "Pods; default 2, or 1 with one broker" }),
    resources,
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
          .transform((said) => (typeof said === "string" ? said : JSON.stringify(said))),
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
  // Sizes of the preset voicecore, the only one that states any.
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
  resolve: (own, { kafka }) => ({ ...own, replicas: own.replicas ?? (kafka.replicas === 1 ? 1 : 2) }),
});

export type RegistrySettings = SettingsOf<typeof schemaRegistrySettings>;

export interface RegistryStack extends PartStack {
  readonly backup: BackupSettings;
  readonly environment: string;
  readonly agent: PartStack["agent"] & { readonly sidecarResources: StatedResources };
  readonly schemaRegistry: RegistrySettings;
  readonly topics: PartStack["topics"] & { readonly drift: { readonly schedule: string | null } };
}
