/** Defines the stack settings that the alerts are derived from. */

import type { BackupSettings } from "../../backup/settings.ts";
import type { ConnectWorkersSettingsView } from "../../connect/alerts.ts";
import type { AlertDefinition, AlertQueryContext, AlertSeverity } from "../../shared/alert.ts";
import type { BaseSettings } from "../../shared/componentContext.ts";
import type { Labels } from "../../shared/labels.ts";
import type { AlertReceiverSettings } from "./receivers.ts";

/** A stack's overrides for one alert. */
export interface AlertOverride {
  readonly threshold?: number | undefined;
  /** How long the alert's condition must hold, in milliseconds. */
  readonly for?: number | undefined;
  readonly severity?: AlertSeverity | undefined;
}

/** The settings that the alerts read. {@link Settings} is assignable to this type. */
export interface AlertSettingsView extends ConnectWorkersSettingsView {
  readonly monitoring: BaseSettings["monitoring"] & {
    /** Whether Prometheus Operator is installed. */
    readonly operator: boolean;
    /** The labels by which the operator's Prometheus selects its objects. */
    readonly labels: Labels;
    /** The scrape interval in milliseconds. */
    readonly interval: number;
    /** Whether alerts that `alerts` does not list are enabled too. */
    readonly allAlerts: boolean;
    readonly alerts: Readonly<Record<string, AlertOverride>>;
    readonly runbooks: string;
    readonly notify: AlertReceiverSettings;
    readonly nodes: { readonly exporter: "reporter" | "jmx" };
  };
  readonly zookeeper: { readonly replicas: number };
  /** How long before expiry a certificate is renewed, and the requested lifetime, both in milliseconds. */
  readonly certificates: { readonly renewBefore: number; readonly duration?: number };
  readonly kafka: BaseSettings["kafka"] & { readonly terminationGrace: number };
  readonly backup: Pick<BackupSettings, "enabled" | "schedule" | "topics" | "archiveEvery" | "drill">;
}

export type MonitoringQueryContext = AlertQueryContext<AlertSettingsView>;
export type MonitoringAlert = AlertDefinition<AlertSettingsView>;
