/** The settings schema for replication to and from other clusters. */

import * as z from "zod";
import type { UserSettings } from "../../kafka/access/userSettings.ts";
import type { BrokerIdsView } from "../../kafka/brokers/ids.ts";
import { CONNECTOR_STATES } from "../connect/config/connector.ts";
import { workerSettingsShape } from "../connect/config/workerSchema.ts";
import { CONNECT_SASL_MECHANISMS } from "../connect/config/workers.ts";
import type { BaseSettings } from "../shared/componentContext.ts";
import { defineSettingsSection, type SectionSettings, schemaWithEnabledFlag } from "../shared/settings/section.ts";
import { countSchema, existingSecretNameSchema, propertyMapSchema } from "../shared/settings/values.ts";

const alias = z
  .string()
  .regex(/^[a-z0-9](?:[-a-z0-9]*[a-z0-9])?$/, { error: 'expected a short name such as "dr": a-z, 0-9 and -' });
const patterns = (what: string) =>
  z.array(z.string().min(1)).meta({ description: `Regular expressions that select ${what}` });

const cluster = z.strictObject({
  brokers: z
    .string()
    .min(1)
    .meta({ description: "Bootstrap servers of the other cluster, as a comma-separated list of `host:port`" }),
  protocol: z
    .enum(["PLAINTEXT", "SASL_PLAINTEXT", "SSL", "SASL_SSL"])
    .optional()
    .meta({ description: "Security protocol for connections to the other cluster. Default: `SASL_SSL`" }),
  secret: existingSecretNameSchema.optional().meta({
    description:
      "Name of a Secret in the platform's namespace with the login for the other cluster. Like a user's Secret, it must contain `sasl.jaas.config`, and `ca.crt` unless `authority` is `public`",
  }),
  mechanism: z.enum(CONNECT_SASL_MECHANISMS).optional().meta({
    description:
      "SASL mechanism for logging in to the other cluster. Default: `PLAIN` for Azure Event Hubs and Confluent Cloud, otherwise `SCRAM-SHA-512`",
  }),
  authority: z.enum(["own", "public"]).optional().meta({
    description:
      "Which CA to trust for the other cluster. `own` trusts the Secret's `ca.crt`, and `public` trusts the CAs that come with Java. Default: `public` for Amazon MSK, Azure Event Hubs and Confluent Cloud, otherwise `own`",
  }),
  direction: z.enum(["to", "from", "both"]).optional().meta({
    description: "Whether records are copied to the other cluster, from it, or in both directions. Default: `to`",
  }),
  names: z.enum(["prefix", "same"]).optional().meta({
    description:
      "How copied topics are named. With `prefix`, a copy is named `<alias>.<topic>`, and with `same` it keeps the original name. Default: `prefix`",
  }),
  topics: patterns("the topics to copy. Default: `mirrorMaker.topics`").optional(),
  groups: patterns("the consumer groups whose offsets are replicated. Default: `mirrorMaker.groups`").optional(),
  replicationFactor: countSchema.optional().meta({
    description: "Replication factor of the topics that MirrorMaker creates in the other cluster. Default: 3",
  }),
  state: z.enum(CONNECTOR_STATES).exclude(["stopped"]).optional().meta({
    description:
      "State of the connectors for the other cluster. `absent` deletes the connectors, but keeps the topics that were already copied. Default: `running`",
  }),
  config: propertyMapSchema.optional().meta({
    description: "Same as `mirrorMaker.config`, but only for replication to and from the other cluster",
  }),
});

export const mirrorMakerSettings = defineSettingsSection({
  key: "mirrorMaker",
  description: "MirrorMaker 2",
  schema: schemaWithEnabledFlag({
    enabled: z.boolean().meta({
      description: "Whether to deploy MirrorMaker 2, which replicates topics to or from other Kafka clusters",
    }),
    alias: alias.meta({
      description:
        "Name of this cluster in MirrorMaker. With `names: prefix`, copies of its topics start with this name",
    }),
    replicas: countSchema.meta({ description: "Number of MirrorMaker workers" }),
    ...workerSettingsShape("kafka-mirror-maker-rest-login"),
    tasks: countSchema.meta({
      description: "Number of tasks among which the partitions are divided, for each cluster and direction",
    }),
    topics: patterns("the topics to copy"),
    groups: patterns("the consumer groups whose offsets are replicated"),
    config: propertyMapSchema.meta({
      description:
        "Additional configuration for MirrorMaker's connectors, for example `offset.lag.max`. Use `producer.<key>` and `consumer.<key>` to configure the clients that write and read records",
    }),
    clusters: z
      .record(alias, cluster)
      .meta({ description: "Other Kafka clusters to replicate to or from, keyed by their alias" }),
  }),
  defaults: {
    enabled: false,
    alias: "source",
    // Two workers are our own choice. One worker replicates about 10 MiB per second, and the second takes over if it
    // fails.
    replicas: 2,
    heap: "1g",
    jvmOptions: [],
    resources: { requests: { cpu: "500m", memory: "1536Mi" }, limits: { memory: "1536Mi" } },
    tasks: 4,
    topics: [".*"],
    groups: [".*"],
    config: {},
    clusters: {},
  },
});

export type MirrorMakerSettings = SectionSettings<typeof mirrorMakerSettings>;
export type RemoteClusterSettings = MirrorMakerSettings["clusters"][string];

export interface MirrorMakerSettingsView extends BaseSettings {
  readonly kafka: BaseSettings["kafka"] &
    BrokerIdsView["kafka"] & { readonly config: Readonly<Record<string, string>> };
  readonly externalAccess: BaseSettings["externalAccess"] & {
    readonly bootstrapHost?: string | null;
    readonly sharedHost?: string | null;
  };
  readonly mirrorMaker: MirrorMakerSettings;
  /** Optional, because programs that use the component class may pass settings without users. */
  readonly users?: { readonly items: Readonly<Record<string, UserSettings>> };
}
