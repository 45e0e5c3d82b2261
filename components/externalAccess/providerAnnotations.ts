/** Facts about the annotations that load balancer providers and external-dns read. */

/**
 * What an annotation identifies. A `name` is chosen by the user, a `host` is a DNS name, and an `address` is an IP address
 * or the id of a resource that must already exist.
 */
export type IdentityKind = "name" | "host" | "address";

export const AWS_ANNOTATION_PREFIX = "service.beta.kubernetes.io/aws-load-balancer-";
const AZURE = "service.beta.kubernetes.io/azure-";
const DIGITALOCEAN = "service.beta.kubernetes.io/do-loadbalancer-";
const HETZNER = "load-balancer.hetzner.cloud/";

const KEYS_BY_KIND: Readonly<Record<IdentityKind, readonly string[]>> = {
  name: [
    `${AWS_ANNOTATION_PREFIX}name`,
    `${AZURE}dns-label-name`,
    `${AZURE}pip-name`,
    `${AZURE}pip-name-ipv6`,
    `${AZURE}pls-name`,
    `${DIGITALOCEAN}name`,
    `${HETZNER}name`,
  ],
  host: [
    "external-dns.kubernetes.io/hostname",
    "external-dns.kubernetes.io/internal-hostname",
    "external-dns.alpha.kubernetes.io/hostname",
    "external-dns.alpha.kubernetes.io/internal-hostname",
    `${DIGITALOCEAN}hostname`,
    `${HETZNER}hostname`,
  ],
  address: [
    `${AWS_ANNOTATION_PREFIX}eip-allocations`,
    `${AWS_ANNOTATION_PREFIX}private-ipv4-addresses`,
    `${AWS_ANNOTATION_PREFIX}ipv6-addresses`,
    `${AZURE}load-balancer-ipv4`,
    `${AZURE}load-balancer-ipv6`,
    `${AZURE}pls-ip-configuration-ip-address`,
    "networking.gke.io/load-balancer-ip-addresses",
    "metallb.io/loadBalancerIPs",
    "metallb.universe.tf/loadBalancerIPs",
    "lbipam.cilium.io/ips",
    "io.cilium/lb-ipam-ips",
    "kube-vip.io/loadbalancerIPs",
    "kubernetes.digitalocean.com/load-balancer-id",
    `${HETZNER}private-ipv4`,
  ],
};

const KIND_BY_KEY = new Map(
  (["name", "host", "address"] as const).flatMap((kind) => KEYS_BY_KIND[kind].map((key) => [key, kind] as const)),
);

/** Returns what the annotation identifies, or undefined if several Services can share its value. */
export const annotationIdentityKind = (key: string): IdentityKind | undefined => KIND_BY_KEY.get(key);

const LOAD_BALANCER_KEY =
  /^(?:service\.beta\.kubernetes\.io\/|networking\.gke\.io\/load-balancer-|cloud\.google\.com\/(?:l4-rbs|load-balancer-)|load-balancer\.hetzner\.cloud\/|loadbalancer\.openstack\.org\/|metallb\.|lbipam\.cilium\.io\/|io\.cilium\/lb-ipam-|kube-vip\.io\/)/;

/** Returns whether only a load balancer provider reads the annotation. */
export const isLoadBalancerAnnotation = (key: string): boolean => LOAD_BALANCER_KEY.test(key);

/** A list of attributes, of which the PROXY protocol is only one. */
export const AWS_TARGET_GROUP_ATTRIBUTES = `${AWS_ANNOTATION_PREFIX}target-group-attributes`;

/** The values that switch on the PROXY protocol, by annotation. */
const PROXY_PROTOCOL_VALUES = new Map([
  [`${AWS_ANNOTATION_PREFIX}proxy-protocol`, /^\*$/],
  [AWS_TARGET_GROUP_ATTRIBUTES, /proxy_protocol_v2\.enabled=true/],
  [`${AZURE}pls-proxy-protocol`, /^true$/i],
  [`${DIGITALOCEAN}enable-proxy-protocol`, /^true$/i],
  [`${HETZNER}uses-proxyprotocol`, /^true$/i],
  ["service.beta.kubernetes.io/linode-loadbalancer-default-proxy-protocol", /^v[12]$/i],
  ["service.beta.kubernetes.io/scw-loadbalancer-proxy-protocol-v1", /^(?:true|\*)$/i],
  ["service.beta.kubernetes.io/scw-loadbalancer-proxy-protocol-v2", /^(?:true|\*)$/i],
]);

export const enablesProxyProtocol = (key: string, value: string): boolean =>
  PROXY_PROTOCOL_VALUES.get(key)?.test(value) === true;
