/** KafkaTopics for programs that use it alone. */
export * from "./objects.ts";

import { component } from "../shared/component.ts";
import { type KafkaTopicsArgs, topicsObjects } from "./objects.ts";

export class KafkaTopics extends component("KafkaTopics", (args: KafkaTopicsArgs) => {
  const { objects, files, digest } = topicsObjects(args);
  return {
    place: args,
    objects,
    outputs: ({ one }) => ({
      /** Name of the Job that applied the current list. */
      job: one("Job", "reconcile").metadata.name,
      /** ConfigMaps that hold the list, one key a topic. */
      files,
      /** Digest of the list and of what applies it. */
      digest,
    }),
    state: ({ job }) => ({ job }),
  };
}) {}
