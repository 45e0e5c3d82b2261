/** Even brokers and disks that don't fill: `deploy balance` and the disk guard. Their settings are below `kafka`. */
import { quantityBytes } from "../../kafka/values/units.ts";
import type { Part } from "../shared/part.ts";
import { ALERTS } from "./alerts.ts";
import { type BalanceStack, GUARD_APP, hasBalance } from "./stack.ts";

export const balance = {
  title: "Balance and disk guard",
  resource: { type: "KafkaBalance", id: "balance" },
  isOn: hasBalance,
  rules: [
    {
      id: "storage-max-too-small",
      severity: { development: "error", production: "error" },
      overridable: false,
      summary: "The size up to which data volumes are expanded is not less than the size that they start with.",
      check: ({ kafka: { storage } }) =>
        storage.max !== null && (quantityBytes(storage.max) ?? 0) < (quantityBytes(storage.data) ?? 0)
          ? [
              {
                path: "kafka.storage.max",
                found: storage.max,
                expected: `at least kafka.storage.data, ${storage.data}`,
                remedy: `set kafka.storage.max=${storage.data} or more, or null`,
              },
            ]
          : [],
    },
  ],
  alerts: ALERTS,
  // The Jobs that balance are pods of the agent.
  pods: () => [{ app: GUARD_APP, ports: [] }],
} satisfies Part<BalanceStack>;
