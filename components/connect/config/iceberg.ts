/**
 * The Iceberg sink: its tasks agree on a topic of their own when a table takes over what they have written. Topic, groups and
 * transactions get names that begin with the connector's, so that its rights can.
 */

import type { Acl } from "../../../kafka/access/acl.ts";
import { may } from "../../../kafka/access/acl.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import { type Replication, stateTopic } from "./workers.ts";

const SINK = "org.apache.iceberg.connect.IcebergSinkConnector";

export const isIceberg = (className: string): boolean => className === SINK;

/** Begins like the topics of the workers, which nothing copies or archives. */
const controlTopic = (connector: string): string => `kafka-connect-iceberg.${connector}`;
const prefix = (connector: string): string => `connect-${connector}-`;

export const icebergSettings = (connector: string): Readonly<Record<string, string>> => ({
  "iceberg.control.topic": controlTopic(connector),
  "iceberg.control.group-id-prefix": prefix(connector),
  "iceberg.coordinator.transactional.prefix": prefix(connector),
});

export const icebergAcls = (connector: string): Acl[] => [
  ...may(["Read", "Write"], "topic", controlTopic(connector)),
  ...may(["Read"], "group", prefix(connector), "prefixed"),
  ...may(["Write"], "transactionalId", prefix(connector), "prefixed"),
];

/** What tasks have agreed on is of no use a day later. */
export const icebergTopic = (connector: string, replication: Replication): TopicSpec => {
  const topic = stateTopic(controlTopic(connector), 1, replication);
  return { ...topic, config: { ...topic.config, "cleanup.policy": "delete", "retention.ms": "86400000" } };
};
