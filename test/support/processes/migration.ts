/**
 * Migrates two applications between two real clusters in two steps, beside a producer that was overlooked. The clusters
 * and MirrorMaker are local processes, so the scenario needs no Kubernetes.
 */

import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { ProduceAcks, Producer, stringSerializers } from "@platformatic/kafka";
import type { runAgentCli } from "../../../agent/cli.ts";
import { ensureKafkaHome, extractKafkaFromImage } from "../../../bench/tools.ts";
import { WORKER_LOGIN_FOLDER } from "../../../components/connect/config/workers.ts";
import { mirrorTargetAcls } from "../../../components/mirrorMaker/connectors.ts";
import { deleteAclBindings, readAllAclBindings } from "../../../components/mirrorMaker/job/denyAcls.ts";
import { AGENT_EXIT_CODES } from "../../../components/shared/runtime/exit.ts";
import { allowAcls } from "../../../kafka/access/acl.ts";
import { readConsumerGroups } from "../../../kafka/client/groupOffsets.ts";
import { type FailoverClientTarget, startFailoverConsumer } from "../clients/failoverClients.ts";
import { withAdmin } from "../clients/kafkaAdmin.ts";
import { readTopic } from "../clients/topicReader.ts";
import { pollUntil } from "../cluster/kube.ts";
import { startMirrorWorker } from "./mirrorWorker.ts";
import { type PlainKafka, type PlainKafkaVariant, startPlainKafka } from "./plainKafka.ts";

export interface MigrationScenario extends PlainKafkaVariant {
  /** The agent that takes the first step. By default, the current code takes all steps. */
  readonly firstAgent?: typeof runAgentCli;
  /** Whether the migration begins with a switchover that is undone in two steps. */
  readonly undoesFirst?: boolean;
  /** Whether the applications return to the old cluster at the end. */
  readonly failsBack?: boolean;
}

type Cleanup = (() => Promise<void>)[];

const PARTITIONS = 2;
const ZOOKEEPER_KAFKA_VERSION = "3.9.2";
const DELETION_INTERVAL_MS = 3_000;
const { ok: OK, drift: DRIFT } = AGENT_EXIT_CODES;
const retry = () => ({ deadline: Date.now() + 20_000, say: () => undefined });

/** Repeats a task until the returned function is called. A failure is ignored, because the next round tries again. */
function repeat(pauseMs: number, task: () => Promise<void>): () => Promise<void> {
  const stopped = new AbortController();
  const running = (async () => {
    while (!stopped.signal.aborted) {
      await task().catch(() => undefined);
      await sleep(pauseMs);
    }
  })();
  return () => {
    stopped.abort();
    return running;
  };
}

/** Writes increasing numbers to the cluster in `at`, and pauses while `at` is undefined. */
function startWriter(topic: string, first: number, clusters: readonly PlainKafka[]) {
  const producers = new Map(
    clusters.map((kafka) => {
      const { brokers, ...access } = kafka.login("shop");
      const options = { clientId: topic, bootstrapBrokers: [...brokers], acks: ProduceAcks.ALL, retries: 0 };
      return [kafka, new Producer({ ...options, serializers: stringSerializers, ...access })];
    }),
  );
  const state = { at: undefined as PlainKafka | undefined, acknowledged: [] as number[] };
  let next = first;
  const stop = repeat(50, async () => {
    const producer = state.at && producers.get(state.at);
    if (!producer) return;
    const number = next++;
    await producer.send({ messages: [{ topic, partition: number % PARTITIONS, key: "key", value: String(number) }] });
    state.acknowledged.push(number);
  });
  return Object.assign(state, {
    more: async (): Promise<void> => {
      const goal = state.acknowledged.length + 10;
      await pollUntil(`more records in ${topic}`, 60, () => Promise.resolve(state.acknowledged.length >= goal));
    },
    stop: async (): Promise<void> => {
      await stop();
      for (const producer of producers.values()) await producer.close(true).catch(() => undefined);
    },
  });
}

/** Deletes all ACLs of `User:*`, as a tool that manages ACLs exclusively does. */
async function deleteWildcardAcls({ cluster }: PlainKafka): Promise<void> {
  const acls = (await readAllAclBindings(cluster, retry())) ?? [];
  const wildcards = acls.filter(({ principal }) => principal === "User:*");
  await deleteAclBindings(cluster, wildcards, retry());
}

async function startClusters(scenario: MigrationScenario, topics: readonly string[], cleanup: Cleanup) {
  const folder = mkdtempSync(join(tmpdir(), "migration-"));
  cleanup.push(() => {
    rmSync(folder, { recursive: true, force: true });
    return Promise.resolve();
  });
  const libs = join(await ensureKafkaHome(join(folder, "new"), console.log), "libs");
  const oldLibs = scenario.hasZooKeeper
    ? join(await extractKafkaFromImage(join(folder, "old"), ZOOKEEPER_KAFKA_VERSION, console.log), "libs")
    : libs;
  const start = async (jars: string, variant: PlainKafkaVariant): Promise<PlainKafka> => {
    const kafka = await startPlainKafka(jars, undefined, false, variant);
    cleanup.push(() => kafka.stop());
    return kafka;
  };
  const starting = [start(oldLibs, scenario), start(libs, {})] as const;
  await Promise.allSettled(starting);
  const [old, here] = await Promise.all(starting);
  await withAdmin(old.login("root"), (admin) =>
    admin.createTopics({ topics: [...topics], partitions: PARTITIONS, replicas: 1 }),
  );
  for (const kafka of scenario.hasAuthorizer === false ? [here] : [old, here]) {
    await kafka.allow("shop", [...allowAcls(["Read", "Write"], "topic", "*"), ...allowAcls(["Read"], "group", "*")]);
    await kafka.allow("mirror", [...mirrorTargetAcls(), ...allowAcls(["Alter"], "cluster", "kafka-cluster")]);
  }
  const worker = await startMirrorWorker({
    libs,
    brokers: here.brokers.addresses.join(","),
    jaas: { [WORKER_LOGIN_FOLDER]: here.jaas("mirror"), old: old.jaas("mirror") },
    adminJaas: here.jaas("root"),
    clusters: {
      old: {
        brokers: old.brokers.addresses.join(","),
        protocol: "SASL_PLAINTEXT",
        mechanism: old.mechanism,
        secret: "old-login",
        direction: "from",
        names: "same",
        replicationFactor: 1,
      },
    },
  });
  cleanup.push(() => worker.stop());
  return { old, here, worker };
}

/** Watches the committed offsets of the groups in `moved`, and lists each decrease. */
function watchForRewinds({ cluster }: PlainKafka, moved: ReadonlySet<string>) {
  const highest = new Map<string, number>();
  const rewinds: string[] = [];
  const stop = repeat(200, async () => {
    const watched = new Set(moved);
    for (const { name, offsets } of (await readConsumerGroups(cluster)).entries.filter((one) => watched.has(one.name)))
      for (const [index, { offset }] of Object.values(offsets).flatMap((partitions) => Object.entries(partitions))) {
        const before = highest.get(`${name}/${index}`) ?? 0;
        if (offset < before) rewinds.push(`${name}/${index} from ${before} to ${offset}`);
        highest.set(`${name}/${index}`, offset);
      }
  });
  return { highest, rewinds, stop };
}

export async function runMigration(scenario: MigrationScenario): Promise<void> {
  const cleanup: Cleanup = [];
  try {
    await migrate(scenario, cleanup);
  } finally {
    for (const step of cleanup.toReversed()) await step();
  }
}

async function migrate(scenario: MigrationScenario, cleanup: Cleanup): Promise<void> {
  const { old, here, worker } = await startClusters(scenario, ["payments", "orders"], cleanup);
  const startApplication = (topic: string) => {
    const writer = startWriter(topic, 0, [old, here]);
    writer.at = old;
    const reads: FailoverClientTarget = { at: old.login("shop") };
    const group = `${topic}-reader`;
    const reader = startFailoverConsumer(reads, { topic, partitions: PARTITIONS, group });
    cleanup.push(writer.stop, () => reader.stop());
    return { topic, group, writer, reads, reader };
  };
  const [payments, orders] = [startApplication("payments"), startApplication("orders")];
  const overlooked = startWriter("payments", 1_000_000, [old]);
  const movedGroups = new Set<string>();
  const watch = watchForRewinds(here, movedGroups);
  cleanup.push(overlooked.stop, watch.stop);

  const dr = async (codes: readonly number[], ...call: Parameters<typeof worker.dr>): Promise<string> => {
    const { code, lines } = await worker.dr(...call);
    console.log([`        ${call[0]} ${call[1]?.join(" ") ?? ""}`, ...lines].join("\n          "));
    assert.ok(codes.includes(code), `exit code ${code}:\n${lines.join("\n")}`);
    return lines.join("\n");
  };
  /** Does what the output of a command tells the user to do. */
  const follow =
    (target: PlainKafka, ...applications: readonly (typeof payments)[]) =>
    (line: string): void => {
      for (const { writer, reads, group } of applications) {
        if (line.includes("stop the producers yourself")) writer.at = undefined;
        if (line.includes("Producers can continue there")) writer.at = target;
        if (!/consumer groups? can continue/.test(line)) continue;
        reads.at = target.login("shop");
        movedGroups.add(group);
      }
    };
  const acknowledgedOf = ({ topic, writer }: typeof payments): number[] => [
    ...writer.acknowledged,
    ...(topic === "payments" ? overlooked.acknowledged : []),
  ];
  const valuesAt = async (kafka: PlainKafka, topic: string): Promise<number[]> =>
    (await readTopic(kafka.login("root"), topic)).map(({ value }) => Number(value));
  const assertDelivered = async (kafka: PlainKafka): Promise<void> => {
    for (const application of [payments, orders]) {
      const acknowledged = acknowledgedOf(application);
      const values = await valuesAt(kafka, application.topic);
      const found = new Set(values);
      const lost = acknowledged.filter((number) => !found.has(number));
      assert.deepEqual({ lost, duplicates: values.length - found.size }, { lost: [], duplicates: 0 });
      await pollUntil(`${application.group} has read every acknowledged record`, 60, () => {
        const seen = new Set(application.reader.seen.flat());
        return Promise.resolve(acknowledged.every((number) => seen.has(number)));
      });
    }
  };

  await payments.writer.more();
  await pollUntil("both groups have committed offsets", 60, async () => {
    const { entries } = await readConsumerGroups(old.cluster);
    return [payments, orders].every(({ group }) => entries.some(({ name }) => name === group));
  });
  const waitUntilInSync = () =>
    pollUntil("the standby is in sync", 60, async () => {
      const { code, lines } = await worker.dr("dr-status");
      return code === OK && lines.some((line) => line.startsWith("in sync: "));
    });
  await waitUntilInSync();
  if (scenario.undoesFirst) {
    assert.match(await dr([OK], "dr-switch", ["--yes"]), /replication from old has stopped/);
    await dr([OK], "dr-switch", ["--undo", "--topics", "orders", "--yes"]);
    await orders.writer.more();
    await deleteWildcardAcls(old);
    await payments.writer.more();
    await dr([OK], "dr-switch", ["--undo", "--yes"]);
    await waitUntilInSync();
  }
  const hasDeleter = scenario.hasAuthorizer !== false;
  const startDeleter = (): void => {
    if (hasDeleter) cleanup.push(repeat(DELETION_INTERVAL_MS, () => deleteWildcardAcls(old)));
  };

  if (!scenario.firstAgent) startDeleter();
  const heard = (line: string): void => {
    follow(here, payments)(line);
    // This makes sure that one deletion falls between the block and the last record.
    if (!scenario.firstAgent && line.startsWith("old rejects writes")) void deleteWildcardAcls(old);
  };
  const first = await dr([OK], "dr-switch", ["--topics", "payments", "--yes"], heard, scenario.firstAgent);
  if (scenario.firstAgent) startDeleter();
  else assert.match(first, hasDeleter ? /^! the block at old does not hold/m : /has no authorizer/);
  overlooked.at = old;
  await overlooked.more();
  assert.match(await dr([DRIFT], "dr-status"), /^x payments {2}\d+ late records.*--topics 'payments'`$/ms);

  // The exit code depends on whether the overlooked producer writes again before the command ends.
  assert.match(await dr([OK, DRIFT], "dr-switch", ["--yes"], follow(here, orders)), /replication from old has stopped/);
  await overlooked.more();
  await overlooked.stop();
  const copied = new Set(await valuesAt(here, "payments"));
  const late = (await valuesAt(old, "payments")).filter((number) => !copied.has(number));
  assert.match(await dr([DRIFT], "dr-status"), new RegExp(`^x payments {2}${late.length} late records`, "m"));
  await dr([DRIFT], "dr-status", ["--note"]);

  assert.match(await dr([OK], "dr-switch", ["--yes"]), /^brought \d+ late records over/m);
  if (hasDeleter) await deleteWildcardAcls(old);
  assert.match(await dr([OK], "dr-status"), /^complete: here has all records of 2 topics at old$/m);
  await assertDelivered(here);
  await watch.stop();
  assert.deepEqual([watch.rewinds, watch.highest.size], [[], 2 * PARTITIONS]);
  if (!scenario.failsBack) return;

  await dr([OK], "dr-switch", ["--back", "--yes"], follow(old, payments, orders));
  await payments.writer.more();
  await assertDelivered(old);
  for (const { writer } of [payments, orders]) await writer.stop();
  await waitUntilInSync();
  await assertDelivered(here);
}
