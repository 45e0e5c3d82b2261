/** The part of the schema that describes copies to and from other clusters. */

import * as z from "zod";
import { CONNECTOR_STATES } from "../connect/config/connector.ts";
import { SASL_MECHANISMS } from "../connect/config/workers.ts";
import type { PartStack } from "../shared/part.ts";
import { type SettingsOf, section, switchable } from "../shared/settings/section.ts";
import { count, existingSecret, heap, propertyMap, resources } from "../shared/settings/values.ts";

const alias = z
  .string()
  .regex(/^[a-z0-9](?:[-a-z0-9]*[a-z0-9])?$/, { error: 'expected a short name such as "dr": a-z, 0-9 and -' });
const patterns = (what: string) => z.array(z.string().min(1)).meta({ description: `Regular expressions of ${what}` });

const cluster = z.strictObject({
  brokers: z.string().min(1).meta({ description: "Its brokers, host:port separated by commas" }),
  protocol: z
    .enum(["PLAINTEXT", "SASL_PLAINTEXT", "SSL", "SASL_SSL"])
    .optional()
    .meta({ description: "How to connect; default SASL_SSL" }),
  secret: existingSecret.optional().meta({
    description:
      "Secret in the namespace with sasl.jaas.config, and ca.crt unless authority is public, as this program makes them for users",
  }),
  mechanism: z.enum(SASL_MECHANISMS).optional().meta({
    description: "SASL mechanism; default SCRAM-SHA-512, PLAIN for Azure Event Hubs and Confluent Cloud",
  }),
  authority: z.enum(["own", "public"]).optional().meta({
    description:
      "CA of its brokers: own, the CA in ca.crt of the Secret; public, any CA that Java trusts; default own, public for Amazon MSK, Azure Event Hubs and Confluent Cloud",
  }),
  direction: z
    .enum(["to", "from", "both"])
    .optional()
    .meta({ description: "Whether records are copied to that cluster, from it, or both; default to" }),
  names: z
    .enum(["prefix", "same"])
    .optional()
    .meta({ description: "prefix: a topic arrives as <alias>.<topic>; same: under its own name; default prefix" }),
  topics: patterns("the topics that are copied; default mirrorMaker.topics").optional(),
  groups: patterns("the consumer groups whose offsets are replicated; default mirrorMaker.groups").optional(),
  replicationFactor: count
    .optional()
    .meta({ description: "Replication factor of the topics in that cluster; default 3" }),
  state: z
    .enum(CONNECTOR_STATES)
    .optional()
    .meta({ description: "absent deletes its connectors; topics that were copied stay" }),
  config: propertyMap
    .optional()
    .meta({ description: "As mirrorMaker.config, for replication to and from that cluster" }),
});

export const mirrorMakerSettings = section({
  key: "mirrorMaker",
  description: "MirrorMaker 2",
  schema: switchable({
    alias: alias.meta({ description: "Alias of this cluster in the others" }),
    replicas: count.meta({ description: "Workers" }),
    heap: heap.meta({ description: "JVM heap of each worker" }),
    resources,
    tasks: count.meta({ description: "Tasks that share the partitions of one replication flow" }),
    topics: patterns("the topics that are copied"),
    groups: patterns("the consumer groups whose offsets are replicated"),
    config: propertyMap.meta({
      description:
        "Further settings of MirrorMaker's connectors, such as offset.lag.max; producer.<key> and consumer.<key> for the clients that write and read records",
    }),
    clusters: z.record(alias, cluster).meta({ description: "The other clusters, by alias" }),
  }),
  defaults: {
    enabled: false,
    alias: "source",
    // Ours: one worker carries some ten MiB a second; the second takes over when it goes.
    replicas: 2,
    heap: "1g",
    resources: { requests: { cpu: "500m", memory: "1536Mi" }, limits: { memory: "1536Mi" } },
    tasks: 4,
    topics: [".*"],
    groups: [".*"],
    config: {},
    clusters: {},
  },
});

export type MirrorMakerSettings = SettingsOf<typeof mirrorMakerSettings>;
export type OtherCluster = MirrorMakerSettings["clusters"][string];

export interface MirrorMakerStack extends PartStack {
  readonly kafka: PartStack["kafka"] & { readonly config: Readonly<Record<string, string>> };
  readonly externalAccess: PartStack["externalAccess"] & {
    readonly bootstrapHost?: string | null;
    readonly sharedHost?: string | null;
  };
  readonly mirrorMaker: MirrorMakerSettings;
}
