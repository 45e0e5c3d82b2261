/** The part of the schema that says which alerts there are, when they fire, and what Grafana shows. */
import * as z from "zod";
import { ALERT_SEVERITIES } from "../../shared/alert.ts";
import { duration, existingSecret } from "../../shared/settings/values.ts";
import { DASHBOARD_KEYS } from "../dashboards/dashboards.ts";
import { ALERTS } from "./catalogue.ts";
import { nearestAlert } from "./nearestAlert.ts";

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
  notify: z.strictObject({
    contact: z.string().min(1).nullable().meta({
      description: "Contact, shown with each alert, e.g. team streaming, #kafka-support, then the on-call lead",
    }),
    slack: z
      .strictObject({
        channel: z.string().min(1).meta({ description: "Such as #kafka-support" }),
        secret: z.string().min(1).meta({ description: "Secret of the namespace whose key url holds the webhook" }),
      })
      .nullable()
      .meta({ description: "Slack channel that receives alerts" }),
    pagerduty: z
      .strictObject({ secret: z.string().min(1).meta({ description: "Secret whose key key holds the routing key" }) })
      .nullable()
      .meta({ description: "PagerDuty service that receives alerts" }),
    email: z
      .strictObject({
        to: z.string().min(1).meta({ description: "Address" }),
        from: z.string().min(1).optional().meta({ description: "Sender, e.g. kafka-alerts@example.com" }),
        smarthost: z
          .string()
          .regex(/^(?:\[[\da-fA-F:.]+\]|[^\s:]+):\d+$/, {
            error: 'expected host and port of a mail server such as "mail.example.com:587"',
          })
          .optional()
          .meta({ description: "Mail server that takes the messages, e.g. mail.example.com:587; it must offer TLS" }),
        login: z
          .strictObject({
            username: z.string().min(1).meta({ description: "User name of Alertmanager" }),
            secret: existingSecret.meta({
              description: "Secret of the namespace whose key password holds the password",
            }),
          })
          .optional()
          .meta({ description: "Credentials for the mail server; default none" }),
      })
      .nullable()
      .meta({ description: "Mailbox that receives alerts" }),
  }),
  runbooks: z.string().min(1).meta({
    description:
      "Where people on call open docs/runbooks, e.g. https://git.example.com/kafka/docs/runbooks; alerts link there",
  }),
};
