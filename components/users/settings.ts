/** The part of the schema that describes who may log in, and what they may do then. */

import * as z from "zod";
import { OPERATIONS, PATTERNS, PERMISSIONS, RESOURCES } from "../../kafka/access/acl.ts";
import { ROLES } from "../../kafka/access/roles.ts";
import { USER_STATES } from "../../kafka/access/userFile.ts";
import { section } from "../shared/settings/section.ts";
import { sharedByNodes } from "../shared/settings/sharedByNodes.ts";
import { count, existingSecret, rate } from "../shared/settings/values.ts";
import { serviceAccounts, subjects } from "./tokenSettings.ts";

const names = (description: string) => z.array(z.string().min(1)).optional().meta({ description });
/** Kafka has no wildcard in a beginning: one would wait for names with an asterisk. */
const beginnings = (description: string) =>
  z
    .array(z.string().regex(/^[^*]+$/, { error: 'expected the beginning of a name, without "*"' }))
    .optional()
    .meta({ description });

const role = z.strictObject({
  role: z.enum(ROLES).meta({
    description:
      "producer writes, consumer reads, queueConsumer reads in a share group, streamProcessor both, admin manages",
  }),
  topics: names("Topics by name; what a streamProcessor reads"),
  prefixes: beginnings("Beginnings of topic names"),
  outputs: names("streamProcessor: topics that it writes"),
  groups: names("consumer, queueConsumer, admin: groups; default of the first two: one with the user's name"),
  groupPrefixes: beginnings("consumer, queueConsumer, admin: beginnings of group names"),
  transactionalIds: names("producer: transactional ids"),
  transactionalIdPrefixes: beginnings("producer: beginnings of transactional ids"),
  applicationId: z
    .string()
    .optional()
    .meta({ description: "streamProcessor: its application.id; default the user's name" }),
});

const acl = z.strictObject({
  permission: z.enum(PERMISSIONS).optional().meta({ description: "Default allow" }),
  operations: z.array(z.enum(OPERATIONS)).min(1).meta({ description: "What it is about, by Kafka's names" }),
  resource: z.enum(RESOURCES).meta({ description: "Kind of the resource" }),
  name: z.string().min(1).optional().meta({ description: "Name of the resource; left out for the cluster" }),
  pattern: z.enum(PATTERNS).optional().meta({ description: "Default literal" }),
  host: z.string().optional().meta({ description: "Address of the client; default any" }),
});

const limits = {
  producerRate: rate.optional().meta({ description: "producer_byte_rate: bytes per second and broker, e.g. 10Mi" }),
  consumerRate: rate.optional().meta({ description: "consumer_byte_rate: bytes per second and broker, e.g. 10Mi" }),
  requestPercentage: z
    .number()
    .positive()
    .optional()
    .meta({ description: "request_percentage: share of a broker's request threads" }),
  mutationRate: z
    .number()
    .positive()
    .optional()
    .meta({ description: "controller_mutation_rate: partitions per second that it may create or delete" }),
};

const user = z.strictObject({
  roles: z.array(role).optional().meta({ description: "Roles of the user, from which its ACLs are derived" }),
  acls: z.array(acl).optional().meta({ description: "Additional ACLs, as Kafka has them" }),
  quotas: z
    .strictObject({
      ...limits,
      clientIds: z
        .record(z.string().min(1), z.strictObject(limits))
        .optional()
        .meta({ description: "Client id → quotas that replace the user's for it" }),
    })
    .optional()
    .meta({ description: "Quotas that the brokers enforce; default none" }),
  credential: sharedByNodes(
    z
      .strictObject({
        generation: count.meta({ description: "Number of the password, from 1; a new number creates a new password" }),
        keepPrevious: z.boolean().optional().meta({
          description:
            "The former password stays valid, under the user's other name, while clients change; default false",
        }),
      })
      .optional()
      .meta({ description: "Which password is valid; default the first" }),
  ),
  serviceAccounts,
  subjects,
  password: z.boolean().optional().meta({
    description: "false: no password, for a user whose applications authenticate by tokens alone; default true",
  }),
  passwordFrom: existingSecret.optional().meta({
    description:
      "Secret in the platform's namespace with its password, under the name that it authenticates by; default a generated password",
  }),
  namespaces: names("Client namespaces whose applications get its Secret; default all"),
  state: z.enum(USER_STATES).optional().meta({
    description:
      "locked denies its reads, writes and authentication and keeps the rest; absent revokes the password and deletes ACLs and quotas",
  }),
});

export const usersSettings = section({
  key: "users",
  description: "Users with their roles, ACLs, quotas and passwords",
  schema: z.strictObject({
    items: z.record(z.string(), user).meta({ description: "User name → its settings; null removes a preset's user" }),
  }),
  defaults: { items: {} },
});
