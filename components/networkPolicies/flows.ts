/**
 * The table of allowed connections to the Kafka nodes, ZooKeeper and Jobs. The network policies and their documentation
 * are generated from it, with the ports from activeFlows.ts. Other components declare their connections in
 * `pods` of their index.ts.
 */

import type { AdditionalListenerSettings } from "../../kafka/additionalListeners.ts";
import type { AppLabel } from "../shared/labels.ts";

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

export const LISTENER_NAME_PLACEHOLDER = "<name>";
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
