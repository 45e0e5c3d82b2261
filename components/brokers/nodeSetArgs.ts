/** The arguments for a StatefulSet of Kafka nodes. */

import type * as pulumi from "@pulumi/pulumi";
import type { NodeCoordinationMode } from "../../kafka/coordination.ts";
import type { KafkaListener } from "../../kafka/listeners.ts";
import type { LogLevels } from "../../kafka/logLevels.ts";
import type { ListenerCertificateSource } from "../../kafka/paths.ts";
import type { GroupedProperties } from "../../kafka/properties.ts";
import type { QuorumVoter } from "../../kafka/quorum.ts";
import type { TokenKeySources } from "../../kafka/security/tokens.ts";
import type { KafkaDistribution } from "../../kafka/versions.ts";
import type { ClientTrustStore } from "../certificates/clientCas.ts";
import type { NodeCertificateRefs } from "../certificates/objects.ts";
import type { NodeSetKind } from "../shared/availability.ts";
import type { Labels } from "../shared/labels.ts";
import type { LogFormat } from "../shared/logs/format.ts";
import type { ContainerResources, SchedulingSettings } from "../shared/pod.ts";
import type { ZoneLimit } from "../shared/scheduling/zoneLimit.ts";
import type { NodeStorageSettings } from "../shared/statefulSets.ts";
import type { TieredStoragePodParts } from "../tieredStorage/pods.ts";
import type { ZooKeeperConnection } from "../zookeeper/zookeeperConnection.ts";
import type { NodeMetricsConfig } from "./metricsObjects.ts";
import type { SidecarRuntime } from "./sidecarObjects.ts";
import type { ZoneSource } from "./start/zone.ts";
import type { ZoneReaderOptions } from "./zone.ts";

/** A listener's own certificate, and the Secret that the pod mounts for it. */
export interface MountedListenerCertificate extends ListenerCertificateSource {
  /** The listener's name in Kafka's properties, such as `EXTRA_OFFICE`. */
  readonly kafkaName: string;
  readonly secret: string;
}

export interface KafkaNodeSetArgs {
  /** Name of the StatefulSet; pods are `<name>-<ordinal>`. */
  readonly name: string;
  /** The key in `kafka.pools`. It is unset for the default pool and for controllers. */
  readonly pool?: string | undefined;
  /** The pods' ServiceAccount. Defaults to the name of the StatefulSet. */
  readonly serviceAccount?: string;
  /** Name of its headless Service. */
  readonly headless: string;
  readonly replicas: number;
  /** node.id of the pod with ordinal 0. */
  readonly nodeIdBase: number;
  readonly kind: NodeSetKind;
  readonly labels: Labels;
  readonly selector: Labels;
  /** Selects the pods that should not share a Kubernetes node. Defaults to `selector`. */
  readonly antiAffinitySelector?: Labels;
  /** Pods with this label do not count when the set is spread across zones. */
  readonly spreadIgnores?: string;
  readonly distribution: KafkaDistribution;
  /** Kafka release, e.g. `4.3.1`. */
  readonly version: string;
  /** Level of `metadata.version`, e.g. `4.3-IV0`. */
  readonly metadataVersion: string;
  readonly image: pulumi.Input<string>;
  /** The nodes' coordination mode (ZooKeeper, KRaft or a migration phase). */
  readonly node: NodeCoordinationMode;
  /** How the nodes connect to ZooKeeper, if they use it. */
  readonly zookeeper: ZooKeeperConnection;
  readonly properties: GroupedProperties;
  /** The configuration files for Kafka's admin tools in the pod, by file name. */
  readonly admin: Readonly<Record<string, GroupedProperties>>;
  readonly listeners: readonly KafkaListener[];
  /** JVM heap, e.g. `4g`. */
  readonly heap: string;
  /** Extra JVM flags, appended to the platform's flags. */
  readonly jvmOptions: readonly string[];
  /** The log levels that the server starts with. They are not part of the pod template. */
  readonly logLevels?: LogLevels | undefined;
  /** Defaults to `text`. */
  readonly logFormat?: LogFormat | undefined;
  readonly resources: ContainerResources;
  readonly storage: NodeStorageSettings;
  /** The setting that enlarges the data volume. Defaults to the setting of the default pool or of the controllers. */
  readonly sizeSetting?: string;
  readonly scheduling: SchedulingSettings;
  /** The most pods that one zone may get. If unset, there is no limit. */
  readonly zoneLimit?: ZoneLimit | undefined;
  /** The node port of the broker with ordinal 0. Unset unless external access uses node ports. */
  readonly externalPortBase?: number;
  /** The load balancer addresses that brokers advertise, by ordinal. Unset if brokers advertise DNS names. */
  readonly externalHosts?: readonly string[];
  /** The source of each broker's zone. If unset, brokers have no zone. */
  readonly zones?: ZoneSource;
  /** The container that reads the zone of the pod's Kubernetes node, used if `zones` is `node`. */
  readonly zoneReader?: ZoneReaderOptions;
  /** Time for a controlled shutdown, in milliseconds. */
  readonly terminationGrace: number;
  /** The time allowed for startup, including log recovery, in milliseconds. */
  readonly startupBudget: number;
  readonly sidecar: SidecarRuntime;
  /** How the nodes expose metrics to Prometheus. If unset, they expose none. */
  readonly metrics?: NodeMetricsConfig | undefined;
  /** The additions to the pods for tiered storage, if it is enabled. */
  readonly tiered?: TieredStoragePodParts | undefined;
  /** The name of the ConfigMap that lists the pods that have been voters. */
  readonly voters: string;
  /** For voters of a dynamic quorum, the initial voters of the cluster. */
  readonly firstVoters?: readonly QuorumVoter[] | undefined;
  /** The Secret with the nodes' passwords. If unset, authentication is disabled. */
  readonly secret?: string;
  /** The SCRAM users to create when storage is formatted, each with the name of its password file in the Secret. */
  readonly initialScramUsers?: Readonly<Record<string, string>>;
  /** The sources of the keys that verify client tokens. If unset, token authentication is disabled. */
  readonly tokens?: TokenKeySources | undefined;
  /** The nodes' certificate. If unset, connections are not encrypted. */
  readonly certificate?: NodeCertificateRefs;
  /** The listeners that present their own certificate instead of the nodes'. */
  readonly listenerCertificates?: readonly MountedListenerCertificate[];
  /** The trust stores of the listeners at which clients present certificates. */
  readonly clientTrustStores?: readonly ClientTrustStore[];
  /** Whether principals may contain the subjects of certificates from a company's CA. */
  readonly subjectPrincipals?: boolean;
}
