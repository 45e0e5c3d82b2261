/**
 * Runs SelfMonitor's staging environment on ZooKeeper, as the application itself does, and tests the failures that its
 * three ZooKeeper servers and three brokers must survive.
 */
import assert from "node:assert/strict";
import { assertIntactDelivery } from "../../support/clients/deliveryCheck.ts";
import { topicFacts, untilInSync, withAdmin } from "../../support/clients/kafkaAdmin.ts";
import { startLoad } from "../../support/clients/load.ts";
import { runTransactions } from "../../support/clients/transactions.ts";
import { fourLetterWordInPod, waitForEnsembleLeader } from "../../support/clients/zookeeper.ts";
import { pollUntil } from "../../support/cluster/kube.ts";
import { ZOOKEEPER_PLATFORM } from "../../support/cluster/platforms.ts";
import { usePlatform } from "../../support/cluster/sharedPlatform.ts";
import { SELFMONITOR_TOPIC_NAMES, selfMonitorTopics } from "../../support/settings/selfMonitor.ts";

describe("three brokers on ZooKeeper: SelfMonitor's staging case", function () {
  this.timeout(900_000);
  const platform = usePlatform(ZOOKEEPER_PLATFORM);

  it("R-CRD-01 R-CRD-04 three members and three brokers are Ready, without a KRaft controller", async () => {
    const names = async (app: string, count: number) =>
      (await platform().pods.untilReady(app, count)).map(({ metadata }) => metadata?.name);
    assert.deepEqual(await names("zookeeper", 3), ["zookeeper-0", "zookeeper-1", "zookeeper-2"]);
    assert.deepEqual(await names("kafka", 3), ["kafka-0", "kafka-1", "kafka-2"]);
    assert.deepEqual(await names("kafka-controller", 0), []);
  });

  it("R-CRD-01 R-VAL-16 has the same topics as on KRaft, and passes the same verification", async () => {
    assert.deepEqual(await topicFacts(platform().client, SELFMONITOR_TOPIC_NAMES), selfMonitorTopics(3));
    assert.equal((await platform().pods.jobLog("kafka-verify")).succeeded, true);
  });

  it("`status` shows the ensemble's leader and no KRaft quorum", async () => {
    const { health, problems, unseen, quorums } = await platform().stack.status();
    assert.deepEqual({ health, problems, unseen }, { health: "healthy", problems: [], unseen: [] });
    assert.deepEqual(
      quorums.map(({ kind, behind }) => [kind, behind]),
      [["zookeeper", []]],
    );
    assert.match(quorums[0]?.leader ?? "", /^zookeeper-\d$/);
  });

  it("R-CRD-14 R-VAL-34 every member answers ruok, mntr and stat, but rejects conf", async () => {
    for (const member of [0, 1, 2]) {
      assert.equal((await fourLetterWordInPod(platform().pods, member, "ruok")).trim(), "imok");
      assert.match(await fourLetterWordInPod(platform().pods, member, "mntr"), /zk_server_state\t(leader|follower)/);
      assert.match(await fourLetterWordInPod(platform().pods, member, "stat"), /Mode: (leader|follower)/);
      assert.match(
        await fourLetterWordInPod(platform().pods, member, "conf"),
        /not executed because it is not in the whitelist/,
      );
    }
  });

  it("R-CRD-17 a member exposes its metrics on port 7070", async () => {
    const request = "exec 3<>/dev/tcp/127.0.0.1/7070; printf 'GET /metrics HTTP/1.0\\r\\n\\r\\n' >&3; cat <&3";
    const { output } = await platform().pods.exec("zookeeper-1", ["bash", "-c", request]);
    assert.match(output, /^quorum_size 3(\.0)?$/m);
    assert.match(output, /^jvm_memory_bytes_used\{/m);
  });

  it("R-VAL-30 a broker lists its API versions on port 9092, and ZooKeeper answers ruok", async () => {
    const tool = ["/opt/kafka/bin/kafka-broker-api-versions.sh", "--bootstrap-server", "localhost:9092"];
    const { code, output } = await platform().pods.exec("kafka-0", tool);
    assert.equal(code, 0, output);
    assert.match(output, /Produce\(0\): /);
    assert.equal((await fourLetterWordInPod(platform().pods, 0, "ruok")).trim(), "imok");
  });

  it("R-VAL-31 pods can be found by label, the Services exist, and logs and memory usage can be read", async () => {
    const { core } = platform().pods;
    const { namespace } = platform().stack;
    const node = (await platform().pods.get("kafka-0")).spec?.nodeName ?? "";
    const { items } = await core.listNamespacedService({ namespace });
    const services = items.map(({ metadata }) => metadata?.name);
    for (const name of ["kafka", "kafka-headless", "zookeeper", "zookeeper-service"])
      assert.ok(services.includes(name));
    // This summary is the source of the figures in `kubectl top`. The kubelet updates it every few seconds.
    const used = async (pod: string): Promise<number> => {
      const summary: unknown = await core.connectGetNodeProxyWithPath({ name: node, path: "stats/summary" });
      const { pods } = summary as {
        pods: { podRef: { name: string; namespace: string }; memory?: { workingSetBytes?: number } }[];
      };
      const own = pods.find(({ podRef }) => podRef.namespace === namespace && podRef.name === pod);
      return own?.memory?.workingSetBytes ?? 0;
    };
    for (const app of ["kafka", "zookeeper"]) {
      for (const { metadata } of await platform().pods.list(app)) {
        const name = metadata?.name ?? "";
        await pollUntil(`memory that ${name} uses`, 60, async () => (await used(name)) > 0);
        const log = await core.readNamespacedPodLog({ namespace, name, container: app, tailLines: 5 });
        assert.notEqual(log, "", name);
      }
    }
  });

  it("R-CRD-26 ZooKeeper has the cluster id of the stack's state", async () => {
    const { outputs } = await platform().up();
    const shell = ["/opt/kafka/bin/zookeeper-shell.sh", "zookeeper-service:2181", "get", "/cluster/id"];
    const { output } = await platform().pods.exec("kafka-0", shell);
    assert.ok(output.includes(`"id":"${String(outputs["clusterId"])}"`), output);
  });

  it("R-CRD-01 R-BRK-25 brokers accept a transactional producer, and aborted records are never read", async () => {
    const { committed } = await runTransactions(platform().client, "audit.events");
    assert.deepEqual(committed, ["committed 0", "committed 1", "committed 2"]);
  });

  it("R-CRD-12 the cluster keeps working and loses no records when the ZooKeeper leader is killed under load", async () => {
    const load = await startLoad({ ...platform().client, topic: "user.events" });
    await load.more(300);
    const before = await waitForEnsembleLeader(platform().pods, 3);
    await platform().pods.kill(`zookeeper-${before}`);
    await load.more(300, 120);
    await withAdmin(platform().client, (admin) =>
      admin.createTopics({ topics: ["made.meanwhile"], partitions: 1, replicas: 3 }),
    );
    await platform().pods.untilReady("zookeeper", 3);
    await load.more(300, 120);
    await untilInSync(platform().client, SELFMONITOR_TOPIC_NAMES);
    assertIntactDelivery(await load.stop(), 900, "The ZooKeeper leader is killed");
  });

  it("R-BRK-26 the cluster keeps working and loses no records when the controller broker is killed under load", async () => {
    const load = await startLoad({ ...platform().client, topic: "transaction.events" });
    await load.more(300);
    const shell = ["/opt/kafka/bin/zookeeper-shell.sh", "zookeeper-service:2181", "get", "/controller"];
    const { output } = await platform().pods.exec("kafka-0", shell);
    const controller = Number(/"brokerid":(\d+)/.exec(output)?.[1]);
    await platform().pods.killProcess(`kafka-${controller}`);
    await load.more(600, 180);
    await platform().pods.untilReady("kafka", 3);
    await untilInSync(platform().client, SELFMONITOR_TOPIC_NAMES);
    assertIntactDelivery(await load.stop(), 900, "The broker that is the controller of a ZooKeeper cluster is killed");
  });
});
