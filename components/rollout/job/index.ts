/** The agent commands that run before, during and after a change to the Kafka or ZooKeeper pods. */

import type { VoterEndpoint } from "../../../kafka/client/apis.ts";
import type { Maintenance } from "../../maintenance/windows.ts";
import { defineJsonCommand } from "../../shared/runtime/agentCommand.ts";
import type { DesiredClaimSize } from "../../shared/runtime/claims.ts";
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
import type { BrokerLoadBalancers, LoadBalancersBeforeStart } from "./settle/loadBalancers.ts";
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

export const preflightCommand = defineJsonCommand<PreflightInput>({
  name: "preflight",
  description:
    "Before nodes change: check that the cluster can accept the change, and drain brokers that are to be removed",
  run: async (input, context) => (await import("./preflight/command.ts")).runPreflightCommand(input, context),
});

export const checkImagesCommand = defineJsonCommand<{ readonly checks: readonly ImageCheckSpec[] }>({
  name: "images",
  description: "Before pods change: check that the images of the applications can be pulled and have the needed files",
  run: async ({ checks }, context) => (await import("./preflight/command.ts")).runImageChecks(checks, context),
});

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

export const restartOutdatedCommand = defineJsonCommand<RestartOutdatedInput>({
  name: "restart-outdated",
  description: "After StatefulSets changed: restart their outdated pods, wait for new pods, and roll a failure back",
  run: async (input, context) => (await import("./restart/commands.ts")).restartOutdatedPods(input, context),
});

export interface RestartRequestedInput {
  /** All nodes of the stack, with the roles in the order in which they restart. */
  readonly groups: readonly NodeGroup[];
  readonly pods: readonly RequestedPod[];
  /** False if the stack overrides the rule `preflight`. */
  readonly checks: boolean;
}

export const restartRequestedCommand = defineJsonCommand<RestartRequestedInput>({
  name: "restart",
  description: "Restart the given pods of brokers, controllers or ZooKeeper",
  run: async (input, context) => (await import("./restart/commands.ts")).restartRequestedPods(input, context),
});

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

export const postRolloutCommand = defineJsonCommand<PostRolloutInput>({
  name: "settle",
  description:
    "After brokers changed: spread partitions onto new ones, elect preferred leaders, unregister removed ones",
  run: async (input, context) => (await import("./settle/command.ts")).runSettleCommand(input, context),
});

export const waitForLoadBalancersCommand = defineJsonCommand<LoadBalancersBeforeStart>({
  name: "wait-for-load-balancers",
  description: "Wait until the load balancers of new brokers have addresses",
  async run(input, { env, retry }) {
    const { createInClusterApiClient } = await import("../../shared/runtime/apiServer.ts");
    const { waitBeforeBrokersStart } = await import("./settle/loadBalancers.ts");
    return waitBeforeBrokersStart(createInClusterApiClient(env), input, retry());
  },
});

export const expandVolumesCommand = defineJsonCommand<{
  readonly claims: readonly DesiredClaimSize[];
  readonly isNew: boolean;
}>({
  name: "grow",
  description: "Expand PersistentVolumeClaims to their declared sizes; never shrinks a claim",
  async run({ claims, isNew }, { env, deadline, out }) {
    const { expandClaims } = await import("./volumes/grow.ts");
    const { createVolumeClaimClient } = await import("./volumes/kubernetes.ts");
    const { createInClusterApiClient } = await import("../../shared/runtime/apiServer.ts");
    return expandClaims(createVolumeClaimClient(createInClusterApiClient(env)), claims, deadline, out, isNew);
  },
});

export interface CertificateRestartInput extends CertificateRestartTiming {
  /** The StatefulSets, in the order in which they are restarted. */
  readonly sets: readonly StatefulSetCertificateRef[];
  /** All nodes of those StatefulSets' roles. Without them, only the readiness of the pods decides when a pod may stop. */
  readonly groups?: readonly NodeGroup[] | undefined;
  /** The windows in which a restart may begin. */
  readonly maintenance?: Maintenance | undefined;
}

export const certificateRestartCommand = defineJsonCommand<CertificateRestartInput>({
  name: "renew",
  description: "Restart nodes that use an outdated certificate, one at a time",
  run: async (input, context) => (await import("./renewals/command.ts")).runRenewCommand(input, context),
});
