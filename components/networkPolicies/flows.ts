/**
 * The table of allowed connections to the Kafka nodes, ZooKeeper and Jobs. The network policies and their documentation
 * are generated from it, with the ports from {@link listeningPorts}. Other components declare their connections in
 * `pods` of their index.ts.
 */

import { type AdditionalListenerSettings, listAdditionalListeners } from "../../kafka/additionalListeners.ts";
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

/** The origin of a connection: platform pods, applications, Prometheus, or anything outside the Kubernetes cluster. */
export type NetworkFlowSource = AppLabel | "kafka-exporter" | "clients" | "prometheus" | "outside";

/** A named port on the destination pods. */
export type NetworkFlowPort =
  | "client"
  | "secure"
  | "replication"
  | "controller"
  | "external"
  | "additional"
  | "sidecar"
  | "peer"
  | "election"
  | "metrics";

export interface NetworkFlow {
  readonly from: readonly NetworkFlowSource[];
  readonly to: AppLabel;
  readonly ports: readonly NetworkFlowPort[];
  /** The name of the NetworkPolicy that allows the flow. Each policy has a single destination. */
  readonly policy: string;
  /**
   * Limits the flow to stacks with a ZooKeeper ensemble or, with `plain`, an ensemble that accepts plaintext sessions.
   */
  readonly withZooKeeper?: true | "plain";
  /** Limits the flow to the time when dedicated controllers are joining a quorum of combined nodes. */
  readonly whileJoining?: true;
  /** Limits the flow to stacks with monitoring, and to listeners with a dedicated certificate. */
  readonly withOutsideCertificate?: true;
  /** Limits the flow to stacks in which a listener takes its certificate from an existing Secret. */
  readonly withListenerSecret?: true;
  /** Excludes the Jobs that test the policies, which rely on this port being closed to them. */
  readonly exceptPolicyProbe?: true;
  /**
   * Repeats the flow for each additional listener of these types, with only that listener's port. `<name>` in the
   * policy stands for the listener's name.
   */
  readonly perListener?: readonly AdditionalListenerSettings["type"][];
  /** The reason why the flow is needed. */
  readonly why: string;
}

/** The policy that lets the Kafka nodes and the platform's other pods connect to the brokers. */
export const PLATFORM_ACCESS_POLICY = "kafka-platform-access";

const LISTENER_NAME_PLACEHOLDER = "<name>";
/** A policy admits its sources to all ports of a rule, so listeners with different sources cannot share one. */
const LISTENER_ACCESS_POLICY = `kafka-listener-${LISTENER_NAME_PLACEHOLDER}-access`;

export const listenerPolicyName = (listener: string): string =>
  LISTENER_ACCESS_POLICY.replace(LISTENER_NAME_PLACEHOLDER, listener);

/**
 * The allowed connections. A row applies only to pods and ports that exist, so a controller port counts only on
 * combined nodes, not on plain brokers. Everything else is denied, including all connections to the pods of agent Jobs.
 */
export const NETWORK_FLOWS: readonly NetworkFlow[] = [
  {
    from: ["clients"],
    to: "kafka",
    ports: ["client"],
    policy: "kafka-client-access",
    why: "Applications write and read records.",
  },
  {
    from: ["outside"],
    to: "kafka",
    ports: ["external"],
    policy: "kafka-external-access",
    why: "External clients write and read records through load balancers, node ports, a gateway or Routes.",
  },
  {
    from: ["kafka-exporter"],
    to: "kafka",
    ports: ["external"],
    policy: PLATFORM_ACCESS_POLICY,
    withOutsideCertificate: true,
    why: "The exporter checks when the external listener's certificate expires, if the listener has `certificate`.",
  },
  {
    from: ["clients"],
    to: "kafka",
    ports: ["additional"],
    policy: LISTENER_ACCESS_POLICY,
    perListener: ["internal"],
    why: "Applications use an internal additional listener. If the listener sets `namespaces`, only those namespaces are admitted.",
  },
  {
    from: ["outside"],
    to: "kafka",
    ports: ["additional"],
    policy: LISTENER_ACCESS_POLICY,
    perListener: ["loadBalancer"],
    why: "External clients use an additional listener through its load balancers.",
  },
  {
    from: ["kafka-exporter"],
    to: "kafka",
    ports: ["additional"],
    policy: PLATFORM_ACCESS_POLICY,
    perListener: ["internal", "loadBalancer"],
    withOutsideCertificate: true,
    why: "The exporter checks when an additional listener's certificate expires, if the listener has `certificate`.",
  },
  {
    from: ["kafka-exporter", "kafka-agent"],
    to: "kafka",
    ports: ["sidecar"],
    policy: PLATFORM_ACCESS_POLICY,
    withListenerSecret: true,
    exceptPolicyProbe: true,
    why: "If a listener has `certificate.secret`, the exporter and Jobs can ask whether the Secret is usable. Jobs that test the policies cannot.",
  },
  {
    from: ["kafka"],
    to: "kafka",
    ports: ["replication", "controller", "sidecar"],
    policy: PLATFORM_ACCESS_POLICY,
    why: "Brokers replicate records, and their sidecars coordinate restarts. Brokers that are also controllers form the quorum.",
  },
  {
    from: ["kafka"],
    to: "kafka",
    ports: ["client"],
    policy: PLATFORM_ACCESS_POLICY,
    // A tool bootstraps from localhost and then connects to the address that each broker advertises.
    why: "Kafka's tools run in one broker's pod and connect to the other brokers.",
  },
  {
    from: ["kafka-controller"],
    to: "kafka",
    ports: ["replication"],
    policy: PLATFORM_ACCESS_POLICY,
    withZooKeeper: true,
    why: "Controllers send requests to brokers that are still on ZooKeeper, during the migration to KRaft.",
  },
  {
    from: ["kafka-agent"],
    to: "kafka",
    ports: ["client"],
    policy: PLATFORM_ACCESS_POLICY,
    why: "Jobs reconcile topics, move replicas, detect drift and verify the cluster.",
  },
  {
    from: ["kafka", "kafka-controller"],
    to: "kafka-controller",
    ports: ["controller"],
    policy: "kafka-controller-access",
    why: "Brokers fetch the metadata, and controllers form the quorum.",
  },
  {
    from: ["kafka-controller"],
    to: "kafka-controller",
    ports: ["sidecar"],
    policy: "kafka-controller-access",
    why: "The controllers' sidecars coordinate restarts.",
  },
  {
    from: ["kafka-controller"],
    to: "kafka",
    ports: ["controller", "sidecar"],
    policy: PLATFORM_ACCESS_POLICY,
    whileJoining: true,
    why: "New controllers copy the metadata log from the brokers that form the quorum, and coordinate restarts with them.",
  },
  {
    from: ["kafka"],
    to: "kafka-controller",
    ports: ["sidecar"],
    policy: "kafka-controller-access",
    whileJoining: true,
    why: "Brokers that form the quorum coordinate restarts with the new controllers.",
  },
  {
    from: ["kafka", "kafka-controller", "kafka-agent"],
    to: "zookeeper",
    ports: ["client"],
    policy: "zookeeper-access",
    withZooKeeper: "plain",
    why: "Brokers store metadata in ZooKeeper. During the migration to KRaft, controllers and the migration Jobs also use it.",
  },
  {
    from: ["kafka", "kafka-controller", "kafka-agent"],
    to: "zookeeper",
    ports: ["secure"],
    policy: "zookeeper-access",
    why: "Brokers store metadata in ZooKeeper, over mutual TLS.",
  },
  {
    from: ["zookeeper"],
    to: "zookeeper",
    ports: ["client", "peer", "election"],
    policy: "zookeeper-access",
    why: "ZooKeeper members replicate, elect a leader, and check each other's state before they join or stop.",
  },
  {
    from: ["kafka-agent"],
    to: "zookeeper",
    ports: ["client"],
    policy: "zookeeper-access",
    why: "The preflight Job asks each ZooKeeper member whether it is serving requests, which needs no login.",
  },
  {
    from: ["prometheus"],
    to: "zookeeper",
    ports: ["metrics"],
    policy: "zookeeper-access",
    why: "Prometheus reads metrics.",
  },
  {
    from: ["prometheus"],
    to: "kafka",
    ports: ["metrics"],
    policy: "kafka-metrics-access",
    why: "Prometheus reads metrics.",
  },
  {
    from: ["prometheus"],
    to: "kafka-controller",
    ports: ["metrics"],
    policy: "kafka-controller-access",
    why: "Prometheus reads metrics.",
  },
];

export type { PortsSettingsView };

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
