/** The settings of `listeners.additional`. Keys that `externalAccess` also has mean the same here. */
import * as z from "zod";
import { ADDITIONAL_LISTENER_NAME_PATTERN, RESERVED_LISTENER_NAMES } from "../../kafka/additionalListeners.ts";
import { clientCaNameSchema } from "../certificates/clientSettings.ts";
import { namespaceNamesSchema, unprivilegedPortSchema } from "../shared/settings/values.ts";
import { listenerCertificateSchema, LOAD_BALANCER_KEYS as shared } from "./settings.ts";

const addresses = z.strictObject({
  bootstrap: z.string().optional().meta({ description: "Address of the bootstrap load balancer; default any" }),
  brokers: z
    .array(z.string())
    .optional()
    .meta({ description: "Addresses of the brokers' load balancers, by broker id; default any" }),
});

const internalKeys = z.strictObject({
  namespaces: namespaceNamesSchema.optional().meta({
    description:
      "Namespaces that network policies admit to an internal listener. Default: those of the client listener",
  }),
});

const loadBalancerKeys = z.strictObject({
  advertisedPort: shared.advertisedPort.unwrap().optional().meta({
    description: "Port of the load balancers, such as 443. Default: the listener's port",
  }),
  hostTemplate: z.string().optional().meta({
    description: "Host that each broker advertises, where {id} is the broker id. Load balancers require it",
  }),
  bootstrapHost: z.string().optional().meta({ description: "Host of the bootstrap load balancer" }),
  loadBalancerClass: shared.loadBalancerClass,
  annotations: shared.annotations.optional().meta({
    description: "Annotations of each Service. {host} is replaced with its host, and {id} with its broker's id",
  }),
  bootstrapAnnotations: shared.bootstrapAnnotations.optional().meta({
    description: "Annotations of only the bootstrap Service. They take precedence over `annotations`",
  }),
  brokerAnnotations: shared.brokerAnnotations.optional().meta({
    description: "Annotations of each broker's Service, by broker id",
  }),
  sourceRanges: shared.sourceRanges.optional().meta({ description: "Allowed client networks, as CIDR; default all" }),
  addresses: addresses.optional().meta({ description: "Addresses to request for the load balancers" }),
  addressTimeout: shared.addressTimeout.optional().meta({
    description: "How long a deployment waits for a new load balancer's address; default 5m, or null not to wait",
  }),
  trafficPolicy: shared.trafficPolicy.optional().meta({
    description: "Local preserves the client's IP address; default Cluster",
  }),
});

/** The keys that only one type of listener uses. The rule `listener-setting-wrong-type` refuses them for the other type. */
export const ADDITIONAL_LISTENER_KEYS_BY_TYPE = {
  internal: internalKeys.keyof().options,
  loadBalancer: loadBalancerKeys.keyof().options,
} as const;

const additionalListener = z.strictObject({
  type: z.enum(["internal", "loadBalancer"]).meta({
    description: "How clients reach the brokers: through the existing Services, or through a load balancer per broker",
  }),
  port: unprivilegedPortSchema.meta({ description: "Port of the listener in each pod, and of its Services" }),
  certificate: listenerCertificateSchema.optional().meta({
    description: "Certificate of the listener. Default: the Kafka nodes' own certificate",
  }),
  clientCa: clientCaNameSchema.optional().meta({
    description:
      "CA from which clients must present a certificate: platform, or a name in certificates.clients.companyCas. Default: clients use SCRAM",
  }),
  ...internalKeys.shape,
  ...loadBalancerKeys.shape,
});
export type AdditionalListener = z.output<typeof additionalListener>;

const listenerName = z
  .string()
  .regex(ADDITIONAL_LISTENER_NAME_PATTERN, {
    error: 'expected a lower-case letter followed by at most 8 letters or digits, such as "office"',
  })
  .refine((name) => !RESERVED_LISTENER_NAMES.includes(name), {
    error: `expected a name other than ${RESERVED_LISTENER_NAMES.join(", ")}, which the files in users' Secrets already have`,
  });

export const additionalListenersSchema = z
  .record(listenerName, additionalListener)
  .optional()
  .meta({ description: "More listeners for clients, by name" });
