/** The client settings that a connector may have for itself, and the worker properties that allow exactly those. */

import type { KafkaProperty } from "../../../kafka/properties.ts";

type Config = Readonly<Record<string, string>>;

export const OVERRIDE_POLICY_KEY = "connector.client.config.override.policy";

/**
 * None of these properties affects where a client connects, how it logs in, or whether a source writes exactly once. A
 * change of this list restarts the workers that have it.
 */
export const OVERRIDABLE_CLIENT_KEYS: readonly string[] = [
  "auto.offset.reset",
  "batch.size",
  "buffer.memory",
  "client.id",
  "client.rack",
  "compression.gzip.level",
  "compression.lz4.level",
  "compression.type",
  "compression.zstd.level",
  "connections.max.idle.ms",
  "default.api.timeout.ms",
  "delivery.timeout.ms",
  "fetch.max.bytes",
  "fetch.max.wait.ms",
  "fetch.min.bytes",
  "group.id",
  "group.protocol",
  "group.remote.assignor",
  "heartbeat.interval.ms",
  "isolation.level",
  "linger.ms",
  "max.block.ms",
  "max.partition.fetch.bytes",
  "max.poll.interval.ms",
  "max.poll.records",
  "max.request.size",
  "metadata.max.age.ms",
  "partition.assignment.strategy",
  "partitioner.class",
  "partitioner.ignore.keys",
  "receive.buffer.bytes",
  "reconnect.backoff.max.ms",
  "reconnect.backoff.ms",
  "request.timeout.ms",
  "retry.backoff.max.ms",
  "retry.backoff.ms",
  "send.buffer.bytes",
  "session.timeout.ms",
  "transaction.timeout.ms",
];

export interface ClientOverride {
  readonly key: string;
  readonly client: string;
  readonly property: string;
  readonly value: string;
}

export const listClientOverrides = (config: Config = {}): ClientOverride[] =>
  Object.entries(config).flatMap(([key, value]) => {
    const [, client, property] = /^(producer|consumer|admin)\.override\.(.+)$/.exec(key) ?? [];
    return client === undefined || property === undefined ? [] : [{ key, client, property, value }];
  });

/**
 * Returns the properties with which the workers enforce the list, also for connectors that are created through the REST
 * API. Workers whose connectors override nothing keep the policy `None`, so that they need no restart for this.
 */
export const overridePolicyProperties = (allowsOverrides: boolean): KafkaProperty[] =>
  allowsOverrides
    ? [
        [OVERRIDE_POLICY_KEY, "Allowlist"],
        ["connector.client.config.override.allowlist", OVERRIDABLE_CLIENT_KEYS.join(",")],
      ]
    : [[OVERRIDE_POLICY_KEY, "None"]];
