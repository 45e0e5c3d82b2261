/**
 * The component for `deploy balance` and the disk guard, which keep the brokers evenly loaded and their disks from
 * filling up. Its settings are in the `kafka` section.
 */
import { parseQuantityBytes } from "../../kafka/values/units.ts";
import type { ComponentDefinition } from "../shared/part.ts";
import { BALANCE_ALERTS } from "./alerts.ts";
import { type BalanceSettingsView, DISK_GUARD_APP, hasBalanceSettings } from "./settingsView.ts";

export const balance = {
  title: "Balance and disk guard",
  resource: { type: "KafkaBalance", id: "balance" },
  isOn: hasBalanceSettings,
  rules: [
    {
      id: "storage-max-too-small",
      severity: { development: "error", production: "error" },
      overridable: false,
      summary: "The size up to which data volumes are expanded is not less than the size that they start with.",
      check: ({ kafka: { storage } }) =>
        storage.max !== null && (parseQuantityBytes(storage.max) ?? 0) < (parseQuantityBytes(storage.data) ?? 0)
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
  alerts: BALANCE_ALERTS,
  // Only the guard is listed, because the rebalance Jobs run as agent pods.
  pods: () => [{ app: DISK_GUARD_APP, ports: [] }],
} satisfies ComponentDefinition<BalanceSettingsView>;
