/** The context from which every component in the table builds its objects. stacks/context.ts creates it. */

import type { BrokerPod } from "../kafka/brokers/ids.ts";
import type { PlatformCertsAndLogins } from "./access.ts";
import type { PodAffectingSettings } from "./allNodeSets.ts";
import type { PodSetWork } from "./rollout/job/restart/outdated.ts";
import type { Settings } from "./settings.ts";
import type { ComponentContext, ComponentPods, InClusterProgramBundles } from "./shared/componentContext.ts";
import type { AgentRuntime } from "./shared/jobs/agentPod.ts";
import type { PlanApprovals } from "./topics/approvals.ts";
import type { TopicJobObjects } from "./topics/objects.ts";

/**
 * Describes what this deployment changes compared with the previous one, such as the number of brokers. The Pulumi
 * state stores these values in the rollout record, which is written before anything in the namespace changes.
 */
export interface RolloutState {
  /** The sequence number, which starts at 1 and increases whenever the record changes. */
  readonly number: number;
  /** The losses of records that the plan listed. By default there are none. */
  readonly approvals?: PlanApprovals;
  /** Set for rendered manifests, which are applied without a plan. It is never stored. */
  readonly isRendered?: true;
  /** The pod sets that the newest settings lead to, one per line. */
  readonly pods?: readonly string[];
  /** Set if no deployment of the stack has finished yet. */
  readonly isNew?: true;
  /** The previous number of brokers, if the deployment scales down. */
  readonly formerBrokers?: number;
  /** The lowest id of the brokers that the deployment adds, or keeps after an interrupted scale-down. */
  readonly joinedFrom?: number;
  /** The brokers that the deployment removes, sorted by id. A stack with pools has this instead of `formerBrokers`. */
  readonly leavingBrokers?: readonly BrokerPod[];
  /** The ids of the brokers that join. A stack with pools has this instead of `joinedFrom`. */
  readonly joiningBrokers?: readonly number[];
  /** Set if a single voter had the metadata and other voters are about to join it. */
  readonly growsFromOne?: true;
  /**
   * The node ids of the voters with which a dynamic KRaft quorum started. Later deployments keep these ids, unless the
   * cluster is lost and starts again.
   */
  readonly firstVoters?: readonly number[];
  /** What this deployment does to the nodes' pods. It is never stored, and is missing if nothing is known about them. */
  readonly podWork?: PodWork | undefined;
  /** The number of Secrets that the repair's list of objects needs. It is never stored, and defaults to 1. */
  readonly objectListParts?: number;
}

export interface PodWork {
  /** Whether the previous deployment did not finish, so that every Job must run. */
  readonly isResumed: boolean;
  /** Whether a restart may begin only while a maintenance window is open. Defaults to false. */
  readonly needsWindow?: boolean;
  /** Why a failed restart must not be rolled back. By default it is rolled back. */
  readonly rollbackObstacle?: string | undefined;
  /** The work for each StatefulSet, by name. */
  readonly sets: Readonly<Record<string, PodSetWork>>;
}

/** The safety rules that `allowUnsafe` overrides and that change what a Job does. */
export interface RuleOverrides {
  /** The preflight Job still checks the cluster, but a problem does not stop the deployment. */
  readonly preflight: boolean;
  /** The reconcile Job may reassign replicas to change a replication factor. */
  readonly replicationChange: boolean;
  /** The reconcile Job may switch off the compaction of a topic. */
  readonly compactionEnd: boolean;
}

/** The settings, the inputs of the deployment, and the values that components need from each other. */
export interface PlatformContext extends ComponentContext<Settings> {
  readonly programs: InClusterProgramBundles;
  readonly rollout: RolloutState;
  readonly overrides: RuleOverrides;
  /** Returns a digest that differs with every change to the settings. */
  readonly settingsDigest: () => string;
  /** The endpoints, certificates and credentials that follow from the security mode. */
  readonly access: PlatformCertsAndLogins;
  /** The agent with the admin's credentials, for Jobs that change the cluster. */
  readonly adminAgent: AgentRuntime;
  /** The declared topics and the objects that reconcile them. */
  readonly topics: TopicJobObjects;
  /** The pods of all enabled components. */
  readonly pods: readonly ComponentPods[];
  /** Returns the final pod templates of the Deployments and StatefulSets of those components. */
  readonly applicationTemplates: () => readonly unknown[];
  /** Returns the digest of the final pod template of a StatefulSet of brokers, controllers or ZooKeeper. */
  readonly templateDigest: (statefulSet: string) => string;
}

/**
 * The context with which components/podTemplates.ts reads the nodes' pod templates. The plan also reads them for
 * earlier and partly reverted settings, so this context contains nothing that other components have to build.
 */
export interface TemplateContext extends Pick<PlatformContext, "rollout" | "imagePullSecrets"> {
  readonly stack: PodAffectingSettings;
  /** The component leaves out its Jobs, because their input depends on the plan. */
  readonly isTemplateOnly: true;
}

/** The context of the components for brokers, controllers and ZooKeeper, which both the plan and the deployment call. */
export type NodeContext = PlatformContext | TemplateContext;
