/** What an optional component (a part) is: a folder of its own, and a line in components/index.ts. */
import type * as pulumi from "@pulumi/pulumi";
import type { Acl } from "../../kafka/access/acl.ts";
import type { TopicSpec } from "../../kafka/topicFile.ts";
import type { Distribution } from "../../kafka/versions.ts";
import type { Alert } from "./alert.ts";
import type { AgentRuntime } from "./jobs/agentPod.ts";
import type { Labels } from "./labels.ts";
import type { Text } from "./learned.ts";
import type { PlatformObject } from "./objects.ts";
import type { ContainerResources, Scheduling, StatedResources } from "./pod.ts";
import type { PortsInput } from "./ports.ts";
import type { RuleOn } from "./rule.ts";
import type { Section } from "./settings/section.ts";

/** What a part sees of its stack; the settings fit. A part adds what it needs, its own settings among it. */
export interface PartStack extends PortsInput {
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
    readonly distribution: Distribution;
  };
  readonly topics: { readonly items: readonly TopicSpec[] };
  readonly agent: { readonly image: string; readonly resources: StatedResources };
  readonly scheduling: Scheduling;
  readonly deletionProtection: boolean;
  readonly security: PortsInput["security"] & { readonly networkPolicies: boolean };
}

/** A rule of a part's own settings, checked whether the part is on or not. `own` is what the stack's own file has at a path. */
export type PartRule<Stack> = RuleOn<Stack, { readonly own: (path: readonly string[]) => unknown }>;

/** A port of a part. `from`: `clients`, `prometheus`, `outside`, or pods by their label `app`. */
export interface PartPort {
  readonly port: number;
  readonly from: readonly string[];
  /** What would no longer work without it. */
  readonly why: string;
}

/** Pods of a component beside the brokers, by their label `app`. */
export interface PartPods {
  readonly app: string;
  /** Whether they may connect to the brokers. Default true. */
  readonly usesBrokers?: boolean;
  readonly ports: readonly PartPort[];
}

/** What a part's objects follow from: all that is known before an `up`. */
export interface PartInput<Stack extends PartStack = PartStack> {
  readonly stack: Stack;
  readonly imagePullSecrets: readonly string[];
  /** Labels of its objects and pods, by the value of their label `app`. */
  readonly labels: (app: string) => Labels;
  /** Requests and limits as a container gets them. */
  readonly resources: (stated: StatedResources) => ContainerResources;
  /** Where its pods connect: every broker, `host:port` separated by commas. */
  readonly brokers: string;
  /** Secret by which a user of {@link Part.users} logs in, as loginFiles.ts fills it; undefined where nobody logs in. */
  readonly login: (user: string) => string | undefined;
  /** ConfigMaps with the declared topics and users, one key each. */
  readonly declared: { readonly topics: readonly string[]; readonly users: readonly string[] };
  /** What a pod needs to run a role of the agent; without a login. */
  readonly agent: AgentRuntime;
  /** Secret of the platform's admin, as `login` of the agent; undefined without authentication. Prefer a user with fewer ACLs. */
  readonly adminLogin?: string | undefined;
  /** Program that fetches plugins of Kafka Connect. */
  readonly fetcher: string;
}

/** The same with what only an `up` knows: what the class of a part takes. */
export interface PartContext<Stack extends PartStack = PartStack> extends PartInput<Stack> {
  readonly namespace: pulumi.Output<string>;
  /** `cluster.id` of the stack's Kafka cluster. */
  readonly clusterId: pulumi.Output<string>;
  /** Its provider, and what must be there before its pods: topics, users and rights. */
  readonly options: pulumi.ComponentResourceOptions;
}

export interface Part<Stack = PartStack> {
  /** Its heading in docs/rules.md. */
  readonly title: string;
  /** Type and name of its ComponentResource. They are its identity in the state and never change. */
  readonly resource: { readonly type: string; readonly id: string };
  /** Its key of the stack file. */
  readonly settings?: Section;
  /** Whether the stack has it. */
  isOn(stack: Stack): boolean;
  readonly rules?: readonly PartRule<Stack>[];
  /** By the name that people on call see. */
  readonly alerts?: Readonly<Record<string, Alert<Stack>>>;
  /** Outputs of the stack, such as its address. */
  outputs?(stack: Stack): Readonly<Record<string, Text>>;
  /** Its pods and who connects to them; none while it waits for a setting that only a person can name. */
  pods(stack: Stack): readonly PartPods[];
  /** Kafka users that its pods log in as, with their rights; `platform-backup` logs in as `kafka-platform-backup`. */
  users?(stack: Stack): Readonly<Record<string, readonly Acl[]>>;
  /** All that {@link Part.users} may ever name: while it does not, they can neither log in nor do anything. */
  readonly logins?: readonly string[];
  /** The same for users that only some stacks can have had. */
  furtherLogins?(stack: Stack): readonly string[];
  /** Topics that it keeps something in: they are there, with all replicas, before its first start. */
  topics?(stack: Stack): readonly TopicSpec[];
}

/** A line of components/index.ts. */
export interface PartWithObjects<Stack extends PartStack = PartStack> extends Part<Stack> {
  objects(input: PartInput<Stack>): PlatformObject[];
}

/**
 * Whether a stack of any type has the part. A program that uses classes alone describes its stack by hand, and may leave out the keys
 * of parts; that `Settings` fits each part is checked in components/parts.ts.
 */
export const isOn = (part: Part<never>, stack: PartStack): boolean =>
  (part.settings === undefined || part.settings.key in stack) && part.isOn(stack as never);

/** Pods of those parts that are on. */
export const podsOf = (parts: readonly Part<never>[], stack: PartStack): PartPods[] =>
  parts.flatMap((part) => (isOn(part, stack) ? part.pods(stack as never) : []));
