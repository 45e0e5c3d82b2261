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
  threshold: z.number().min(0).optional().meta({
    description:
      "Value at which the alert fires, in the unit that `docs/runbooks/alerts.md` lists for it. Default: the alert's built-in threshold",
  }),
  for: durationSchema.optional().meta({
    description:
      "How long the condition must last before the alert fires, for example `10m`. Default: the alert's built-in duration",
  }),
  severity: z.enum(ALERT_SEVERITIES).optional().meta({
    description:
      "Value of the label `severity`, which Alertmanager uses to route the alert. Default: the alert's built-in severity",
  }),
});

export const alertSettingsShape = {
  allAlerts: z.boolean().meta({
    description:
      "Whether to create all the platform's alerts. If false, only the alerts that you list in `monitoring.alerts` are created",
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
    .meta({
      description: "Changes to individual alerts, keyed by the alert's name. `docs/runbooks/alerts.md` lists the names",
      propertyNames: { enum: ALERT_NAMES },
    }),
  dashboards: z
    .array(z.enum(DASHBOARD_KEYS))
    .meta({ description: "Grafana dashboards to create. `docs/monitoring.md` describes them" }),
  notify: alertReceiversSchema,
  runbooks: z.string().min(1).meta({
    description:
      "URL of your copy of `docs/runbooks`, to which the alerts link, for example `https://git.example.com/kafka/docs/runbooks`",
  }),
};
