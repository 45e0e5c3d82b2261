import type { JsonObject } from "../../components/shared/settings/path.ts";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { constantSeries, growingSeries } from "../support/monitoring/series.ts";
import type { ComponentCases, RuleCase } from "../support/settings/ruleCases.ts";

export const STORE = { bucket: "tiers", region: "eu-central-1", plugin: { image: "example.com/plugin:1.0.0" } };
export const ARCHIVES = [{ url: "https://example.com/core-1.0.0.tgz", sha256: "a".repeat(64) }];

const stack = (more: JsonObject = {}): JsonObject => deepMergeSettings({ tieredStorage: STORE }, more);
const store = (own: JsonObject): JsonObject => ({ tieredStorage: { ...STORE, ...own } });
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
        store({ region: null, endpoint: "https://s3.example.com" }),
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
        "a plugin without a store",
        { tieredStorage: { plugin: STORE.plugin } },
        "tieredStorage.bucket",
        "tieredStorage.plugin",
        store({ bucket: null }),
      ),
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
    "tiered-heap-too-small": [refused("a small heap", stack({ kafka: { heap: "400m" } }), "kafka.heap", "heap=512m")],
    "tiered-plugin-fetched": [
      refused(
        "archives in production",
        production(store({ plugin: { archives: ARCHIVES } })),
        "tieredStorage.plugin.archives",
        "an image",
        production(stack()),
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
        "a retention that ends before the local one",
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
