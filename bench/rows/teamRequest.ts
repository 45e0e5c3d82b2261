/** Measures how long a team waits for one topic that it requests with a ConfigMap, compared with Kafka's admin client. */
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { V1ConfigMap } from "@kubernetes/client-node";
import { stringify } from "yaml";
import { createKafkaClusterClient } from "../../kafka/client/connection.ts";
import { startJavaAdminClient } from "../deployment/adminClient.ts";
import { readSelectedCheckout } from "../deployment/commandStack.ts";
import { topicIsUsable, waitForEffect } from "../deployment/effects.ts";
import { type BenchPlatform, withBenchPlatform } from "../deployment/platform.ts";
import { NEW_TOPIC_PARTITIONS, TEAM, teamSettings } from "../deployment/settings.ts";
import { type Checkout, THIS_CHECKOUT, withBaselineRelease } from "../release.ts";
import { type BenchScenario, describeRounds, formatMsAsSeconds, median, readRounds } from "../row.ts";
import { ensureKafkaHome, withTemporaryFolder } from "../tools.ts";

const GOAL_MS = 1_000;
const TIMEOUT_MS = 120_000;
/** The interval at which the baseline release reads the requests. */
const POLLING_PERIOD_MS = 15_000;

/** The median times in milliseconds. */
interface Times {
  readonly request: number;
  readonly admin: number;
}

export const teamRequestBenchmark: BenchScenario = {
  name: "team-request",
  run: (log) =>
    withTemporaryFolder(async (folder) => {
      const [rounds, selected] = [readRounds(3), readSelectedCheckout()];
      const kafkaHome = await ensureKafkaHome(join(folder, "kafka"), log);
      const measure = (checkout: Checkout) =>
        withBenchPlatform(checkout, log, (platform) => measureRequests(platform, kafkaHome, rounds, log));
      const ours = await measure(selected ?? THIS_CHECKOUT);
      return [
        {
          what: "A topic that a team requests until it is usable, compared with Kafka's admin client",
          figure: formatDelay(ours),
          ...(selected ? {} : { previous: formatDelay(await withBaselineRelease(measure)) }),
          goal: `≤ ${GOAL_MS / 1000} s longer`,
          met: ours.request - ours.admin <= GOAL_MS,
          how:
            `${describeRounds(rounds)} Each checkout deploys one broker with TLS and SCRAM on the local cluster. A request is timed ` +
            "from the creation of its ConfigMap, and the baseline from the call of `createTopics` in a running Java client. Both have " +
            `created a topic before. A topic has ${NEW_TOPIC_PARTITIONS} partitions, and is usable when each leader returns an offset. ` +
            `The pauses before the requests are spread evenly over ${POLLING_PERIOD_MS / 1000} s, so that a server that polls gets ` +
            "neither its best nor its worst case.",
        },
      ];
    }),
};

const formatDelay = ({ request, admin }: Times): string =>
  `${formatMsAsSeconds(Math.abs(request - admin))} ${request < admin ? "shorter" : "longer"} ` +
  `(${formatMsAsSeconds(request)} against ${formatMsAsSeconds(admin)})`;

async function measureRequests(
  platform: BenchPlatform,
  kafkaHome: string,
  rounds: number,
  log: (line: string) => void,
): Promise<Times> {
  const { namespaces, core, folder } = platform;
  await platform.up("a cluster with a team", teamSettings(namespaces));
  const login = await platform.readLogin();
  const kafka = createKafkaClusterClient(login.client);
  const admin = startJavaAdminClient({ folder, kafkaHome, login }, NEW_TOPIC_PARTITIONS);
  platform.onClose(() => kafka.close());
  platform.onClose(() => admin.stop());

  const timeTopic = async (name: string, create: (name: string) => Promise<unknown>): Promise<number> => {
    const start = Date.now();
    await create(name);
    const took = (await waitForEffect(topicIsUsable(kafka, name), AbortSignal.timeout(TIMEOUT_MS))) - start;
    log(`${name}: ${formatMsAsSeconds(took)}`);
    return took;
  };
  const request = (name: string) => {
    const body: unknown = {
      metadata: { name: name.replace(".", "-"), labels: { "kafka-platform/request": namespaces.platform } },
      data: { "kafka.yaml": stringify({ topics: { [name]: { partitions: NEW_TOPIC_PARTITIONS } } }) },
    };
    return core.createNamespacedConfigMap({ namespace: namespaces.clients, body: body as V1ConfigMap });
  };
  const timeBoth = async (suffix: string): Promise<Times> => ({
    admin: await timeTopic(`added.${suffix}`, (name) => admin.createTopic(name)),
    request: await timeTopic(`${TEAM}.${suffix}`, request),
  });

  await timeBoth("warm-up");
  const all: Times[] = [];
  for (let round = 0; round < rounds; round += 1) {
    await sleep((POLLING_PERIOD_MS * (round + 0.5)) / rounds);
    all.push(await timeBoth(`round-${round + 1}`));
  }
  return { request: median(all.map((times) => times.request)), admin: median(all.map((times) => times.admin)) };
}
