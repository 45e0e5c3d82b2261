/** What the set of pods of Kafka nodes is made of. */

import type * as pulumi from "@pulumi/pulumi";
import type { NodeCoordination } from "../../kafka/coordination.ts";
import type { Listener } from "../../kafka/listeners.ts";
import type { Properties } from "../../kafka/properties.ts";
import type { Voter } from "../../kafka/quorum.ts";
import type { KeySources } from "../../kafka/security/tokens.ts";
import type { Distribution } from "../../kafka/versions.ts";
import type { NodeCertificate } from "../certificates/objects.ts";
import type { NodeKind } from "../shared/availability.ts";
import type { Labels } from "../shared/labels.ts";
import type { ContainerResources, Scheduling } from "../shared/pod.ts";
import type { NodeStorage } from "../shared/statefulSets.ts";
import type { TieredPods } from "../tieredStorage/pods.ts";
import type { ZooKeeperAccess } from "../zookeeper/zookeeperStorage.ts";
import type { NodeMetrics } from "./metricsObjects.ts";
import type { SidecarRuntime } from "./sidecarObjects.ts";
import type { ZoneSource } from "./start/zone.ts";
import type { ZoneReader } from "./zone.ts";

export interface NodeSetArgs {
  /** Name of the StatefulSet; pods are `<name>-<ordinal>`. */
  readonly name: string;
  /** Name of its headless Service. */
  readonly headless: string;
  readonly replicas: number;
  /** node.id of the pod with ordinal 0. */
  readonly nodeIdBase: number;
  readonly kind: NodeKind;
  readonly labels: Labels;
  readonly selector: Labels;
  readonly distribution: Distribution;
  /** Kafka release, e.g. `4.3.1`. */
  readonly version: string;
  /** Level of `metadata.version`, e.g. `4.3-IV0`. */
  readonly metadataVersion: string;
  readonly image: pulumi.Input<string>;
  /** How the nodes take part in coordination. */
  readonly node: NodeCoordination;
  /** How those that use ZooKeeper reach it. */
  readonly zookeeper: ZooKeeperAccess;
  readonly properties: Properties;
  /** Files for Kafka's own tools in the pod, by name. */
  readonly admin: Readonly<Record<string, Properties>>;
  readonly listeners: readonly Listener[];
  /** JVM heap, e.g. `4g`. */
  readonly heap: string;
  /** JVM flags after the program's own. */
  readonly jvmOptions: readonly string[];
  readonly resources: ContainerResources;
  readonly storage: NodeStorage;
  readonly scheduling: Scheduling;
  /** Port of a node that leads to the broker with ordinal 0; default: ports of nodes lead to none. */
  readonly externalPortBase?: number;
  /** Addresses of load balancers by ordinal, where brokers advertise these; default: names. */
  readonly externalHosts?: readonly string[];
  /** Where a broker gets its zone from; default: it has none. */
  readonly zones?: ZoneSource;
  /** Reads the zone of a pod's node, where zones come from there. */
  readonly zoneReader?: ZoneReader;
  /** Time for a controlled shutdown, in milliseconds. */
  readonly terminationGrace: number;
  /** Time to come up, log recovery included, in milliseconds. */
  readonly startupBudget: number;
  readonly sidecar: SidecarRuntime;
  /** How Prometheus learns of the nodes; default: not at all. */
  readonly metrics?: NodeMetrics | undefined;
  /** What tiered storage adds to the pods; default: there is none. */
  readonly tiered?: TieredPods | undefined;
  /** ConfigMap that says who has voted. */
  readonly voters: string;
  /** Of voters whose set can change: those that the cluster begins with. */
  readonly firstVoters?: readonly Voter[] | undefined;
  /** Secret with the passwords of the nodes; default: nobody logs in. */
  readonly secret?: string;
  /** Users that new storage knows from the start, with the files of their passwords in the Secret. */
  readonly initialScramUsers?: Readonly<Record<string, string>>;
  /** Keys by which clients that log in by tokens are verified; default: there are none. */
  readonly tokens?: KeySources | undefined;
  /** Certificate of the nodes; default: connections are not encrypted. */
  readonly certificate?: NodeCertificate;
}
