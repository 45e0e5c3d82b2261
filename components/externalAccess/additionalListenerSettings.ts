/** The settings of `listeners.additional`. Keys that `externalAccess` also has mean the same here. */
import * as z from "zod";
import { ADDITIONAL_LISTENER_NAME_PATTERN, RESERVED_LISTENER_NAMES } from "../../kafka/additionalListeners.ts";
import { clientCaNameSchema } from "../certificates/clientSettings.ts";
import { LISTENER_OPTION_KEYS } from "../shared/settings/listenerOptions.ts";
import { namespaceNamesSchema, unprivilegedPortSchema } from "../shared/settings/values.ts";
import { listenerCertificateSchema, LOAD_BALANCER_KEYS as shared } from "./settings.ts";

const addresses = z.strictObject({
  bootstrap: z
    .string()
    .optional()
    .meta({ description: "IP address to request for the bootstrap load balancer. Default: chosen by the provider" }),
  brokers: z.array(z.string()).optional().meta({
    description:
      "IP addresses to request for the brokers' load balancers, in the order of the broker ids. Default: chosen by the provider",
  }),
});

const internalKeys = z.strictObject({
  namespaces: namespaceNamesSchema.optional().meta({
    description:
      "Namespaces from which network policies accept connections to an `internal` listener. A listener without authentication must set it. Default: the same namespaces as for the client listener",
  }),
});

const loadBalancerKeys = z.strictObject({
  advertisedPort: shared.advertisedPort.unwrap().optional().meta({
    description: "Port on which clients connect to the load balancers, for example 443. Default: the listener's `port`",
  }),
  hostTemplate: z.string().optional().meta({
    description:
      "Host name that each broker advertises, with `{id}` for the broker id. A listener of the type `loadBalancer` must set it",
  }),
  bootstrapHost: z
    .string()
    .optional()
    .meta({ description: "Host name of the bootstrap load balancer, which clients use for their first connection" }),
  loadBalancerClass: shared.loadBalancerClass,
  annotations: shared.annotations.optional().meta({
    description: "Annotations for each Service. `{host}` is replaced with the host name, and `{id}` with the broker id",
  }),
  bootstrapAnnotations: shared.bootstrapAnnotations.optional().meta({
    description: "Annotations for the bootstrap Service only. They take precedence over `annotations`",
  }),
  brokerAnnotations: shared.brokerAnnotations.optional().meta({
    description: "Annotations for individual brokers' Services. The position in the list is the broker id",
  }),
  sourceRanges: shared.sourceRanges
    .optional()
    .meta({ description: "Networks from which clients may connect, in CIDR notation. Default: all networks" }),
  addresses: addresses.optional().meta({ description: "Fixed IP addresses to request for the load balancers" }),
  addressTimeout: shared.addressTimeout.optional().meta({
    description:
      "How long a deployment waits for a new load balancer to get an address. If null, it does not wait. Default: `5m`",
  }),
  trafficPolicy: shared.trafficPolicy.optional().meta({
    description:
      "Value of `externalTrafficPolicy` for the Services. `Local` preserves the client's IP address. Default: `Cluster`",
  }),
});

/** The keys that only one type of listener uses. The rule `listener-setting-wrong-type` refuses them for the other type. */
export const ADDITIONAL_LISTENER_KEYS_BY_TYPE = {
  internal: internalKeys.keyof().options,
  loadBalancer: loadBalancerKeys.keyof().options,
} as const;

const additionalListener = z.strictObject({
  type: z.enum(["internal", "loadBalancer"]).meta({
    description:
      "How clients reach the brokers. `internal` uses the existing Services, and `loadBalancer` creates a load balancer for each broker",
  }),
  port: unprivilegedPortSchema.meta({ description: "Port of the listener in each pod and on its Services" }),
  certificate: listenerCertificateSchema.optional().meta({
    description: "Separate certificate for this listener. Default: the brokers' internal certificate",
  }),
  clientCa: clientCaNameSchema.optional().meta({
    description:
      "CA from which clients must present a certificate. Use `platform` or a name in `certificates.clients.companyCas`. If you omit it, clients use SCRAM",
  }),
  authentication: z.enum(["none"]).optional().meta({
    description:
      "With `none`, clients of an `internal` listener do not log in, and have only the roles in `users.anonymous`. Default: clients use SCRAM, or `clientCa`",
  }),
  tls: z.boolean().optional().meta({
    description: "Whether the listener uses TLS. It can be false only with `authentication: none`. Default: true",
  }),
  ...LISTENER_OPTION_KEYS,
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

export const additionalListenersSchema = z.record(listenerName, additionalListener).optional().meta({
  description:
    "Additional listeners for clients, keyed by name. Each can have its own port, certificate and authentication",
});
