/** KafkaPreflight, KafkaRenewals, KafkaSettle and KafkaVolumes, for programs that use one alone. */
import { component } from "../shared/component.ts";
import { type KafkaPreflightArgs, preflightObjects } from "./preflightObjects.ts";
import { type KafkaRenewalsArgs, renewalsObjects } from "./renewalsObjects.ts";
import { type KafkaSettleArgs, settleObjects } from "./settleObjects.ts";
import { type KafkaVolumesArgs, volumesObjects } from "./volumesObjects.ts";

export * from "./preflightObjects.ts";

export class KafkaPreflight extends component("KafkaPreflight", (args: KafkaPreflightArgs) => ({
  place: args,
  objects: preflightObjects(args),
  outputs: ({ one }) => ({
    /** Name of the Job that let the current state pass. */
    job: one("Job", "check").metadata.name,
  }),
})) {}

export * from "./renewalsObjects.ts";

export class KafkaRenewals extends component("KafkaRenewals", (args: KafkaRenewalsArgs) => ({
  place: args,
  objects: renewalsObjects(args),
  outputs: ({ one }) => ({
    /** Name of the CronJob. */
    cronJob: one("CronJob", "look").metadata.name,
  }),
})) {}

export * from "./settleObjects.ts";

export class KafkaSettle extends component("KafkaSettle", (args: KafkaSettleArgs) => ({
  place: args,
  objects: settleObjects(args),
  outputs: ({ one }) => ({
    /** Name of the Job that settled the current state. */
    job: one("Job", "run").metadata.name,
  }),
})) {}

export * from "./volumesObjects.ts";

export class KafkaVolumes extends component("KafkaVolumes", (args: KafkaVolumesArgs) => ({
  place: args,
  objects: volumesObjects(args),
  outputs: ({ one }) => ({
    /** Name of the Job that brought claims to their current size. */
    job: one("Job", "grow").metadata.name,
  }),
})) {}
