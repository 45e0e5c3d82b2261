/** KafkaVerify for programs that use it alone. */
export * from "./objects.ts";

import { component } from "../shared/component.ts";
import { type KafkaVerifyArgs, verifyObjects } from "./objects.ts";

export class KafkaVerify extends component("KafkaVerify", (args: KafkaVerifyArgs) => ({
  place: args,
  objects: verifyObjects(args),
  outputs: ({ one }) => ({
    /** Name of the Job that checked the current state. */
    job: one("Job", "check").metadata.name,
  }),
})) {}
