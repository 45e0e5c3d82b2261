/** The standalone KafkaVerify resource, for programs that use it without the rest of the platform. */
export * from "../../components/verify/objects.ts";

import { type KafkaVerifyArgs, verifyObjects } from "../../components/verify/objects.ts";
import { defineComponentClass } from "./base.ts";

export class KafkaVerify extends defineComponentClass("KafkaVerify", (args: KafkaVerifyArgs) => ({
  location: args,
  objects: verifyObjects(args),
  outputs: ({ one }) => ({
    /** The name of the Job that verified the current configuration. */
    job: one("Job", "check").metadata.name,
  }),
})) {}
