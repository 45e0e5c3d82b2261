/** The agent commands that run before, during and after a change to the Kafka or ZooKeeper pods. */
import type { VoterEndpoint } from "../../../kafka/client/apis.ts";
import { defineJsonCommand } from "../../shared/runtime/agentCommand.ts";
import { AGENT_EXIT_CODES } from "../../shared/runtime/exit.ts";
import type { ImageCheckSpec } from "./preflight/images.ts";
import type { KubernetesPreflightPlan } from "./preflight/nodeChecks.ts";
import type { PlannedStatefulSet } from "./preflight/nodePods.ts";
import type { PreflightOptions } from "./preflight/options.ts";
import type { RemainingBroker } from "./reassign/remaining.ts";
import type { CertificateRestartTiming, StatefulSetCertificateRef } from "./renewals/nodes.ts";
import type { BrokerLoadBalancers } from "./settle/loadBalancers.ts";
import type { PostRolloutOptions } from "./settle/settle.ts";
import type { DesiredClaimSize } from "./volumes/claims.ts";

export interface PreflightInput
  extends Omit<PreflightOptions, "brokers" | "declaredBrokers" | "clusterId" | "deadline" | "nodeChecks"> {
  /** The brokers of a stack with pools. */
  readonly brokers?: readonly RemainingBroker[] | undefined;
  /** The StatefulSets and images of the deployment. Without them, the preflight does not ask the API server. */
  readonly nodes?: KubernetesPreflightPlan;
}

export const preflightCommand = defineJsonCommand<PreflightInput>({
  name: "preflight",
  description: "Before brokers change: check that a rolling restart is safe, and drain brokers that are to be removed",
  async run(
    { nodes, brokers: declaredBrokers, ...input },
    { brokers, clusterId = null, deadline, connected, env, out },
  ) {
    const { runPreflight } = await import("./preflight/preflight.ts");
    const { createNodeChecks } = await import("./preflight/nodeChecks.ts");
    const { createInClusterApiClient } = await import("../../shared/runtime/apiServer.ts");
    const checks = nodes && input.checks ? createNodeChecks(createInClusterApiClient(env), nodes, out) : undefined;
    const options = { ...input, brokers, declaredBrokers, clusterId, deadline, nodeChecks: checks };
    return connected((cluster) => runPreflight(cluster, options, out));
  },
});

export const checkImagesCommand = defineJsonCommand<{ readonly checks: readonly ImageCheckSpec[] }>({
  name: "images",
  description: "Before pods change: check that the images of the applications can be pulled and have the needed files",
  async run({ checks }, { env, out }) {
    const { createNodeChecks } = await import("./preflight/nodeChecks.ts");
    const { createInClusterApiClient } = await import("../../shared/runtime/apiServer.ts");
    const api = createInClusterApiClient(env);
    const problems: string[] = [];
    for (const imageCheck of checks)
      problems.push(...(await createNodeChecks(api, { sets: [], imageCheck }, out).imageProblems()));
    if (problems.length === 0) return AGENT_EXIT_CODES.ok;
    for (const problem of problems) out.error(`x ${problem}`);
    out.error("refused: the image check failed, and no pod was stopped");
    return AGENT_EXIT_CODES.refused;
  },
});

export const repairPodsCommand = defineJsonCommand<{ readonly sets: readonly PlannedStatefulSet[] }>({
  name: "repair",
  description: "While nodes change: replace pods that are down and have a previous template",
  async run({ sets }, { env, deadline, out }) {
    const { repairStuckPods } = await import("./preflight/repair.ts");
    const { createInClusterApiClient } = await import("../../shared/runtime/apiServer.ts");
    return repairStuckPods(createInClusterApiClient(env), { sets, deadline }, out);
  },
});

export interface PostRolloutInput
  extends Omit<PostRolloutOptions, "declaredBrokers" | "voters" | "deadline" | "waitUntilReachable"> {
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
  async run(
    { brokers: declaredBrokers, voters, loadBalancers, additionalLoadBalancers = [], ...input },
    { deadline, connected, env, out },
  ) {
    const { runPostRolloutTasks } = await import("./settle/settle.ts");
    const { waitForNewLoadBalancers } = await import("./settle/loadBalancers.ts");
    const { createInClusterApiClient } = await import("../../shared/runtime/apiServer.ts");
    const listeners = [loadBalancers ?? [], additionalLoadBalancers].flat();
    const waitUntilReachable: PostRolloutOptions["waitUntilReachable"] =
      listeners.length > 0
        ? (brokers, retry) => waitForNewLoadBalancers(createInClusterApiClient(env), listeners, brokers, retry)
        : undefined;
    return connected((cluster) =>
      runPostRolloutTasks(
        cluster,
        { ...input, declaredBrokers, voters: voters && new Map(voters), waitUntilReachable, deadline },
        out,
      ),
    );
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
}

export const certificateRestartCommand = defineJsonCommand<CertificateRestartInput>({
  name: "renew",
  description: "Restart nodes that use an outdated certificate, one at a time",
  async run({ sets, ...timing }, { env, deadline, out }) {
    const { restartForNewCertificates } = await import("./renewals/renew.ts");
    const { createNodePodClient } = await import("./renewals/kubernetes.ts");
    const { createInClusterApiClient } = await import("../../shared/runtime/apiServer.ts");
    return restartForNewCertificates(
      createNodePodClient(createInClusterApiClient(env)),
      sets,
      { ...timing, deadline },
      out,
    );
  },
});
