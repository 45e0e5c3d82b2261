/** The settings that the brokers and controllers of a cluster share. */

import type { BrokerIdsView } from "../../kafka/brokers/ids.ts";
import type { PoolOverrides } from "../../kafka/brokers/pools.ts";
import type { LogLevels } from "../../kafka/logLevels.ts";
import type { KafkaDistribution } from "../../kafka/versions.ts";
import type { ClientCertificatesSection } from "../certificates/clientSettings.ts";
import type { IssuerSettings } from "../certificates/objects.ts";
import type { ExternalAccessConfig } from "../externalAccess/objects.ts";
import type { LoggingSettingsView } from "../shared/logs/format.ts";
import type { SchedulingSettings } from "../shared/pod.ts";
import type { NodeStorageSettings } from "../shared/statefulSets.ts";
import type { TieredStorageSettings } from "../tieredStorage/settings.ts";
import type { ServerPropertiesInput } from "./config/serverProperties.ts";

/**
 * Describes a Kafka cluster. It contains plain values rather than Pulumi outputs, because they decide how many
 * resources exist. Durations are in milliseconds.
 */
export interface KafkaClusterSpec extends ServerPropertiesInput, LoggingSettingsView {
  readonly kafka: ServerPropertiesInput["kafka"] & {
    readonly distribution: KafkaDistribution;
    /** Level of `metadata.version`, e.g. `4.3-IV0`. */
    readonly metadataVersion: string;
    readonly image: string;
    /** JVM heap of a broker. */
    readonly heap: string;
    readonly jvmOptions: readonly string[];
    /** The log levels of brokers and controllers. */
    readonly logLevels?: LogLevels | undefined;
    readonly storage: NodeStorageSettings;
    readonly resources: { readonly limits: { readonly memory?: string | undefined } };
    /** The pools in addition to the default pool, which `replicas`, `heap` and `storage` describe. */
    readonly pools?: BrokerIdsView<PoolOverrides<SchedulingSettings>>["kafka"]["pools"];
    /** The pool that is updated before the others. */
    readonly restartFirst?: string | undefined;
    /** Whether all pools are updated at the same time. By default each pool waits for the pool before it. */
    readonly restartTogether?: boolean | undefined;
    readonly terminationGrace: number;
    readonly startupBudget: number;
  };
  readonly rackAwareness: {
    /** Whether replicas are spread across zones. */
    readonly enabled: boolean;
    /**
     * The zones to assign round-robin by pod ordinal. If the list is empty, each broker uses the zone of its Kubernetes
     * node.
     */
    readonly zones: readonly string[];
    /** Whether the number of pods per zone has a hard limit. By default it has none. */
    readonly strict?: boolean | null;
  };
  /**
   * The tiered storage settings that affect the broker pods, if any. The matching broker properties are in
   * `kafka.config`.
   */
  readonly tieredStorage?: TieredStorageSettings;
  readonly externalAccess: ExternalAccessConfig;
  /** The issuer of the Kafka nodes' certificates and the CAs of clients, used if connections are encrypted. */
  readonly certificates: IssuerSettings & ClientCertificatesSection;
  readonly controllers: ServerPropertiesInput["controllers"] & {
    /** JVM heap of a dedicated controller. */
    readonly heap: string;
    readonly jvmOptions: readonly string[];
    readonly storage: NodeStorageSettings;
  };
}
