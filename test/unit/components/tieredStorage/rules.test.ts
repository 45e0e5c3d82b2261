/** Tests that the remedies of the tiered storage rules work, and that valid stacks get no warnings. */
import assert from "node:assert/strict";
import type { Settings } from "../../../../components/settings.ts";
import type { JsonObject } from "../../../../components/shared/settings/path.ts";
import { loadSettings } from "../../../../stacks/settings/load.ts";
import { deepMergeSettings } from "../../../../stacks/settings/merge.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { enforceChangeRules } from "../../../../stacks/state/rules/check.ts";
import { archivesOf, ENCRYPTED, KEY_MOUNT, STORE } from "../../../cases/tieredStorage.ts";
import { loadTestSettings, settingsProblems, TODAY } from "../../../support/settings/load.ts";

const stack = (...parts: JsonObject[]): JsonObject =>
  parts.reduce((all, part) => deepMergeSettings(all, part), { tieredStorage: STORE });
const brokers = (config: JsonObject): JsonObject => ({ kafka: { config } });
const store = (tieredStorage: JsonObject): JsonObject => ({ tieredStorage });
const clicks = (topic: JsonObject): JsonObject => ({ topics: { items: { clicks: { retention: "365d", ...topic } } } });
const release = (version: string): JsonObject => ({
  tieredStorage: { ...STORE, plugin: { archives: archivesOf(`core-${version}`, `s3-${version}`) } },
});
const findings = (input: JsonObject): string[] =>
  settingsProblems(input).map(({ severity, rule, remedy }) => `${severity} ${rule}: ${remedy}`);

const BY_CONFIG = { "remote.storage.enable": true };
const METADATA = "rlmm.config.remote.log.metadata";
const MD5 = { "rsm.config.storage.s3.legacy.md5.plugin.enabled": true };
const MINIO = store({ endpoint: "http://minio.minio:9000" });
const byHand = (config: JsonObject): JsonObject =>
  brokers({
    "remote.log.storage.system.enable": true,
    "remote.log.storage.manager.class.name": "io.aiven.kafka.tieredstorage.RemoteStorageManager",
    "remote.log.storage.manager.class.path": "/plugins/*",
    "rsm.config.storage.backend.class": "io.aiven.kafka.tieredstorage.storage.filesystem.FileSystemStorage",
    "rsm.config.storage.root": "/store",
    ...config,
  });

/** Returns the settings of a stack that was deployed before a rule existed. */
function deployedDespite(rule: string, input: JsonObject): Settings {
  const { settings } = loadTestSettings({ ...input, allowUnsafe: [{ rule, reason: "deployed by an older release" }] });
  return { ...settings, allowUnsafe: [] };
}

describe("checks of tiered storage", () => {
  const QUIET: Readonly<Record<string, JsonObject>> = {
    "a topic with its own local retention and segment size": stack(
      clicks({ config: { ...BY_CONFIG, "local.retention.ms": 3_600_000, "segment.bytes": 2 ** 27 } }),
    ),
    "the plugin's keys for a Java class and an S3 storage class": stack(
      brokers({
        "rsm.config.storage.s3.storage.class": "INTELLIGENT_TIERING",
        "rsm.config.storage.aws.credentials.provider.class": "org.example.Credentials",
      }),
    ),
    "another plugin with its own keys and class path": brokers({
      "remote.log.storage.system.enable": true,
      "remote.log.storage.manager.class.name": "org.example.Storage",
      "remote.log.storage.manager.class.path": "/plugins/*",
      "rsm.config.chunk.size": "4MiB",
      "rsm.config.shelf": "top",
    }),
    "a new key of a newer release": { ...release("1.2.0"), ...brokers({ "rsm.config.upload.threads": 4 }) },
    "a key of release 1.1.1": { ...release("1.1.1"), ...brokers(MD5) },
    "an archive with another name": {
      tieredStorage: { ...STORE, plugin: { archives: archivesOf("core-1.1.1", "our-backend") } },
    },
    "encryption with mounted keys": stack(brokers(ENCRYPTED), KEY_MOUNT),
    "an S3 server whose access keys come from added environment variables": stack(MINIO, {
      additions: {
        kafka: { env: [{ name: "AWS_ACCESS_KEY_ID", valueFrom: { secretKeyRef: { name: "s3", key: "id" } } }] },
      },
    }),
    "a private endpoint of AWS with a role": stack(
      store({ endpoint: "https://bucket.vpce-1a2b.s3.eu-central-1.vpce.amazonaws.com" }),
    ),
    "another provider's region with an endpoint in kafka.config": stack(
      store({ region: "fr-par", secret: "keys" }),
      brokers({ "rsm.config.storage.s3.endpoint.url": "https://s3.example.com" }),
    ),
    "a property of the metadata clients": stack(brokers({ [`${METADATA}.common.client.request.timeout.ms`]: 60_000 })),
  };
  for (const [what, input] of Object.entries(QUIET))
    it(`accept ${what}`, () => {
      assert.deepEqual(findings(input), []);
    });

  const REPORTED: readonly (readonly [JsonObject, RegExp])[] = [
    [brokers({ "rsm.config.encryption.enable": true }), /^error unknown-broker-key: .*encryption\.enabled\?/],
    [brokers({ "rsm.config.enable.encryption": true }), /^error unknown-broker-key: .*encryption\.enabled\?/],
    [brokers({ "rsm.config.encryption.enable": "False" }), /^warning unknown-broker-key/],
    [brokers({ "rsm.config.storage.encryption.public.key.file": "/k" }), /key\.pairs\.key1\.public\.key\.file\?/],
    [brokers({ "rsm.config.key.prefix": "old/" }), /^error tiered-key-owned: .*set tieredStorage\.prefix=old\/$/],
    [brokers({ "rsm.config.compresion.enabled": true }), /^warning unknown-broker-key: .*compression\.enabled\?/],
    [brokers({ "rsm.config.s3.storage.class": "STANDARD" }), /mean rsm\.config\.storage\.s3\.storage\.class\?/],
    [brokers({ "rsm.config.storage.gcs.resumable.upload.chunk.size": "8MiB" }), /^warning unknown-broker-key: remove/],
    [brokers({ [`${METADATA}.topic.partitions`]: 5 }), /^warning unknown-broker-key: .*topic\.num\.partitions\?/],
    [brokers({ [`${METADATA}.producer.lingr.ms`]: 5 }), /^warning unknown-broker-key: .*producer\.linger\.ms\?/],
    [brokers({ "rsm.config.chunk.size": "4MiB" }), /^error property-value-invalid: write 4194304/],
    [
      clicks({ config: { ...BY_CONFIG, "local.retention.ms": "1h", "segment.bytes": 2 ** 27 } }),
      /^error property-value-invalid: write 3600000/,
    ],
    [brokers({ "rsm.config.storage.s3.api.call.timeout": "30s" }), /^error property-value-invalid: write 30000/],
    [brokers({ "rsm.config.upload.rate.limit.bytes.per.second": "50Mi" }), /write 52428800/],
    [brokers({ [`${METADATA}.consume.wait.ms`]: "2m" }), /^error property-value-invalid: write 120000/],
    [brokers({ [`${METADATA}.producer.linger.ms`]: "1s" }), /^error property-value-invalid: write 1000/],
    [brokers({ "rsm.config.storage.aws.secret.access.key": "x" }), /^error secret-in.*tieredStorage\.secret=/],
    [brokers({ "rsm.config.storage.aws.access.key.id": "x" }), /^error tiered-plugin-mis.*tieredStorage\.secret=/],
    [store({ plugin: { image: "example.com/plugin" } }), /^warning prod-latest-tag/],
    [
      store({ plugin: { image: "ghcr.io/oci-plugins-for-apache-kafka/aiven-tiered-storage:1.0.0-s3" } }),
      /^error image-without-scripts: .*archives.*v1\.0\.0\/core-1\.0\.0\.tgz and .*s3-1\.0\.0\.tgz/,
    ],
    [
      {
        connect: {
          enabled: true,
          plugins: { file: { image: "ghcr.io/oci-plugins-for-apache-kafka/connect-file:4.3.0" } },
        },
      },
      /^error image-without-scripts: .*connect\.plugins\.file\.archives/,
    ],
    [clicks({ tiered: true, localRetentionBytes: "100" }), /^warning tiered-local-retention/],
    [
      {
        kafka: { image: "example.com/kafka:4.3.2", config: { "rsm.config.storage.aws.credentials.file": "/keys/aws" } },
      },
      /^warning tiered-plugin-misconfigured: mount/,
    ],
    [store({ region: "europe-west1" }), /^error tiered-region-unknown: .*storage\.googleapis\.com/],
    [store({ endpoint: "https://acme.blob.core.windows.net" }), /^warning tiered-bucket-unreachable: .*Azure Files/],
    [clicks({ tiered: "stopped", config: { "remote.storage.enable": false } }), /^warning tiered-by-config: remove/],
  ];
  for (const [input, expected] of REPORTED)
    it(`report ${JSON.stringify(input)}`, () => {
      const found = findings(stack(input));
      assert.equal(found.length, 1, found.join("\n"));
      assert.match(found.join(), expected);
    });

  it("report a key that the release of the archives does not have yet", () => {
    assert.deepEqual(findings({ ...release("1.0.0"), ...brokers(MD5) }), [
      "warning unknown-broker-key: use the archives of release 1.1.1",
    ]);
  });

  it("report the missing chunk size of a plugin that kafka.config sets up", () => {
    assert.deepEqual(findings(byHand({})), [
      'error tiered-plugin-misconfigured: set kafka.config["rsm.config.chunk.size"]=4194304',
    ]);
  });

  it("only warn about the values of a cache that the plugin does not create", () => {
    const input = byHand({ "rsm.config.chunk.size": 1024, "rsm.config.fetch.chunk.cache.size": "1Gi" });
    assert.match(findings(input).join("\n"), /^warning tiered-plugin-misconfigured: set .*DiskChunkCache$/);
  });

  for (const [rule, mistake] of [
    ["unknown-broker-key", brokers({ "rsm.config.encryption.enable": true })],
    ["tiered-region-unknown", store({ region: "europe-west1" })],
    ["tiered-plugin-misconfigured", brokers({ "rsm.config.storage.s3.storage.class": "standard" })],
  ] as const)
    it(`only warn about ${rule} if the stack already runs with the mistake`, () => {
      const running = deployedDespite(rule, stack(mistake));
      const { warnings } = loadSettings(stack(mistake, clicks({})), { today: TODAY, running: () => running });
      assert.deepEqual(
        warnings.map((warning) => warning.rule),
        [rule],
      );
    });

  it("let a stack with tiered topics leave a store that brokers could never reach", () => {
    const tiered = (settings: JsonObject) => stack(store({ secret: "keys", ...settings }), clicks({ tiered: true }));
    const change = (from: JsonObject, to: JsonObject) => () =>
      enforceChangeRules(
        flattenAppliedSettings(deployedDespite("tiered-region-unknown", tiered(from))),
        loadTestSettings(tiered(to)).settings,
      );
    const google = { region: "europe-west1", endpoint: "https://storage.googleapis.com" };
    assert.deepEqual(change({ region: "europe-west1" }, google)(), []);
    assert.deepEqual(change({ endpoint: "https://acme.blob.core.windows.net" }, { bucket: "other" })(), []);
    // The region may have been valid in an earlier deployment, so the bucket may contain records.
    assert.throws(change({ region: "eu-west-1a" }, { bucket: "other" }), /tiered-store-changed/);
    assert.throws(change({}, google), /tiered-store-changed/);
    assert.throws(change({ endpoint: "https://acme.blob.core.windows.net" }, { bucket: null }), /tiered-stor/);
  });

  const FIXABLE: readonly JsonObject[] = [
    clicks({ config: BY_CONFIG }),
    clicks({ config: { ...BY_CONFIG, "local.retention.ms": 3_600_000 } }),
    store({ region: "eu-west-1a" }),
    store({ region: "EU-WEST1" }),
    MINIO,
    store({ endpoint: "http://minio.minio:9001", secret: "keys" }),
    store({ endpoint: "https://tiers.s3.eu-central-1.amazonaws.com" }),
    store({ endpoint: "https://s3.eu-west-1.amazonaws.com" }),
    store({ accountAnnotations: { "iam.gke.io/gcp-service-account": "kafka@example.com" } }),
    { backup: { region: "eu-west-1b", secret: "keys" } },
    { ...brokers({ "rsm.config.encryption.enabled": true }), ...KEY_MOUNT },
    brokers({ "rsm.config.compression.heuristic.enabled": true }),
    brokers({ "rsm.config.segment.format": "Iceberg" }),
    brokers({ "rsm.config.storage.s3.storage.class": "standard_ia" }),
    brokers({ "rsm.config.storage.s3.storage.class": "DEEP_ARCHIVE" }),
    brokers({ "rsm.config.fetch.chunk.cache.class": "DiskChunkCache" }),
    brokers({ "rsm.config.fetch.chunk.cache.class": "io.aiven.kafka.tieredstorage.fetch.cache.MemoryChunkCache" }),
  ];
  for (const input of FIXABLE)
    it(`give remedies that fix ${JSON.stringify(input)}`, () => {
      const problems = settingsProblems(stack(input));
      assert.notDeepEqual(problems, []);
      const set = problems.map(({ remedy }): [string, unknown] => {
        const [, path = "", value] = /^set (\S+?)=([^\s,;]+)/.exec(remedy) ?? [];
        return [path, value === "true" ? true : value];
      });
      assert.deepEqual(settingsProblems(stack(input), Object.fromEntries(set)), []);
    });

  it("leave the configs of a topic with remote.storage.enable as they are", () => {
    const [topic] = loadTestSettings(stack(clicks({ config: BY_CONFIG }))).settings.topics.items;
    assert.equal(topic?.config["local.retention.ms"], undefined);
  });

  it("limit the local size to the total size, as Kafka requires", () => {
    const input = stack(clicks({ tiered: true, retentionBytes: "1Gi", localRetentionBytes: "2Gi" }));
    assert.equal(loadTestSettings(input).settings.topics.items[0]?.config["local.retention.bytes"], String(2 ** 30));
  });
});
