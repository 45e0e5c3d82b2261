/** The settings that the monitoring component reads. */

import type { BackupSettings } from "../backup/settings.ts";
import type { AlertSettingsView } from "./alerts/alert.ts";
import type { MonitoringSettings } from "./settings.ts";

export interface MonitoringSettingsView extends AlertSettingsView {
  readonly monitoring: MonitoringSettings;
  readonly backup: BackupSettings;
  /** This is undefined if the stack has no teams. */
  readonly teams?: { readonly items: Readonly<Record<string, unknown>> };
}
