/**
 * Runs the agent commands behind `npm run dr` between two real clusters with authentication, with a local Connect
 * worker. The test needs no Kubernetes, so it takes only a minute.
 */

import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Producer, stringSerializers } from "@platformatic/kafka";
import { ensureKafkaHome } from "../../bench/tools.ts";
import { WORKER_LOGIN_FOLDER } from "../../components/connect/config/workers.ts";
import { mirrorTargetAcls } from "../../components/mirrorMaker/connectors.ts";
import { FAILOVER_USERS_FILE } from "../../components/mirrorMaker/failoverUsers.ts";
import { readAllAclBindings } from "../../components/mirrorMaker/job/denyAcls.ts";
import type { MoveDetails } from "../../components/mirrorMaker/job/moveReport.ts";
import { confirmedEffectsArgs } from "../../components/shared/runtime/confirmedEffects.ts";
import { splitJobLog } from "../../deploy/cluster/jobReport.ts";
import { allowAcls } from "../../kafka/access/acl.ts";
import {
  type FailoverClientTarget,
  type FailoverConsumer,
  findDeliveryErrors,
  startFailoverConsumer,
  startFailoverProducer,
} from "../support/clients/failoverClients.ts";
import { setTopicConfig, withAdmin } from "../support/clients/kafkaAdmin.ts";
import { readTopic } from "../support/clients/topicReader.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { type MirrorWorker, startMirrorWorker } from "../support/processes/mirrorWorker.ts";
import { type PlainKafka, startPlainKafka } from "../support/processes/plainKafka.ts";

const [TOPIC, PARTITIONS] = ["orders", 2];
const retry = () => ({ deadline: Date.now() + 20_000, say: () => undefined });

describe("clients that change over between two clusters", function () {
  this.timeout(240_000);
  const folder = mkdtempSync(join(tmpdir(), "change-over-"));
  let old: PlainKafka;
  let here: PlainKafka;
  let worker: MirrorWorker;

  const dr = async (expected: number, role: string, args: readonly string[] = [], heard?: (line: string) => void) => {
    const { code, lines } = await worker.dr(role, args, heard);
    console.log([`        ${role} ${args.join(" ")}`, ...lines].join("\n        "));
    assert.equal(code, expected, lines.join("\n"));
    return lines.join("\n");
  };

  /** Plans a move, and returns the arguments with which the command line carries out that plan. */
  const confirm = async (...args: readonly string[]) => {
    const { report } = splitJobLog(await dr(0, "dr-switch", [...args, "--json"]));
    return [...args, ...confirmedEffectsArgs((report as MoveDetails).effects ?? []), "--yes"];
  };

  const untilCopied = async () => {
    let said = "";
    const ask = async () => {
      const { code, lines } = await worker.dr("dr-status");
      said = lines.join("\n");
      return code === 0;
    };
    await pollUntil("a copy that is whole", 60, ask).catch((error: unknown) => {
      throw new Error(`${said}\n${worker.log()}`, { cause: error });
    });
  };

  before(async () => {
    const libs = join(await ensureKafkaHome(join(folder, "kafka"), console.log), "libs");
    [old, here] = await Promise.all([startPlainKafka(libs, undefined, true), startPlainKafka(libs, undefined, true)]);
    await withAdmin(old.login("root"), (admin) =>
      admin.createTopics({ topics: [TOPIC], partitions: PARTITIONS, replicas: 1 }),
    );
    for (const kafka of [old, here]) {
      await kafka.allow("shop", [
        ...allowAcls(["Read", "Write"], "topic", TOPIC),
        ...allowAcls(["Read"], "group", "*"),
      ]);
      await kafka.allow("mirror", [
        ...mirrorTargetAcls(),
        ...allowAcls(["DescribeConfigs"], "cluster", "kafka-cluster"),
      ]);
    }
    await old.allow("mirror", allowAcls(["Alter"], "cluster", "kafka-cluster"));
  });
  after(async () => {
    await worker.stop();
    await old.stop();
    await here.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  it("R-DR-02 moves writers and groups, and takes them back with what was written since", async () => {
    const writes: FailoverClientTarget = { at: old.login("shop") };
    const reads: FailoverClientTarget = { at: old.login("shop") };
    const writer = startFailoverProducer(writes, TOPIC, PARTITIONS);
    const groups: Record<string, FailoverConsumer> = {};
    for (const [group, restMs] of Object.entries({ billing: 0, search: 60 }))
      groups[group] = startFailoverConsumer(reads, { topic: TOPIC, partitions: PARTITIONS, group, restMs });
    const move = (to: PlainKafka) => (line: string) => {
      if (/Producers can continue/.test(line)) writes.at = to.login("shop");
      if (/consumer groups? can continue/.test(line)) reads.at = to.login("shop");
    };
    try {
      worker = await startMirrorWorker({
        libs: join(folder, "kafka/opt/kafka/libs"),
        brokers: here.brokers.addresses.join(","),
        jaas: { [WORKER_LOGIN_FOLDER]: here.jaas("mirror"), old: old.jaas("mirror") },
        adminJaas: here.jaas("root"),
        clusters: {
          old: {
            brokers: old.brokers.addresses.join(","),
            protocol: "SASL_PLAINTEXT",
            secret: "old-login",
            direction: "from",
            names: "same",
            replicationFactor: 1,
          },
        },
      });
      await untilCopied();
      assert.match(await dr(0, "dr-rehearse"), /equal: \d+ records of 2 partitions/);

      assert.match(await dr(0, "dr-switch"), /nothing was changed/);
      const denied = async (kafka: PlainKafka) =>
        (await readAllAclBindings(kafka.cluster, retry()))?.filter(({ acl }) => acl.permission === "deny").length;
      const switchover = await confirm();
      await setTopicConfig(old.login("root"), TOPIC, "retention.ms", "-1");
      assert.match(await dr(3, "dr-switch", switchover), /would now also ignore the warning "orders: retention.ms/);
      assert.equal(await denied(old), 0);
      await setTopicConfig(here.login("root"), TOPIC, "retention.ms", "-1");
      await writer.more(50);
      assert.match(await dr(0, "dr-switch", switchover, move(here)), /0 records lost/);
      await writer.more(50);
      assert.match(await dr(0, "dr-switch"), /already/);

      await pollUntil(
        "the consumers have left the old cluster",
        30,
        async () => (await worker.dr("dr-switch", ["--back"])).code === 0,
      );
      assert.match(await dr(0, "dr-switch", ["--back"]), /offsets to copy back/);
      const failback = await confirm("--back");
      await writer.more(50);
      await dr(0, "dr-switch", failback, move(old));
      assert.equal(await denied(here), 0);
      await writer.more(50);
      await untilCopied();
    } finally {
      await writer.stop();
      for (const group of Object.values(groups)) Object.assign(group, { restMs: 0, commitEvery: 100 });
      await pollUntil("groups have read all", 60, () =>
        Promise.resolve(
          Object.values(groups).every(({ seen }) =>
            seen.every((own, partition) => new Set(own).size >= (writer.acknowledged[partition]?.length ?? 0)),
          ),
        ),
      ).catch(console.log);
      for (const group of Object.values(groups)) await group.stop();
    }
    await untilCopied();
    console.log(`        pause ${writer.pauseMs()} ms, unsure ${writer.unsure()}`);
    for (const kafka of [old, here]) {
      const records = await readTopic(kafka.login("root"), TOPIC);
      for (const [partition, numbers] of writer.acknowledged.entries()) {
        const own = records.filter((record) => record.partition === partition).map(({ value }) => Number(value));
        assert.deepEqual(own, numbers);
      }
    }
    for (const [group, { seen }] of Object.entries(groups))
      for (const [partition, own] of seen.entries()) {
        const written = new Set(writer.acknowledged[partition]);
        // A failed request may have written nothing, so only acknowledged records count as missed.
        const missed = findDeliveryErrors(own).missed.filter((number) => written.has(number));
        assert.deepEqual(missed, [], `${group} missed records`);
      }
  });

  it("compares the client ports and the passwords if clients follow a shared name", async () => {
    const files = mkdtempSync(join(folder, "users-"));
    const users = ["shop", "only-here"].map((name) => ({ name, logins: [name], isCopied: true }));
    writeFileSync(join(files, FAILOVER_USERS_FILE), JSON.stringify(users));
    const compare = (password: string): Promise<string> => {
      writeFileSync(join(files, "shop"), password);
      return dr(2, "dr-rehearse", ["--shared-host", "kafka.example.com", "--users", files, "--passwords", files]);
    };
    const [expected, found] = [old, here].map(({ brokers }) => brokers.further["EXTERNAL"]?.[0]?.split(":")[1]);
    const same = await compare("shop-secret");
    assert.ok(same.includes(`x here has the client port ${found}, expected ${expected} as at old`), same);
    assert.match(same, /same password for 1 login\n! clients cannot follow the name as root,/);
    const different = await compare("another-secret");
    assert.match(different, /^x old rejects the password that here has for shop\./m);
    assert.doesNotMatch(same + different, /-secret/);
  });

  it("R-DR-05 says after a kill -9 of the other cluster which records are missing, and they are", async () => {
    const write = async (from: number, count: number) => {
      const { brokers, ...access } = old.login("shop");
      const producer = new Producer({
        clientId: "fill",
        bootstrapBrokers: [...brokers],
        serializers: stringSerializers,
        ...access,
      });
      const values = Array.from({ length: count }, (_, index) => String(from + index));
      await producer.send({ messages: values.map((value) => ({ topic: TOPIC, partition: 1, key: "late", value })) });
      await producer.close();
    };
    await write(1_000_000, 20);
    await untilCopied();
    await worker.pause("old-to-here.Source");
    await write(2_000_000, 12);
    assert.match(await dr(2, "dr-status"), /orders {2}2 partitions {2}12 offsets and \d+ s behind/);
    assert.match(await dr(3, "dr-switch", ["--source-lost"]), /old answers/);

    const [server] = old.brokers.processes;
    const ended = server && once(server, "exit");
    server?.kill("SIGKILL");
    await ended;
    assert.match(
      await dr(1, "dr-status", ["--shared-host", "kafka.example.com"]),
      /passwords not checked: old does not/,
    );
    assert.match(
      await dr(0, "dr-switch", ["--source-lost"]),
      /orders {2}copied up to a record of .*nothing was changed/s,
    );
    const told = await dr(0, "dr-switch", await confirm("--source-lost"));
    assert.match(told, /^12 offsets of orders missing/m);
    const [, first = "", second = ""] = /first missing offset of each partition: (\d+), (\d+)$/m.exec(told) ?? [];

    await old.brokers.start(0);
    const records = await readTopic(old.login("root"), TOPIC);
    const after = records.filter(({ partition, offset }) => offset >= Number(partition === 0 ? first : second));
    assert.deepEqual(
      after.map(({ value }) => Number(value)),
      Array.from({ length: 12 }, (_, index) => 2_000_000 + index),
    );
    const back = await dr(0, "dr-switch", ["--back"]);
    const last = Number(second) + 11;
    assert.ok(back.includes(`! orders/1: old has offsets ${second} to ${last}`), back);
  });
});
