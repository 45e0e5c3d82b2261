/** The `ksqldb` settings. */

import * as z from "zod";
import type { CaRotation } from "../certificates/caRotation.ts";
import type { BaseSettings } from "../shared/componentContext.ts";
import type { enabledServiceUrls } from "../shared/services.ts";
import { defineSettingsSection, type SectionSettings, schemaWithEnabledFlag } from "../shared/settings/section.ts";
import {
  countSchema,
  imageSchema,
  namespaceNamesSchema,
  nodeStorageSchema,
  quantitySchema,
  resourcesSchema,
  serviceNamesSchema,
} from "../shared/settings/values.ts";

/** The version in Confluent Platform 7.4. Confluent publishes this image only for amd64. */
export const DEFAULT_KSQLDB_IMAGE = "docker.io/confluentinc/ksqldb-server:0.29.0";

export const ksqldbSettings = defineSettingsSection({
  key: "ksqldb",
  description: "ksqlDB",
  schema: schemaWithEnabledFlag({
    enabled: z.boolean().meta({ description: "Whether to deploy ksqlDB, which runs SQL queries on topics" }),
    image: imageSchema.meta({
      description: "Container image of the ksqlDB server, which Confluent distributes under its own licence",
    }),
    replicas: countSchema.meta({ description: "Number of ksqlDB servers. They share the work of all queries" }),
    resources: resourcesSchema.meta({ description: "CPU and memory of each ksqlDB server" }),
    storage: z.strictObject({
      class: nodeStorageSchema.shape.class,
      data: quantitySchema.meta({ description: "Size of each server's volume, which stores the state of its queries" }),
    }),
    reads: z
      .array(z.string())
      .meta({ description: "Topics that ksqlDB statements may read. `*` stands for all topics" }),
    writes: z.array(z.string()).meta({
      description:
        "Declared topics that statements may write to, in addition to the topics that ksqlDB creates with the prefix `ksql_`",
    }),
    namespaces: namespaceNamesSchema.meta({
      description:
        "Namespaces whose pods may connect to ksqlDB. Choose them carefully, because ksqlDB has no authentication",
    }),
    aliases: serviceNamesSchema.meta({ description: "Additional Service names under which `ksqldb` is reachable" }),
  }),
  defaults: {
    enabled: false,
    image: DEFAULT_KSQLDB_IMAGE,
    replicas: 1,
    resources: { requests: { cpu: "500m", memory: "2Gi" }, limits: { memory: "2Gi" } }, // our choice
    storage: { class: null, data: "10Gi" }, // our choice
    reads: ["*"],
    writes: [],
    namespaces: [],
    aliases: [],
  },
});

export type KsqldbSettings = SectionSettings<typeof ksqldbSettings>;

export type KsqldbSettingsView = BaseSettings &
  Parameters<typeof enabledServiceUrls>[0] & {
    readonly kafka: { readonly config: Readonly<Record<string, string>> };
    readonly certificates: { readonly authority: CaRotation };
    readonly mirrorMaker: {
      readonly enabled: boolean;
      readonly clusters: Readonly<Record<string, { readonly direction?: "to" | "from" | "both" | undefined }>>;
    };
    readonly ksqldb: KsqldbSettings;
  };
