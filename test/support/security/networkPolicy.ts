/**
 * Evaluates NetworkPolicies as the API reference of networking.k8s.io/v1 defines them. A pod that no policy selects
 * accepts all connections. For any other pod, some policy must allow the incoming connection, and the same applies to
 * outgoing connections. Features that the platform does not use (named ports) throw, so that they are not misread.
 */
import { BlockList, isIP } from "node:net";

export type PolicyLabels = Readonly<Record<string, string>>;

export interface PolicySelector {
  readonly matchLabels?: PolicyLabels;
  readonly matchExpressions?: readonly {
    readonly key: string;
    readonly operator: "In" | "NotIn" | "Exists" | "DoesNotExist";
    readonly values?: readonly string[];
  }[];
}
export interface PolicyPeer {
  readonly podSelector?: PolicySelector;
  readonly namespaceSelector?: PolicySelector;
  readonly ipBlock?: { readonly cidr: string; readonly except?: readonly string[] };
}
interface Port {
  readonly protocol?: string;
  readonly port?: number | string;
  readonly endPort?: number;
}
export interface PolicyManifest {
  readonly metadata: { readonly namespace: string; readonly name: string };
  readonly spec: {
    readonly podSelector: PolicySelector;
    readonly policyTypes?: readonly ("Ingress" | "Egress")[];
    readonly ingress?: readonly { readonly from?: readonly PolicyPeer[]; readonly ports?: readonly Port[] }[];
    readonly egress?: readonly { readonly to?: readonly PolicyPeer[]; readonly ports?: readonly Port[] }[];
  };
}

export interface PolicyPod {
  readonly namespace: string;
  readonly namespaceLabels: PolicyLabels;
  readonly labels: PolicyLabels;
  readonly ip: string;
}
/** A pod, or a host that is not a pod. */
export type ConnectionEndpoint = PolicyPod | { readonly ip: string };
type Direction = "Ingress" | "Egress";

const isPod = (endpoint: ConnectionEndpoint): endpoint is PolicyPod => "namespace" in endpoint;

/** Returns whether the policies at both ends allow a TCP connection. */
export function isConnectionAllowed(
  policies: readonly PolicyManifest[],
  from: ConnectionEndpoint,
  to: ConnectionEndpoint,
  port: number,
): boolean {
  return letsThrough(policies, "Egress", from, to, port) && letsThrough(policies, "Ingress", to, from, port);
}

function letsThrough(
  policies: readonly PolicyManifest[],
  direction: Direction,
  subject: ConnectionEndpoint,
  other: ConnectionEndpoint,
  port: number,
): boolean {
  if (!isPod(subject)) return true;
  const governing = policies.filter(
    (policy) =>
      policy.metadata.namespace === subject.namespace &&
      typesOf(policy).includes(direction) &&
      matchesSelector(policy.spec.podSelector, subject.labels),
  );
  if (governing.length === 0) return true;
  return governing.some(({ metadata, spec }) => {
    const rules =
      direction === "Ingress"
        ? (spec.ingress ?? []).map(({ from: peers, ports }) => ({ peers, ports }))
        : (spec.egress ?? []).map(({ to: peers, ports }) => ({ peers, ports }));
    return rules.some(
      ({ peers = [], ports = [] }) =>
        (ports.length === 0 || ports.some((one) => covers(one, port))) &&
        (peers.length === 0 || peers.some((peer) => isPeer(peer, other, metadata.namespace))),
    );
  });
}

function typesOf({ spec }: PolicyManifest): readonly Direction[] {
  return spec.policyTypes ?? (spec.egress ? ["Ingress", "Egress"] : ["Ingress"]);
}

function covers({ protocol = "TCP", port, endPort }: Port, asked: number): boolean {
  if (typeof port === "string") throw new Error(`found the named port ${port}, expected a number`);
  if (protocol !== "TCP") return false;
  return port === undefined || (asked >= port && asked <= (endPort ?? port));
}

function isPeer(
  { ipBlock, podSelector, namespaceSelector }: PolicyPeer,
  other: ConnectionEndpoint,
  namespace: string,
): boolean {
  if (ipBlock) return within(ipBlock.cidr, other.ip) && !(ipBlock.except ?? []).some((cidr) => within(cidr, other.ip));
  if (!isPod(other) || !(podSelector ?? namespaceSelector)) return false;
  const there = namespaceSelector
    ? matchesSelector(namespaceSelector, other.namespaceLabels)
    : other.namespace === namespace;
  return there && matchesSelector(podSelector ?? {}, other.labels);
}

export function matchesSelector(
  { matchLabels = {}, matchExpressions = [] }: PolicySelector,
  labels: PolicyLabels,
): boolean {
  return (
    Object.entries(matchLabels).every(([key, value]) => labels[key] === value) &&
    matchExpressions.every(({ key, operator, values = [] }) => {
      const value = labels[key];
      if (operator === "Exists") return value !== undefined;
      if (operator === "DoesNotExist") return value === undefined;
      const listed = value !== undefined && values.includes(value);
      return operator === "In" ? listed : !listed;
    })
  );
}

function within(cidr: string, ip: string): boolean {
  const [net = "", prefix = ""] = cidr.split("/");
  const family = (address: string) => (isIP(address) === 6 ? "ipv6" : "ipv4");
  const block = new BlockList();
  block.addSubnet(net, Number(prefix), family(net));
  return block.check(ip, family(ip));
}
