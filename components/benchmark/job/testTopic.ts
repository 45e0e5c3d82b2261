/**
 * Creates and removes the temporary resources of a benchmark. These are a topic that is modelled on a real topic, and a
 * user that can access only that topic.
 */
import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { Acl, AclOperation } from "../../../kafka/access/acl.ts";
import { encodeAcl } from "../../../kafka/admin/aclCodes.ts";
import {
  ADMIN_OPERATION_TIMEOUT_MS,
  type KafkaClusterClient,
  type KafkaClusterClientOptions,
} from "../../../kafka/client/connection.ts";
import {
  describeErrorCode,
  type RetryOptions,
  retryUntilDeadline,
  TransientError,
} from "../../../kafka/client/retry.ts";
import { createScramCredential } from "../../users/job/apply.ts";
import { canAuthenticate } from "../../users/job/changes.ts";
import { USER_PRINCIPAL_PREFIX } from "../../users/job/observe.ts";
import { type PartitionLeaders, readPartitionLeaders } from "./leaders.ts";

const PREFIX = "_kafka-platform-benchmark-";
/**
 * A killed run leaves its topic and user behind, and a later run removes them once they are this old. No run takes this
 * long.
 */
const LEFT_BEHIND_MS = 2 * 3_600_000;
const TOPIC_RESOURCE_TYPE = 2;
/** The config source of a value that is set on the topic itself rather than inherited from the brokers. */
const DYNAMIC_TOPIC_CONFIG = 1;
const SCRAM_SHA_512 = 2;

export interface BenchmarkTopic {
  readonly topic: string;
  readonly partitions: PartitionLeaders;
  readonly replicationFactor: number;
  readonly brokers: number;
  /** The connection options for the benchmark's threads. */
  readonly options: KafkaClusterClientOptions;
  readonly clear: () => Promise<void>;
}

interface ResultWithErrorCode {
  readonly errorCode: number;
  readonly errorMessage?: string | null | undefined;
}
function assertSucceeded(subject: string, results: readonly ResultWithErrorCode[]): void {
  const failure = results.find(({ errorCode }) => errorCode !== 0);
  if (failure) throw new Error(`${subject}: ${describeErrorCode(failure.errorCode, failure.errorMessage)}`);
}

/** @param templateTopic the topic whose partition count, replication factor and configs are copied */
export async function createBenchmarkTopic(
  cluster: KafkaClusterClient,
  options: KafkaClusterClientOptions,
  templateTopic: string,
  retry: RetryOptions,
): Promise<BenchmarkTopic> {
  const name = `${PREFIX}${Date.now().toString(36)}`;
  const { brokers, topics } = await retryUntilDeadline("a response from the brokers", retry, () =>
    cluster.call("any", "Metadata", null, false, false),
  );
  const model = topics.find((topic) => topic.name === templateTopic);
  if (!model)
    throw new Error(`found no topic ${templateTopic} to copy the settings from. Choose another topic with --like`);
  const logsIn = options.security.sasl !== undefined;
  for (const topic of topics)
    if (isLeftBehind(topic.name ?? "")) await removeTopicAndUser(cluster, topic.name ?? "", logsIn);

  const { results } = await cluster.call(
    "any",
    "DescribeConfigs",
    [{ resourceType: TOPIC_RESOURCE_TYPE, resourceName: templateTopic, configurationKeys: null }],
    false,
    false,
  );
  assertSucceeded(`settings of ${templateTopic}`, results);
  const configs = results.flatMap((result) =>
    result.configs.flatMap(({ name: key, value, configSource }) =>
      configSource === DYNAMIC_TOPIC_CONFIG ? [{ name: key, value }] : [],
    ),
  );
  const replicationFactor = model.partitions[0]?.replicaNodes.length ?? 1;
  const newTopic = { name, numPartitions: model.partitions.length, replicationFactor, assignments: [], configs };
  const clear = () => removeTopicAndUser(cluster, name, logsIn);
  try {
    const created = await cluster.call("controller", "CreateTopics", [newTopic], ADMIN_OPERATION_TIMEOUT_MS, false);
    assertSucceeded(`topic ${name}`, created.topics);
    const threadOptions = logsIn ? await createUser(cluster, options, name, retry) : options;
    const partitions = await retryUntilDeadline(`leaders of ${name}`, retry, () => readPartitionLeaders(cluster, name));
    // The brokers learn about the leaders slightly later than the controller.
    await sleep(500);
    return { topic: name, partitions, replicationFactor, brokers: brokers.length, options: threadOptions, clear };
  } catch (error) {
    await clear();
    throw error;
  }
}

function isLeftBehind(topic: string): boolean {
  return topic.startsWith(PREFIX) && Date.now() - Number.parseInt(topic.slice(PREFIX.length), 36) > LEFT_BEHIND_MS;
}

const USER_OPERATIONS: readonly AclOperation[] = ["Read", "Write"];
const aclsForTopic = (topic: string) =>
  USER_OPERATIONS.map((operation) => {
    const acl: Acl = { permission: "allow", operation, resource: "topic", pattern: "literal", name: topic, host: "*" };
    return { ...encodeAcl(acl), principal: `${USER_PRINCIPAL_PREFIX}${topic}` };
  });

/** Creates a user with the same name as the topic and a random password that is never shown. */
async function createUser(
  cluster: KafkaClusterClient,
  options: KafkaClusterClientOptions,
  name: string,
  retry: RetryOptions,
): Promise<KafkaClusterClientOptions> {
  const password = randomBytes(24).toString("hex");
  const sasl = { mechanism: "SCRAM-SHA-512", username: name, password } as const;
  assertSucceeded(`rights of ${name}`, (await cluster.call("controller", "CreateAcls", aclsForTopic(name))).results);
  const scramCredential = await createScramCredential(name, password);
  assertSucceeded(
    `user ${name}`,
    (await cluster.call("controller", "AlterUserScramCredentials", [], [scramCredential])).results,
  );
  await Promise.all(
    options.brokers.map((broker) =>
      retryUntilDeadline(`${broker} to know ${name}`, retry, async () => {
        if (!(await canAuthenticate({ ...options, brokers: [broker] }, name, password)))
          throw new TransientError(`${broker} does not accept user ${name} yet`);
      }),
    ),
  );
  return { ...options, security: { ...options.security, sasl } };
}

/** Removes the topic and the user of a run. It is not an error if they no longer exist. */
async function removeTopicAndUser(cluster: KafkaClusterClient, name: string, hasUser: boolean): Promise<void> {
  await cluster.call("controller", "DeleteTopics", [{ name }], ADMIN_OPERATION_TIMEOUT_MS);
  if (!hasUser) return;
  await cluster.call("controller", "AlterUserScramCredentials", [{ name, mechanism: SCRAM_SHA_512 }], []);
  await cluster.call("controller", "DeleteAcls", aclsForTopic(name));
}
