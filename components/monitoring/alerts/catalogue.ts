/**
 * Collects all alerts, keyed by the name that on-call engineers see. Each name is also a key of `monitoring.alerts`, so the
 * settings schema reads this file, and the alerts cannot come from the table of components.
 */

import { BACKUP_ALERTS } from "../../backup/alerts.ts";
import type { BackupSettingsView } from "../../backup/settings.ts";
import { BALANCE_ALERTS } from "../../balance/alerts.ts";
import { hasBalanceSettings } from "../../balance/settingsView.ts";
import { CLIENT_CERTIFICATE_ALERTS } from "../../clientCertificates/alerts.ts";
import { type CertificateUsersView, listCertificateDeliveries } from "../../clientCertificates/deliveries.ts";
import { CONNECT_ALERTS } from "../../connect/alerts.ts";
import type { ConnectSettingsView } from "../../connect/settingsView.ts";
import { MIRROR_MAKER_ALERTS } from "../../mirrorMaker/alerts.ts";
import { isMirrorMakerEnabled } from "../../mirrorMaker/flows.ts";
import type { AlertDefinition } from "../../shared/alert.ts";
import { TIERED_STORAGE_ALERTS, type TieredAlertSettingsView } from "../../tieredStorage/alerts.ts";
import { hasTieredStore } from "../../tieredStorage/settings.ts";
import { DRIFT_ALERTS, hasDriftCheck } from "../../topics/alerts.ts";
import type { AlertSettingsView, MonitoringAlert } from "./alert.ts";
import { CLUSTER_HEALTH_ALERTS } from "./cluster.ts";
import { INFRASTRUCTURE_ALERTS } from "./infrastructure.ts";
import { KAFKA_LOAD_ALERTS } from "./load.ts";
import { OLD_CLIENT_ALERTS } from "./oldClients.ts";
import { PAUSE_ALERTS } from "./pause.ts";
import { WORKLOAD_ALERTS } from "./workloads.ts";

/**
 * Restricts a component's alerts to the stacks that have the component, unless an alert has its own condition.
 * @param section the key of the component's settings. A program that uses KafkaMonitoring alone may omit that key.
 */
function whileEnabled<Name extends string>(
  section: string,
  isEnabled: (stack: never) => boolean,
  alerts: Readonly<Record<Name, AlertDefinition<never>>>,
): Record<Name, MonitoringAlert> {
  const when = (stack: AlertSettingsView): boolean => section in stack && isEnabled(stack as never);
  const entries = Object.entries<AlertDefinition<never>>(alerts).map(([name, alert]) => [name, { when, ...alert }]);
  return Object.fromEntries(entries) as Record<Name, MonitoringAlert>;
}

const ALERTS = {
  ...CLUSTER_HEALTH_ALERTS,
  ...KAFKA_LOAD_ALERTS,
  ...OLD_CLIENT_ALERTS,
  ...whileEnabled("connect", ({ connect }: ConnectSettingsView) => connect.enabled, CONNECT_ALERTS),
  ...whileEnabled("mirrorMaker", isMirrorMakerEnabled, MIRROR_MAKER_ALERTS),
  ...whileEnabled("backup", ({ backup }: BackupSettingsView) => backup.enabled, BACKUP_ALERTS),
  ...whileEnabled("kafka", hasBalanceSettings, BALANCE_ALERTS),
  ...whileEnabled(
    "tieredStorage",
    ({ tieredStorage }: TieredAlertSettingsView) => hasTieredStore(tieredStorage),
    TIERED_STORAGE_ALERTS,
  ),
  ...INFRASTRUCTURE_ALERTS,
  ...whileEnabled(
    "users",
    (stack: CertificateUsersView) => listCertificateDeliveries(stack).length > 0,
    CLIENT_CERTIFICATE_ALERTS,
  ),
  ...whileEnabled("topics", hasDriftCheck, DRIFT_ALERTS),
  ...WORKLOAD_ALERTS,
  ...PAUSE_ALERTS,
};

export type AlertName = keyof typeof ALERTS;
export const ALL_ALERTS: Readonly<Record<AlertName, MonitoringAlert>> = ALERTS;
