/** The released shape of the component `tieredStorage`. It has no row, because the current row is only the plugin's ConfigMap. */
import { TIERED_STORAGE_ALERTS, type TieredAlertSettingsView } from "../../../components/tieredStorage/alerts.ts";
import { hasTieredStore, tieredStorageSettings } from "../../../components/tieredStorage/settings.ts";
import type { LegacyComponent } from "./types.ts";

export const tieredStorage = {
  title: "Tiered storage",
  resource: { type: "KafkaTieredStorage", id: "tiered-storage" },
  settings: tieredStorageSettings,
  isOn: (stack) => hasTieredStore(stack.tieredStorage),
  alerts: TIERED_STORAGE_ALERTS,
  pods: () => [],
} satisfies LegacyComponent<TieredAlertSettingsView>;
