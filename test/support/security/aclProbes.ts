/** Probes a client's permissions with single requests, each of which needs one permission. */
import { setTimeout as sleep } from "node:timers/promises";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";

/** Sends any request that the library supports, including requests that the agent never sends. */
export type RawKafkaCall = (target: "any", name: string, ...args: readonly unknown[]) => Promise<unknown>;

/** Sends one request for the resource with this name. */
export type AclProbe = (client: KafkaClusterClient, name: string) => Promise<unknown>;

const send =
  (request: string, args: (name: string) => readonly unknown[]): AclProbe =>
  (client, name) =>
    (client.call as unknown as RawKafkaCall)("any", request, ...args(name));

const TIMEOUT = 10_000;
const [TOPIC, BROKER] = [2, 4];
const alter = (type: number) =>
  send("IncrementalAlterConfigs", (name) => {
    const key = type === TOPIC ? "retention.ms" : "num.replica.fetchers";
    return [
      [{ resourceType: type, resourceName: name, configs: [{ name: key, configOperation: 0, value: "1" }] }],
      true,
    ];
  });

/** The probes use `validateOnly` if the request supports it, so that they have no effect. */
export const ACL_PROBES = {
  commit: send("OffsetCommit", (group) => {
    const partitions = [{ partitionIndex: 0, committedOffset: 0n, committedLeaderEpoch: -1, committedMetadata: "" }];
    return [group, -1, "", null, [{ name: "orders", partitions }]];
  }),
  deleteGroup: send("DeleteGroups", (group) => [[group]]),
  transaction: send("InitProducerId", (id) => [id, TIMEOUT]),
  createTopic: send("CreateTopics", (name) => {
    return [[{ name, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }], TIMEOUT, true];
  }),
  alterTopic: alter(TOPIC),
  alterBroker: alter(BROKER),
  allow: send("CreateAcls", (principal) => [
    [
      {
        resourceType: TOPIC,
        resourceName: "orders",
        resourcePatternType: 3,
        principal,
        host: "*",
        operation: 3,
        permissionType: 3,
      },
    ],
  ]),
  limit: send("AlterClientQuotas", (entityName) => [
    [{ entities: [{ entityType: "user", entityName }], ops: [{ key: "producer_byte_rate", value: 1, remove: false }] }],
    true,
  ]),
} satisfies Record<string, AclProbe>;

/** The authorization error codes of Kafka's protocol. */
const DENIED = [29, 30, 31, 53];
/** Retriable errors, which mean that the coordinator is not ready or that a transaction is still being completed. */
const LATER = [14, 15, 16, 51];
/** GROUP_ID_NOT_FOUND, which the broker returns only to clients that are allowed to delete the group. */
const NONE = 69;

/**
 * Returns whether the broker authorizes the request.
 * @throws Error with the protocol's error code if the response shows neither success nor denial
 */
export async function isProbeAllowed(attempt: AclProbe, client: KafkaClusterClient, name: string): Promise<boolean> {
  for (let left = 100; ; left -= 1) {
    const code = errorIn(await attempt(client, name));
    if (code === 0 || code === NONE) return true;
    if (DENIED.includes(code)) return false;
    if (!LATER.includes(code) || left === 0) throw new Error(`${name}: error ${code}`);
    await sleep(100);
  }
}

/** Returns the first error code at any depth of a response, or 0 if there is none. */
function errorIn(answer: unknown): number {
  if (typeof answer !== "object" || answer === null) return 0;
  const { errorCode } = answer as { errorCode?: number };
  return (
    errorCode ??
    Object.values(answer)
      .map(errorIn)
      .find((code) => code !== 0) ??
    0
  );
}

/** The protocol's codes of the operations on a topic. */
const OPERATIONS = {
  Read: 3,
  Write: 4,
  Create: 5,
  Delete: 6,
  Alter: 7,
  Describe: 8,
  DescribeConfigs: 10,
  AlterConfigs: 11,
};
const operationsIn = (bits: number): string =>
  Object.entries(OPERATIONS)
    .filter(([, code]) => bits & (1 << code))
    .map(([name]) => name)
    .join(" ");

/** Returns the operations that the broker authorizes for each topic. A topic that the client cannot see has none. */
export async function authorizedTopicOperations(
  client: KafkaClusterClient,
  names: readonly string[],
): Promise<Record<string, string>> {
  const { topics } = await client.call("any", "Metadata", [...names], false, true);
  const may = new Map(topics.map((one) => [one.name, one.errorCode === 0 ? one.topicAuthorizedOperations : 0]));
  return Object.fromEntries(names.map((name) => [name, operationsIn(may.get(name) ?? 0)]));
}
