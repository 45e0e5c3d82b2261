/**
 * The two released shapes of an optional component, which was called a part. `WorkloadPart` is that of 12e4443, and `Part`
 * is that of 7152b08.
 */
import type * as pulumi from "@pulumi/pulumi";
import type { AlertDefinition } from "../../../components/shared/alert.ts";
import type {
  BaseSettings,
  ComponentClassArgs,
  ComponentContext,
  ComponentPods,
  ComponentRule,
} from "../../../components/shared/componentContext.ts";
import type { StringInput } from "../../../components/shared/deferred.ts";
import type { PlatformObject } from "../../../components/shared/objects.ts";
import type { ResourceSettings } from "../../../components/shared/pod.ts";
import type { SettingsSection } from "../../../components/shared/settings/section.ts";
import type { Acl } from "../../../kafka/access/acl.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";

interface CommonPart<Stack> {
  isOn(stack: Stack): boolean;
  readonly rules?: readonly ComponentRule<Stack>[];
  users?(stack: Stack): Readonly<Record<string, readonly Acl[]>>;
  /** Every name that `users` can return in any stack. */
  readonly logins?: readonly string[];
  /** Like `logins`, but for users that can only have existed in some stacks. */
  furtherLogins?(stack: Stack): readonly string[];
  topics?(stack: Stack): readonly TopicSpec[];
}

export interface LegacyComponent<Stack = BaseSettings> extends CommonPart<Stack> {
  readonly title: string;
  readonly resource: { readonly type: string; readonly id: string };
  readonly settings?: SettingsSection;
  readonly alerts?: Readonly<Record<string, AlertDefinition<Stack>>>;
  outputs?(stack: Stack): Readonly<Record<string, StringInput>>;
  pods(stack: Stack): readonly ComponentPods[];
}

export interface LegacyComponentWithObjects<Stack extends BaseSettings = BaseSettings> extends LegacyComponent<Stack> {
  objects(input: ComponentContext<Stack>): PlatformObject[];
}

export interface LegacyComponentWithWorkloads<Stack extends BaseSettings = BaseSettings> extends CommonPart<Stack> {
  workloads(stack: Stack): readonly LegacyComponentWorkload[];
  resources(): Promise<LegacyComponentFactory<Stack>>;
}

/** The size of a component's pods, and the names of its objects. Each `path` is the path of a setting. */
export interface WorkloadSizeAndNames {
  readonly replicas: number;
  readonly containers: readonly {
    readonly path: string;
    readonly resources: ResourceSettings;
    readonly heap?: { readonly path: string; readonly size: string };
    readonly image?: { readonly path: string; readonly name: string };
  }[];
  /** The sizes of the volumes that each pod claims. */
  readonly volumes?: readonly string[];
  readonly names: {
    readonly [Kind in "services" | "configMaps" | "secrets" | "accounts" | "cronJobs"]?: readonly string[];
  };
}

export interface LegacyComponentWorkload extends WorkloadSizeAndNames, ComponentPods {
  readonly usesBrokers: boolean;
}

export interface LegacyComponentFactory<Stack extends BaseSettings = BaseSettings> {
  make(context: ComponentClassArgs<Stack>): LegacyComponentOutputs;
  /** Creates the resources that must be ready before a deployment changes nodes, topics or users. */
  beforeChange?(context: ComponentClassArgs<Stack>, change: string): readonly pulumi.Resource[];
}

export interface LegacyComponentOutputs {
  /** The stack outputs that the component adds, such as its address. */
  readonly outputs: Readonly<Record<string, unknown>>;
  /** The resources that the verification waits for. */
  readonly ready?: readonly pulumi.Resource[];
}

export interface LegacyComponentFinding {
  readonly path: string;
  readonly found: string;
  readonly expected: string;
  readonly remedy: string;
}
