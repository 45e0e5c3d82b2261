/** Settings of access from outside the Kubernetes cluster. */
import * as z from "zod";
import { defineSettingsSection, schemaWithEnabledFlag } from "../shared/settings/section.ts";
import {
  DNS_SUBDOMAIN_PATTERN,
  durationSchema,
  isQualifiedName,
  unprivilegedPortSchema,
} from "../shared/settings/values.ts";

const objectName = (example: string, base = z.string()) =>
  base.max(253).regex(DNS_SUBDOMAIN_PATTERN, { error: `expected a name such as "${example}"` });

const FIRST_UNPRIVILEGED_PORT = 1024;

/** Has its own check of the minimum, because a port such as 443 was meant for `advertisedPort`. */
const listenerPort = z
  .int()
  .max(65_535)
  .superRefine((port, context) => {
    if (port >= FIRST_UNPRIVILEGED_PORT) return;
    const advertise = port > 0 ? `, and set externalAccess.advertisedPort=${port}` : "";
    context.addIssue({
      code: "custom",
      message: `a port from ${FIRST_UNPRIVILEGED_PORT} to 65535, because brokers do not run as root`,
      params: { remedy: `remove externalAccess.port${advertise}` },
    });
  });

/** Recognizes `namespace/name`, which is how other tools refer to a Gateway. */
const unqualifiedName = z.string().superRefine((text, context) => {
  const [, namespace, name] = /^([a-z0-9-]+)\/([a-z0-9.-]+)$/.exec(text) ?? [];
  if (name === undefined) return;
  context.addIssue({
    code: "custom",
    message: "the name without its namespace",
    params: {
      remedy: `set externalAccess.gateway.name=${name}, and set externalAccess.gateway.namespace=${namespace}`,
    },
    continue: false,
  });
});

const gateway = z.strictObject({
  name: objectName("edge", unqualifiedName).meta({ description: "Name of an existing Gateway" }),
  namespace: objectName("gateways")
    .optional()
    .meta({ description: "Namespace of the Gateway. Default: the platform's namespace" }),
  listener: objectName("kafka").optional().meta({
    description: "Listener of the Gateway that has TLS passthrough. Default: every listener that accepts the routes",
  }),
  podNamespace: objectName("gateways").optional().meta({
    description: "Namespace of the gateway's pods. If set, network policies admit only that namespace; default any",
  }),
});

export const listenerCertificateSchema = z.strictObject({
  issuer: z
    .strictObject({
      name: objectName("letsencrypt").meta({ description: "Name of an existing cert-manager issuer" }),
      kind: z.string().meta({
        description: "Issuer (in the platform's namespace), ClusterIssuer, or a kind from the API group in `group`",
      }),
      group: z.string().optional().meta({ description: "API group of an external issuer; default cert-manager.io" }),
    })
    .optional()
    .meta({ description: "Issuer from which the platform requests the certificate" }),
  secret: objectName("corp-tls").optional().meta({
    description: "Existing Secret with tls.crt and tls.key in the platform's namespace, instead of an issuer",
  }),
  wildcard: z.boolean().optional().meta({
    description: "One wildcard name for all brokers, so that a new broker needs no new certificate; default false",
  }),
});

/** Kubernetes requires the form of a label's key: a name, optionally after a domain and a slash. */
const loadBalancerClass = z
  .string()
  .refine(isQualifiedName, { error: 'expected a class such as "service.k8s.aws/nlb"' });

/** The keys that additional listeners have too. */
export const LOAD_BALANCER_KEYS = {
  advertisedPort: z.int().min(1).max(65_535).nullable().meta({
    description: "Port of the load balancers or the Gateway, such as 443. If null, the listener's port is used",
  }),
  loadBalancerClass: loadBalancerClass.optional().meta({
    description:
      "Controller that provides the load balancers, such as service.k8s.aws/nlb. Default: that of the cluster",
  }),
  annotations: z.record(z.string(), z.string()).meta({
    description:
      "Annotations of each Service, or of each route with type gateway. {host} is replaced with its host, and {id} with its broker's id",
  }),
  bootstrapAnnotations: z.record(z.string(), z.string()).meta({
    description: "Annotations of only the bootstrap Service or route. They take precedence over `annotations`",
  }),
  brokerAnnotations: z.array(z.record(z.string(), z.string())).meta({
    description: "Annotations of each broker's Service or route, by broker id, e.g. for Elastic IPs; empty for none",
  }),
  sourceRanges: z.array(z.string()).meta({ description: "Allowed client networks, as CIDR; empty for all" }),
  addresses: z.strictObject({
    bootstrap: z.string().nullable().meta({ description: "Address of the bootstrap load balancer; null for any" }),
    brokers: z
      .array(z.string())
      .meta({ description: "Addresses of the brokers' load balancers, by broker id; empty for any" }),
  }),
  addressTimeout: durationSchema.nullable().meta({
    description: "How long a deployment waits for the address of a new load balancer; null to ignore their status",
  }),
  trafficPolicy: z.enum(["Cluster", "Local"]).meta({
    description:
      "Local preserves the client's IP address, but the load balancer must check which Kubernetes nodes run the pod",
  }),
};
const { advertisedPort, trafficPolicy, ...serviceKeys } = LOAD_BALANCER_KEYS;

export const externalAccessSettings = defineSettingsSection({
  key: "externalAccess",
  description: "Access from outside the Kubernetes cluster",
  schema: schemaWithEnabledFlag({
    type: z.enum(["loadBalancer", "nodePort", "gateway"]).meta({
      description:
        "How clients reach the brokers: through a load balancer per broker, a node port per broker, or one shared Gateway",
    }),
    gateway: gateway.nullable().meta({
      description:
        "Gateway that gets a TLSRoute for each host. If you set it with another type, it prepares the change to type gateway",
    }),
    port: listenerPort.meta({
      minimum: FIRST_UNPRIVILEGED_PORT,
      description: "Port of the listener in each pod, and of load balancers; default 9094",
    }),
    advertisedPort,
    hostTemplate: z.string().nullable().meta({
      description:
        "Host that each broker advertises, where {id} is the broker id, such as kafka-{id}.example.com. If null, the address in addresses.brokers is used",
    }),
    bootstrapHost: z
      .string()
      .nullable()
      .meta({ description: "Host of the bootstrap Service, for annotations, routes and certificates; null for none" }),
    sharedHost: z.string().nullable().meta({
      description: "Second bootstrap host, shared with a standby cluster. Its DNS record points to the active cluster",
    }),
    mirrorPort: unprivilegedPortSchema.nullable().meta({
      description:
        "Port of a second listener on the same hosts, for the MirrorMaker of a standby cluster; null for none",
    }),
    closed: z.boolean().meta({
      description:
        "Brokers reject external clients, so that they reconnect to the cluster that sharedHost points to. mirrorPort and additional listeners stay open",
    }),
    certificate: listenerCertificateSchema.nullable().meta({
      description:
        "Certificate of the external listener, for example from a public CA. If null, the Kafka nodes' own certificate is used",
    }),
    ...serviceKeys,
    nodePorts: z.strictObject({
      bootstrap: z
        .int()
        .nullable()
        .meta({ description: "Node port of the bootstrap Service. If null, Kubernetes chooses it" }),
      first: z
        .int()
        .nullable()
        .meta({ description: "Node port of broker 0. The other brokers use the following ports" }),
    }),
    trafficPolicy,
  }),
  defaults: {
    enabled: false,
    type: "loadBalancer",
    gateway: null,
    port: 9094,
    advertisedPort: null,
    hostTemplate: null,
    bootstrapHost: null,
    sharedHost: null,
    mirrorPort: null,
    closed: false,
    certificate: null,
    annotations: {},
    bootstrapAnnotations: {},
    brokerAnnotations: [],
    sourceRanges: [],
    addresses: { bootstrap: null, brokers: [] },
    addressTimeout: "5m",
    nodePorts: { bootstrap: null, first: null },
    trafficPolicy: "Cluster",
  },
});
