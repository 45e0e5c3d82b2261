/** The settings schema for which alerts exist, when they fire, and which dashboards Grafana shows. */

import * as z from "zod";
import { ALERT_SEVERITIES } from "../../shared/alert.ts";
import { durationSchema } from "../../shared/settings/values.ts";
import { DASHBOARD_KEYS } from "../dashboards/dashboards.ts";
import { ALL_ALERTS } from "./catalogue.ts";
import { suggestAlertName } from "./nearestAlert.ts";
import { alertReceiversSchema } from "./receivers.ts";

const ALERT_NAMES = Object.keys(ALL_ALERTS);

const alertOverride = z.strictObject({
  threshold: z
    .number()
    .min(0)
    .optional()
    .meta({ description: "Threshold, in the unit that docs/runbooks/alerts.md lists for the alert" }),
  for: durationSchema.optional().meta({ description: "How long the condition must hold, e.g. 10m" }),
  severity: z
    .enum(ALERT_SEVERITIES)
    .optional()
    .meta({ description: "Severity label, which Alertmanager uses to route the alert" }),
});

export const alertSettingsShape = {
  allAlerts: z.boolean().meta({
    description:
      "true: create every alert in docs/runbooks/alerts.md; false: create only the alerts in monitoring.alerts",
  }),
  alerts: z
    .record(z.string(), alertOverride)
    .superRefine((overrides, context) => {
      for (const name of Object.keys(overrides).filter((key) => !ALERT_NAMES.includes(key))) {
        const guess = suggestAlertName(name);
        context.addIssue({
          code: "custom",
          path: [name],
          message: `expected an alert that docs/runbooks/alerts.md lists, such as ${guess ?? "KafkaBrokerDown"}`,
          params: {
            remedy:
              guess === undefined
                ? "remove it, and define your own alerts outside the stack file"
                : `did you mean ${guess}?`,
          },
        });
      }
    })
    .meta({ description: "Overrides for individual alerts, by alert name", propertyNames: { enum: ALERT_NAMES } }),
  dashboards: z
    .array(z.enum(DASHBOARD_KEYS))
    .meta({ description: "Grafana dashboards to create; docs/monitoring.md lists them" }),
  notify: alertReceiversSchema,
  runbooks: z.string().min(1).meta({
    description: "URL of docs/runbooks that alerts link to, such as https://git.example.com/kafka/docs/runbooks",
  }),
};
