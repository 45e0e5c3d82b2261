/** Stops the pods of three combined Kafka nodes, separately and together, and checks that no node stops while the others need it. */
import assert from "node:assert/strict";
import { SIDECAR_CONTRACT } from "../../components/brokers/sidecarContract.ts";
import { CancelledError } from "../../deploy/index.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { untilInSync, watchIsr } from "../support/clients/kafkaAdmin.ts";
import { startLoad } from "../support/clients/load.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { assertFailsAtPod } from "../support/cluster/restarts.ts";
import { SELFMONITOR_TOPIC_NAMES } from "../support/settings/selfMonitor.ts";

const COMBINED = {
  environment: "staging",
  deletionProtection: false,
  monitoring: { enabled: false },
  controllers: { mode: "combined" },
  // A stopping node waits for the other nodes for at most half of this time.
  kafka: { terminationGrace: "300s" },
} as const;
const TOPIC = "user.events";
/** On a slow machine, two deployments can outlast the default number of records. */
const LONG_LOAD = { topic: TOPIC, maxRecords: 250_000 };

describe("stopping three combined Kafka nodes", function () {
  this.timeout(1_200_000);
  let platform: PlatformUnderTest;
  let isr: ReturnType<typeof watchIsr> | undefined;

  // A failed test leaves its watch running, which would keep the process alive.
  afterEach(() => isr?.stop());
  before(async () => {
    platform = await PlatformUnderTest.open("stops", COMBINED);
    await platform.up();
    await platform.pods.untilReady("kafka", 3);
    await untilInSync(platform.client, SELFMONITOR_TOPIC_NAMES);
  });
  after(() => platform.close());

  const uids = async () => (await platform.pods.list("kafka")).map(({ metadata }) => metadata?.uid ?? "");
  /** Waits until these pods have been replaced, and all brokers are Ready and in sync again. */
  const untilReplaced = async (before: readonly string[]) => {
    await pollUntil("every pod is replaced", 600, async () => !(await uids()).some((uid) => before.includes(uid)));
    await platform.pods.untilReady("kafka", 3, 300);
    await untilInSync(platform.client, SELFMONITOR_TOPIC_NAMES);
  };

  it("a node's stop gate is reachable only from its own pod", async () => {
    const runInFirstPod = (script: string) => platform.pods.exec("kafka-0", ["bash", "-c", script]);
    const reach = (host: string) => runInFirstPod(`true 3<>/dev/tcp/${host}/${SIDECAR_CONTRACT.gatePort}`);
    assert.equal((await reach("127.0.0.1")).code, 0);
    assert.match((await reach("kafka-1.kafka-headless")).output, /Connection refused/);
    const ask = `printf 'GET ${SIDECAR_CONTRACT.paths.gate} HTTP/1.0\\r\\n\\r\\n' >&3; read -r answer <&3; echo "$answer"`;
    const { output } = await runInFirstPod(`exec 3<>/dev/tcp/kafka-1.kafka-headless/${SIDECAR_CONTRACT.port}; ${ask}`);
    assert.match(output, /404 Not Found/);
  });

  it("R-BRK-28 an evicted node returns without lost records, and a second eviction has to wait", async () => {
    const load = await startLoad({ ...platform.client, topic: TOPIC });
    isr = watchIsr(platform.client, TOPIC);
    await load.more(300);
    const [, one = "", two = ""] = await uids();
    assert.equal(await platform.pods.evict("kafka-1"), true);
    assert.equal(await platform.pods.evict("kafka-2"), false, "two evictions at once");
    await pollUntil("the second eviction is allowed", 300, () => platform.pods.evict("kafka-2"));
    await untilReplaced([one, two]);
    await load.more(300);
    assert.equal(await isr.stop(), 2, "in-sync replicas");
    assertIntactDelivery(
      await load.stop(),
      600,
      "Two brokers are evicted, the second as soon as the disruption budget allows",
    );
  });

  it("R-BRK-28 two nodes that are deleted at once stop one after the other", async () => {
    const load = await startLoad({ ...platform.client, topic: TOPIC });
    isr = watchIsr(platform.client, TOPIC);
    await load.more(300);
    const [zero = "", one = ""] = await uids();
    await Promise.all([platform.pods.remove("kafka-0"), platform.pods.remove("kafka-1")]);
    await untilReplaced([zero, one]);
    await load.more(300);
    assert.equal(await isr.stop(), 2, "in-sync replicas");
    assertIntactDelivery(await load.stop(), 600, "The pods of two brokers are deleted at the same time");
  });

  it("R-PRG-15 R-BRK-27 the next deployment resumes an interrupted rolling restart", async () => {
    const load = await startLoad({ ...platform.client, ...LONG_LOAD });
    isr = watchIsr(platform.client, TOPIC);
    await load.more(300);
    const before = await uids();
    const change = { kafka: { heap: "264m" } };
    const stop = new AbortController();
    const interrupted = assert.rejects(platform.up(change, { signal: stop.signal }), CancelledError);
    await pollUntil("the rolling restart has begun", 240, async () =>
      (await uids()).some((uid) => !before.includes(uid)),
    );
    stop.abort();
    await interrupted;
    // Delete a pod before its turn. test/engine/lostPod.test.ts checks with which template it returns.
    await platform.pods.remove("kafka-0");
    const [zero = ""] = before;
    await pollUntil(
      "kafka-0 is replaced",
      300,
      async () => (await platform.pods.get("kafka-0")).metadata?.uid !== zero,
    );
    await platform.up(change);
    await untilReplaced(before);
    await load.more(300);
    assert.equal(await isr.stop(), 2, "in-sync replicas");
    assertIntactDelivery(await load.stop(), 600, "A deployment is interrupted during a rolling restart and run again");
  });

  it("R-PRG-15 R-OPS-01 a setting that prevents nodes from starting affects only one node, and the next deployment corrects it", async () => {
    const load = await startLoad({ ...platform.client, ...LONG_LOAD });
    isr = watchIsr(platform.client, TOPIC);
    await load.more(300);
    const before = await uids();
    const broken = {
      kafka: { heap: "264m", jvmOptions: ["-Xlog:nosuchtag"] },
      allowUnsafe: [{ rule: "jvm-flag-unknown", reason: "the test needs a broker that cannot start" }],
    };
    await assertFailsAtPod(platform.up(broken), /kafka-\d keeps crashing/);
    assert.deepEqual((await uids()).filter((uid) => before.includes(uid)).length, 2, "the other nodes keep running");
    await platform.up({ kafka: { heap: "268m" } });
    await untilReplaced(before);
    await load.more(300);
    assert.equal(await isr.stop(), 2, "in-sync replicas");
    assertIntactDelivery(
      await load.stop(),
      600,
      "A setting prevents a broker from starting, and the next deployment corrects it",
    );
  });

  it("R-BRK-28 nodes that all stop at once do not wait for each other, and lose no records", async () => {
    const load = await startLoad({ ...platform.client, topic: TOPIC });
    await load.more(300);
    const before = await uids();
    await Promise.all([0, 1, 2].map((ordinal) => platform.pods.remove(`kafka-${ordinal}`)));
    // A node that waited for the other nodes would need half of the grace period, which is 150 s.
    await pollUntil("every pod has stopped", 100, async () => !(await uids()).some((uid) => before.includes(uid)));
    await untilReplaced(before);
    await load.more(300, 180);
    assertIntactDelivery(await load.stop(), 600, "All brokers stop at the same time and return");
  });

  it("without the stop gate, deleting two nodes at once leaves partitions below min.insync.replicas", async () => {
    await platform.pods.withoutGate("kafka");
    // Only a new pod gets the changed template.
    for (const [ordinal, uid] of (await uids()).slice(0, 2).entries()) {
      await platform.pods.remove(`kafka-${ordinal}`);
      await untilReplaced([uid]);
    }
    isr = watchIsr(platform.client, TOPIC);
    const [zero = "", one = ""] = await uids();
    await Promise.all([platform.pods.remove("kafka-0"), platform.pods.remove("kafka-1")]);
    await untilReplaced([zero, one]);
    assert.equal(await isr.stop(), 1, "in-sync replicas");
  });
});
