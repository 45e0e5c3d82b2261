/** Numbers with a missing or unintended unit. */
import type { CasesByRule } from "./case.ts";

const shop = (quotas: object) => ({
  security: { mode: "scram" as const },
  topics: { items: { orders: {} } },
  clients: { namespaces: { shop: {} } },
  users: { items: { shop: { roles: [{ role: "producer" as const, topics: ["orders"] }], quotas } } },
});

export const MAGNITUDES: CasesByRule = {
  "cores-over-node": [
    {
      what: "500 cores, where 500m is meant",
      bad: { kafka: { resources: { requests: { cpu: 500 } } } },
      good: { kafka: { resources: { requests: { cpu: "500m" } } } },
      at: "kafka.resources.requests.cpu",
      says: "set kafka.resources.requests.cpu=500m",
    },
  ],
  "percent-as-ratio": [
    {
      what: "a balance threshold that is written as a ratio",
      bad: { kafka: { rebalance: { within: 1.1, schedule: "0 2 * * *" } } },
      good: { kafka: { rebalance: { within: 10, schedule: "0 2 * * *" } } },
      at: "kafka.rebalance.within",
      says: "set kafka.rebalance.within=10",
    },
  ],
  "bytes-without-unit": [
    {
      what: "a topic that keeps 10 bytes",
      bad: { topics: { items: { orders: { retentionBytes: 10 } } } },
      good: { topics: { items: { orders: { retentionBytes: "1Gi" } } } },
      at: "topics.items.orders.retentionBytes",
      says: "10, which means bytes",
    },
    {
      what: "a reassignment throttle of 50 bytes per second",
      bad: { kafka: { rebalance: { throttle: 50 } } },
      good: { kafka: { rebalance: { throttle: 52_428_800 } } },
      at: "kafka.rebalance.throttle",
      says: "with its unit",
    },
    {
      what: "a producer that may send 10 bytes a second",
      bad: shop({ producerRate: "10" }),
      good: shop({ producerRate: "10Mi" }),
      at: "users.items.shop.quotas.producerRate",
      says: "10Mi",
    },
    {
      what: "a record size limit of 20 bytes, where 20 MiB is meant",
      bad: { kafka: { config: { "message.max.bytes": 20 } } },
      good: { kafka: { config: { "message.max.bytes": 20_971_520 } } },
      at: 'kafka.config["message.max.bytes"]',
      says: "write 20971520 for 20 MiB",
    },
    {
      what: "a topic with a record size limit of 10 bytes",
      bad: { topics: { items: { orders: { config: { "max.message.bytes": 10 } } } } },
      good: { topics: { items: { orders: { config: { "max.message.bytes": 10_000 } } } } },
      at: 'topics.items.orders.config["max.message.bytes"]',
      says: "too small for any record",
    },
  ],
  "retention-under-check": [
    {
      what: "a retention of one minute, where one month is meant",
      bad: { topics: { items: { orders: { retention: "1m" } } } },
      good: { topics: { items: { orders: { retention: "5m" } } } },
      at: "topics.items.orders.retention",
      says: "a month is 30d",
    },
    {
      what: "a default retention of three minutes",
      bad: { kafka: { retention: "3m" } },
      good: { kafka: { retention: "3m", config: { "log.retention.check.interval.ms": 60_000 } } },
      at: "kafka.retention",
      says: "at least 5m",
    },
  ],
};
