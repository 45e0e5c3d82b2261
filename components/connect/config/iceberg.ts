/**
 * Support for the Iceberg sink, whose tasks use a control topic to agree on when their writes are committed to a table.
 * The names of its topic, groups and transactions are derived from the connector's name, so that its ACLs can be too.
 */

import type { Acl } from "../../../kafka/access/acl.ts";
import { allowAcls } from "../../../kafka/access/acl.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import { compactedStateTopicSpec, type ReplicationSettings } from "./workers.ts";

const SINK_CLASS = "org.apache.iceberg.connect.IcebergSinkConnector";

export const isIcebergSink = (className: string): boolean => className === SINK_CLASS;

/** The sink from before the project moved to Apache. The names of its groups and transactions cannot be configured. */
export const OLDER_ICEBERG_SINK = {
  className: "io.tabular.iceberg.connect.IcebergSinkConnector",
  successor: SINK_CLASS,
  controlTopic: "control-iceberg",
  acls: [
    ...allowAcls(["Read", "Write"], "topic", "control-iceberg"),
    ...allowAcls(["Read"], "group", "cg-control-", "prefixed"),
    ...allowAcls(["Write"], "transactionalId", "committer-txn-", "prefixed"),
    ...allowAcls(["Write"], "transactionalId", "coordinator-txn-", "prefixed"),
  ],
};

/** The name starts like the workers' own topics, so it is never mirrored or archived. */
const controlTopic = (connector: string): string => `kafka-connect-iceberg.${connector}`;
const namePrefix = (connector: string): string => `connect-${connector}-`;

/** @param group the sink's consumer group, if it is not the default */
export const icebergControlConfig = (connector: string, group?: string): Readonly<Record<string, string>> => ({
  // The sink finds its coordinator through this group, and does not look at the consumer's settings.
  ...(group !== undefined && { "iceberg.connect.group-id": group }),
  "iceberg.control.topic": controlTopic(connector),
  "iceberg.control.group-id-prefix": namePrefix(connector),
  "iceberg.coordinator.transactional.prefix": namePrefix(connector),
});

export const icebergAcls = (connector: string, group?: string): Acl[] => [
  ...(group === undefined ? [] : allowAcls(["Read"], "group", `${group}-coord`)),
  ...allowAcls(["Read", "Write"], "topic", controlTopic(connector)),
  ...allowAcls(["Read"], "group", namePrefix(connector), "prefixed"),
  ...allowAcls(["Write"], "transactionalId", namePrefix(connector), "prefixed"),
];

/** Returns the control topic. It keeps records for one day, because the tasks' messages are useless after that. */
export const icebergControlTopicSpec = (connector: string, replication: ReplicationSettings): TopicSpec => {
  const topic = compactedStateTopicSpec(controlTopic(connector), 1, replication);
  return { ...topic, config: { ...topic.config, "cleanup.policy": "delete", "retention.ms": "86400000" } };
};
