/**
 * Standalone resource classes for programs that use the preflight, the certificate restarts, the settle Job or volume
 * expansion without the rest of the platform.
 */

import { certificateRestartObjects, type KafkaRenewalsArgs } from "../../components/rollout/renewalsObjects.ts";
import { type KafkaSettleArgs, postRolloutJobObjects } from "../../components/rollout/settleObjects.ts";
import { type KafkaVolumesArgs, volumeExpansionObjects } from "../../components/rollout/volumesObjects.ts";
import { type LegacyPreflightArgs, legacyPreflightObjects } from "../adapters/rolloutJobs.ts";
import { defineComponentClass } from "./base.ts";

export * from "../../components/rollout/preflightObjects.ts";

export class KafkaPreflight extends defineComponentClass("KafkaPreflight", (args: LegacyPreflightArgs) => ({
  location: args,
  objects: legacyPreflightObjects(args),
  outputs: ({ one }) => ({
    /** The name of the preflight Job that approved the current configuration. */
    job: one("Job", "check").metadata.name,
  }),
})) {}

export * from "../../components/rollout/renewalsObjects.ts";

export class KafkaRenewals extends defineComponentClass("KafkaRenewals", (args: KafkaRenewalsArgs) => ({
  location: args,
  objects: certificateRestartObjects(args),
  outputs: ({ one }) => ({
    /** The name of the CronJob. */
    cronJob: one("CronJob", "look").metadata.name,
  }),
})) {}

export * from "../../components/rollout/settleObjects.ts";

export class KafkaSettle extends defineComponentClass("KafkaSettle", (args: KafkaSettleArgs) => ({
  location: args,
  objects: postRolloutJobObjects(args),
  outputs: ({ one }) => ({
    /** The name of the settle Job that ran for the current configuration. */
    job: one("Job", "run").metadata.name,
  }),
})) {}

export * from "../../components/rollout/volumesObjects.ts";

export class KafkaVolumes extends defineComponentClass("KafkaVolumes", (args: KafkaVolumesArgs) => ({
  location: args,
  objects: volumeExpansionObjects(args),
  outputs: ({ one }) => ({
    /** The name of the Job that expanded the claims to their current size. */
    job: one("Job", "grow").metadata.name,
  }),
})) {}
