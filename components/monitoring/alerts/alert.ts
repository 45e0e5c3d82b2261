/** What monitoring reads of a stack for its alerts. */

import type { BackupSettings } from "../../backup/settings.ts";
import type { WorkersStack } from "../../connect/alerts.ts";
import type { Alert as AlertOn, AlertSeverity, Query as QueryOn } from "../../shared/alert.ts";
import type { Labels } from "../../shared/labels.ts";
import type { PartStack } from "../../shared/part.ts";
import type { Notify } from "./receivers.ts";

/** What a stack says of one alert. */
export interface AlertChange {
  readonly threshold?: number | undefined;
  /** Milliseconds for which its condition must hold. */
  readonly for?: number | undefined;
  readonly severity?: AlertSeverity | undefined;
}

/** What alerts follow from; {@link Settings} fits. */
export interface AlertStack extends WorkersStack {
  readonly monitoring: PartStack["monitoring"] & {
    /** Whether Prometheus Operator is there. */
    readonly operator: boolean;
    /** By which the operator's Prometheus picks its objects. */
    readonly labels: Labels;
    /** Milliseconds between two scrapes. */
    readonly interval: number;
    /** Whether there are those too that `alerts` doesn't name. */
    readonly allAlerts: boolean;
    readonly alerts: Readonly<Record<string, AlertChange>>;
    readonly runbooks: string;
    readonly notify: Notify;
    readonly nodes: { readonly exporter: "reporter" | "jmx" };
  };
  readonly zookeeper: { readonly replicas: number };
  /** Milliseconds: before its end at which a certificate is renewed, and for which it is asked. */
  readonly certificates: { readonly renewBefore: number; readonly duration?: number };
  readonly kafka: PartStack["kafka"] & { readonly terminationGrace: number };
  readonly backup: Pick<BackupSettings, "enabled" | "schedule" | "topics" | "archiveEvery" | "drill">;
}

export type Query = QueryOn<AlertStack>;
export type Alert = AlertOn<AlertStack>;
