import type { JsonObject } from "../../components/shared/settings/path.ts";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { constantSeries, growingSeries } from "../support/monitoring/series.ts";
import type { ComponentCases, RuleCase } from "../support/settings/ruleCases.ts";

export const STORE = { bucket: "tiers", region: "eu-central-1", plugin: { image: "example.com/plugin:1.0.0" } };
export const archivesOf = (...names: string[]): { url: string; sha256: string }[] =>
  names.map((name) => ({ url: `https://example.com/${name}.tgz`, sha256: "a".repeat(64) }));
export const ARCHIVES = archivesOf("core-1.0.0", "s3-1.0.0");

export const keyPair = (id: string, file = id): Record<string, string> => ({
  [`rsm.config.encryption.key.pairs.${id}.public.key.file`]: `/etc/tiered-keys/${file}-public.pem`,
  [`rsm.config.encryption.key.pairs.${id}.private.key.file`]: `/etc/tiered-keys/${file}-private.pem`,
});
export const ENCRYPTED = {
  "rsm.config.encryption.enabled": true,
  "rsm.config.encryption.key.pair.id": "a",
  "rsm.config.encryption.key.pairs": "a",
  ...keyPair("a"),
};
export const keyMount = (secretName: string) => ({
  additions: {
    kafka: {
      volumes: [{ name: "keys", secret: { secretName } }],
      volumeMounts: [{ name: "keys", mountPath: "/etc/tiered-keys" }],
    },
  },
});
export const KEY_MOUNT = keyMount("tiered-encryption");

const stack = (more: JsonObject = {}): JsonObject => deepMergeSettings({ tieredStorage: STORE }, more);
const store = (own: JsonObject): JsonObject => ({ tieredStorage: { ...STORE, ...own } });
const onKafka44 = (release: string): JsonObject => ({
  ...store({ plugin: { archives: archivesOf(`core-${release}`, `s3-${release}`) } }),
  kafka: { version: "4.4.0" },
});
const orders = (topic: JsonObject): JsonObject => stack({ topics: { items: { orders: topic } } });
const production = (own: JsonObject): JsonObject => ({ ...own, preset: "none", environment: "prod" });
const refused = (what: string, bad: JsonObject, path: string, says: string, good = stack()): RuleCase => ({
  what,
  bad,
  good,
  at: path,
  says,
});

const metric = (name: string) => `kafka_server_brokertopicmetrics_remote${name}`;
const series = (name: string) => `${metric(name)}{pod="kafka-0",topic="orders"}`;
const [COPY, FETCH, DELETE] = ["copyerrorspersec_total", "fetcherrorspersec_total", "deleteerrorspersec_total"];
const LAG = "copylagbytes";

export const cases: ComponentCases = {
  rules: {
    "tiered-store-incomplete": [
      refused("two stores", store({ claim: "nfs" }), "tieredStorage.claim", "one store"),
      refused(
        "a bucket on AWS without its region",
        store({ region: null }),
        "tieredStorage.region",
        "endpoint",
        store({ region: null, endpoint: "https://s3.example.com", secret: "keys" }),
      ),
      refused("a store without a plugin", store({ plugin: {} }), "tieredStorage.plugin", "nothing"),
      refused(
        "two plugins",
        stack({ tieredStorage: { plugin: { archives: ARCHIVES } } }),
        "tieredStorage.plugin",
        "an image and archives",
      ),
    ],
    "tiered-store-unused": [
      refused(
        "a plugin without a bucket",
        { tieredStorage: { plugin: STORE.plugin } },
        "tieredStorage.bucket",
        "tieredStorage.plugin",
        store({ bucket: null }),
      ),
      refused("a region with a claim", store({ bucket: null, claim: "nfs" }), "tieredStorage.region", "with a claim"),
    ],
    "tiered-key-owned": [
      refused(
        "a second prefix",
        stack({ kafka: { config: { "rsm.config.key.prefix": "mine/" } } }),
        'kafka.config["rsm.config.key.prefix"]',
        "derived from tieredStorage",
        stack({ kafka: { config: { "rsm.config.chunk.size": 1_048_576 } } }),
      ),
    ],
    "tiered-release": [refused("Kafka 4.3.1", stack({ kafka: { version: "4.3.1" } }), "kafka.version", "4.3.2")],
    "tiered-plugin-too-old": [
      refused(
        "an image of an unknown release with Kafka 4.4",
        stack({ kafka: { version: "4.4.0" } }),
        "kafka.version",
        "kafka.version=4.3.2",
      ),
      refused("release 1.1.1 with Kafka 4.4", onKafka44("1.1.1"), "kafka.version", "release 1.1.1", onKafka44("1.2.0")),
      refused("a snapshot with Kafka 4.4", onKafka44("1.2.0-SNAPSHOT"), "kafka.version", "an unknown release"),
    ],
    "tiered-heap-too-small": [
      refused("a small heap", stack({ kafka: { heap: "400m" } }), "kafka.heap", "heap=512m"),
      refused(
        "a small heap in one pool",
        stack({ kafka: { pools: { a: { firstId: 10, replicas: 1, heap: "400m" } } } }),
        "kafka.pools.a.heap",
        "kafka.pools.a.heap=512m",
      ),
    ],
    "tiered-plugin-fetched": [
      refused(
        "archives in production",
        production(store({ plugin: { archives: ARCHIVES } })),
        "tieredStorage.plugin.archives",
        "an image",
        production(stack()),
      ),
    ],
    "tiered-archives-incomplete": [
      refused(
        "a claim without the archive of its backend",
        { tieredStorage: { claim: "nfs", plugin: { archives: ARCHIVES } } },
        "tieredStorage.plugin.archives",
        "add https://example.com/filesystem-1.0.0.tgz",
        { tieredStorage: { claim: "nfs", plugin: { archives: archivesOf("core-1.0.0", "filesystem-1.0.0") } } },
      ),
      refused(
        "a backend archive without the core archive",
        store({ plugin: { archives: archivesOf("s3-1.1.1") } }),
        "tieredStorage.plugin.archives",
        "core-1.1.1.tgz",
      ),
      refused(
        "archives of two releases",
        store({ plugin: { archives: archivesOf("core-1.1.1", "s3-1.0.0") } }),
        "tieredStorage.plugin.archives",
        "s3-1.1.1.tgz",
      ),
    ],
    "tiered-plugin-misconfigured": [
      refused(
        "key files that no volume provides",
        stack({ kafka: { config: ENCRYPTED } }),
        'kafka.config["rsm.config.encryption.key.pairs.a.private.key.file"]',
        "additions.kafka.volumes",
        stack({ kafka: { config: ENCRYPTED }, ...KEY_MOUNT }),
      ),
      refused(
        "a key pair without encryption",
        stack({ kafka: { config: keyPair("a") } }),
        'kafka.config["rsm.config.encryption.enabled"]',
        "encrypt nothing",
      ),
    ],
    "tiered-region-unknown": [
      refused("a zone as the region", store({ region: "eu-west-1a" }), "tieredStorage.region", "region=eu-west-1"),
    ],
    "tiered-bucket-unreachable": [
      refused(
        "a non-AWS server without an access key",
        store({ endpoint: "https://s3.example.com" }),
        "tieredStorage.secret",
        "AWS_ACCESS_KEY_ID",
      ),
      refused(
        "the name of a role instead of its ARN",
        store({ accountAnnotations: { "eks.amazonaws.com/role-arn": "kafka-tiered" } }),
        'tieredStorage.accountAnnotations["eks.amazonaws.com/role-arn"]',
        "ARN",
      ),
    ],
    "tiered-by-config": [
      refused(
        "a topic that only sets Kafka's key",
        orders({ retention: "365d", config: { "remote.storage.enable": true } }),
        'topics.items.orders.config["remote.storage.enable"]',
        "all 365d",
      ),
    ],
    "tiered-local-retention": [
      refused(
        "a local retention of a topic that is not tiered",
        orders({ localRetention: "6h" }),
        "topics.items.orders.localRetention",
        "tiered=true",
        orders({ localRetention: "6h", tiered: true }),
      ),
      refused(
        "a retention that is shorter than the local retention",
        orders({ retention: "12h", tiered: true }),
        "topics.items.orders.localRetention",
        "1d",
        orders({ retention: "2d", tiered: true }),
      ),
    ],
  },
  well: Object.fromEntries([COPY, FETCH, DELETE, LAG].map((name) => [series(name), constantSeries(3)])),
  alerts: {
    KafkaTieredCopyFailing: { [series(COPY)]: growingSeries(2) },
    KafkaTieredCopyLagHigh: { [series(LAG)]: constantSeries(2 ** 40) },
    KafkaTieredReadsFailing: { [series(FETCH)]: growingSeries(2) },
    KafkaTieredDeletesFailing: { [series(DELETE)]: growingSeries(2) },
  },
  metrics: Object.fromEntries([COPY, FETCH, DELETE, LAG].map((name) => [metric(name), "brokers with tiered storage"])),
};
