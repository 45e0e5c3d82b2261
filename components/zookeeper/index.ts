/** The components for ZooKeeper: the ensemble, and the Jobs that migrate its metadata to KRaft and back. */

import { migrationPhaseLayout } from "../../kafka/coordination.ts";
import { listQuorumVoters } from "../../kafka/quorum.ts";
import { buildAllNodeSetArgs, isNodeSetProtected, kafkaNodeSets } from "../allNodeSets.ts";
import type { NodeContext, PlatformContext } from "../context.ts";
import type { ComponentDefinition } from "../definition.ts";
import { ACCESS_COMPONENT_IDS, metadataComponentId, PRE_CHANGE_COMPONENT_IDS } from "../dependencies.ts";
import { withRestartJob } from "../restartJobs.ts";
import type { PlatformObject } from "../shared/objects.ts";
import { usesZooKeeperTls } from "./ensembleTls.ts";
import { kraftMigrationObjects } from "./migrationObjects.ts";
import { migrationJobName } from "./migrationScripts.ts";
import { zookeeperObjects } from "./objects.ts";
import { zookeeperConnection } from "./zookeeperConnection.ts";

/** The StatefulSet of the ensemble. A stack that started on ZooKeeper has it until its migration to KRaft is complete. */
export const zookeeper = {
  id: "zookeeper",
  type: "ZooKeeperEnsemble",
  dependsOn: ["namespace", ...ACCESS_COMPONENT_IDS, "network-policies", ...PRE_CHANGE_COMPONENT_IDS],
  objects: (context: NodeContext) => {
    const { stack, rollout, imagePullSecrets } = context;
    const args = buildAllNodeSetArgs(stack, rollout.firstVoters).ensemble;
    const deletionProtection = isNodeSetProtected(stack, "ensemble");
    return args
      ? withRestartJob(context, "zookeeper", zookeeperObjects({ ...args, imagePullSecrets, deletionProtection }))
      : [];
  },
} satisfies ComponentDefinition;

/** A Job waits until the controllers have copied the metadata from ZooKeeper. It runs after the brokers are updated. */
export const migration = {
  id: "migration",
  type: "KafkaMigrationStep",
  isEnabled: ({ coordination }) => migrationPhaseLayout(coordination).step === "copied",
  dependsOn: ["namespace", "brokers"],
  objects: (context) => migrationJobObjects(context, "copied"),
} satisfies ComponentDefinition;

/**
 * The component whose Job rolls back a KRaft migration by handing the cluster back to ZooKeeper. The Job runs before
 * the brokers are updated. The component can share its id with {@link migration}, because the two are never enabled
 * together.
 */
export const migrationRollback = {
  id: migration.id,
  type: migration.type,
  isEnabled: ({ coordination }) => migrationPhaseLayout(coordination).step === "return",
  dependsOn: ({ stack }) => ["namespace", metadataComponentId(stack)],
  objects: (context) => migrationJobObjects(context, "return"),
} satisfies ComponentDefinition;

function migrationJobObjects(context: PlatformContext, step: "copied" | "return"): PlatformObject[] {
  const { stack, rollout, labels, imagePullSecrets, adminAgent } = context;
  const { kafka, names, scheduling } = stack;
  const controllers = listQuorumVoters(stack).map(({ host }) => host);
  return kraftMigrationObjects({
    labels: labels("kafka-agent"),
    imagePullSecrets,
    name: migrationJobName(names.brokers),
    step,
    image: kafka.image,
    script: { distribution: kafka.distribution, access: zookeeperConnection(stack), controllers },
    resources: adminAgent.resources,
    nodes: scheduling,
    logFormat: stack.logging.format,
    certificate: usesZooKeeperTls(stack) ? kafkaNodeSets(stack, rollout.firstVoters)[0]?.certificate : undefined,
  });
}
