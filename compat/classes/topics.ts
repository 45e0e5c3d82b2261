/** The standalone KafkaTopics resource, for programs that use it without the rest of the platform. */
export * from "../../components/topics/objects.ts";

import { type KafkaTopicsArgs, topicsObjects } from "../../components/topics/objects.ts";
import { defineComponentClass } from "./base.ts";

export class KafkaTopics extends defineComponentClass("KafkaTopics", (args: KafkaTopicsArgs) => {
  const { objects, files, digest } = topicsObjects(args);
  return {
    location: args,
    objects,
    outputs: ({ one }) => ({
      /** The name of the Job that applied the current topic list. */
      job: one("Job", "reconcile").metadata.name,
      /** The names of the ConfigMaps that contain the topic list, with one key per topic. */
      files,
      /** A digest of the topic list and of the Job that applies it. */
      digest,
    }),
    state: ({ job }) => ({ job }),
  };
}) {}
