/** Settings of ksqlDB. */

import * as z from "zod";
import type { CaRotation } from "../certificates/caRotation.ts";
import type { PartStack } from "../shared/part.ts";
import type { servicesOn } from "../shared/services.ts";
import { type SettingsOf, section, switchable } from "../shared/settings/section.ts";
import { className, count, image, namespaces, quantity, resources, serviceNames } from "../shared/settings/values.ts";

export const ksqldbSettings = section({
  key: "ksqldb",
  description: "ksqlDB",
  schema: switchable({
    image: image.meta({ description: "Image of ksqldb-server; it has a licence of Confluent's own" }),
    replicas: count.meta({ description: "Servers, which share the queries" }),
    resources,
    storage: z.strictObject({
      class: className.nullable().meta({ description: "StorageClass; null for the cluster's default" }),
      data: quantity.meta({ description: "Volume of each server, for the state of its queries" }),
    }),
    reads: z.array(z.string()).meta({ description: "Topics that statements may read; * is every one" }),
    writes: z.array(z.string()).meta({
      description: "Declared topics that statements may write to, beside those that it makes, which begin with ksql_",
    }),
    namespaces: namespaces.meta({ description: "Namespaces whose pods may connect to it; it has no authentication" }),
    aliases: serviceNames.meta({ description: "Further names of its Service ksqldb" }),
  }),
  defaults: {
    enabled: false,
    image: "docker.io/confluentinc/ksqldb-server:0.29.0", // that of Confluent Platform 7.4
    replicas: 1,
    resources: { requests: { cpu: "500m", memory: "2Gi" }, limits: { memory: "2Gi" } }, // ours
    storage: { class: null, data: "10Gi" }, // ours
    reads: ["*"],
    writes: [],
    namespaces: [],
    aliases: [],
  },
});

export type KsqldbSettings = SettingsOf<typeof ksqldbSettings>;

export type KsqldbStack = PartStack &
  Parameters<typeof servicesOn>[0] & {
    readonly kafka: { readonly config: Readonly<Record<string, string>> };
    readonly certificates: { readonly authority: CaRotation };
    readonly mirrorMaker: {
      readonly enabled: boolean;
      readonly clusters: Readonly<Record<string, { readonly direction?: "to" | "from" | "both" | undefined }>>;
    };
    readonly ksqldb: KsqldbSettings;
  };
