/**
 * Tests plaintext clients of three brokers: in the brokers' pods, next to the brokers, in a client namespace, and
 * outside the Kubernetes cluster.
 */
import assert from "node:assert/strict";
import { BatchV1Api } from "@kubernetes/client-node";
import { planBenchmarkJob, runBenchmarkJob } from "../../../cli/commands/benchmarkRun.ts";
import { pollClusterMetrics } from "../../../components/monitoring/job/observe.ts";
import { createKafkaClusterClient } from "../../../kafka/client/connection.ts";
import { defaultKafkaImage, defaultKafkaVersion } from "../../../kafka/versions.ts";
import { cacheFolder } from "../../../local/cache.ts";
import { embeddedClusterPaths } from "../../../local/layout.ts";
import { deepMergeSettings } from "../../../stacks/settings/merge.ts";
import { assertIntactDelivery } from "../../support/clients/deliveryCheck.ts";
import { withAdmin } from "../../support/clients/kafkaAdmin.ts";
import { startLoad } from "../../support/clients/load.ts";
import { resumeAfterCommit, runTransactions } from "../../support/clients/transactions.ts";
import { useHosts } from "../../support/cluster/clusterDns.ts";
import { kafkaTool } from "../../support/cluster/kafkaTool.ts";
import { pollUntil, scriptPod } from "../../support/cluster/kube.ts";
import { assignLoadBalancerAddresses } from "../../support/cluster/loadBalancers.ts";
import { LOAD_BALANCER_DOMAIN, PLAINTEXT_PLATFORM } from "../../support/cluster/platforms.ts";
import { usePlatform } from "../../support/cluster/sharedPlatform.ts";
import { SMALL_STACK_SETTINGS } from "../../support/engine/stackUnderTest.ts";
import { itRunsRecipes, RECIPES } from "../../support/pages/recipeCases.ts";
import { loadTestSettings } from "../../support/settings/load.ts";
import { SELFMONITOR_TOPIC_NAMES } from "../../support/settings/selfMonitor.ts";

const IMAGE = defaultKafkaImage("apache", defaultKafkaVersion("kraft"));

describe("clients in plaintext", function () {
  this.timeout(900_000);
  const platform = usePlatform(PLAINTEXT_PLATFORM);

  it("R-VAL-25 R-LIB-03 a consumer reads committed but not aborted transactions, and resumes after a manual offset commit", async () => {
    // Run twice, so that a partition has two records and a consumer can resume between them.
    for (let round = 1; round <= 2; round += 1) {
      const { committed, written } = await runTransactions(platform().client, "transaction.events");
      assert.deepEqual(committed, ["committed 0", "committed 1", "committed 2"]);
      assert.equal(written.length, 6, "the aborted records must have been written, or this proves nothing");
    }
    const { first, second } = await resumeAfterCommit(platform().client, "transaction.events", "by-hand");
    assert.ok(second > first, `committed up to ${first}, but ${second} came next`);
  });

  it("R-BRK-25 R-TOP-14 brokers accept a transactional producer, and aborted records are never read", async () => {
    const { committed, written } = await runTransactions(platform().client, "audit.events");
    assert.deepEqual(committed, ["committed 0", "committed 1", "committed 2"]);
    assert.equal(written.length, 6, "the aborted records must have been written, or this proves nothing");
  });

  it("R-TOP-16 internal topics have three replicas", async () => {
    // The tests' client library omits internal topics from the metadata, so use Kafka's own tool.
    for (const topic of ["__consumer_offsets", "__transaction_state"]) {
      const described = await kafkaTool(platform(), "kafka-topics.sh", "--describe", "--topic", topic);
      assert.match(described, /ReplicationFactor: ?3\b/);
    }
  });

  it("a share group reads a topic as a queue, and the exporter reports its lag", async () => {
    const [topic, group] = ["queue.records", "queue"];
    const { client, pods } = platform();
    const tool = async (line: string): Promise<void> => {
      const { code, output } = await pods.exec("kafka-0", ["/bin/bash", "-c", `cd /opt/kafka/bin && ${line}`]);
      assert.equal(code, 0, output);
    };
    const at = "--bootstrap-server localhost:9092";
    const begin = "--add-config share.auto.offset.reset=earliest";
    const consumer = "./kafka-console-share-consumer.sh";
    const cluster = createKafkaClusterClient({
      brokers: client.brokers.map(String),
      security: { protocol: "PLAINTEXT" },
    });
    await withAdmin(client, (admin) => admin.createTopics({ topics: [topic], partitions: 1, replicas: 3 }));
    try {
      await tool(`./kafka-configs.sh ${at} --alter --entity-type groups --entity-name ${group} ${begin}`);
      await tool(`seq 10 | ./kafka-console-producer.sh ${at} --topic ${topic}`);
      await tool(`${consumer} ${at} --topic ${topic} --group ${group} --max-messages 4 --timeout-ms 30000`);
      await pollUntil("what is left of the queue", 60, async () => {
        const found = (await pollClusterMetrics(cluster)).groups.find(({ id }) => id === group);
        return found?.members === 0 && found.committed.reduce((sum, { lag = 0 }) => sum + lag, 0) === 6;
      });
    } finally {
      await cluster.close();
      await withAdmin(client, (admin) => admin.deleteTopics({ topics: [topic] }));
    }
  });

  it("R-VAL-32 R-LSN-10 the shell tools work inside the broker's pod against localhost:9092", async () => {
    const tool = (line: string) => platform().pods.exec("kafka-0", ["/bin/bash", "-c", `cd /opt/kafka/bin && ${line}`]);
    const at = "--bootstrap-server localhost:9092";
    const described = await tool(`./kafka-topics.sh ${at} --describe --topic user.events`);
    assert.deepEqual([described.code, /PartitionCount: ?12/.test(described.output)], [0, true], described.output);
    const produced = await tool(`echo from-the-pod | ./kafka-console-producer.sh ${at} --topic document.events`);
    assert.equal(produced.code, 0, produced.output);
    const read = ["--from-beginning", "--max-messages 1", "--timeout-ms 30000", "--isolation-level read_committed"];
    const consumed = await tool(`./kafka-console-consumer.sh ${at} --topic document.events ${read.join(" ")}`);
    assert.match(consumed.output, /^from-the-pod$/m);
    const groups = await tool(`./kafka-consumer-groups.sh ${at} --list`);
    assert.equal(groups.code, 0, groups.output);
  });

  itRunsRecipes(platform, RECIPES.everywhere);

  it("R-LSN-06 R-LSN-11 R-VAL-33 throw-away clients in the namespace connect to kafka-0.kafka-headless:9092", async () => {
    const script = "/opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka-0.kafka-headless:9092 --list";
    const { succeeded, log } = await platform().runPod("short-name", scriptPod(IMAGE, script));
    assert.ok(succeeded, log);
    assert.match(log, /^user\.events$/m);
  });

  it("R-LIB-06 an application in another namespace connects with the published ConfigMap", async () => {
    const script =
      'echo "$KAFKA_TOPICS"; /opt/kafka/bin/kafka-topics.sh --bootstrap-server "$KAFKA_BROKERS" --command-config /etc/kafka-client/client.properties --describe --topic "$KAFKA_TOPIC_USER_EVENTS"';
    const pod = scriptPod(IMAGE, script, { environment: "kafka-client", files: "kafka-client" });
    const { succeeded, log } = await platform().runPod("application", pod, platform().clientNamespace);
    assert.ok(succeeded, log);
    assert.match(log, new RegExp(`^${SELFMONITOR_TOPIC_NAMES.toSorted().join(",")}$`, "m"));
    assert.match(log, /Topic: ?user\.events.*PartitionCount: ?12/);
  });

  it("R-VAL-35 R-PRF-06 `npm run benchmark` runs in a pod, reports that the target is met, and leaves no Job or topic behind", async () => {
    const { client, stack } = platform();
    const { namespace } = stack;
    const own = { namespace: { name: namespace }, benchmark: { target: { messagesPerSecond: 50, p99: "30s" } } };
    const { settings } = loadTestSettings(
      deepMergeSettings(deepMergeSettings(SMALL_STACK_SETTINGS, PLAINTEXT_PLATFORM.settings()), own),
    );
    const { kubeconfig } = embeddedClusterPaths(cacheFolder());
    const { succeeded, log } = await runBenchmarkJob(
      { kubeconfig },
      settings,
      planBenchmarkJob(settings, { records: 500 }),
    );
    assert.ok(succeeded, log);
    assert.match(log, /^met {2}snappy: /m);
    const { items } = await stack.kubeconfig.makeApiClient(BatchV1Api).listNamespacedJob({ namespace });
    const left = [
      ...items.flatMap(({ metadata }) => metadata?.name ?? []),
      ...(await withAdmin(client, (admin) => admin.listTopics())),
    ];
    assert.deepEqual(
      left.filter((name) => name.includes("benchmark")),
      [],
    );
  });

  it("R-LSN-07 R-LSN-08 external clients reach each broker through its load balancer, and only from the allowed source ranges", async () => {
    const addresses = await assignLoadBalancerAddresses(platform().pods.core, platform().stack.namespace);
    assert.deepEqual([...addresses.keys()].sort(), [
      ...["kafka-0-external", "kafka-1-external", "kafka-2-external", "kafka-external"],
    ]);
    const hosts = new Map(
      [...addresses].map(([service, address]) => [
        `${service.replace(/-external$/, "")}.${LOAD_BALANCER_DOMAIN}`,
        address,
      ]),
    );
    const restore = useHosts(hosts);
    try {
      // After bootstrapping, the client uses only the advertised addresses, so a wrong address would make a partition
      // unreachable.
      const outside = { brokers: [`kafka.${LOAD_BALANCER_DOMAIN}:9094`] };
      await pollUntil("the load balancers answer", 60, () => withAdmin(outside, (admin) => admin.listTopics()));
      const load = await startLoad({ ...outside, topic: "document.events" });
      await load.more(300);
      assertIntactDelivery(await load.stop(), 300);
    } finally {
      restore();
    }
    const script = `timeout 5 bash -c '</dev/tcp/${addresses.get("kafka-external") ?? ""}/9094' && echo open || echo closed`;
    const { log } = await platform().runPod("stranger", scriptPod(IMAGE, script));
    assert.match(log, /closed/, "a pod is not among the source ranges");
  });
});
