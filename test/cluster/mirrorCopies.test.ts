/**
 * Checks how Kafka's own classes interpret the configs of MirrorMaker's connectors, in each release line that behaves
 * differently.
 */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { BENCH_KAFKA_VERSION, extractKafkaFromImage } from "../../bench/tools.ts";
import { findTopicExclusion } from "../../components/mirrorMaker/filters.ts";
import { requireKafkaVersionInfo } from "../../kafka/versions.ts";
import { registerPlatform } from "../../stacks/platform.ts";
import { createProviders } from "../../stacks/provider.ts";
import { loadSettings } from "../../stacks/settings/load.ts";
import { type ParsedMirrorConfig, parseMirrorConfigInJava } from "../support/clients/javaMirrorConfig.ts";
import { STUB_PROGRAMS } from "../support/mocks/stacks.ts";
import { inputAt, runWithMocks } from "../support/mocks/world.ts";
import { createTestCa } from "../support/security/certificates.ts";

const TOPICS = [
  ...["orders", "billing.internal", "price-internal", "price-replica", "kafka-connect-clicks", "_confluent-orders"],
  ...["stock.replica", "_schemas", "heartbeats", "__consumer_offsets", "__debezium-heartbeat.cdc", "kafkasql-journal"],
  ...["mm2-offset-syncs.dr.internal", "dr.checkpoints.internal", "kafka-connect-configs", "connect-offsets"],
  ...["_confluent-ksql-ksql__command_topic", "_confluent-ksql-ksql_query_CTAS_A_1-Join-changelog"],
];
const JAAS = 'org.apache.kafka.common.security.scram.ScramLoginModule required username="a" password="b";';

for (const version of [BENCH_KAFKA_VERSION, "3.9.2"]) {
  describe(`the MirrorMaker configuration, as Kafka ${version} parses it`, function () {
    this.timeout(300_000);
    const folder = mkdtempSync(join(tmpdir(), "mirror-copies-"));
    const reads: Record<string, ParsedMirrorConfig> = {};

    before(async () => {
      const input = {
        security: { mode: "scram-tls" },
        topics: { items: { scans: { config: { "max.message.bytes": 8388608 } } } },
        mirrorMaker: {
          enabled: true,
          clusters: {
            hub: { brokers: "kafka.hub.example.com:9093", secret: "hub", authority: "public" },
            dr: { brokers: "kafka.dr.example.com:9093", secret: "dr" },
          },
        },
      } as const;
      const { settings } = loadSettings(input, { today: "2026-12-20" });
      const { one } = await runWithMocks(() => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS));
      const text = (name: string, file: string) =>
        (inputAt(one("ConfigMap", name), "data") as Record<string, string>)[file] ?? "";
      const libs = join(await extractKafkaFromImage(folder, version, console.log), "libs");
      const login = { "sasl.jaas.config": JAAS };
      const own = { ...login, "ca.crt": createTestCa("own").cert };
      for (const alias of ["hub", "dr"]) {
        const file = text("mirror-maker-connectors", `source-to-${alias}.Source.json`);
        const { config } = JSON.parse(file) as { config: Record<string, string> };
        reads[alias] = parseMirrorConfigInJava(libs, folder, {
          worker: text("mirror-maker-connect-config", "worker.properties"),
          connector: { ...config, name: alias },
          logins: { own, hub: login, dr: own },
          topics: TOPICS,
        });
      }
    });
    after(() => {
      rmSync(folder, { recursive: true });
    });

    it("R-DR-01 makes producers trust only the target cluster's CA, or Java's default trust store", () => {
      assert.deepEqual([reads["hub"]?.trusted, reads["dr"]?.trusted], [undefined, 1]);
    });

    it("R-DR-01 allows records as large as the topics' max.message.bytes", () => {
      assert.ok((reads["dr"]?.largest ?? 0) > 8388608);
    });

    it("R-DR-02 replicates exactly the topics that no exclusion rule matches", () => {
      const expected = TOPICS.filter(
        (topic) => findTopicExclusion(topic, requireKafkaVersionInfo(version)) === undefined,
      );
      assert.deepEqual(reads["dr"]?.copied, expected);
      assert.ok(expected.includes("orders") && expected.length < 7);
    });
  });
}
