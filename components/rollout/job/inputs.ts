/** The inputs that the Pulumi program and the command line give to the commands in index.ts. */

import type { VoterEndpoint } from "../../../kafka/client/apis.ts";
import type { Maintenance } from "../../maintenance/windows.ts";
import type { ImageCheckSpec } from "./preflight/images.ts";
import type { PreflightOptions } from "./preflight/options.ts";
import type { RemainingBroker, RemainingBrokers } from "./reassign/remaining.ts";
import type { CertificateRestartTiming, StatefulSetCertificateRef } from "./renewals/nodes.ts";
import type { ListenerHosts } from "./restart/listenerSecrets.ts";
import type { DeployedNodeSet } from "./restart/outdated.ts";
import type { RequestedPod } from "./restart/requested.ts";
import type { NodeGroup } from "./restart/target.ts";
import type { RestartWindowInput } from "./restart/window.ts";
import type { RollbackInput } from "./rollback/rollback.ts";
import type { BrokerLoadBalancers } from "./settle/loadBalancers.ts";
import type { PostRolloutOptions } from "./settle/settle.ts";

export interface PreflightInput
  extends Omit<
    PreflightOptions,
    "brokers" | "declaredBrokers" | "clusterId" | "deadline" | "findImageProblems" | "findStuckBrokers"
  > {
  /** The brokers of a stack with pools. */
  readonly brokers?: readonly RemainingBroker[] | undefined;
  /** The images of the nodes. By default they are not checked. */
  readonly nodes?: { readonly imageCheck: ImageCheckSpec };
}

export interface RestartOutdatedInput extends NodeGroup<DeployedNodeSet> {
  /** False if the stack overrides the rule `preflight`. */
  readonly checks: boolean;
  /** Set only if the deployment removes brokers. */
  readonly remainingBrokers?: RemainingBrokers | undefined;
  /** Set only for brokers, and only if a listener takes its certificate from an existing Secret. */
  readonly listenerSecrets?: { readonly nextHosts: ListenerHosts; readonly isFirstStart: boolean } | undefined;
  /** Set only if the restart must begin in a maintenance window. */
  readonly window?: RestartWindowInput | undefined;
  /** Set only if running pods get a new template. Rendered manifests lack it, because their tool would undo a rollback. */
  readonly rollback?: RollbackInput | undefined;
}

export interface RestartRequestedInput {
  /** All nodes of the stack, with the roles in the order in which they restart. */
  readonly groups: readonly NodeGroup[];
  readonly pods: readonly RequestedPod[];
  /** False if the stack overrides the rule `preflight`. */
  readonly checks: boolean;
}

export interface PostRolloutInput
  extends Omit<
    PostRolloutOptions,
    "declaredBrokers" | "voters" | "deadline" | "waitUntilReachable" | "downBrokers" | "warn"
  > {
  /** The brokers of a stack with pools. */
  readonly brokers?: readonly RemainingBroker[] | undefined;
  /** If this is set, new brokers get partitions only once their load balancers have addresses. */
  readonly loadBalancers?: BrokerLoadBalancers | undefined;
  /** The same for each additional listener that has load balancers. */
  readonly additionalLoadBalancers?: readonly BrokerLoadBalancers[] | undefined;
  /** The desired voters of a dynamic quorum, as pairs of node id and endpoints. */
  readonly voters?: readonly (readonly [number, readonly VoterEndpoint[]])[] | undefined;
}

export interface CertificateRestartInput extends CertificateRestartTiming {
  /** The StatefulSets, in the order in which they are restarted. */
  readonly sets: readonly StatefulSetCertificateRef[];
  /** All nodes of those StatefulSets' roles. Without them, only the readiness of the pods decides when a pod may stop. */
  readonly groups?: readonly NodeGroup[] | undefined;
  /** The windows in which a restart may begin. */
  readonly maintenance?: Maintenance | undefined;
}
