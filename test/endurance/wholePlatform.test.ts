/** Follows one record through all components of a platform that uses SCRAM over TLS. */
import assert from "node:assert/strict";
import { SchemaRegistry } from "@kafkajs/confluent-schema-registry";
import type { V1Secret } from "@kubernetes/client-node";
import { Producer } from "@platformatic/kafka";
import { EMBEDDED_NETWORK } from "../../local/layout.ts";
import { readTopic } from "../support/clients/topicReader.ts";
import { runBackupCli } from "../support/cluster/backupCommand.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { SECURED_PLATFORM } from "../support/cluster/platforms.ts";
import { usePlatform } from "../support/cluster/sharedPlatform.ts";
import { type PluginServer, startPluginServer } from "../support/processes/pluginServer.ts";
import { type S3Server, startS3Server } from "../support/processes/s3Server.ts";

const TOPIC = "user.events";
const KEYS_SECRET = "backup-keys";
/** The file that the sink connector writes, in its worker's pod. */
const SINK_FILE = "/tmp/seen";
const JVM_FLAG = "-Dkafka-platform.test=workers";
const SMALL = { requests: { cpu: "50m", memory: "640Mi" }, limits: { memory: "1Gi" } };
const EVENT = { event_id: "e-1", event_type: "login", user_id: "u-1", timestamp: 1, data: "{}" };

describe("a whole platform", function () {
  this.timeout(1_200_000);
  const platform = usePlatform(SECURED_PLATFORM);
  const toStop: (() => void | Promise<void>)[] = [];
  let s3: S3Server;
  let plugins: PluginServer;
  let outputs: Readonly<Record<string, unknown>>;
  let record: Buffer;
  const admin = () => platform().login("kafka-admin", platform().stack.namespace);

  before(async () => {
    s3 = await startS3Server("kafka-backups", EMBEDDED_NETWORK.node);
    toStop.push(() => s3.stop());
    plugins = await startPluginServer("file");
    toStop.push(() => {
      plugins.stop();
    });
    const { namespace } = platform().stack;
    const keys: unknown = { metadata: { name: KEYS_SECRET }, stringData: s3.secret };
    await platform().pods.core.createNamespacedSecret({ namespace, body: keys as V1Secret });
    const workers = { enabled: true, replicas: 1, heap: "256m", jvmOptions: [JVM_FLAG], resources: SMALL };
    const asText = "org.apache.kafka.connect.storage.StringConverter";
    ({ outputs } = await platform().up({
      schemaRegistry: { enabled: true, replicas: 1, resources: SMALL },
      connect: {
        ...workers,
        plugins: { file: { archives: [plugins.archive("file")] } },
        connectors: {
          seen: {
            class: "org.apache.kafka.connect.file.FileStreamSinkConnector",
            plugin: "file",
            topics: [TOPIC],
            config: { file: SINK_FILE, "value.converter": asText },
          },
        },
      },
      mirrorMaker: {
        ...workers,
        alias: "here",
        tasks: 1,
        topics: [TOPIC],
        // The same brokers serve as the remote cluster. This works because a mirrored topic gets a prefix.
        clusters: {
          there: { brokers: String(platform().outputs["brokers"]), protocol: "SASL_SSL", secret: "kafka-admin" },
        },
      },
      backup: { enabled: true, endpoint: s3.endpoint, bucket: s3.bucket, secret: KEYS_SECRET },
    }));
  });
  after(async () => {
    for (const stop of toStop) await stop();
  });

  it("R-VAL-28 R-SR-07 an authenticated user writes a record with its registered schema", async () => {
    const registry = new SchemaRegistry({ host: String(outputs["schemaRegistry"]), retry: { retries: 5 } });
    record = await registry.encode(await registry.getLatestSchemaId(`${TOPIC}-value`), EVENT);
    const { brokers, ...access } = await platform().login("kafka-client-app");
    const producer = new Producer({ clientId: "app", bootstrapBrokers: [...brokers], ...access });
    await producer.send({ messages: [{ topic: TOPIC, key: Buffer.from("u-1"), value: record }] });
    await producer.close();
    assert.deepEqual({ ...((await registry.decode(record)) as object) }, EVENT);
  });

  it("R-CON-09 the record reaches a sink connector", async () => {
    const [worker] = await platform().pods.untilReady("kafka-connect", 1);
    await pollUntil("the sink has written the record", 120, async () => {
      const seen = await platform().pods.exec(worker?.metadata?.name ?? "", ["cat", SINK_FILE]);
      return seen.output.includes(EVENT.event_id);
    });
  });

  it("the JVMs of Connect and MirrorMaker get their jvmOptions", async () => {
    for (const app of ["kafka-connect", "kafka-mirror-maker"]) {
      const [worker] = await platform().pods.untilReady(app, 1);
      const { output } = await platform().pods.exec(worker?.metadata?.name ?? "", ["cat", "/proc/1/cmdline"]);
      assert.ok(output.split("\0").includes(JVM_FLAG), `${app}: ${output}`);
    }
  });

  it("R-DR-01 the record is mirrored", async () => {
    await pollUntil("the mirrored topic has the record", 180, async () => {
      const copies = await readTopic(await admin(), `here.${TOPIC}`).catch(() => []);
      return copies.some(({ value }) => value.includes(EVENT.event_id));
    });
  });

  it("R-MON-12 the exporter reports the offset of the sink's consumer group", async () => {
    const [exporter] = await platform().pods.untilReady("kafka-exporter", 1);
    await pollUntil("the exporter reports the offset", 60, async () => {
      const answer = await fetch(`http://${exporter?.status?.podIP ?? ""}:9308/metrics`);
      return /^kafka_consumergroup_current_offset\{[^}]*connect-seen[^}]*user\.events[^}]*\} [1-9]/m.test(
        await answer.text(),
      );
    });
  });

  it("R-MON-05 the workers report the state of their connectors and the replication latency", async () => {
    const readMetrics = async (app: string) => {
      const [worker] = await platform().pods.untilReady(app, 1);
      return (await fetch(`http://${worker?.status?.podIP ?? ""}:7071/metrics`)).text();
    };
    const oneRunningTask = (connector: string) =>
      new RegExp(
        `^kafka_connect_connect_worker_metrics_connector_running_task_count\\{connector="${connector}"\\} 1`,
        "m",
      );
    assert.match(await readMetrics("kafka-connect"), oneRunningTask("seen"));
    const mirrorMetrics = await readMetrics("kafka-mirror-maker");
    assert.match(mirrorMetrics, oneRunningTask("here-to-there\\.Source"));
    assert.match(
      mirrorMetrics,
      /^kafka_connect_mirror_mirrorsourceconnector_replication_latency_ms_avg\{.*target="there",topic="here\.user\.events"/m,
    );
  });

  it("R-BKP-04 the record's topic is in the backup", async () => {
    await runBackupCli(platform(), "now");
    assert.match(await runBackupCli(platform(), "show"), /user\.events/);
  });

  it("`status` authenticates over TLS, and reports the consumer groups, certificates, backups and components", async () => {
    const { unseen, lag, certificates, backups, components } = await platform().stack.status();
    assert.deepEqual(unseen, []);
    assert.ok(lag && lag.groups > 0, "no consumer group");
    assert.ok(certificates.some(({ name, expiresAt }) => name === "kafka-certificate" && expiresAt !== null));
    assert.equal(backups[0]?.cronJob, "kafka-backup");
    assert.ok(components.length >= 3, JSON.stringify(components));
  });
});
