/** Breaks the hosts of a stack under load. Each of the three hosts is in its own zone, and has a broker and a controller. */

import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { V1Pod } from "@kubernetes/client-node";
import { extractKafkaFromImage } from "../../bench/tools.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { createKafkaClusterClient } from "../../kafka/client/connection.ts";
import { describeQuorum } from "../../kafka/client/quorum.ts";
import { defaultKafkaVersion } from "../../kafka/versions.ts";
import { STANDARD_HOST_NAMES } from "../../local/layout.ts";
import type { EventName } from "../../tools/docs/reliabilityEvents.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { startJavaProducer } from "../support/clients/javaLoadProducer.ts";
import { brokerSettings, untilInSync } from "../support/clients/kafkaAdmin.ts";
import { type LoadReport, type RunningLoad, startLoad } from "../support/clients/load.ts";
import { ON_HOSTS, runLocal, untilHostNotReady } from "../support/cluster/hosts.ts";
import { kafkaTool } from "../support/cluster/kafkaTool.ts";
import { isPodReady, pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { readRecipes, runShell } from "../support/pages/recipes.ts";
import { SELFMONITOR_STAGING } from "../support/settings/selfMonitor.ts";

const TOPIC = "orders";
const [BROKERS, CONTROLLERS] = ["kafka", "kafka-controller"];

const SETTINGS: SettingsInput = {
  ...SELFMONITOR_STAGING,
  preset: "none",
  // This is the default grace period, which gives a broker that must not stop yet the same time as in production.
  kafka: { replicas: 3, terminationGrace: "300s" },
  controllers: { ...SELFMONITOR_STAGING.controllers, mode: "dedicated", replicas: 3 },
  rackAwareness: { enabled: true },
  scheduling: { ...ON_HOSTS, antiAffinity: "required" },
  topics: { items: { [TOPIC]: { partitions: 6 } } },
};

/** A fault lasts longer than the longest accepted pause, so a partition that only recovers with its host fails the test. */
const FAULT_MS = 50_000;
const LONGEST_PAUSE_MS = 40_000;

describe("a stack on three hosts in three zones", function () {
  this.timeout(1_200_000);
  let platform: PlatformUnderTest;
  let folder: string;
  let libs: string;
  let runningLoad: RunningLoad | undefined;

  const kafkaPods = async (): Promise<V1Pod[]> => [
    ...(await platform.pods.list(CONTROLLERS)),
    ...(await platform.pods.list(BROKERS)),
  ];
  const hostOf = async (pod: string): Promise<string> => (await platform.pods.get(pod)).spec?.nodeName ?? "";
  const uidOf = async (pod: string): Promise<string | undefined> => (await platform.pods.get(pod)).metadata?.uid;
  const podsOn = async (host: string): Promise<string[]> =>
    (await kafkaPods()).filter(({ spec }) => spec?.nodeName === host).map(({ metadata }) => metadata?.name ?? "");
  const rackOf = async (broker: number): Promise<string | undefined> =>
    (await brokerSettings(platform.client, broker, ["broker.rack"]))["broker.rack"];

  /**
   * Runs one of Kafka's tools until it succeeds. A broker keeps its idle connection to an active controller whose host
   * has died, so the first request that the broker forwards afterwards is delayed, and the tool may time out.
   */
  const runTool = (tool: string, ...args: string[]): Promise<string> =>
    pollUntil(`${tool} succeeds`, 150, () => kafkaTool(platform, tool, ...args));

  async function readQuorum(): Promise<{ activeHost: string; voters: number }> {
    const status = await runTool("kafka-metadata-quorum.sh", "describe", "--status");
    const leader = /^LeaderId:\s+(\d+)/m.exec(status)?.[1] ?? "";
    const voters = /^CurrentVoters:.*/m.exec(status)?.[0] ?? "";
    const pod = new RegExp(`"id": ${leader},.*?(${CONTROLLERS}-\\d)`).exec(voters)?.[1];
    assert.ok(pod, status);
    return { activeHost: await hostOf(pod), voters: voters.split('"id"').length - 1 };
  }

  async function untilHealthy(): Promise<void> {
    await platform.pods.untilReady(CONTROLLERS, 3, 300);
    await platform.pods.untilReady(BROKERS, 3, 300);
    await untilInSync(platform.client, [TOPIC], 300);
  }

  /** Runs the load before, during and after an event, and checks that every acknowledged record is in the log. */
  async function underLoad(event: EventName, happen: (load: RunningLoad) => Promise<void>): Promise<LoadReport> {
    await untilHealthy();
    // Without this, a broker that an earlier test restarted would lead nothing, and its loss would cause no pause.
    await runTool("kafka-leader-election.sh", "--election-type", "preferred", "--all-topic-partitions");
    // The timeout is that of the producer.properties that a stack gives to its clients.
    const options = { ...platform.client, topic: TOPIC, ratePerSecond: 120, requestTimeout: 10_000 };
    const load = await startLoad(options, (plan) => startJavaProducer(libs, plan));
    runningLoad = load;
    await load.more(600);
    await happen(load);
    await untilHealthy();
    await load.more(600);
    runningLoad = undefined;
    const report = await load.stop();
    assertIntactDelivery(report, 1200, event);
    return report;
  }

  function assertShortPause({ longestGapMs }: LoadReport): void {
    assert.ok(longestGapMs < LONGEST_PAUSE_MS, `a partition acknowledged nothing for ${longestGapMs} ms`);
  }

  /** Breaks a host, and waits until Kubernetes has noticed and {@link FAULT_MS} have passed. */
  async function loseHost(command: "kill" | "cut", host: string): Promise<void> {
    await runLocal(`host ${command} ${host}`);
    await Promise.all([untilHostNotReady(platform.pods.core, host), sleep(FAULT_MS)]);
  }

  /** Runs a block of a runbook, with other names in place of those of its example. */
  async function typeRecipe(text: string | undefined, names: Record<string, string>): Promise<string> {
    assert.ok(text, "the runbook has fewer blocks of commands than this test");
    let script = text.replaceAll("-n kafka ", `-n ${platform.stack.namespace} `);
    for (const [example, name] of Object.entries(names)) {
      script = script.replaceAll(new RegExp(`\\b${example}\\b`, "g"), name);
    }
    const { code, output } = await runShell(script, 400);
    assert.equal(code, 0, `${script}\n${output}`);
    return output;
  }

  before(async () => {
    // An interrupted run may have left hosts that are broken, or a spare.
    await runLocal("up --nodes 1");
    await runLocal("up --nodes 3");
    folder = mkdtempSync(join(tmpdir(), "hosts-"));
    libs = join(await extractKafkaFromImage(folder, defaultKafkaVersion("kraft"), console.log), "libs");
    platform = await PlatformUnderTest.open("hosts", SETTINGS);
    await platform.up();
  });
  afterEach(async function () {
    if (this.currentTest?.state !== "failed") return;
    for (const host of STANDARD_HOST_NAMES) {
      await runLocal(`host start ${host}`);
      await runLocal(`host heal ${host}`);
    }
    await runningLoad?.stop();
    runningLoad = undefined;
  });
  after(async () => {
    // The hosts go first, because a namespace cannot be deleted while it has pods on a dead host.
    await runLocal("up --nodes 1");
    await platform.close();
    rmSync(folder, { recursive: true });
  });

  it("has one broker and one controller on each host, and each broker's rack is its host's zone", async () => {
    for (const host of STANDARD_HOST_NAMES) {
      const [controller = "", broker = "", ...others] = await podsOn(host);
      assert.match(`${controller} ${broker} ${others.length}`, /^kafka-controller-\d kafka-\d 0$/);
      assert.equal(await rackOf(Number(broker.at(-1))), `zone-${host}`);
    }
  });

  const survivors = new Set<string>(STANDARD_HOST_NAMES);
  for (const which of ["active controller's host", "second of three hosts", "third of three hosts"] as const) {
    it(`keeps accepting writes and loses none when the ${which} dies and returns`, async () => {
      const { activeHost } = await readQuorum();
      const others = [...survivors].filter((name) => name !== activeHost);
      const host = which.includes("active") ? activeHost : (others[0] ?? activeHost);
      survivors.delete(host);
      const report = await underLoad(`The ${which} dies and returns`, async () => {
        await loseHost("kill", host);
        await runLocal(`host start ${host}`);
      });
      assertShortPause(report);
    });
  }

  it("keeps accepting writes and loses none when the active controller's host falls silent while its pods run", async () => {
    const { activeHost } = await readQuorum();
    const report = await underLoad(
      "The active controller's host loses its network while its pods keep running",
      async () => {
        await loseHost("cut", activeHost);
        await runLocal(`host heal ${activeHost}`);
      },
    );
    assertShortPause(report);
  });

  // A broker sends ISR changes in the same way, but only a forwarded request can be timed without depending on chance.
  it("answers a forwarded request within 25 seconds after the active controller's host falls silent", async () => {
    await untilHealthy();
    const { activeHost } = await readQuorum();
    const broker = (await hostOf("kafka-0")) === activeHost ? "kafka-1" : "kafka-0";
    const brokers = platform.client.brokers.filter((address) => address.startsWith(`${broker}.`));
    const cluster = createKafkaClusterClient({ brokers, security: { protocol: "PLAINTEXT" } });
    try {
      // This also makes the broker connect to the controller that is about to fall silent.
      const before = await describeQuorum(cluster);
      await runLocal(`host cut ${activeHost}`);
      const start = Date.now();
      const after = await describeQuorum(cluster);
      const elapsedMs = Date.now() - start;
      assert.deepEqual([before.errorCode, after.errorCode], [0, 0]);
      assert.notEqual(after.quorum?.leaderId, before.quorum?.leaderId);
      assert.ok(elapsedMs < 25_000, `${broker} answered after ${elapsedMs} ms`);
    } finally {
      await runLocal(`host heal ${activeHost}`);
      await cluster.close();
    }
  });

  it("takes a broker out of service that clients can reach but its peers cannot, and loses no write", async () => {
    // The load's consumer always asks the first broker for metadata, so it would never learn of new leaders from kafka-0.
    const host = await hostOf("kafka-1");
    const report = await underLoad("A host is cut off from the other hosts, but not from clients", async () => {
      await runLocal(`host cut ${host} --from peers`);
      await Promise.all([
        pollUntil("kafka-1 is not Ready", 90, async () => !isPodReady(await platform.pods.get("kafka-1"))),
        sleep(FAULT_MS),
      ]);
      assert.deepEqual((await platform.pods.list(BROKERS)).map(isPodReady), [true, false, true]);
      assert.equal(await platform.pods.evict("kafka-0"), false, "the disruption budget protects the other brokers");
      await runLocal(`host heal ${host}`);
    });
    assertShortPause(report);
  });

  it("stops one broker and one controller at a time when two hosts are drained at once", async () => {
    const hosts = ["a", "b"];
    const evicted = (await Promise.all(hosts.map(podsOn))).flat();
    const uids = await Promise.all(evicted.map(uidOf));
    let fewestReady = 3;
    const countReady = async (): Promise<number[]> => {
      const lists = await Promise.all([BROKERS, CONTROLLERS].map((app) => platform.pods.list(app)));
      const counts = lists.map((pods) => pods.filter(isPodReady).length);
      fewestReady = Math.min(fewestReady, ...counts);
      return counts;
    };
    const report = await underLoad("Two hosts are drained at the same time", async () => {
      let finished = 0;
      const drains = Promise.all(hosts.map((host) => runLocal(`host drain ${host}`).finally(() => (finished += 1))));
      drains.catch(() => undefined);
      await pollUntil("a broker and a controller wait for their host", 300, async () => {
        await countReady();
        const pending = (await kafkaPods()).filter(({ status }) => status?.phase === "Pending");
        return pending.length >= 2;
      });
      await sleep(20_000);
      assert.deepEqual(await countReady(), [2, 2]);
      assert.ok(finished < 2, "a drain waits for the disruption budgets");
      // The volumes are on the hosts' own disks, so the evicted pods can only return there. The drains then continue.
      for (const host of hosts) await runLocal(`host heal ${host}`);
      await pollUntil("both drains have finished", 600, async () => {
        await countReady();
        return finished === 2;
      });
      await drains;
    });
    assert.equal(fewestReady, 2);
    assert.deepEqual(
      (await Promise.all(evicted.map(uidOf))).filter((uid) => uids.includes(uid)),
      [],
    );
    assertShortPause(report);
  });

  it("loses no write and finishes a rolling restart during which another broker's host dies", async () => {
    const brokers = ["kafka-0", "kafka-1", "kafka-2"];
    const uids = await Promise.all(brokers.map(uidOf));
    const change = { kafka: { heap: "264m" } };
    // The pause has no limit here, because two of three brokers are away until kafka-2 has restarted.
    await underLoad("A host dies while a rolling restart has stopped the broker of another host", async (load) => {
      const deployment = platform.up(change);
      deployment.catch(() => undefined);
      await pollUntil("kafka-2 has stopped", 400, async () => (await uidOf("kafka-2")) !== uids[2]);
      // The restart Job runs on one of the hosts too, and the deployment would end with it.
      const job = (await platform.pods.list("kafka-agent")).find(
        ({ metadata, status }) => metadata?.name?.startsWith("kafka-restart-brokers-") && status?.phase === "Running",
      );
      const [lost, spared] = (await hostOf("kafka-0")) === job?.spec?.nodeName ? [1, 0] : [0, 1];
      const host = await hostOf(`kafka-${lost}`);
      await loseHost("kill", host);
      await load.more(300, 180);
      const { metadata } = await platform.pods.get(`kafka-${spared}`);
      assert.deepEqual(
        [metadata?.uid, metadata?.deletionTimestamp],
        [uids[spared], undefined],
        `kafka-${spared} keeps running while the host is dead`,
      );
      await runLocal(`host start ${host}`);
      await deployment;
    });
    platform.keep(change);
    assert.deepEqual(
      (await Promise.all(brokers.map(uidOf))).filter((uid) => uids.includes(uid)),
      [],
    );
  });

  it("keeps accepting writes and loses none when a host and its disk are replaced as the runbook describes", async () => {
    const host = await hostOf("kafka-1");
    const spare = `${host}2`;
    const lostPods = await podsOn(host);
    const [release, findPods, forget, deleteVolume] = readRecipes("troubleshooting", "A lost host").map(
      ({ text }) => text,
    );
    const replaceVolume = readRecipes("volumes", "Replace a node's volume")
      .map(({ text }) => text)
      .find((text) => text.includes("delete pvc"));
    const volumesOnHost = async (): Promise<string[]> =>
      (await platform.pods.core.listPersistentVolume()).items
        .filter(({ spec }) => JSON.stringify(spec?.nodeAffinity ?? {}).includes(`["${host}"]`))
        .map(({ metadata }) => metadata?.name ?? "");
    assert.equal((await volumesOnHost()).length, 2);
    const report = await underLoad("A host is lost with its disk, and is replaced with the runbook", async () => {
      await loseHost("kill", host);
      await typeRecipe(release, { b: host });
      await runLocal(`host start ${spare}`);
      await pollUntil("the runbook's command lists the host's pods", 120, async () => {
        const output = await typeRecipe(findPods, {});
        return lostPods.every((pod) => output.includes(`${pod} `));
      });
      for (const pod of lostPods) await typeRecipe(replaceVolume, { "kafka-2": pod });
      const listed = await typeRecipe(forget, { b: host });
      for (const volume of await volumesOnHost()) {
        assert.ok(listed.includes(volume), listed);
        await typeRecipe(deleteVolume, { "pvc-1234": volume });
      }
    });
    assertShortPause(report);
    assert.deepEqual(await podsOn(spare), lostPods);
    assert.deepEqual(await volumesOnHost(), []);
    assert.equal(await rackOf(1), `zone-${host}`);
    assert.equal((await readQuorum()).voters, 3);
    const verification = await platform.stack.verify();
    assert.ok(verification.healthy, JSON.stringify(verification));
  });
});
