/** The rules for the settings of the disk guard. */
import { parseQuantityBytes } from "../../kafka/values/units.ts";
import type { ComponentRule } from "../shared/componentContext.ts";
import type { BalanceSettingsView } from "./settingsView.ts";

export const BALANCE_RULES: readonly ComponentRule<BalanceSettingsView>[] = [
  {
    id: "storage-max-too-small",
    severity: { development: "error", production: "error" },
    overridable: false,
    summary: "The maximum size of the data volumes must not be less than their initial size.",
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
];
