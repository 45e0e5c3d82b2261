/** Writes a topic's records to a real S3 server with the Iceberg sink, which keeps its catalogue in a database. */
import assert from "node:assert/strict";
import type { V1Secret } from "@kubernetes/client-node";
import { Producer, stringSerializers } from "@platformatic/kafka";
import { AwsClient } from "aws4fetch";
import { EMBEDDED_NETWORK } from "../../local/layout.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { type PluginServer, startPluginServer } from "../support/processes/pluginServer.ts";
import { type Postgres, startPostgres } from "../support/processes/postgres.ts";
import { type S3Server, startS3Server } from "../support/processes/s3Server.ts";

const TOPIC = "user.events";
const RECORDS = 500;

describe("Kafka Connect to S3", function () {
  this.timeout(1_800_000);
  let platform: PlatformUnderTest;
  let catalogue: Postgres;
  let plugins: PluginServer;
  let s3: S3Server;

  before(async () => {
    plugins = await startPluginServer("iceberg");
    catalogue = await startPostgres();
    s3 = await startS3Server("lake", EMBEDDED_NETWORK.node);
    platform = await PlatformUnderTest.open("connect-s3", {
      preset: "none",
      controllers: { mode: "combined" },
      kafka: { replicas: 1 },
      security: { mode: "scram" },
      topics: { items: { [TOPIC]: { partitions: 3 } } },
      verify: { enabled: false },
    });
    const { namespace } = platform.stack;
    const keys = Object.entries({ catalogue: catalogue.login, bucket: s3.secret }).map(async ([name, stringData]) => {
      const secret: unknown = { metadata: { name }, stringData };
      // Workers wait for the Secrets of their connectors.
      await pollUntil("the namespace is there", 600, () =>
        platform.pods.core.createNamespacedSecret({ namespace, body: secret as V1Secret }),
      );
    });
    const up = platform.up({
      connect: {
        enabled: true,
        replicas: 1,
        heap: "512m",
        resources: { requests: { cpu: "100m", memory: "1Gi" }, limits: { memory: "1536Mi" } },
        config: { "plugin.discovery": "service_load" },
        plugins: { iceberg: { archives: [plugins.archive("iceberg")] } },
        connectors: {
          "events-to-lake": {
            class: "org.apache.iceberg.connect.IcebergSinkConnector",
            plugin: "iceberg",
            topics: [TOPIC],
            secrets: { catalogue: "catalogue", bucket: "bucket" },
            config: {
              "tasks.max": 1,
              "iceberg.tables": "lake.user_events",
              "iceberg.tables.auto-create-enabled": true,
              "iceberg.control.commit.interval-ms": 10_000,
              "iceberg.catalog.type": "jdbc",
              "iceberg.catalog.uri": `jdbc:postgresql://${catalogue.host}:${catalogue.port}/shop`,
              "iceberg.catalog.jdbc.user": catalogue.login.username,
              "iceberg.catalog.jdbc.password": "${catalogue:password}",
              "iceberg.catalog.jdbc.schema-version": "V1",
              "iceberg.catalog.warehouse": `s3://${s3.bucket}/warehouse`,
              "iceberg.catalog.io-impl": "org.apache.iceberg.aws.s3.S3FileIO",
              "iceberg.catalog.s3.endpoint": s3.endpoint,
              "iceberg.catalog.s3.path-style-access": true,
              "iceberg.catalog.client.region": "us-east-1",
              "iceberg.catalog.s3.access-key-id": "${bucket:AWS_ACCESS_KEY_ID}",
              "iceberg.catalog.s3.secret-access-key": "${bucket:AWS_SECRET_ACCESS_KEY}",
            },
          },
        },
      },
    });
    await Promise.all([up, ...keys]);
    const { brokers, ...access } = await platform.login("kafka-admin", namespace);
    const producer = new Producer({
      clientId: "events",
      bootstrapBrokers: [...brokers],
      serializers: stringSerializers,
      ...access,
    });
    const messages = Array.from({ length: RECORDS }, (_, id) => ({
      topic: TOPIC,
      key: `user-${id % 7}`,
      value: JSON.stringify({ id, what: "login" }),
    }));
    await producer.send({ messages });
    await producer.close();
  });
  after(async () => {
    await platform.close();
    await s3.stop();
    await catalogue.stop();
    plugins.stop();
  });

  it("R-BKP-06 has each record of the topic once in a table of the bucket", async () => {
    const client = new AwsClient({
      accessKeyId: s3.secret["AWS_ACCESS_KEY_ID"] ?? "",
      secretAccessKey: s3.secret["AWS_SECRET_ACCESS_KEY"] ?? "",
      region: "us-east-1",
      service: "s3",
    });
    const total = await pollUntil(`${RECORDS} records are in the table`, 600, async () => {
      const place = await catalogue.sql(
        "select metadata_location from iceberg_tables where table_name = 'user_events'",
      );
      if (place === "") return undefined;
      const answer = await client.fetch(place.replace("s3://", `${s3.endpoint}/`));
      const { snapshots } = (await answer.json()) as { snapshots: { summary: Record<string, string> }[] };
      const found = Number(snapshots.at(-1)?.summary["total-records"]);
      return found >= RECORDS && found;
    });
    assert.equal(total, RECORDS);
  });
});
