/** ZooKeeperEnsemble and KafkaMigrationStep, for programs that use one alone. */

import { component } from "../shared/component.ts";
import type { ZooKeeperEnsembleArgs } from "./args.ts";
import { type KafkaMigrationStepArgs, migrationObjects } from "./migrationObjects.ts";
import { ensembleObjects } from "./objects.ts";
import { zookeeperConnect } from "./zookeeper.ts";

export type { ZooKeeperEnsembleArgs } from "./args.ts";

export class ZooKeeperEnsemble extends component("ZooKeeperEnsemble", (args: ZooKeeperEnsembleArgs) => ({
  place: args,
  objects: ensembleObjects(args),
  outputs: ({ one }) => ({
    /** `zookeeper.connect`: every member `host:port`, and the path. */
    connect: zookeeperConnect(args.cluster),
    /** Escape hatch. */
    statefulSet: one("StatefulSet", "nodes"),
  }),
})) {}

export * from "./migrationObjects.ts";

export class KafkaMigrationStep extends component("KafkaMigrationStep", (args: KafkaMigrationStepArgs) => ({
  place: args,
  objects: migrationObjects(args),
  outputs: ({ one }) => ({
    /** Name of the Job. */
    job: one("Job", "step").metadata.name,
  }),
})) {}
