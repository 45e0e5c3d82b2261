/** What a benchmark stands on, and takes away again: a topic like the real ones, and a user that may do nothing but use it. */
import { randomBytes } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import type { Acl, Operation } from "../../../kafka/access/acl.ts";
import { CHANGE_TIMEOUT, type Cluster, type ClusterOptions } from "../../../kafka/client/connection.ts";
import { explainCode, type RetryOptions, retryUntil, TransientError } from "../../../kafka/client/retry.ts";
import { credential } from "../../users/job/apply.ts";
import { canAuthenticate } from "../../users/job/changes.ts";
import { encode } from "../../users/job/codes.ts";
import { USER } from "../../users/job/observe.ts";
import { type Leaders, leadersOf } from "./leaders.ts";

const PREFIX = "_kafka-platform-benchmark-";
/** A run that was killed leaves its topic and user behind; a later one clears them away. No run takes this long. */
const LEFT_BEHIND_MS = 2 * 3_600_000;
const TOPIC = 2;
/** Of a topic's own configs, rather than one that it has from its brokers. */
const OWN_CONFIG = 1;
const SCRAM_SHA_512 = 2;

export interface BenchmarkTopic {
  readonly topic: string;
  readonly partitions: Leaders;
  readonly replicationFactor: number;
  readonly brokers: number;
  /** How the benchmark's threads connect. */
  readonly options: ClusterOptions;
  readonly clear: () => Promise<void>;
}

interface Coded {
  readonly errorCode: number;
  readonly errorMessage?: string | null | undefined;
}
function expectDone(what: string, answers: readonly Coded[]): void {
  const refused = answers.find(({ errorCode }) => errorCode !== 0);
  if (refused) throw new Error(`${what}: ${explainCode(refused.errorCode, refused.errorMessage)}`);
}

/** @param like topic whose partitions, replicas and settings the benchmark's gets */
export async function prepare(
  cluster: Cluster,
  options: ClusterOptions,
  like: string,
  retry: RetryOptions,
): Promise<BenchmarkTopic> {
  const name = `${PREFIX}${Date.now().toString(36)}`;
  const { brokers, topics } = await retryUntil("an answer of the brokers", retry, () =>
    cluster.call("any", "Metadata", null, false, false),
  );
  const model = topics.find((topic) => topic.name === like);
  if (!model)
    throw new Error(`found no topic ${like}, whose settings the benchmark is to have; name another by --like`);
  const logsIn = options.security.sasl !== undefined;
  for (const topic of topics) if (isLeftBehind(topic.name ?? "")) await remove(cluster, topic.name ?? "", logsIn);

  const { results } = await cluster.call(
    "any",
    "DescribeConfigs",
    [{ resourceType: TOPIC, resourceName: like, configurationKeys: null }],
    false,
    false,
  );
  expectDone(`settings of ${like}`, results);
  const configs = results.flatMap((result) =>
    result.configs.flatMap(({ name: key, value, configSource }) =>
      configSource === OWN_CONFIG ? [{ name: key, value }] : [],
    ),
  );
  const replicationFactor = model.partitions[0]?.replicaNodes.length ?? 1;
  const made = { name, numPartitions: model.partitions.length, replicationFactor, assignments: [], configs };
  const clear = () => remove(cluster, name, logsIn);
  try {
    const created = await cluster.call("controller", "CreateTopics", [made], CHANGE_TIMEOUT, false);
    expectDone(`topic ${name}`, created.topics);
    const own = logsIn ? await makeUser(cluster, options, name, retry) : options;
    const partitions = await retryUntil(`leaders of ${name}`, retry, () => leadersOf(cluster, name));
    // Brokers learn of leaders a moment after the controller.
    await sleep(500);
    return { topic: name, partitions, replicationFactor, brokers: brokers.length, options: own, clear };
  } catch (error) {
    await clear();
    throw error;
  }
}

function isLeftBehind(topic: string): boolean {
  return topic.startsWith(PREFIX) && Date.now() - Number.parseInt(topic.slice(PREFIX.length), 36) > LEFT_BEHIND_MS;
}

const RIGHTS: readonly Operation[] = ["Read", "Write"];
const rightsOn = (topic: string) =>
  RIGHTS.map((operation) => {
    const acl: Acl = { permission: "allow", operation, resource: "topic", pattern: "literal", name: topic, host: "*" };
    return { ...encode(acl), principal: `${USER}${topic}` };
  });

/** A user of the topic's name, with a password that nobody else ever sees. */
async function makeUser(
  cluster: Cluster,
  options: ClusterOptions,
  name: string,
  retry: RetryOptions,
): Promise<ClusterOptions> {
  const password = randomBytes(24).toString("hex");
  const sasl = { mechanism: "SCRAM-SHA-512", username: name, password } as const;
  expectDone(`rights of ${name}`, (await cluster.call("controller", "CreateAcls", rightsOn(name))).results);
  const made = await credential(name, password);
  expectDone(`user ${name}`, (await cluster.call("controller", "AlterUserScramCredentials", [], [made])).results);
  await Promise.all(
    options.brokers.map((broker) =>
      retryUntil(`${broker} to know ${name}`, retry, async () => {
        if (!(await canAuthenticate({ ...options, brokers: [broker] }, name, password)))
          throw new TransientError(`${broker} does not let ${name} in yet`);
      }),
    ),
  );
  return { ...options, security: { ...options.security, sasl } };
}

/** Takes away whatever there is of a run: what is gone already is no error. */
async function remove(cluster: Cluster, name: string, hasUser: boolean): Promise<void> {
  await cluster.call("controller", "DeleteTopics", [{ name }], CHANGE_TIMEOUT);
  if (!hasUser) return;
  await cluster.call("controller", "AlterUserScramCredentials", [{ name, mechanism: SCRAM_SHA_512 }], []);
  await cluster.call("controller", "DeleteAcls", rightsOn(name));
}
