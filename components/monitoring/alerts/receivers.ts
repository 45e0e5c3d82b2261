/** Who receives alerts. Each Secret is one that the user has made in the namespace. */
import * as z from "zod";
import type { DeepReadonly } from "../../shared/settings/section.ts";
import { existingSecret } from "../../shared/settings/values.ts";

export const notify = z.strictObject({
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
});

export type Notify = DeepReadonly<z.output<typeof notify>>;
export type MailReceiver = NonNullable<Notify["email"]>;

/** Key of each receiver's Secret that holds Alertmanager's credential. */
export const RECEIVER_KEYS = { slack: "url", pagerduty: "key", email: "password" } as const;

/** Secrets and their keys without which Prometheus Operator takes no receiver of a stack. */
export const receiverSecrets = ({ slack, pagerduty, email }: Notify): { secret: string; key: string }[] =>
  Object.entries({ slack, pagerduty, email: email?.login }).flatMap(([kind, receiver]) =>
    receiver ? [{ secret: receiver.secret, key: RECEIVER_KEYS[kind as keyof typeof RECEIVER_KEYS] }] : [],
  );
