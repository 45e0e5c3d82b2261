/** ZooKeeperEnsemble and KafkaMigrationStep as standalone Pulumi components. */

import type { ZooKeeperEnsembleArgs } from "../../components/zookeeper/args.ts";
import { type KafkaMigrationStepArgs, kraftMigrationObjects } from "../../components/zookeeper/migrationObjects.ts";
import { zookeeperConnectString } from "../../components/zookeeper/zookeeper.ts";
import { rollingZooKeeperObjects } from "../adapters/rollingUpdates.ts";
import { defineComponentClass } from "./base.ts";

export type { ZooKeeperEnsembleArgs } from "../../components/zookeeper/args.ts";

export class ZooKeeperEnsemble extends defineComponentClass("ZooKeeperEnsemble", (args: ZooKeeperEnsembleArgs) => ({
  location: args,
  objects: rollingZooKeeperObjects(args),
  outputs: ({ one }) => ({
    /** The value of `zookeeper.connect`, which is the `host:port` of every member followed by the chroot path. */
    connect: zookeeperConnectString(args.cluster),
    /** The underlying StatefulSet, as an escape hatch. */
    statefulSet: one("StatefulSet", "nodes"),
  }),
})) {}

export * from "../../components/zookeeper/migrationObjects.ts";

export class KafkaMigrationStep extends defineComponentClass("KafkaMigrationStep", (args: KafkaMigrationStepArgs) => ({
  location: args,
  objects: kraftMigrationObjects(args),
  outputs: ({ one }) => ({
    /** Name of the Job. */
    job: one("Job", "step").metadata.name,
  }),
})) {}
