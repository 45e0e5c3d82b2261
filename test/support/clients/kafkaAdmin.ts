/** Queries the brokers for topics and configs, and returns the results as plain objects. */
import { once } from "node:events";
import { connect } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { Admin, type Broker, ConfigResourceTypes, IncrementalAlterConfigOperationTypes } from "@platformatic/kafka";
import { pollUntil } from "../cluster/kube.ts";
import type { KafkaTestClient } from "./topicReader.ts";

export interface TopicFacts {
  readonly partitions: number;
  readonly replicationFactor: number;
  /** Configs that were set on the topic; inherited ones are left out. */
  readonly config: Readonly<Record<string, string>>;
}

/** `DescribeConfigs` source of a value that was set on the topic itself. */
const SET_ON_TOPIC = 1;

/** Runs `work` with a new admin client, and closes the client afterwards. */
export async function withAdmin<T>(
  { brokers, ...access }: KafkaTestClient,
  work: (admin: Admin) => Promise<T>,
): Promise<T> {
  const admin = new Admin({
    clientId: "test",
    bootstrapBrokers: [...brokers] as string[] | Broker[],
    retries: 20,
    retryDelay: 250,
    timeout: 20_000,
    ...access,
  });
  try {
    return await work(admin);
  } finally {
    await admin.close();
  }
}

/** Returns the names of the topics that the client can see, except Kafka's and the platform's internal topics. */
export async function topicNames(client: KafkaTestClient): Promise<string[]> {
  const names = await withAdmin(client, (admin) => admin.listTopics());
  return names.filter((name) => !name.startsWith("_")).sort();
}

export async function topicFacts(
  client: KafkaTestClient,
  topics: readonly string[],
): Promise<Record<string, TopicFacts>> {
  return withAdmin(client, async (admin) => {
    const { topics: found } = await admin.metadata({ topics: [...topics], forceUpdate: true });
    const described = await admin.describeConfigs({
      resources: topics.map((name) => ({
        resourceType: ConfigResourceTypes.TOPIC,
        resourceName: name,
        configurationKeys: null,
      })),
    });
    return Object.fromEntries(
      topics.map((name) => {
        const topic = found.get(name);
        const configs = described.find(({ resourceName }) => resourceName === name)?.configs ?? [];
        const own = configs.filter(({ configSource }) => configSource === SET_ON_TOPIC);
        return [
          name,
          {
            partitions: topic?.partitionsCount ?? 0,
            replicationFactor: topic?.partitions[0]?.replicas.length ?? 0,
            config: Object.fromEntries(own.map((config) => [config.name, String(config.value)])),
          },
        ];
      }),
    );
  });
}

/** Returns the effective values of these configs on a running broker. */
export async function brokerSettings(
  client: KafkaTestClient,
  broker: number,
  keys: readonly string[],
): Promise<Record<string, string>> {
  return withAdmin(client, (admin) => settingsOfBroker(admin, broker, keys));
}

export async function settingsOfBroker(
  admin: Admin,
  broker: number,
  keys: readonly string[],
): Promise<Record<string, string>> {
  const [described] = await admin.describeConfigs({
    resources: [
      { resourceType: ConfigResourceTypes.BROKER, resourceName: String(broker), configurationKeys: [...keys] },
    ],
  });
  return Object.fromEntries((described?.configs ?? []).map(({ name, value }) => [name, String(value)]));
}

/** Sets one config of a topic directly in Kafka, bypassing the Pulumi program. */
export async function setTopicConfig(
  client: KafkaTestClient,
  topic: string,
  name: string,
  value: string,
): Promise<void> {
  const configs = [{ name, value, configOperation: IncrementalAlterConfigOperationTypes.SET }];
  const resource = { resourceType: ConfigResourceTypes.TOPIC, resourceName: topic, configs };
  await withAdmin(client, (admin) => admin.incrementalAlterConfigs({ resources: [resource] }));
}

/** Waits until every partition of the topics has a leader and all its replicas in sync. */
export async function untilInSync(client: KafkaTestClient, topics: readonly string[], seconds = 120): Promise<void> {
  await withAdmin(client, (admin) =>
    pollUntil("every replica in sync", seconds, async () => {
      const { topics: found } = await admin.metadata({ topics: [...topics], forceUpdate: true });
      const partitions = [...found.values()].flatMap((topic) => topic.partitions);
      return partitions.every(({ leader, isr, replicas }) => leader >= 0 && isr.length === replicas.length);
    }),
  );
}

/** Waits until the metadata lists `count` brokers and a controller. A broker opens its port before that point. */
export async function untilBrokersKnown(client: KafkaTestClient, count: number, seconds = 60): Promise<void> {
  await withAdmin(client, (admin) =>
    pollUntil(`${count} brokers and a controller`, seconds, async () => {
      const { brokers, controllerId } = await admin.metadata({ topics: [], forceUpdate: true });
      return brokers.size >= count && controllerId >= 0;
    }),
  );
}

/**
 * Tracks the lowest number of replicas of any partition that are both in sync and reachable. The ISR alone is not
 * enough, because a cluster that has lost its quorum cannot remove a stopped broker from the ISR.
 * @param ids the id of each broker in `client.brokers`, which must list every broker that exists during the watch
 */
export function watchIsr(
  client: KafkaTestClient,
  topic: string,
  ids: readonly number[] = [...client.brokers.keys()],
): { stop(): Promise<number> } {
  let [watching, fewest, before] = [true, Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY];
  const work = withAdmin({ ...client }, async (admin) => {
    while (watching) {
      const [found, present] = await Promise.all([
        admin.metadata({ topics: [topic], forceUpdate: true }).catch(() => undefined),
        Promise.all(client.brokers.map(acceptsConnections)),
      ]);
      const partitions = found?.topics.get(topic)?.partitions ?? [];
      const now = Math.min(...partitions.map(({ isr }) => isr.filter((id) => present[ids.indexOf(id)]).length));
      // The ISR and the ports change independently, and a busy machine responds late. A low value therefore counts only
      // if two consecutive samples show it.
      fewest = Math.min(fewest, Math.max(before, now));
      before = now;
      await sleep(200);
    }
  });
  return {
    stop: async () => {
      watching = false;
      await work;
      return fewest;
    },
  };
}

/** Returns whether the address accepts a TCP connection. Returns false if the host does not exist. */
export async function acceptsConnections(address: string): Promise<boolean> {
  const [host = "", port] = address.split(":");
  const socket = connect({ host, port: Number(port), timeout: 1_000 });
  socket.once("timeout", () => socket.destroy(new Error("no answer")));
  try {
    await once(socket, "connect");
    return true;
  } catch {
    return false;
  } finally {
    socket.destroy();
  }
}
