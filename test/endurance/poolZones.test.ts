/** Follows the walk-through "One pool per zone" on the three local hosts, and loses a host under load. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../components/schema.ts";
import { KAFKA_NODE_PATHS } from "../../kafka/paths.ts";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { untilInSync, withAdmin } from "../support/clients/kafkaAdmin.ts";
import { loadRoles, type RunningLoad, startLoad } from "../support/clients/load.ts";
import type { KafkaTestClient } from "../support/clients/topicReader.ts";
import { ON_HOSTS, runLocal, untilHostNotReady } from "../support/cluster/hosts.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { parsePoolsExample, readPoolsPageBlocks } from "../support/pages/brokerPools.ts";
import { SELFMONITOR_STAGING } from "../support/settings/selfMonitor.ts";

const TOPIC = "orders";
const SECTION = "One pool per zone";
/** The example's pools and the hosts have the same names. */
const BROKERS = [
  { id: 10, host: "a" },
  { id: 20, host: "b" },
  { id: 30, host: "c" },
];

/** Replaces the zones of the page with those of the hosts. */
const onHosts = (text = ""): string => text.replaceAll("eu-central-1", "zone-");

const createTime = (record: string): number => Number(/CreateTime: (\d+)/.exec(record)?.[1]);

const SMALL_STACK: SettingsInput = {
  ...SELFMONITOR_STAGING,
  preset: "none",
  security: { mode: "scram-tls" },
  scheduling: ON_HOSTS,
  topics: { items: { [TOPIC]: { partitions: 6 } } },
  users: { items: { app: { roles: loadRoles(TOPIC) } } },
};

describe("one pool per zone on three hosts", function () {
  this.timeout(1_200_000);
  let platform: PlatformUnderTest;
  let client: KafkaTestClient;
  let load: RunningLoad | undefined;

  const readPartitions = () =>
    withAdmin(client, async (admin) => {
      const { topics } = await admin.metadata({ topics: [TOPIC], forceUpdate: true });
      return topics.get(TOPIC)?.partitions ?? [];
    });
  const sorted = (ids: readonly number[]): string => ids.toSorted((a, b) => a - b).join();

  /**
   * Returns the broker that shares its host with the active controller. This is never the first broker, because the
   * load's clients always ask that broker for metadata.
   */
  const chooseLostBroker = (): Promise<(typeof BROKERS)[number]> =>
    pollUntil("the active controller is on the second or third host", 240, async () => {
      const { health, quorums } = await platform.stack.status();
      const controllers = await platform.pods.untilReady("kafka-controller", 3);
      const active = controllers.find(({ metadata }) => metadata?.name === quorums[0]?.leader);
      if (health !== "healthy" || !active || controllers.some(({ metadata }) => metadata?.deletionTimestamp))
        return false;
      const broker = BROKERS.slice(1).find(({ host }) => host === active.spec?.nodeName);
      if (!broker) await platform.pods.remove(active.metadata?.name ?? "");
      return broker ?? false;
    });

  /** The metadata log has every change of the in-sync replicas, however brief, which polling the brokers would miss. */
  async function readMetadataRecords(since: number): Promise<string[]> {
    const files = `$(find ${KAFKA_NODE_PATHS.data} -path '*/__cluster_metadata-0/*.log' | paste -sd,)`;
    const dump = `/opt/kafka/bin/kafka-dump-log.sh --cluster-metadata-decoder --files "${files}"`;
    const script = `${dump} | grep -E 'PARTITION_CHANGE_RECORD|BROKER'`;
    const { code, output } = await platform.pods.exec("kafka-a-0", ["bash", "-c", script]);
    assert.equal(code, 0, output);
    return output.split("\n").filter((line) => createTime(line) >= since);
  }

  before(async () => {
    // An interrupted run may have left hosts that are broken.
    await runLocal("up --nodes 1");
    await runLocal("up --nodes 3");
    const example = parsePoolsExample(onHosts(readPoolsPageBlocks(SECTION, "yaml")[0]));
    platform = await PlatformUnderTest.open("pool-zones", deepMergeSettings(SMALL_STACK, example));
    await platform.up();
    client = await platform.login("kafka-client-app");
  });
  after(async () => {
    await load?.stop().catch(() => undefined);
    // The hosts go first, because a namespace cannot be deleted while it has pods on a dead host.
    await runLocal("up --nodes 1");
    await platform.close();
  });

  it("runs each pool's broker in its zone, with that zone as its rack", async () => {
    const pods = await platform.pods.list("kafka");
    assert.deepEqual(
      pods.map(({ metadata, spec }) => `${metadata?.name} on ${spec?.nodeName}`),
      BROKERS.map(({ host }) => `kafka-${host}-0 on ${host}`),
    );
    const racks = await withAdmin(client, async (admin) => {
      const { brokers } = await admin.metadata({ topics: [], forceUpdate: true });
      return Object.fromEntries([...brokers].map(([id, { rack }]) => [id, rack]));
    });
    assert.deepEqual(racks, Object.fromEntries(BROKERS.map(({ id, host }) => [id, `zone-${host}`])));
    assert.deepEqual(
      (await readPartitions()).map(({ replicas }) => sorted(replicas)),
      Array(6).fill("10,20,30"),
    );
  });

  it("passes verify without a warning, and prints the zones as the page shows them", async () => {
    const { healthy, lines } = await platform.stack.verify();
    const output = lines.join("\n");
    assert.ok(healthy, output);
    assert.doesNotMatch(output, /^warn/m);
    assert.match(output, /^ok +racks match the zones of the nodes: 3\/3/m);
    assert.ok(output.includes(onHosts(readPoolsPageBlocks(SECTION, "text")[0]).trim()), output);
  });

  it("shows each broker's id, pool and zone in the status", async () => {
    const status = await platform.stack.status();
    assert.equal(status.health, "healthy", JSON.stringify(status.problems));
    assert.deepEqual(
      status.nodes.filter(({ pool }) => pool !== undefined).map(({ id, pool, zone }) => [id, pool, zone]),
      BROKERS.map(({ id, host }) => [id, host, `zone-${host}`]),
    );
  });

  it("keeps accepting writes and loses none when the active controller's zone dies and returns", async () => {
    const lost = await chooseLostBroker();
    const survivors = BROKERS.filter((broker) => broker !== lost).map(({ id }) => id);
    const since = Date.now();
    // The timeout is that of the producer.properties that a stack gives to its clients.
    load = await startLoad({ ...client, topic: TOPIC, ratePerSecond: 120, requestTimeout: 10_000 });
    await load.more(600);
    await runLocal(`host kill ${lost.host}`);
    await untilHostNotReady(platform.pods.core, lost.host);
    await pollUntil("the other zones lead every partition", 60, async () =>
      (await readPartitions()).every(({ leader, isr }) => leader !== lost.id && sorted(isr) === sorted(survivors)),
    );
    await load.more(600);
    await runLocal(`host start ${lost.host}`);
    await platform.pods.untilReady("kafka", BROKERS.length, 300);
    await untilInSync(client, [TOPIC], 300);
    await load.more(600);
    const report = await load.stop();
    load = undefined;

    const records = await readMetadataRecords(since);
    const context = `after the loss of broker ${lost.id}, with ${report.lost.length} lost records:\n${records.join("\n")}`;
    const fences = records
      .filter((record) => record.includes('"fenced":1}'))
      .map((record) => ({ id: Number(/"brokerId":(\d+)/.exec(record)?.[1]), time: createTime(record) }));
    // The new controller starts all sessions together, and fences every broker that has not found it when they end.
    // docs/reliability.md explains why that can include a healthy broker. No broker may be fenced at another time.
    const sessionsEnd = fences.find(({ id }) => id === lost.id)?.time ?? assert.fail(`no fence ${context}`);
    assert.ok(
      fences.every(({ time }) => Math.abs(time - sessionsEnd) < 2_000),
      `fences ${context}`,
    );
    const neverFenced = survivors.filter((id) => !fences.some((fence) => fence.id === id));
    const isrs = records.flatMap((record) => /"isr":(\[[\d,]*\])/.exec(record)?.[1] ?? []);
    const distinct = [...new Set(isrs)].map((isr) => JSON.parse(isr) as number[]);
    assert.ok(
      distinct.every((isr) => neverFenced.every((id) => isr.includes(id))) &&
        [sorted(survivors), "10,20,30"].every((expected) => distinct.map(sorted).includes(expected)),
      `in-sync replicas ${context}`,
    );
    assertIntactDelivery(report, 1800, "The host of one zone's pool dies and returns");
    assert.equal((await platform.pods.get(`kafka-${lost.host}-0`)).spec?.nodeName, lost.host);
  });
});
