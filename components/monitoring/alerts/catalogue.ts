/** Collects all alerts, keyed by the name that on-call engineers see. */
import { COMPONENT_TABLE } from "../../index.ts";
import { type ComponentDefinition, isComponentEnabled } from "../../shared/part.ts";
import type { AlertSettingsView, MonitoringAlert } from "./alert.ts";
import { CLUSTER_HEALTH_ALERTS } from "./cluster.ts";
import { INFRASTRUCTURE_ALERTS } from "./infrastructure.ts";
import { KAFKA_LOAD_ALERTS } from "./load.ts";

type AlertNamesOf<One> = One extends { readonly alerts: infer Alerts } ? keyof Alerts : never;
export type AlertName =
  | keyof (typeof CLUSTER_HEALTH_ALERTS & typeof KAFKA_LOAD_ALERTS & typeof INFRASTRUCTURE_ALERTS)
  | AlertNamesOf<(typeof COMPONENT_TABLE)[number]>;

const componentAlerts = (component: ComponentDefinition<never>) =>
  Object.entries(component.alerts ?? {}).map(([name, alert]) => [
    name,
    { when: (stack: AlertSettingsView) => isComponentEnabled(component, stack), ...alert },
  ]);

export const ALL_ALERTS = {
  ...CLUSTER_HEALTH_ALERTS,
  ...KAFKA_LOAD_ALERTS,
  ...Object.fromEntries(COMPONENT_TABLE.flatMap(componentAlerts)),
  ...INFRASTRUCTURE_ALERTS,
} as Readonly<Record<AlertName, MonitoringAlert>>;
