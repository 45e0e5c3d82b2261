import type * as pulumi from "@pulumi/pulumi";
import type { TopicSpec } from "../../kafka/topicFile.ts";
import type { KafkaDistribution } from "../../kafka/versions.ts";
import type { AgentRuntime } from "./jobs/agentPod.ts";
import type { Labels } from "./labels.ts";
import type { LoggingSettingsView } from "./logs/format.ts";
import type { ContainerResources, ResourceSettings, SchedulingSettings } from "./pod.ts";
import type { PortsSettingsView } from "./ports.ts";
import type { RuleDefinition } from "./rule.ts";
import type { ImageRegistrySettingsView } from "./settings/imageRegistry.ts";

/**
 * The settings that every component can read. The full `Settings` satisfies this type. A component extends it with
 * whatever else it needs, including its own section.
 */
export interface BaseSettings extends PortsSettingsView, ImageRegistrySettingsView, LoggingSettingsView {
  /** Missing from settings that an earlier release applied. */
  readonly podDefaults?: 1 | 2 | null;
  readonly namespace: { readonly name: string; readonly clusterDomain: string };
  readonly names: {
    readonly brokers: string;
    readonly headless: string;
    readonly bootstrap: string;
    readonly controllers: string;
    readonly controllersHeadless: string;
    readonly zookeeper: string;
  };
  readonly kafka: {
    readonly replicas: number;
    readonly replicationFactor: number;
    readonly minInSyncReplicas: number;
    readonly version: string;
    readonly image: string;
    readonly distribution: KafkaDistribution;
  };
  readonly topics: { readonly items: readonly TopicSpec[] };
  readonly agent: { readonly image: string; readonly resources: ResourceSettings };
  readonly scheduling: SchedulingSettings;
  readonly deletionProtection: boolean;
  readonly security: PortsSettingsView["security"] & { readonly networkPolicies: boolean };
}

/**
 * A rule for a component's own settings. It is checked even if the component is disabled. `own` returns the value that
 * the stack file itself has at a path.
 */
export type ComponentRule<View> = RuleDefinition<View, { readonly own: (path: readonly string[]) => unknown }>;

/**
 * A port that a component listens on. `from` lists who may connect: `clients`, `prometheus`, `outside`, or the `app`
 * label of other pods.
 */
export interface ComponentPort {
  readonly port: number;
  readonly from: readonly string[];
  /** Names the feature that would stop working without this port. */
  readonly why: string;
}

/** The pods of a component, identified by their `app` label. */
export interface ComponentPods {
  readonly app: string;
  /** Whether the pods may connect to the brokers. Defaults to true. */
  readonly usesBrokers?: boolean;
  readonly ports: readonly ComponentPort[];
}

/** The input from which a component builds its objects. All of it is known before the deployment starts. */
export interface ComponentContext<View extends BaseSettings = BaseSettings> {
  readonly stack: View;
  readonly imagePullSecrets: readonly string[];
  /** Returns the labels for the component's objects and pods, given the value of their `app` label. */
  readonly labels: (app: string) => Labels;
  /** Returns a container's `resources` field for the configured requests and limits, with defaults filled in. */
  readonly resources: (settings: ResourceSettings) => ContainerResources;
  /** The addresses of all brokers, as a comma-separated list of `host:port`. */
  readonly brokers: string;
  /**
   * Returns the Secret with the credentials of one of the component's users, or undefined if
   * authentication is off.
   */
  readonly login: (user: string) => string | undefined;
  /** The ConfigMaps that list the declared topics and users, with one key for each topic or user. */
  readonly declared: { readonly topics: readonly string[]; readonly users: readonly string[] };
  /** The image, program and account that a pod needs to run an agent command. It includes no credentials. */
  readonly agent: AgentRuntime;
  /**
   * The Secret with the platform admin's credentials, for use as the agent's `login`. It is undefined if authentication
   * is off. Prefer a user with fewer ACLs.
   */
  readonly adminLogin?: string | undefined;
  /** The program that downloads Kafka Connect plugins. */
  readonly fetcher: string;
}

/**
 * The arguments of a component's class: the component context plus the values that are only known during a deployment.
 */
export interface ComponentClassArgs<View extends BaseSettings = BaseSettings> extends ComponentContext<View> {
  readonly namespace: pulumi.Output<string>;
  /** The `cluster.id` of the stack's Kafka cluster. */
  readonly clusterId: pulumi.Output<string>;
  /** The provider, and the topics, users and ACLs that must exist before the component's pods start. */
  readonly options: pulumi.ComponentResourceOptions;
}

/** The bundled code of the programs that run in the cluster, and the hex digest of the agent. */
export interface InClusterProgramBundles {
  readonly agent: { readonly code: string; readonly digest: string };
  readonly sidecar: { readonly code: string };
  readonly fetcher: { readonly code: string };
  /** The base64-encoded JAR with which Kafka nodes report their metrics. */
  readonly reporter: string;
}
