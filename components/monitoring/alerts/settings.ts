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
    .meta({ description: "Threshold, in the unit that docs/runbooks/alerts.md names" }),
  for: durationSchema.optional().meta({ description: "How long the condition must hold, e.g. 10m" }),
  severity: z.enum(ALERT_SEVERITIES).optional().meta({ description: "Label by which Alertmanager routes it" }),
});

export const alertSettingsShape = {
  allAlerts: z.boolean().meta({
    description: "true: every alert of docs/runbooks/alerts.md; false: only those that monitoring.alerts names",
  }),
  alerts: z
    .record(z.string(), alertOverride)
    .superRefine((overrides, context) => {
      for (const name of Object.keys(overrides).filter((key) => !ALERT_NAMES.includes(key))) {
        const guess = suggestAlertName(name);
        context.addIssue({
          code: "custom",
          path: [name],
          message: `expected an alert of docs/runbooks/alerts.md, such as ${guess ?? "KafkaBrokerDown"}`,
          params: {
            remedy:
              guess === undefined ? "take it out: alerts of your own are no part of this" : `did you mean ${guess}?`,
          },
        });
      }
    })
    .meta({ description: "Alerts that differ, by name", propertyNames: { enum: ALERT_NAMES } }),
  dashboards: z
    .array(z.enum(DASHBOARD_KEYS))
    .meta({ description: "Dashboards that Grafana gets; docs/monitoring.md names them" }),
  notify: alertReceiversSchema,
  runbooks: z.string().min(1).meta({
    description:
      "Where people on call open docs/runbooks, e.g. https://git.example.com/kafka/docs/runbooks; alerts link there",
  }),
};
