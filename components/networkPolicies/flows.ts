/**
 * Who may open a connection to which of the platform's pods, from which the network policies and their page of documentation follow: a
 * table for nodes and Jobs, whose ports are in {@link openPorts}. The components beside them say it in their part.ts.
 */

import { phaseFacts } from "../../kafka/coordination.ts";
import { type ListenerPurpose, nodeListeners } from "../../kafka/listeners.ts";
import { NODE_METRICS } from "../../kafka/metrics.ts";
import { certificatePorts, listenerSets } from "../../kafka/security/modes.ts";
import { brokerRole } from "../brokers/config/serverProperties.ts";
import { SIDECAR } from "../brokers/sidecarContract.ts";
import type { App } from "../shared/labels.ts";
import type { PartPods } from "../shared/part.ts";
import type { PortsInput } from "../shared/ports.ts";
import { ENSEMBLE_TLS, ensembleTls } from "../zookeeper/ensembleTls.ts";
import { ensemblePorts } from "../zookeeper/zookeeper.ts";

/** What a flow starts from: pods of the platform, of applications, of Prometheus, or anything outside the cluster. */
export type Source = App | "kafka-exporter" | "clients" | "prometheus" | "outside";

/** A port of the pods that a flow leads to. */
export type FlowPort =
  | "client"
  | "secure"
  | "replication"
  | "controller"
  | "external"
  | "sidecar"
  | "peer"
  | "election"
  | "metrics";

export interface Flow {
  readonly from: readonly Source[];
  readonly to: App;
  readonly ports: readonly FlowPort[];
  /** Name of the NetworkPolicy that lets it in; one policy has one target. */
  readonly policy: string;
  /** Holds only while there is a ZooKeeper ensemble, or one that keeps something for whoever speaks plain text. */
  readonly withZooKeeper?: true | "plain";
  /** Holds only while dedicated controllers join a quorum of brokers. */
  readonly whileJoining?: true;
  /** Holds only with monitoring, where the external listener has a certificate of its own. */
  readonly withOutsideCertificate?: true;
  /** What would no longer work without it. */
  readonly why: string;
}

/** What nodes need of each other, and the platform's other pods of the brokers. */
export const PLATFORM_ACCESS = "kafka-platform-access";

/**
 * A row counts as far as its pods and ports exist: combined nodes have a controller port, brokers beside controllers have
 * none. What is not here is refused: that is every connection to a pod of an agent's Job.
 */
export const FLOWS: readonly Flow[] = [
  {
    from: ["clients"],
    to: "kafka",
    ports: ["client"],
    policy: "kafka-client-access",
    why: "Applications write and read.",
  },
  {
    from: ["outside"],
    to: "kafka",
    ports: ["external"],
    policy: "kafka-external-access",
    why: "Clients outside the cluster write and read, by load balancers or ports of the nodes.",
  },
  {
    from: ["kafka-exporter"],
    to: "kafka",
    ports: ["external"],
    policy: PLATFORM_ACCESS,
    withOutsideCertificate: true,
    why: "The exporter reads the expiry of the certificate that `externalAccess.certificate` brings.",
  },
  {
    from: ["kafka"],
    to: "kafka",
    ports: ["replication", "controller", "sidecar"],
    policy: PLATFORM_ACCESS,
    why: "Brokers replicate, combined nodes vote, and sidecars agree on who may stop.",
  },
  {
    from: ["kafka"],
    to: "kafka",
    ports: ["client"],
    policy: PLATFORM_ACCESS,
    // Its bootstrap is localhost; from there on it dials the address that each broker advertises.
    why: "Kafka's own tools, run in one broker's pod, are sent on to the others.",
  },
  {
    from: ["kafka-controller"],
    to: "kafka",
    ports: ["replication"],
    policy: PLATFORM_ACCESS,
    withZooKeeper: true,
    why: "Controllers send requests to brokers that are still on ZooKeeper, on the way to KRaft.",
  },
  {
    from: ["kafka-agent"],
    to: "kafka",
    ports: ["client"],
    policy: PLATFORM_ACCESS,
    why: "Jobs reconcile topics, move replicas, detect drift and verify the cluster.",
  },
  {
    from: ["kafka", "kafka-controller"],
    to: "kafka-controller",
    ports: ["controller"],
    policy: "kafka-controller-access",
    why: "Brokers follow the metadata, and controllers vote.",
  },
  {
    from: ["kafka-controller"],
    to: "kafka-controller",
    ports: ["sidecar"],
    policy: "kafka-controller-access",
    why: "Sidecars of controllers agree on who may stop.",
  },
  {
    from: ["kafka-controller"],
    to: "kafka",
    ports: ["controller", "sidecar"],
    policy: PLATFORM_ACCESS,
    whileJoining: true,
    why: "New controllers copy the metadata log from brokers that vote, and agree with them on who may stop.",
  },
  {
    from: ["kafka"],
    to: "kafka-controller",
    ports: ["sidecar"],
    policy: "kafka-controller-access",
    whileJoining: true,
    why: "Sidecars of brokers that vote agree with new controllers on who may stop.",
  },
  {
    from: ["kafka", "kafka-controller", "kafka-agent"],
    to: "zookeeper",
    ports: ["client"],
    policy: "zookeeper-access",
    withZooKeeper: "plain",
    why: "Brokers keep metadata there; on the way to KRaft controllers and the Jobs between two phases read and write it.",
  },
  {
    from: ["kafka", "kafka-controller", "kafka-agent"],
    to: "zookeeper",
    ports: ["secure"],
    policy: "zookeeper-access",
    why: "Brokers keep metadata there, over mutual TLS.",
  },
  {
    from: ["zookeeper"],
    to: "zookeeper",
    ports: ["client", "peer", "election"],
    policy: "zookeeper-access",
    why: "Members replicate and elect a leader; new ones ask who leads, and one that is to stop who else serves.",
  },
  {
    from: ["kafka-agent"],
    to: "zookeeper",
    ports: ["client"],
    policy: "zookeeper-access",
    why: "The Job before a rolling restart asks each member whether it serves, which is answered without a session.",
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

export type { PortsInput };

const APPS: readonly App[] = ["kafka", "kafka-controller", "kafka-agent", "zookeeper"];

/** Whether pods of an app are part of a stack; ones that are stopped count, as they were running a step before. */
function exists(app: App, { coordination, controllers }: PortsInput): boolean {
  const facts = phaseFacts(coordination);
  if (app === "zookeeper") return facts.ensemble;
  return app !== "kafka-controller" || (controllers.mode === "dedicated" && facts.controllers !== "none");
}

const PORT_OF: Readonly<Record<ListenerPurpose, FlowPort>> = {
  CLIENT: "client",
  REPLICATION: "replication",
  CONTROLLER: "controller",
  EXTERNAL: "external",
  MIRROR: "external",
};

/** The ports that pods of an app listen on: two of a kind where listeners of another mode are open beside those in use. */
export function openPorts(app: App, input: PortsInput): Partial<Record<FlowPort, readonly number[]>> {
  if (app === "kafka-agent") return {};
  if (app === "zookeeper") {
    return Object.fromEntries(Object.entries(ensemblePorts(ensembleTls(input))).map(([name, port]) => [name, [port]]));
  }
  const role = app === "kafka" ? brokerRole(input) : "controller";
  const open: Partial<Record<FlowPort, number[]>> = {
    sidecar: [SIDECAR.port],
    ...(input.monitoring.enabled ? { metrics: [NODE_METRICS.port] } : {}),
  };
  for (const { purpose, port } of nodeListeners(role, listenerSets(input))) (open[PORT_OF[purpose]] ??= []).push(port);
  return open;
}

export interface ActiveFlow {
  /** Sources, or pods of a part by their label `app`. */
  readonly from: readonly string[];
  readonly to: string;
  readonly ports: readonly number[];
  readonly policy: string;
}

const isApp = (source: Source): source is App => APPS.some((app) => app === source);

/** The rows that count in a stack, with their sources and ports as far as these exist. */
export function activeFlows(input: PortsInput): ActiveFlow[] {
  const { ensemble } = phaseFacts(input.coordination);
  const plain = ensemble && !ENSEMBLE_TLS[ensembleTls(input)].enforced;
  const probed = input.monitoring.enabled && certificatePorts(input)?.["external"] !== undefined;
  const holds = ({ withZooKeeper, whileJoining, withOutsideCertificate }: Flow) =>
    (withOutsideCertificate === undefined || probed) &&
    (withZooKeeper === undefined || (withZooKeeper === "plain" ? plain : ensemble)) &&
    (whileJoining === undefined || input.controllers.joining === true);
  return FLOWS.filter((flow) => exists(flow.to, input) && holds(flow))
    .map(({ from, to, ports, policy }) => {
      const open = openPorts(to, input);
      return {
        from: from.filter((source) => !isApp(source) || exists(source, input)),
        to,
        ports: ports.flatMap((port) => open[port] ?? []),
        policy,
      };
    })
    .filter(({ from, ports }) => from.length > 0 && ports.length > 0);
}

/** All pods of a stack, by their label `app`. */
export const appsOf = (parts: readonly PartPods[], input: PortsInput): string[] => [
  ...APPS.filter((app) => exists(app, input)),
  ...parts.map(({ app }) => app),
];

/** Name of the policy for pods that have one of their own. */
export const accessTo = (app: string): string => `${app}-access`;

/** The flows of the parts that a stack has: each says who may connect to its ports. */
export function partFlows(parts: readonly PartPods[], input: PortsInput): ActiveFlow[] {
  const clients = parts.filter(({ usesBrokers = true }) => usesBrokers).map(({ app }) => app);
  const toBrokers = {
    from: clients,
    to: "kafka",
    ports: openPorts("kafka", input).client ?? [],
    policy: PLATFORM_ACCESS,
  };
  const toParts = parts.flatMap(({ app, ports }) =>
    ports.map(({ port, from }): ActiveFlow => ({ from, to: app, ports: [port], policy: accessTo(app) })),
  );
  return [...(clients.length > 0 ? [toBrokers] : []), ...toParts];
}
