/**
 * Recognises the internal topics of Kafka and its tooling. They are not imported, because the new platform creates its
 * own.
 */
import { KAFKA_INTERNAL_TOPICS } from "../../kafka/internalTopics.ts";

const TOOLING_TOPICS =
  /^(?:_schemas|_kafka-platform.*|kafkasql-.*|_confluent.*|connect-(?:cluster-)?(?:configs|offsets|status)|mm2-.*\.internal|.*\.checkpoints\.internal|__strimzi.*|strimzi\.cruisecontrol\..*)$/;

export const isSourceInternalTopic = (name: string): boolean =>
  KAFKA_INTERNAL_TOPICS.includes(name) || TOOLING_TOPICS.test(name);

/** Returns one line that lists the internal topics, or no lines if there are none. */
export function describeSkippedInternalTopics(names: readonly string[]): string[] {
  const internal = names.filter(isSourceInternalTopic);
  return internal.length === 0
    ? []
    : [
        `topics ${internal.join(", ")}: Kafka and the components create their own internal topics, and you declare schemas and connectors in the stack file`,
      ];
}
