/** Access from outside the cluster. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import { allowUntilTomorrow } from "../../../../../support/settings/overrides.ts";
import type { CasesByRule } from "./case.ts";

const external = (part: SettingsInput["externalAccess"]): SettingsInput => ({
  externalAccess: { enabled: true, hostTemplate: "kafka-{id}.corp.test", sourceRanges: ["203.0.113.0/24"], ...part },
});
const nodePort = (part: SettingsInput["externalAccess"]): SettingsInput =>
  external({ type: "nodePort", sourceRanges: [], ...part });
const ranged = (part: SettingsInput["externalAccess"]): SettingsInput =>
  external({ type: "nodePort", nodePorts: { first: 30_092 }, ...part });
const routed = (part: SettingsInput["externalAccess"], security: SettingsInput["security"] = {}): SettingsInput => ({
  ...external({
    type: "gateway",
    gateway: { name: "edge" },
    bootstrapHost: "kafka.corp.test",
    advertisedPort: 443,
    sourceRanges: [],
    ...part,
  }),
  security: { mode: "scram-tls", ...security },
});
const besideRanges = (gateway: { name: string; podNamespace?: string }): SettingsInput => ({
  ...routed(
    { type: "loadBalancer", gateway, sourceRanges: ["203.0.113.0/24"], trafficPolicy: "Local" },
    { networkPolicies: true },
  ),
  ...allowUntilTomorrow("the gateway limits clients itself", "gateway-hides-clients"),
});
const onOpenShift = (part: SettingsInput["externalAccess"], security?: SettingsInput["security"]): SettingsInput =>
  routed({ type: "route", gateway: null, advertisedPort: null, ...part }, security);
const ROUTE_TIMEOUT = "haproxy.router.openshift.io/timeout";
const AWS_NLB = { "service.beta.kubernetes.io/aws-load-balancer-type": "nlb" };
const HOSTNAME = { old: "external-dns.alpha.kubernetes.io/hostname", current: "external-dns.kubernetes.io/hostname" };

const AWS_NAME = "service.beta.kubernetes.io/aws-load-balancer-name";
const eips = (...ids: string[]) =>
  ids.map((id) => ({ "service.beta.kubernetes.io/aws-load-balancer-eip-allocations": id }));
const FIRST_PORT = { nodePorts: { first: 30_092 } };
const NODE_PORTS = { ...FIRST_PORT, type: "nodePort", gateway: null } as const;

export const EXTERNAL_ACCESS: CasesByRule = {
  "external-annotation-placeholder": [
    {
      what: "a placeholder in another tool's syntax",
      bad: external({ bootstrapAnnotations: { note: "for {{ hostname }}" } }),
      good: external({ bootstrapAnnotations: { note: "for {host}" } }),
      at: "externalAccess.bootstrapAnnotations.note",
      says: 'write "for {host}"',
    },
  ],
  "external-proxy-protocol": [
    {
      what: "a load balancer that sends a PROXY header",
      bad: external({ annotations: { "load-balancer.hetzner.cloud/uses-proxyprotocol": "true" } }),
      good: external({ annotations: { "load-balancer.hetzner.cloud/uses-proxyprotocol": "false" } }),
      at: 'externalAccess.annotations["load-balancer.hetzner.cloud/uses-proxyprotocol"]',
      says: "trafficPolicy=Local",
    },
  ],
  "external-annotation-shared": [
    {
      what: "a bootstrap Service with the same DNS name as a broker",
      bad: external({ bootstrapHost: "kafka-0.corp.test", annotations: { [HOSTNAME.current]: "{host}" } }),
      good: external({ bootstrapHost: "kafka-0.corp.test" }),
      at: `externalAccess.annotations["${HOSTNAME.current}"]`,
      says: "set externalAccess.bootstrapHost=bootstrap.corp.test",
    },
    {
      what: "one address for all Services",
      bad: external({ annotations: { "metallb.io/loadBalancerIPs": "192.0.2.7" } }),
      good: external({ bootstrapAnnotations: { "metallb.io/loadBalancerIPs": "192.0.2.7" } }),
      at: 'externalAccess.annotations["metallb.io/loadBalancerIPs"]',
      says: "a different value in externalAccess.brokerAnnotations",
    },
    {
      what: "an Elastic IP that is listed for two brokers",
      bad: external({ brokerAnnotations: eips("a,b", "c,d", "e, a") }),
      good: external({ brokerAnnotations: eips("a,b", "c,d", "e, f") }),
      at: 'externalAccess.brokerAnnotations[2]["service.beta.kubernetes.io/aws-load-balancer-eip-allocations"]',
      says: "the Service of broker 0 and the Service of broker 2",
    },
  ],
  "external-aws-name-invalid": [
    {
      what: "a host name as the name of a load balancer",
      bad: external({ annotations: { [AWS_NAME]: "{host}" } }),
      good: external({ annotations: { [AWS_NAME]: "kafka-{id}" } }),
      at: `externalAccess.annotations["${AWS_NAME}"]`,
      says: "=kafka-{id}",
    },
  ],
  "external-address-invalid": [
    {
      what: "a DNS name as an address",
      bad: external({ addresses: { bootstrap: "kafka.corp.test" } }),
      good: external({ addresses: { bootstrap: "2001:db8::9" } }),
      at: "externalAccess.addresses.bootstrap",
      says: "belongs in externalAccess.bootstrapHost",
    },
  ],
  "external-setting-unused": [
    ...(
      [
        ["advertisedPort", routed({ ...NODE_PORTS, advertisedPort: 9094 })],
        ["addresses.bootstrap", routed({ addresses: { bootstrap: "192.0.2.9" } })],
        ["addressTimeout", routed({ addressTimeout: "10m" })],
        ["trafficPolicy", routed({ trafficPolicy: "Local" })],
        ["nodePorts.bootstrap", routed({ nodePorts: { bootstrap: 30_090 } })],
      ] as const
    ).map(([key, bad]) => ({
      what: `${key} with a type that ignores it`,
      bad,
      good: routed({ trafficPolicy: "Cluster", addressTimeout: null }),
      at: `externalAccess.${key}`,
      says: `remove externalAccess.${key}`,
    })),
    {
      what: "nodePorts without type nodePort",
      bad: external({ ...FIRST_PORT, sourceRanges: [] }),
      good: nodePort(FIRST_PORT),
      at: "externalAccess.nodePorts.first",
      says: "set externalAccess.type=nodePort",
    },
    {
      what: "a load balancer annotation with type gateway",
      bad: routed({ annotations: AWS_NLB }),
      good: routed({ annotations: { [HOSTNAME.current]: "{host}" } }),
      at: 'externalAccess.annotations["service.beta.kubernetes.io/aws-load-balancer-type"]',
      says: "the Gateway's own Service",
    },
  ],
  "gateway-type-missing": [
    {
      what: "a gateway with the default type",
      bad: {
        ...external({ gateway: { name: "edge" }, bootstrapHost: "kafka.corp.test", sourceRanges: [] }),
        security: { mode: "scram-tls" },
      },
      good: routed({ type: "loadBalancer" }),
      at: "externalAccess.type",
      says: "4 load balancers",
    },
  ],
  "gateway-port-missing": [
    {
      what: "a gateway without advertisedPort",
      bad: routed({ advertisedPort: null }),
      good: routed({ advertisedPort: 9094 }),
      at: "externalAccess.advertisedPort",
      says: "set externalAccess.advertisedPort=443",
    },
  ],
  "route-without-tls": [
    {
      what: "Routes with authentication but without TLS",
      bad: onOpenShift({}, { mode: "scram" }),
      good: onOpenShift({}),
      at: "security.mode",
      says: "set security.mode=scram-tls",
    },
  ],
  "route-host-invalid": [
    {
      what: "Routes without a bootstrap host",
      bad: onOpenShift({ bootstrapHost: null }),
      good: onOpenShift({}),
      at: "externalAccess.bootstrapHost",
      says: "oc get ingresses.config cluster",
    },
    {
      what: "a bootstrap host that is also the host of a broker's Route",
      bad: onOpenShift({ bootstrapHost: "Kafka-0.corp.test" }),
      good: onOpenShift({}),
      at: "externalAccess.bootstrapHost",
      says: "a router has one route per name",
    },
    {
      what: "a host that is too long only with an id of two digits",
      bad: { ...onOpenShift({ hostTemplate: `${"b".repeat(62)}{id}.corp.test` }), kafka: { replicas: 11 } },
      good: { ...onOpenShift({ hostTemplate: `${"b".repeat(61)}{id}.corp.test` }), kafka: { replicas: 11 } },
      at: "externalAccess.hostTemplate",
      says: "b10.corp.test",
    },
    {
      what: "a host that is too long for the names of its Route's files",
      bad: onOpenShift({ bootstrapHost: `${"kafka.".repeat(29)}a1.test` }),
      good: onOpenShift({ bootstrapHost: `${"kafka.".repeat(29)}a.test` }),
      at: "externalAccess.bootstrapHost",
      says: "180 in total",
    },
  ],
  "route-metadata-reserved": [
    {
      what: "a label of the platform in routeLabels",
      bad: onOpenShift({ routeLabels: { app: "shop" } }),
      good: onOpenShift({ routeLabels: { router: "shop" } }),
      at: "externalAccess.routeLabels.app",
      says: "another label",
    },
    {
      what: "allowed addresses in an annotation",
      bad: onOpenShift({ annotations: { "haproxy.router.openshift.io/ip_allowlist": "10.1.0.0/16,10.2.0.7" } }),
      good: onOpenShift({ sourceRanges: ["10.1.0.0/16", "10.2.0.7/32"] }),
      at: 'externalAccess.annotations["haproxy.router.openshift.io/ip_allowlist"]',
      says: "set externalAccess.sourceRanges=[10.1.0.0/16,10.2.0.7/32]",
    },
  ],
  "route-timeout-short": [
    ["5m", "301s", '"5m"'],
    ["3600", "1h", "means milliseconds"],
  ].map(([short = "", long = "", says = ""]) => ({
    what: `a Route's timeout of ${short}`,
    bad: onOpenShift({ annotations: { [ROUTE_TIMEOUT]: short } }),
    good: onOpenShift({ annotations: { [ROUTE_TIMEOUT]: long } }),
    at: `externalAccess.annotations["${ROUTE_TIMEOUT}"]`,
    says,
  })),
  "gateway-missing": [
    {
      what: "type gateway without a gateway",
      bad: routed({ gateway: null }),
      good: routed({}),
      at: "externalAccess.gateway",
      says: "externalAccess.gateway.name=",
    },
  ],
  "gateway-without-tls": [
    {
      what: "a gateway with authentication but without TLS",
      bad: routed({}, { mode: "scram" }),
      good: routed({}),
      at: "security.mode",
      says: "TLS handshake",
    },
  ],
  "gateway-host-invalid": [
    ...[null, "kafka", "203.0.113.4"].map((bootstrapHost) => ({
      what: `the bootstrap host ${bootstrapHost}`,
      bad: routed({ bootstrapHost }),
      good: routed({}),
      at: "externalAccess.bootstrapHost",
      says: "a DNS name with a dot",
    })),
    {
      what: "IP addresses as the brokers' hosts",
      bad: routed({ hostTemplate: "10.0.0.{id}" }),
      good: routed({}),
      at: "externalAccess.hostTemplate",
      says: "a DNS name with a dot",
    },
    {
      what: "a bootstrap host that is also a broker's host",
      bad: routed({ bootstrapHost: "Kafka-0.corp.test" }),
      good: routed({}),
      at: "externalAccess.bootstrapHost",
      says: "a unique name",
    },
  ],
  "gateway-with-node-ports": [
    {
      what: "a gateway together with node ports",
      bad: routed({ type: "nodePort", nodePorts: { first: 30_092 }, advertisedPort: null }),
      good: routed({ type: "loadBalancer" }),
      at: "externalAccess.type",
      says: "the same port",
    },
  ],
  "gateway-hides-clients": (["gateway", "loadBalancer"] as const).map((type) => ({
    what: `source ranges together with a gateway and type ${type}`,
    bad: routed({ type, sourceRanges: ["203.0.113.0/24"] }),
    good: routed({ type }),
    at: "externalAccess.sourceRanges",
    says: "restrict clients at the Gateway",
  })),
  "gateway-kept-out": [
    {
      what: "network policies that admit the source ranges but not the gateway's pods",
      bad: besideRanges({ name: "edge" }),
      good: besideRanges({ name: "edge", podNamespace: "gateways" }),
      at: "externalAccess.gateway.podNamespace",
      says: "the gateway's pods",
    },
  ],
  "external-dns-annotation-old": [
    {
      what: "the old ExternalDNS annotation without the current annotation",
      bad: external({ annotations: { [HOSTNAME.old]: "{host}" } }),
      good: external({ annotations: { [HOSTNAME.old]: "{host}", [HOSTNAME.current]: "{host}" } }),
      at: `externalAccess.annotations["${HOSTNAME.old}"]`,
      says: HOSTNAME.current,
    },
  ],
  "external-host-missing": [
    {
      what: "external access without a hostTemplate",
      rows: "R-LSN-08",
      bad: external({ hostTemplate: null }),
      good: external({ hostTemplate: null, addresses: { brokers: ["198.51.100.17", "203.0.113.4", "192.0.2.99"] } }),
      at: "externalAccess.hostTemplate",
      says: "kafka-{id}.<domain>",
    },
  ],
  "external-host-shared": [
    {
      what: "the same host for all load balancers",
      rows: "R-LSN-08",
      bad: external({ hostTemplate: "kafka.corp.test" }),
      good: external({ hostTemplate: "b{id}.kafka.corp.test" }),
      at: "externalAccess.hostTemplate",
      says: "kafka-{id}.kafka.corp.test",
    },
  ],
  "external-host-invalid": [
    {
      what: "a host with a port",
      bad: external({ hostTemplate: "kafka-{id}.corp.test:9094" }),
      good: external({}),
      at: "externalAccess.hostTemplate",
      says: "a DNS name or an IPv4 address",
    },
    {
      what: "a bootstrap host with a scheme",
      bad: external({ bootstrapHost: "tcp://kafka.corp.test" }),
      good: external({ bootstrapHost: "kafka.corp.test" }),
      at: "externalAccess.bootstrapHost",
      says: "set externalAccess.bootstrapHost=kafka.corp.test",
    },
  ],
  "external-host-example": [
    {
      what: "a host in a domain that is reserved for examples",
      bad: external({ hostTemplate: "kafka-{id}.example.com" }),
      good: external({}),
      at: "externalAccess.hostTemplate",
      says: "a host in your own domain",
    },
  ],
  "external-node-port": [
    {
      what: "type nodePort without port numbers",
      bad: nodePort({}),
      good: nodePort({ nodePorts: { first: 30_092 } }),
      at: "externalAccess.nodePorts.first",
      says: "one port per broker",
    },
    {
      what: "node ports that run past the end of the allowed range",
      bad: nodePort({ nodePorts: { first: 32_766 } }),
      good: nodePort({ nodePorts: { first: 32_765 } }),
      at: "externalAccess.nodePorts.first",
      says: "32766 to 32768",
    },
    {
      what: "a bootstrap port that a broker also uses",
      bad: nodePort({ nodePorts: { first: 30_092, bootstrap: 30_094 } }),
      good: nodePort({ nodePorts: { first: 30_092, bootstrap: 30_095 } }),
      at: "externalAccess.nodePorts.bootstrap",
      says: "that no broker uses",
    },
  ],
  "external-addresses": [
    {
      what: "a bootstrap address that is also a broker's address",
      bad: external({ addresses: { bootstrap: "192.0.2.1", brokers: ["192.0.2.1", "192.0.2.2", "192.0.2.3"] } }),
      good: external({ addresses: { bootstrap: "192.0.2.9", brokers: ["192.0.2.1", "192.0.2.2", "192.0.2.3"] } }),
      at: "externalAccess.addresses.bootstrap",
      says: "the address of broker 0",
    },
    {
      what: "two addresses for three brokers",
      rows: "R-LSN-09",
      bad: external({ addresses: { brokers: ["203.0.113.1", "203.0.113.2"] } }),
      good: external({ addresses: { brokers: ["203.0.113.1", "203.0.113.2", "203.0.113.3"] } }),
      at: "externalAccess.addresses.brokers",
      says: "2 for 3 brokers",
    },
    {
      what: "one address for two brokers",
      bad: external({ addresses: { brokers: ["203.0.113.1", "203.0.113.2", "203.0.113.2"] } }),
      good: external({}),
      at: "externalAccess.addresses.brokers",
      says: "but only 2 different",
    },
  ],
  "external-source-range": [
    {
      what: "a source range without a prefix length",
      rows: "R-LSN-09",
      bad: external({ sourceRanges: ["203.0.113.7"] }),
      good: external({ sourceRanges: ["203.0.113.7/32", "2001:db8::/32"] }),
      at: "externalAccess.sourceRanges",
      says: "203.0.113.0/24",
    },
    {
      what: "a source range with an invalid IP address",
      bad: external({ sourceRanges: ["999.1.1.1/24"] }),
      good: external({ sourceRanges: ["99.1.1.1/24"] }),
      at: "externalAccess.sourceRanges",
      says: "203.0.113.0/24",
    },
    {
      what: "source ranges for node ports without network policies to enforce them",
      bad: ranged({}),
      good: external({}),
      at: "externalAccess.sourceRanges",
      says: "security.networkPolicies=true and externalAccess.trafficPolicy=Local",
    },
    {
      what: "source ranges for node ports if network policies cannot see the clients' addresses",
      bad: { ...ranged({}), security: { networkPolicies: true } },
      good: { ...external({ trafficPolicy: "Local" }), security: { networkPolicies: true } },
      at: "externalAccess.sourceRanges",
      says: "nothing enforces it",
    },
  ],
  "external-addresses-on-aws": [
    {
      what: "a requested address with an annotation for AWS",
      bad: external({ addresses: { bootstrap: "203.0.113.9" }, annotations: AWS_NLB }),
      good: external({ addresses: { bootstrap: "203.0.113.9" } }),
      at: "externalAccess.addresses",
      says: "eip-allocations in externalAccess.brokerAnnotations",
    },
    {
      what: "requested addresses with annotations for AWS on the brokers",
      bad: external({
        addresses: { brokers: ["203.0.113.1", "203.0.113.2", "203.0.113.3"] },
        brokerAnnotations: [AWS_NLB, AWS_NLB, AWS_NLB],
      }),
      good: external({ brokerAnnotations: [AWS_NLB, AWS_NLB, AWS_NLB] }),
      at: "externalAccess.addresses",
      says: "aws-load-balancer-type",
    },
  ],
  "external-broker-annotations": [
    {
      what: "a broker without an entry",
      bad: external({ brokerAnnotations: [AWS_NLB, AWS_NLB] }),
      good: external({ brokerAnnotations: [AWS_NLB, AWS_NLB, {}] }),
      at: "externalAccess.brokerAnnotations",
      says: "2 for 3 brokers",
    },
  ],
  "external-node-port-local": [
    {
      what: "node ports with trafficPolicy Local, where each port responds on only one Kubernetes node",
      bad: external({ type: "nodePort", nodePorts: { first: 30_092 }, trafficPolicy: "Local", sourceRanges: [] }),
      good: external({ type: "nodePort", nodePorts: { first: 30_092 }, sourceRanges: [] }),
      at: "externalAccess.trafficPolicy",
      says: "checks each port",
    },
  ],
  "external-access-open": [
    {
      what: "unauthenticated external access from any address",
      bad: external({ sourceRanges: [] }),
      good: external({}),
      at: "externalAccess.sourceRanges",
      says: "the networks of the clients",
    },
  ],
};
