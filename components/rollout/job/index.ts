/** The agent commands that run before, during and after a change to the Kafka or ZooKeeper pods. */

import { defineJsonCommand } from "../../shared/runtime/agentCommand.ts";
import type { DesiredClaimSize } from "../../shared/runtime/claims.ts";
import type {
  CertificateRestartInput,
  PostRolloutInput,
  PreflightInput,
  RestartOutdatedInput,
  RestartRequestedInput,
} from "./inputs.ts";
import type { ImageCheckSpec } from "./preflight/images.ts";
import type { LoadBalancersBeforeStart } from "./settle/loadBalancers.ts";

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

export const restartOutdatedCommand = defineJsonCommand<RestartOutdatedInput>({
  name: "restart-outdated",
  description: "After StatefulSets changed: restart their outdated pods, wait for new pods, and roll a failure back",
  run: async (input, context) => (await import("./restart/commands.ts")).restartOutdatedPods(input, context),
});

export const restartRequestedCommand = defineJsonCommand<RestartRequestedInput>({
  name: "restart",
  description: "Restart the given pods of brokers, controllers or ZooKeeper",
  run: async (input, context) => (await import("./restart/commands.ts")).restartRequestedPods(input, context),
});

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

export const certificateRestartCommand = defineJsonCommand<CertificateRestartInput>({
  name: "renew",
  description: "Restart nodes that use an outdated certificate, one at a time",
  run: async (input, context) => (await import("./renewals/command.ts")).runRenewCommand(input, context),
});
