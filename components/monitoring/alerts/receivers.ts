/** The settings schema for alert receivers. The user must create each referenced Secret in the platform's namespace. */
import * as z from "zod";
import type { DeepReadonly } from "../../shared/settings/section.ts";
import { existingSecretNameSchema } from "../../shared/settings/values.ts";

export const alertReceiversSchema = z.strictObject({
  contact: z.string().min(1).nullable().meta({
    description: "Contact information that is shown with each alert, for example: team streaming, #kafka-support",
  }),
  slack: z
    .strictObject({
      channel: z.string().min(1).meta({ description: "Slack channel, such as #kafka-support" }),
      secret: z
        .string()
        .min(1)
        .meta({ description: "Secret in the platform's namespace that has the webhook URL in its key `url`" }),
    })
    .nullable()
    .meta({ description: "Slack channel that receives alerts" }),
  pagerduty: z
    .strictObject({
      secret: z.string().min(1).meta({ description: "Secret that has the routing key in its key `key`" }),
    })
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
        .meta({ description: "Mail server that sends the alerts, such as mail.example.com:587. It must support TLS" }),
      login: z
        .strictObject({
          username: z
            .string()
            .min(1)
            .meta({ description: "Username with which Alertmanager logs in to the mail server" }),
          secret: existingSecretNameSchema.meta({
            description: "Secret in the platform's namespace that has the password in its key `password`",
          }),
        })
        .optional()
        .meta({ description: "Credentials for the mail server; default none" }),
    })
    .nullable()
    .meta({ description: "Mailbox that receives alerts" }),
});

export type AlertReceiverSettings = DeepReadonly<z.output<typeof alertReceiversSchema>>;
export type EmailAlertReceiver = NonNullable<AlertReceiverSettings["email"]>;

/** The key in each receiver's Secret that holds the credential for Alertmanager. */
export const ALERT_RECEIVER_SECRET_KEYS = { slack: "url", pagerduty: "key", email: "password" } as const;

/**
 * Returns the Secrets and keys that must exist. If one is missing, Prometheus Operator rejects all receivers of the
 * stack.
 */
export const alertReceiverSecrets = ({
  slack,
  pagerduty,
  email,
}: AlertReceiverSettings): { secret: string; key: string }[] =>
  Object.entries({ slack, pagerduty, email: email?.login }).flatMap(([kind, receiver]) =>
    receiver
      ? [{ secret: receiver.secret, key: ALERT_RECEIVER_SECRET_KEYS[kind as keyof typeof ALERT_RECEIVER_SECRET_KEYS] }]
      : [],
  );
