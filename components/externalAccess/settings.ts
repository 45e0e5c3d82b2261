/** Settings of access from outside the Kubernetes cluster. */
import * as z from "zod";
import { section, switchable } from "../shared/settings/section.ts";
import { port } from "../shared/settings/values.ts";

export const externalAccessSettings = section({
  key: "externalAccess",
  description: "Access from outside the Kubernetes cluster",
  schema: switchable({
    type: z
      .enum(["loadBalancer", "nodePort"])
      .meta({ description: "Type of the Services: one for bootstrap and one for each broker" }),
    port: port.meta({ description: "Port of the listener in each pod, and of load balancers; default 9094" }),
    advertisedPort: port.nullable().meta({
      description: "Port of load balancers, such as 443, where it is not that of the listener; null for the same",
    }),
    hostTemplate: z.string().nullable().meta({
      description:
        "Host that each broker advertises, with {id} for its id, e.g. kafka-{id}.example.com; null for its address in addresses.brokers",
    }),
    bootstrapHost: z
      .string()
      .nullable()
      .meta({ description: "Host of the bootstrap Service, for annotations; null for none" }),
    annotations: z
      .record(z.string(), z.string())
      .meta({ description: "Annotations of each Service; {host} is its host, e.g. for external-dns" }),
    sourceRanges: z.array(z.string()).meta({ description: "Allowed client networks, as CIDR; empty for all" }),
    addresses: z.strictObject({
      bootstrap: z.string().nullable().meta({ description: "Address of the bootstrap load balancer; null for any" }),
      brokers: z
        .array(z.string())
        .meta({ description: "Addresses of the brokers' load balancers, by ordinal; empty for any" }),
    }),
    nodePorts: z.strictObject({
      bootstrap: z.int().nullable().meta({ description: "Port of the nodes for the bootstrap Service; null for any" }),
      first: z.int().nullable().meta({ description: "Port of the nodes for broker 0; the others count from it" }),
    }),
    trafficPolicy: z
      .enum(["Cluster", "Local"])
      .meta({ description: "Local keeps the client's address, where balancers ask nodes whether they have the pod" }),
  }),
  defaults: {
    enabled: false,
    type: "loadBalancer",
    port: 9094,
    advertisedPort: null,
    hostTemplate: null,
    bootstrapHost: null,
    annotations: {},
    sourceRanges: [],
    addresses: { bootstrap: null, brokers: [] },
    nodePorts: { bootstrap: null, first: null },
    trafficPolicy: "Cluster",
  },
});
