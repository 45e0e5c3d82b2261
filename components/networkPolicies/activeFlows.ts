/** Selects the allowed connections that apply to a stack, and looks up their ports. */

import { listAdditionalListeners } from "../../kafka/additionalListeners.ts";
import { migrationPhaseLayout } from "../../kafka/coordination.ts";
import { type KafkaListener, nodeListeners } from "../../kafka/listeners.ts";
import { NODE_METRICS_CONFIG } from "../../kafka/metrics.ts";
import { hasListenerSecrets } from "../../kafka/security/listenerCertificates.ts";
import { buildListenerSets, clientTlsPorts } from "../../kafka/security/modes.ts";
import { brokerRole } from "../brokers/config/serverProperties.ts";
import { SIDECAR_CONTRACT } from "../brokers/sidecarContract.ts";
import type { ComponentPods } from "../shared/componentContext.ts";
import type { AppLabel } from "../shared/labels.ts";
import type { PortsSettingsView } from "../shared/ports.ts";
import { ZOOKEEPER_TLS_FLAGS, zookeeperTlsStage } from "../zookeeper/ensembleTls.ts";
import { enabledZooKeeperPorts } from "../zookeeper/zookeeper.ts";
import {
  LISTENER_NAME_PLACEHOLDER,
  NETWORK_FLOWS,
  type NetworkFlow,
  type NetworkFlowPort,
  type NetworkFlowSource,
  PLATFORM_ACCESS_POLICY,
} from "./flows.ts";

const APPS: readonly AppLabel[] = ["kafka", "kafka-controller", "kafka-agent", "zookeeper"];

/** Returns whether a stack has pods of this app. Stopped pods count, because they were running in the previous step. */
function appExists(app: AppLabel, { coordination, controllers }: PortsSettingsView): boolean {
  const facts = migrationPhaseLayout(coordination);
  if (app === "zookeeper") return facts.ensemble;
  return app !== "kafka-controller" || (controllers.mode === "dedicated" && facts.controllers !== "none");
}

const PORT_BY_LISTENER: Readonly<Record<KafkaListener["purpose"], NetworkFlowPort>> = {
  CLIENT: "client",
  REPLICATION: "replication",
  CONTROLLER: "controller",
  EXTERNAL: "external",
  MIRROR: "external",
  ADDITIONAL: "additional",
};

/**
 * Returns the ports that an app's pods listen on. A purpose has two ports while the listeners of two security modes are
 * open.
 */
export function listeningPorts(
  app: AppLabel,
  input: PortsSettingsView,
): Partial<Record<NetworkFlowPort, readonly number[]>> {
  if (app === "kafka-agent") return {};
  if (app === "zookeeper") {
    return Object.fromEntries(
      Object.entries(enabledZooKeeperPorts(zookeeperTlsStage(input))).map(([name, port]) => [name, [port]]),
    );
  }
  const role = app === "kafka" ? brokerRole(input) : "controller";
  const open: Partial<Record<NetworkFlowPort, number[]>> = {
    sidecar: [SIDECAR_CONTRACT.port],
    ...(input.monitoring.enabled ? { metrics: [NODE_METRICS_CONFIG.port] } : {}),
  };
  for (const { purpose, port } of nodeListeners(role, buildListenerSets(input)))
    (open[PORT_BY_LISTENER[purpose]] ??= []).push(port);
  return open;
}

export interface ActiveNetworkFlow {
  /** The sources, which are either a {@link NetworkFlowSource} or the `app` label of a component's pods. */
  readonly from: readonly string[];
  readonly to: string;
  readonly ports: readonly number[];
  readonly policy: string;
  /** The additional listener whose settings say who `clients` and `outside` are. */
  readonly listener?: string;
  readonly exceptPolicyProbe?: true;
}

const isApp = (source: NetworkFlowSource): source is AppLabel => APPS.some((app) => app === source);

/** Returns the flows that apply to a stack, limited to the sources and ports that exist. */
export function activeNetworkFlows(input: PortsSettingsView): ActiveNetworkFlow[] {
  const { ensemble } = migrationPhaseLayout(input.coordination);
  const plain = ensemble && !ZOOKEEPER_TLS_FLAGS[zookeeperTlsStage(input)].enforced;
  const probedPorts = input.monitoring.enabled ? Object.values(clientTlsPorts(input) ?? {}) : [];
  const applies = ({ withZooKeeper, whileJoining, withListenerSecret }: NetworkFlow) =>
    (withListenerSecret === undefined || hasListenerSecrets(input)) &&
    (withZooKeeper === undefined || (withZooKeeper === "plain" ? plain : ensemble)) &&
    (whileJoining === undefined || input.controllers.joining === true);
  return NETWORK_FLOWS.filter((flow) => appExists(flow.to, input) && applies(flow))
    .flatMap((flow) =>
      expandFlow(flow, input).filter(
        ({ ports }) => !flow.withOutsideCertificate || ports.some((port) => probedPorts.includes(port)),
      ),
    )
    .filter(({ from, ports }) => from.length > 0 && ports.length > 0);
}

function expandFlow(
  { from, to, ports, policy, perListener, exceptPolicyProbe }: NetworkFlow,
  input: PortsSettingsView,
): ActiveNetworkFlow[] {
  const exists = (source: NetworkFlowSource) =>
    source === "kafka-exporter" ? input.monitoring.enabled : !isApp(source) || appExists(source, input);
  const ends = { from: from.filter(exists), to, ...(exceptPolicyProbe && { exceptPolicyProbe }) };
  if (perListener === undefined) {
    const open = listeningPorts(to, input);
    return [{ ...ends, ports: ports.flatMap((port) => open[port] ?? []), policy }];
  }
  return listAdditionalListeners(input.listeners)
    .filter(({ type }) => perListener.includes(type))
    .map(({ name, port }) => ({
      ...ends,
      ports: [port],
      policy: policy.replace(LISTENER_NAME_PLACEHOLDER, name),
      listener: name,
    }));
}

/** Returns the `app` labels of all pods in a stack. */
export const platformAppLabels = (components: readonly ComponentPods[], input: PortsSettingsView): string[] => [
  ...APPS.filter((app) => appExists(app, input)),
  ...components.map(({ app }) => app),
];

/** Returns the name of an app's dedicated policy. */
export const accessPolicyName = (app: string): string => `${app}-access`;

/** Returns the flows of the enabled components, each of which declares who may connect to its ports. */
export function componentNetworkFlows(
  components: readonly ComponentPods[],
  input: PortsSettingsView,
): ActiveNetworkFlow[] {
  const clients = components.filter(({ usesBrokers = true }) => usesBrokers).map(({ app }) => app);
  const toBrokers = {
    from: clients,
    to: "kafka",
    ports: listeningPorts("kafka", input).client ?? [],
    policy: PLATFORM_ACCESS_POLICY,
  };
  const toComponents = components.flatMap(({ app, ports }) =>
    ports.map(({ port, from }): ActiveNetworkFlow => ({ from, to: app, ports: [port], policy: accessPolicyName(app) })),
  );
  return [...(clients.length > 0 ? [toBrokers] : []), ...toComponents];
}
