/** The settings that the monitoring component reads. */

import type { BackupSettings } from "../backup/settings.ts";
import type { AlertSettingsView } from "./alerts/alert.ts";
import type { MonitoringSettings } from "./settings.ts";

export interface MonitoringSettingsView extends AlertSettingsView {
  /** Only the network policies read `prometheus`, so a program that uses KafkaMonitoring alone may omit it. */
  readonly monitoring: Omit<MonitoringSettings, "prometheus"> & Partial<Pick<MonitoringSettings, "prometheus">>;
  readonly backup: BackupSettings;
  /** This is undefined if the stack has no teams. */
  readonly teams?: { readonly items: Readonly<Record<string, unknown>> };
}
