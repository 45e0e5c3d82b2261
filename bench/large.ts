/** Generates a stack with thousands of topics and users, like a platform that many teams share. */
import type { SettingsInput } from "../components/schema.ts";

const range = (count: number) => Array.from({ length: count }, (_, index) => index);

export function largeStackSettings(topics: number, users = topics / 10): SettingsInput {
  const topic = (index: number) => `area-${index % 50}.events.${index % topics}`;
  return {
    preset: "none",
    environment: "prod",
    security: { mode: "scram-tls" },
    rackAwareness: { enabled: true },
    // Use enough brokers that each has at most 4,000 replicas.
    kafka: { replicas: Math.max(3, Math.ceil(topics / 660)) },
    clients: { namespaces: { apps: { create: true } } },
    topics: {
      items: Object.fromEntries(
        range(topics).map((index) => [
          topic(index),
          {
            partitions: 1 + (index % 3),
            retention: `${1 + (index % 14)}d`,
            config: { "max.message.bytes": 1_048_576, "segment.ms": 3_600_000 },
          },
        ]),
      ),
    },
    users: {
      items: Object.fromEntries(
        range(users).map((index) => [
          `app-${index}`,
          {
            roles: [
              { role: "producer", topics: [topic(index), topic(index + 1)] },
              ...(index % 2 === 0 ? [{ role: "consumer" as const, prefixes: [`area-${index % 50}.`] }] : []),
              ...(index % 3 === 0
                ? [{ role: "streamProcessor" as const, topics: [topic(index)], outputs: [topic(index + 2)] }]
                : []),
            ],
          },
        ]),
      ),
    },
  };
}
