/**
 * Kubernetes NetworkPolicies from the table of flows, as plain data. They govern what comes in. What goes out stays open:
 * name servers, the API server, remote clusters and object stores have no address that the program knows, and a pod that
 * may connect anywhere still gets into a platform pod by the table alone. Kubernetes always lets the node of a pod reach
 * it, so probes need no row, nor does a Kafka node's hook before a stop, which asks inside its pod.
 */

import { IMAGE_CHECK, type Labels, ownPods, selector } from "../shared/labels.ts";
import type { PartPods } from "../shared/part.ts";
import { accessTo, activeFlows, appsOf, PLATFORM_ACCESS, type PortsInput, partFlows } from "./flows.ts";

interface Selector {
  /** None selects everything. */
  readonly matchLabels?: Labels;
}
/** A NetworkPolicyPeer; a podSelector alone means the policy's own namespace. */
export interface Peer {
  readonly podSelector?: Selector;
  readonly namespaceSelector?: Selector;
  readonly ipBlock?: { readonly cidr: string };
}
export interface IngressRule {
  /** Left out where anybody may. */
  readonly from?: Peer[];
  readonly ports: { readonly protocol: "TCP"; readonly port: number }[];
}
export interface NetworkPolicy {
  readonly name: string;
  readonly spec: {
    readonly podSelector: Selector;
    readonly policyTypes: "Ingress"[];
    readonly ingress?: IngressRule[];
  };
}

/** What the policies follow from; {@link Settings} fits. */
export interface PoliciesInput extends PortsInput {
  readonly namespace: {
    readonly name: string;
    /** False where the namespace is not the platform's own. */
    readonly create: boolean;
  };
  readonly clients: {
    readonly namespaces: Readonly<Record<string, ClientNamespaceLabels>>;
  };
  readonly monitoring: PortsInput["monitoring"] & {
    /** Where Prometheus runs, null for nowhere, and the labels of its pods. */
    readonly prometheus: { readonly namespace: string | null; readonly labels: Labels };
  };
  /** Pods beside the brokers. Default none. */
  readonly parts?: readonly PartPods[];
  readonly externalAccess: PortsInput["externalAccess"] & {
    readonly sourceRanges: readonly string[];
    readonly trafficPolicy: "Cluster" | "Local";
    readonly gateway?: { readonly podNamespace?: string | undefined } | null;
  };
}
interface ClientNamespaceLabels {
  readonly create?: boolean | undefined;
  readonly labels?: Labels | undefined;
}

export const DEFAULT_DENY = "default-deny-ingress";

/**
 * The policies of a stack in the order in which a running cluster can take them, a round after the other. With the first one that
 * selects a pod it refuses whatever none lets in: so what nodes need of each other comes first, and what refuses the rest last.
 */
export function policyRounds(input: PoliciesInput): NetworkPolicy[][] {
  const round = ({ name }: NetworkPolicy) => (name === PLATFORM_ACCESS ? 0 : name === DEFAULT_DENY ? 2 : 1);
  const policies = networkPolicies(input);
  return [0, 1, 2].map((number) => policies.filter((policy) => round(policy) === number));
}

/** Whether applications run beside the platform in its namespace. */
export function sharesNamespace({ namespace, clients }: Pick<PoliciesInput, "namespace" | "clients">): boolean {
  return !namespace.create || Object.hasOwn(clients.namespaces, namespace.name);
}

/**
 * The policies of a stack, by name. In a namespace of the platform's own everything else that comes in is refused as well. In a shared one
 * that would cut off the applications there: pods of the platform that nobody may connect to have a policy each, as Kubernetes opens
 * every port of a pod that no policy selects.
 */
export function networkPolicies(input: PoliciesInput): NetworkPolicy[] {
  const policies = new Map<string, { to: string; ingress: IngressRule[] }>();
  for (const { from, to, ports, policy } of [...activeFlows(input), ...partFlows(input.parts ?? [], input)]) {
    const ingress: IngressRule[] = policies.get(policy)?.ingress ?? [];
    const listed = ports.map((port) => ({ protocol: "TCP" as const, port }));
    const peers = from.map((source) => peersOf(source, input));
    const anyone = peers.includes("anyone");
    const named = peers.flatMap((some) => (some === "anyone" ? [] : some));
    // Kubernetes reads an empty list as one that lets everybody in.
    if (!anyone && named.length === 0) continue;
    ingress.push({ ...(anyone ? {} : { from: named }), ports: listed });
    policies.set(policy, { to, ingress });
  }
  const policy = (name: string, podSelector: Selector, ingress?: IngressRule[]): NetworkPolicy => ({
    name,
    spec: { podSelector, policyTypes: ["Ingress"], ...(ingress ? { ingress } : {}) },
  });
  const to = (app: string): Selector => ({ matchLabels: podsOf(app, input) });
  const allowing = [...policies].map(([name, one]) => policy(name, to(one.to), one.ingress));
  if (!sharesNamespace(input)) return [...allowing, policy(DEFAULT_DENY, {})];
  const open = new Set([...policies.values()].map((one) => one.to));
  const closed = [...appsOf(input.parts ?? [], input), IMAGE_CHECK].filter((app) => !open.has(app));
  return [...allowing, ...closed.map((app) => policy(accessTo(app), to(app)))];
}

/** In a namespace of the platform's own `app` says enough: nobody else's pods are let in there. */
function podsOf(app: string, input: PoliciesInput): Labels {
  return sharesNamespace(input) ? ownPods(selector(app)) : selector(app);
}

function peersOf(source: string, input: PoliciesInput): Peer[] | "anyone" {
  if (source === "clients") return clientPeers(input);
  if (source === "prometheus") {
    const { namespace, labels } = input.monitoring.prometheus;
    return namespace === null ? [] : [{ ...namespaceNamed(namespace), podSelector: { matchLabels: labels } }];
  }
  if (source !== "outside") return [{ podSelector: { matchLabels: podsOf(source, input) } }];
  const { type, gateway, sourceRanges, trafficPolicy } = input.externalAccess;
  // Its pods need not run in the Gateway's namespace, and some run on the nodes' network: only the stack file can say where they are.
  const ofGateway = gateway?.podNamespace === undefined ? [] : [namespaceNamed(gateway.podNamespace)];
  if (type === "gateway") return ofGateway.length > 0 ? ofGateway : "anyone";
  // Under `Cluster` what arrives has the address of a node: only the load balancers can tell the ranges apart.
  if (trafficPolicy === "Cluster" || sourceRanges.length === 0) return "anyone";
  return [...sourceRanges.map((cidr) => ({ ipBlock: { cidr } })), ...ofGateway];
}

/**
 * Where the program makes a namespace with the label `name`, that label is selected, as clients' own policies know it. No
 * Kubernetes sets it by itself, so one that exists already is selected by the label that the API server sets and keeps.
 */
function clientPeers(input: PoliciesInput): Peer[] {
  const own = input.namespace.name;
  const others = Object.entries(input.clients.namespaces)
    .filter(([name]) => name !== own)
    .map(([name, client]) =>
      client.create === true && client.labels?.["name"] === name
        ? { namespaceSelector: { matchLabels: { name } } }
        : namespaceNamed(name),
    );
  return sharesNamespace(input) ? [{ podSelector: {} }, ...others] : others;
}

function namespaceNamed(name: string): { namespaceSelector: Selector } {
  return { namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": name } } };
}
