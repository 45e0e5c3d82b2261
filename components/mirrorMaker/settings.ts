/** The settings schema for replication to and from other clusters. */

import * as z from "zod";
import type { BrokerIdsView } from "../../kafka/brokers/ids.ts";
import { CONNECTOR_STATES } from "../connect/config/connector.ts";
import { CONNECT_SASL_MECHANISMS } from "../connect/config/workers.ts";
import type { BaseSettings } from "../shared/componentContext.ts";
import { logLevelsSchema } from "../shared/settings/logLevels.ts";
import { defineSettingsSection, type SectionSettings, schemaWithEnabledFlag } from "../shared/settings/section.ts";
import {
  countSchema,
  existingSecretNameSchema,
  heapSizeSchema,
  propertyMapSchema,
  resourcesSchema,
} from "../shared/settings/values.ts";

const alias = z
  .string()
  .regex(/^[a-z0-9](?:[-a-z0-9]*[a-z0-9])?$/, { error: 'expected a short name such as "dr": a-z, 0-9 and -' });
const patterns = (what: string) =>
  z.array(z.string().min(1)).meta({ description: `Regular expressions that match ${what}` });

const cluster = z.strictObject({
  brokers: z.string().min(1).meta({ description: "Brokers of the other cluster, as host:port separated by commas" }),
  protocol: z
    .enum(["PLAINTEXT", "SASL_PLAINTEXT", "SSL", "SASL_SSL"])
    .optional()
    .meta({ description: "Security protocol of the connection; default SASL_SSL" }),
  secret: existingSecretNameSchema.optional().meta({
    description:
      "Secret in the platform's namespace, in the format of a user's Secret. It must contain sasl.jaas.config, and also ca.crt unless authority is public",
  }),
  mechanism: z.enum(CONNECT_SASL_MECHANISMS).optional().meta({
    description: "SASL mechanism; default SCRAM-SHA-512, PLAIN for Azure Event Hubs and Confluent Cloud",
  }),
  authority: z.enum(["own", "public"]).optional().meta({
    description:
      "CA of the other cluster. own: the CA in the Secret's ca.crt; public: any CA that Java trusts. Default: public for Amazon MSK, Azure Event Hubs and Confluent Cloud, otherwise own",
  }),
  direction: z
    .enum(["to", "from", "both"])
    .optional()
    .meta({ description: "Whether records are copied to that cluster, from it, or both; default to" }),
  names: z.enum(["prefix", "same"]).optional().meta({
    description:
      "prefix: the copy of a topic is named <alias>.<topic>; same: the copy keeps the topic's name; default prefix",
  }),
  topics: patterns("the topics that are copied; default mirrorMaker.topics").optional(),
  groups: patterns("the consumer groups whose offsets are replicated; default mirrorMaker.groups").optional(),
  replicationFactor: countSchema
    .optional()
    .meta({ description: "Replication factor of the topics in that cluster; default 3" }),
  state: z
    .enum(CONNECTOR_STATES)
    .optional()
    .meta({ description: "absent deletes the connectors for this cluster. Topics that were already copied are kept" }),
  config: propertyMapSchema
    .optional()
    .meta({ description: "Like mirrorMaker.config, but only for replication to and from that cluster" }),
});

export const mirrorMakerSettings = defineSettingsSection({
  key: "mirrorMaker",
  description: "MirrorMaker 2",
  schema: schemaWithEnabledFlag({
    alias: alias.meta({ description: "Alias under which the other clusters know this cluster" }),
    replicas: countSchema.meta({ description: "Workers" }),
    heap: heapSizeSchema.meta({ description: "JVM heap of each worker" }),
    // Optional, because programs that use the component class pass settings of a release that lacks it.
    jvmOptions: z
      .array(z.string())
      .optional()
      .meta({ description: "JVM flags of the workers, added after the platform's own flags" }),
    logLevels: logLevelsSchema(
      "Log levels of the workers, by class, package or root. A change restarts the workers one at a time",
    ),
    autoRestart: z.boolean().optional().meta({
      description: "Restart failed connectors and tasks, with waits that grow from 1 to 60 minutes; default false",
    }),
    resources: resourcesSchema,
    tasks: countSchema.meta({ description: "Tasks that share the partitions of one replication flow" }),
    topics: patterns("the topics that are copied"),
    groups: patterns("the consumer groups whose offsets are replicated"),
    config: propertyMapSchema.meta({
      description:
        "Additional config of MirrorMaker's connectors, such as offset.lag.max. Use producer.<key> and consumer.<key> for the clients that write and read records",
    }),
    clusters: z.record(alias, cluster).meta({ description: "The other clusters, by alias" }),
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
}
