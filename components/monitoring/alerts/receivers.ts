/** The settings schema for alert receivers. The user must create each referenced Secret in the platform's namespace. */
import * as z from "zod";
import type { DeepReadonly } from "../../shared/settings/section.ts";
import { existingSecretNameSchema } from "../../shared/settings/values.ts";

export const alertReceiversSchema = z.strictObject({
  contact: z.string().min(1).nullable().meta({
    description: "Contact information to show with each alert, for example a team name and a chat channel",
  }),
  slack: z
    .strictObject({
      channel: z.string().min(1).meta({ description: "Name of the Slack channel, for example `#kafka-support`" }),
      secret: z.string().min(1).meta({
        description: "Name of a Secret in the platform's namespace that contains the webhook URL under the key `url`",
      }),
    })
    .nullable()
    .meta({ description: "Sends alerts to a Slack channel" }),
  pagerduty: z
    .strictObject({
      secret: z.string().min(1).meta({
        description: "Name of a Secret in the platform's namespace that contains the routing key under the key `key`",
      }),
    })
    .nullable()
    .meta({ description: "Sends alerts to a PagerDuty service" }),
  email: z
    .strictObject({
      to: z.string().min(1).meta({ description: "Email address that receives the alerts" }),
      from: z
        .string()
        .min(1)
        .optional()
        .meta({ description: "Email address of the sender, for example `kafka-alerts@example.com`" }),
      smarthost: z
        .string()
        .regex(/^(?:\[[\da-fA-F:.]+\]|[^\s:]+):\d+$/, {
          error: 'expected host and port of a mail server such as "mail.example.com:587"',
        })
        .optional()
        .meta({
          description:
            "Host and port of the mail server, for example `mail.example.com:587`. The server must support TLS",
        }),
      login: z
        .strictObject({
          username: z
            .string()
            .min(1)
            .meta({ description: "Username with which Alertmanager logs in to the mail server" }),
          secret: existingSecretNameSchema.meta({
            description:
              "Name of a Secret in the platform's namespace that contains the password under the key `password`",
          }),
        })
        .optional()
        .meta({ description: "Credentials for the mail server, if it requires a login" }),
    })
    .nullable()
    .meta({ description: "Sends alerts by email" }),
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
