/** Settings of access from outside the Kubernetes cluster. */
import * as z from "zod";
import { LISTENER_OPTION_KEYS } from "../shared/settings/listenerOptions.ts";
import { defineSettingsSection, schemaWithEnabledFlag } from "../shared/settings/section.ts";
import {
  DNS_SUBDOMAIN_PATTERN,
  durationSchema,
  isQualifiedName,
  labelsSchema,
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
  name: objectName("edge", unqualifiedName).meta({
    description: "Name of an existing Gateway of the Kubernetes Gateway API",
  }),
  namespace: objectName("gateways")
    .optional()
    .meta({ description: "Namespace of the Gateway. Default: the platform's namespace" }),
  listener: objectName("kafka").optional().meta({
    description:
      "Name of the Gateway's listener that is configured for TLS passthrough. Default: every listener that accepts the routes",
  }),
  podNamespace: objectName("gateways").optional().meta({
    description:
      "Namespace in which the gateway's pods run. If you set it, network policies accept external connections only from there. Default: any namespace",
  }),
});

export const listenerCertificateSchema = z.strictObject({
  issuer: z
    .strictObject({
      name: objectName("letsencrypt").meta({ description: "Name of an existing cert-manager issuer" }),
      kind: z.string().meta({
        description:
          "Kind of the issuer. Use `Issuer` for an issuer in the platform's namespace, `ClusterIssuer`, or the kind of an external issuer",
      }),
      group: z.string().optional().meta({ description: "API group of an external issuer. Default: `cert-manager.io`" }),
    })
    .optional()
    .meta({ description: "Issuer in cert-manager from which the platform requests the certificate" }),
  secret: objectName("corp-tls").optional().meta({
    description:
      "Name of an existing Secret in the platform's namespace that contains `tls.crt` and `tls.key`. Use it instead of `issuer`",
  }),
  wildcard: z.boolean().optional().meta({
    description:
      "Whether the certificate has one wildcard name for all brokers, so that adding a broker requires no new certificate. Default: false",
  }),
});

/** Kubernetes requires the form of a label's key: a name, optionally after a domain and a slash. */
const loadBalancerClass = z
  .string()
  .refine(isQualifiedName, { error: 'expected a class such as "service.k8s.aws/nlb"' });

/** The keys that additional listeners have too. */
export const LOAD_BALANCER_KEYS = {
  advertisedPort: z.int().min(1).max(65_535).nullable().meta({
    description:
      "Port on which clients connect to the load balancers, the Gateway or the router. Default: 443 for the type `route`, otherwise `externalAccess.port`",
  }),
  loadBalancerClass: loadBalancerClass.optional().meta({
    description:
      "Value of `loadBalancerClass` for the Services, which selects the controller, for example `service.k8s.aws/nlb`. Default: the Kubernetes cluster's default controller",
  }),
  annotations: z.record(z.string(), z.string()).meta({
    description:
      "Annotations for each Service, or for each route if the type is `gateway` or `route`. `{host}` is replaced with the host name, and `{id}` with the broker id",
  }),
  bootstrapAnnotations: z.record(z.string(), z.string()).meta({
    description: "Annotations for the bootstrap Service or route only. They take precedence over `annotations`",
  }),
  brokerAnnotations: z.array(z.record(z.string(), z.string())).meta({
    description:
      "Annotations for individual brokers' Services or routes, for example for Elastic IPs. The position in the list is the broker id",
  }),
  sourceRanges: z.array(z.string()).meta({
    description: "Networks from which clients may connect, in CIDR notation. If empty, all networks are allowed",
  }),
  addresses: z.strictObject({
    bootstrap: z.string().nullable().meta({
      description: "IP address to request for the bootstrap load balancer. If null, the provider chooses the address",
    }),
    brokers: z.array(z.string()).meta({
      description:
        "IP addresses to request for the brokers' load balancers, in the order of the broker ids. If empty, the provider chooses them",
    }),
  }),
  addressTimeout: durationSchema.nullable().meta({
    description:
      "How long a deployment waits for a new load balancer to get an address. If null, the status of load balancers is ignored",
  }),
  trafficPolicy: z.enum(["Cluster", "Local"]).meta({
    description:
      "Value of `externalTrafficPolicy` for the Services. `Local` preserves the client's IP address, but the load balancer must check which Kubernetes node runs the pod",
  }),
};
const { advertisedPort, trafficPolicy, ...serviceKeys } = LOAD_BALANCER_KEYS;

export const externalAccessSettings = defineSettingsSection({
  key: "externalAccess",
  description: "Access from outside the Kubernetes cluster",
  schema: schemaWithEnabledFlag({
    enabled: z
      .boolean()
      .meta({ description: "Whether clients outside the Kubernetes cluster can connect to the brokers" }),
    type: z.enum(["loadBalancer", "nodePort", "gateway", "route"]).meta({
      description:
        "How external clients reach the brokers. Each broker gets a load balancer or a node port, or all brokers share a Gateway or OpenShift's router",
    }),
    gateway: gateway.nullable().meta({
      description:
        "Gateway to which the platform attaches a TLSRoute for each host name. To prepare a switch to `type: gateway`, you can set it in advance",
    }),
    routeLabels: labelsSchema.optional().meta({
      description:
        "Labels for the OpenShift Routes, by which a router selects them if the cluster has several routers. Default: none",
    }),
    port: listenerPort.meta({
      minimum: FIRST_UNPRIVILEGED_PORT,
      description:
        "Port of the external listener in each pod. The load balancers use the same port unless you set `advertisedPort`",
    }),
    advertisedPort,
    hostTemplate: z.string().nullable().meta({
      description:
        "Host name that each broker advertises, with `{id}` for the broker id, for example `kafka-{id}.example.com`. If null, the addresses in `addresses.brokers` are advertised",
    }),
    bootstrapHost: z.string().nullable().meta({
      description:
        "Host name that external clients use for their first connection. It appears in annotations, routes and certificates",
    }),
    sharedHost: z.string().nullable().meta({
      description:
        "Second bootstrap host name, which this cluster shares with a standby cluster. Its DNS record points to the cluster that is active",
    }),
    mirrorPort: unprivilegedPortSchema.nullable().meta({
      description:
        "Port of a second external listener, for a standby cluster's MirrorMaker. The listener uses the same host names. If null, it is not created",
    }),
    closed: z.boolean().meta({
      description:
        "Whether the brokers reject external clients, which makes those clients reconnect to the cluster that `sharedHost` points to. `mirrorPort` and additional listeners stay open",
    }),
    certificate: listenerCertificateSchema.nullable().meta({
      description:
        "Separate certificate for the external listener, for example from a public CA. If null, the brokers use their internal certificate",
    }),
    ...serviceKeys,
    nodePorts: z.strictObject({
      bootstrap: z
        .int()
        .nullable()
        .meta({ description: "Node port of the bootstrap Service. If null, Kubernetes chooses it" }),
      first: z.int().nullable().meta({
        description: "Node port of broker 0. Each other broker uses this port plus its id",
      }),
    }),
    trafficPolicy,
    ...LISTENER_OPTION_KEYS,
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
