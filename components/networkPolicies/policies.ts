/**
 * Builds NetworkPolicies, as plain data, from the table of flows. They restrict only ingress. Egress stays open,
 * because the addresses of DNS servers, the API server, remote clusters and object stores are unknown, and ingress
 * rules already protect the platform's pods. Probes need no rule, because Kubernetes always lets a node reach its pods,
 * and the preStop hook stays inside its pod.
 */

import type { AdditionalListenerSettings, AdditionalListenersSection } from "../../kafka/additionalListeners.ts";
import type { ListenerPorts } from "../../kafka/listeners.ts";
import { ROUTER_NAMESPACE_LABELS } from "../externalAccess/openshiftRoutes.ts";
import type { ComponentPods } from "../shared/componentContext.ts";
import {
  appSelector,
  IMAGE_CHECK_APP,
  type Labels,
  POLICY_PROBE_LABEL,
  platformPodSelector,
} from "../shared/labels.ts";
import type { PortsSettingsView } from "../shared/ports.ts";
import { accessPolicyName, activeNetworkFlows, componentNetworkFlows, platformAppLabels } from "./activeFlows.ts";
import { PLATFORM_ACCESS_POLICY } from "./flows.ts";

interface Selector {
  /** If unset, the selector matches everything. */
  readonly matchLabels?: Labels;
  readonly matchExpressions?: { readonly key: string; readonly operator: "DoesNotExist" }[];
}
/** An allowed source. A `podSelector` without a `namespaceSelector` refers to the policy's namespace. */
export interface NetworkPolicyPeer {
  readonly podSelector?: Selector;
  readonly namespaceSelector?: Selector;
  readonly ipBlock?: { readonly cidr: string };
}
export interface IngressRule {
  /** If unset, any source may connect. */
  readonly from?: NetworkPolicyPeer[];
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

/** The subset of {@link Settings} that determines the policies. */
export interface NetworkPoliciesInput extends PortsSettingsView {
  readonly namespace: {
    readonly name: string;
    /** False if the platform uses an existing namespace. */
    readonly create: boolean;
  };
  readonly clients: {
    readonly namespaces: Readonly<Record<string, ClientNamespaceLabels>>;
  };
  readonly monitoring: PortsSettingsView["monitoring"] & {
    /** The namespace of Prometheus, or null if there is none, and the labels of its pods. */
    readonly prometheus: { readonly namespace: string | null; readonly labels: Labels };
  };
  /** The pods of the other components, if any. */
  readonly parts?: readonly ComponentPods[];
  readonly listeners: ListenerPorts & AdditionalListenersSection<AdditionalListenerSettings & ListenerSources>;
  readonly externalAccess: PortsSettingsView["externalAccess"] & {
    readonly sourceRanges: readonly string[];
    readonly trafficPolicy: "Cluster" | "Local";
    readonly gateway?: { readonly podNamespace?: string | undefined } | null;
  };
}
/** The settings of `externalAccess` or of an additional listener that say who may connect. */
interface ListenerSources {
  readonly type: string;
  readonly namespaces?: readonly string[] | undefined;
  readonly sourceRanges?: readonly string[] | undefined;
  readonly trafficPolicy?: "Cluster" | "Local" | undefined;
  readonly gateway?: NetworkPoliciesInput["externalAccess"]["gateway"];
}
interface ClientNamespaceLabels {
  readonly create?: boolean | undefined;
  readonly labels?: Labels | undefined;
}

export const DEFAULT_DENY_POLICY = "default-deny-ingress";

/**
 * Groups the policies into stages that are safe to apply in order to a running cluster. As soon as one policy selects a
 * pod, all other traffic to it is denied. So the traffic between Kafka nodes is allowed first, and the default deny
 * comes last.
 */
export function networkPolicyStages(input: NetworkPoliciesInput): NetworkPolicy[][] {
  const round = ({ name }: NetworkPolicy) =>
    name === PLATFORM_ACCESS_POLICY ? 0 : name === DEFAULT_DENY_POLICY ? 2 : 1;
  const policies = buildNetworkPolicies(input);
  return [0, 1, 2].map((number) => policies.filter((policy) => round(policy) === number));
}

/** Returns whether applications may run in the platform's namespace. */
export function sharesNamespaceWithClients({
  namespace,
  clients,
}: Pick<NetworkPoliciesInput, "namespace" | "clients">): boolean {
  return !namespace.create || Object.hasOwn(clients.namespaces, namespace.name);
}

/**
 * Returns the policies of a stack. In a dedicated namespace, a default policy denies all other ingress. That would cut
 * off the applications in a shared namespace, so there each platform app without allowed connections gets a deny
 * policy, because Kubernetes leaves unselected pods open.
 */
export function buildNetworkPolicies(input: NetworkPoliciesInput): NetworkPolicy[] {
  const policies = new Map<string, { to: string; ingress: IngressRule[] }>();
  for (const { from, to, ports, policy, listener, exceptPolicyProbe } of [
    ...activeNetworkFlows(input),
    ...componentNetworkFlows(input.parts ?? [], input),
  ]) {
    const ingress: IngressRule[] = policies.get(policy)?.ingress ?? [];
    const listed = ports.map((port) => ({ protocol: "TCP" as const, port }));
    const additional = listener === undefined ? undefined : input.listeners.additional?.[listener];
    const peers = from.map((source) => sourcePeers(source, input, additional));
    const anyone = peers.includes("anyone");
    const named = peers.flatMap((peerList) => (peerList === "anyone" ? [] : peerList));
    // Kubernetes treats an empty list as allowing all sources.
    if (!anyone && named.length === 0) continue;
    ingress.push({
      ...(anyone ? {} : { from: exceptPolicyProbe ? named.map(withoutPolicyProbe) : named }),
      ports: listed,
    });
    policies.set(policy, { to, ingress });
  }
  const policy = (name: string, podSelector: Selector, ingress?: IngressRule[]): NetworkPolicy => ({
    name,
    spec: { podSelector, policyTypes: ["Ingress"], ...(ingress ? { ingress } : {}) },
  });
  const to = (app: string): Selector => ({ matchLabels: podLabels(app, input) });
  const allowing = [...policies].map(([name, entry]) => policy(name, to(entry.to), entry.ingress));
  if (!sharesNamespaceWithClients(input)) return [...allowing, policy(DEFAULT_DENY_POLICY, {})];
  const open = new Set([...policies.values()].map((entry) => entry.to));
  const closed = [...platformAppLabels(input.parts ?? [], input), IMAGE_CHECK_APP].filter((app) => !open.has(app));
  return [...allowing, ...closed.map((app) => policy(accessPolicyName(app), to(app)))];
}

const withoutPolicyProbe = (peer: NetworkPolicyPeer): NetworkPolicyPeer => ({
  ...peer,
  podSelector: { ...peer.podSelector, matchExpressions: [{ key: POLICY_PROBE_LABEL, operator: "DoesNotExist" }] },
});

/** In a dedicated namespace the `app` label is sufficient, because no other pods run there. */
function podLabels(app: string, input: NetworkPoliciesInput): Labels {
  return sharesNamespaceWithClients(input) ? platformPodSelector(appSelector(app)) : appSelector(app);
}

/** @param additional the additional listener that the source connects to, if any */
function sourcePeers(
  source: string,
  input: NetworkPoliciesInput,
  additional: ListenerSources | undefined,
): NetworkPolicyPeer[] | "anyone" {
  if (source === "clients") return additional?.namespaces?.map(selectNamespace) ?? clientPeers(input);
  if (source === "outside") return externalPeers(additional ?? input.externalAccess);
  if (source === "prometheus") {
    const { namespace, labels } = input.monitoring.prometheus;
    return namespace === null ? [] : [{ ...selectNamespace(namespace), podSelector: { matchLabels: labels } }];
  }
  return [{ podSelector: { matchLabels: podLabels(source, input) } }];
}

function externalPeers({
  type,
  gateway,
  sourceRanges = [],
  trafficPolicy,
}: ListenerSources): NetworkPolicyPeer[] | "anyone" {
  if (type === "route") return ROUTER_NAMESPACE_LABELS.map((matchLabels) => ({ namespaceSelector: { matchLabels } }));
  // Only the stack file can say where the gateway's pods are, because they may run in another namespace or on the host
  // network.
  const gatewayPeers = gateway?.podNamespace === undefined ? [] : [selectNamespace(gateway.podNamespace)];
  if (type === "gateway") return gatewayPeers.length > 0 ? gatewayPeers : "anyone";
  // With `Cluster`, traffic arrives from a node's address, so only the load balancers can enforce the ranges.
  if (trafficPolicy !== "Local" || sourceRanges.length === 0) return "anyone";
  return [...sourceRanges.map((cidr) => ({ ipBlock: { cidr } })), ...gatewayPeers];
}

/**
 * Returns the client namespaces as peers. A namespace that the program creates with a `name` label is selected by that
 * label, as in the clients' own policies. Kubernetes does not set that label, so other namespaces are selected by the
 * label that the API server maintains.
 */
function clientPeers(input: NetworkPoliciesInput): NetworkPolicyPeer[] {
  const platformNamespace = input.namespace.name;
  const others = Object.entries(input.clients.namespaces)
    .filter(([name]) => name !== platformNamespace)
    .map(([name, client]) =>
      client.create === true && client.labels?.["name"] === name
        ? { namespaceSelector: { matchLabels: { name } } }
        : selectNamespace(name),
    );
  return sharesNamespaceWithClients(input) ? [{ podSelector: {} }, ...others] : others;
}

function selectNamespace(name: string): { namespaceSelector: Selector } {
  return { namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": name } } };
}
