/** The part of the schema that says which alerts there are, when they fire, and what Grafana shows. */

import * as z from "zod";
import { ALERT_SEVERITIES } from "../../shared/alert.ts";
import { duration } from "../../shared/settings/values.ts";
import { DASHBOARD_KEYS } from "../dashboards/dashboards.ts";
import { ALERTS } from "./catalogue.ts";
import { nearestAlert } from "./nearestAlert.ts";
import { notify } from "./receivers.ts";

const NAMES = Object.keys(ALERTS);

const change = z.strictObject({
  threshold: z
    .number()
    .min(0)
    .optional()
    .meta({ description: "Threshold, in the unit that docs/runbooks/alerts.md names" }),
  for: duration.optional().meta({ description: "How long the condition must hold, e.g. 10m" }),
  severity: z.enum(ALERT_SEVERITIES).optional().meta({ description: "Label by which Alertmanager routes it" }),
});

export const alerts = {
  allAlerts: z.boolean().meta({
    description: "true: every alert of docs/runbooks/alerts.md; false: only those that monitoring.alerts names",
  }),
  alerts: z
    .record(z.string(), change)
    .superRefine((said, context) => {
      for (const name of Object.keys(said).filter((one) => !NAMES.includes(one))) {
        const guess = nearestAlert(name);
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
    .meta({ description: "Alerts that differ, by name", propertyNames: { enum: NAMES } }),
  dashboards: z
    .array(z.enum(DASHBOARD_KEYS))
    .meta({ description: "Dashboards that Grafana gets; docs/monitoring.md names them" }),
  notify,
  runbooks: z.string().min(1).meta({
    description:
      "Where people on call open docs/runbooks, e.g. https://git.example.com/kafka/docs/runbooks; alerts link there",
  }),
};
