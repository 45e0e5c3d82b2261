/** The rules for the settings of the disk guard. */
import { type BrokerSet, listBrokerSets } from "../../kafka/brokers/pools.ts";
import { parseQuantityBytes } from "../../kafka/values/units.ts";
import type { ComponentRule } from "../shared/componentContext.ts";
import type { BalanceSettingsView } from "./settingsView.ts";

export const BALANCE_RULES: readonly ComponentRule<BalanceSettingsView>[] = [
  {
    id: "storage-max-too-small",
    severity: { development: "error", production: "error" },
    overridable: false,
    summary: "The maximum size of the data volumes must not be less than their initial size.",
    check: (stack) => {
      const pools = listBrokerSets(stack);
      // A pool that inherits both sizes is fixed together with the default pool.
      const inheritsSizes = ({ name, storage }: BrokerSet): boolean =>
        name !== undefined && storage.data === pools[0]?.storage.data && storage.max === pools[0].storage.max;
      return pools
        .filter((pool) => !inheritsSizes(pool))
        .flatMap(({ path, storage: { data, max } }) =>
          max !== null && (parseQuantityBytes(max) ?? 0) < (parseQuantityBytes(data) ?? 0)
            ? [
                {
                  path: `${path}.storage.max`,
                  found: max,
                  expected: `at least ${path}.storage.data, ${data}`,
                  remedy: `set ${path}.storage.max=${data} or more, or null`,
                },
              ]
            : [],
        );
    },
  },
];
