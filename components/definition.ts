/** Defines a component, which is one row of the table in components/index.ts. CONTRIBUTING.md shows how to add one. */

import type * as pulumi from "@pulumi/pulumi";
import type { Acl } from "../kafka/access/acl.ts";
import type { TopicSpec } from "../kafka/topicFile.ts";
import type { CertManagerRelease } from "./certificates/release.ts";
import type { PlatformContext } from "./context.ts";
import type { SettingsRule } from "./rule.ts";
import type { Settings } from "./settings.ts";
import type { ComponentPods } from "./shared/componentContext.ts";
import type { StringInput } from "./shared/deferred.ts";
import type { ComponentSpec, PlatformObject } from "./shared/objects.ts";
import type { ResourceScope } from "./shared/scope.ts";

export interface ComponentDefinition {
  /** The name of the ComponentResource, to which `dependsOn` refers. It is part of the URN, so it must never change. */
  readonly id: string;
  /**
   * The type of the ComponentResource that contains the `objects`, without the prefix `kafka:index:`. It is part of the URN,
   * so it must never change.
   */
  readonly type?: string;
  /** Returns whether the stack has the component. By default every stack has it. */
  readonly isEnabled?: (stack: Settings) => boolean;

  /** The heading under which docs/rules.md lists the component's rules. */
  readonly title?: string;
  /** The rules for the component's settings. They are checked even if the component is disabled. */
  readonly rules?: readonly SettingsRule[];

  /**
   * Returns the component's pods and who connects to them, for the network policies and for Prometheus. Kafka nodes and
   * agent Jobs are not listed, because components/networkPolicies/flows.ts describes their traffic.
   */
  readonly pods?: (stack: Settings) => readonly ComponentPods[];
  /**
   * Returns the Kafka users that the pods authenticate as, with their ACLs. The user `platform-backup` authenticates as
   * `kafka-platform-backup`.
   */
  readonly users?: (stack: Settings) => Readonly<Record<string, readonly Acl[]>>;
  /**
   * Returns the names of all Kafka users that the component may have had under earlier settings. The reconcile Job
   * locks out each of these users that `users` no longer returns.
   */
  readonly possibleUsers?: (stack: Settings) => readonly string[];
  /** Returns the topics that the component stores data in. They are created, with all replicas, before it first starts. */
  readonly topics?: (stack: Settings) => readonly TopicSpec[];
  /** Returns the stack outputs that the component adds, such as its address. */
  readonly outputs?: (stack: Settings) => Readonly<Record<string, StringInput>>;

  /**
   * The ids of earlier rows that must be ready first. `component/object` waits for one object only. A component that the
   * stack does not have is skipped, but an id that no earlier row has is an error.
   */
  readonly dependsOn?: readonly string[] | ((context: PlatformContext) => readonly string[]);
  /** Describes the component's Kubernetes objects. If there are none, the stack gets no ComponentResource either. */
  readonly objects?: (context: PlatformContext) => readonly PlatformObject[];
  /** Describes objects that depend on the objects of all earlier rows, and wait for them. Use it instead of `objects`. */
  readonly finalObjects?: (context: PlatformContext, earlier: readonly ComponentSpec[]) => readonly PlatformObject[];
  /**
   * Creates the ComponentResource even if it has no objects. Set this if the end of a deployment waits for the
   * component.
   */
  readonly keepIfEmpty?: true;
  /**
   * Loads a function that creates resources other than Kubernetes objects, such as an S3 bucket. Use it instead of
   * `type` and `objects`. Loading happens on demand, because a provider's SDK is slow to load and the commands that
   * only check settings do not need it. A component that depends on this component waits for the first resource that
   * the function returns.
   */
  readonly loadResources?: () => Promise<(context: PlatformContext, resources: ResourceContext) => pulumi.Resource[]>;
}

/** The inputs of a component that creates Pulumi resources itself. */
export interface ResourceContext {
  readonly scope: ResourceScope;
  readonly providers: {
    readonly kubernetes: pulumi.ProviderResource;
    /** The calling program's AWS provider, if it passed one. */
    readonly aws?: pulumi.ProviderResource | undefined;
  };
  /** The resources that the component's `dependsOn` refers to. */
  readonly dependsOn: readonly pulumi.Resource[];
  /** The release of cert-manager that an earlier deployment of this platform installed, if there is one. */
  readonly installedCertManager?: CertManagerRelease | undefined;
  /** Turns a string that may be deferred into an Output. */
  readonly text: (text: StringInput) => pulumi.Output<string>;
}
