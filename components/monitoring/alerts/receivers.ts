/** The settings schema for alert receivers. The user must create each referenced Secret in the platform's namespace. */
import * as z from "zod";
import type { DeepReadonly } from "../../shared/settings/section.ts";
import { existingSecretNameSchema } from "../../shared/settings/values.ts";

export const alertReceiversSchema = z.strictObject({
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
          secret: existingSecretNameSchema.meta({
            description: "Secret of the namespace whose key password holds the password",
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
