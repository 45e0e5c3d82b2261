/** The settings schema for users, their credentials and their permissions. */

import * as z from "zod";
import { ACL_OPERATIONS, ACL_PATTERN_TYPES, ACL_PERMISSIONS, ACL_RESOURCE_TYPES } from "../../kafka/access/acl.ts";
import { USER_ROLES } from "../../kafka/access/roles.ts";
import { USER_STATES } from "../../kafka/access/userFile.ts";
import { defineSettingsSection } from "../shared/settings/section.ts";
import { markSharedByNodes } from "../shared/settings/sharedByNodes.ts";
import { byteRateSchema, countSchema, existingSecretNameSchema } from "../shared/settings/values.ts";
import { serviceAccountsSchema, tokenSubjectsSchema } from "./tokenSettings.ts";

const nameList = (description: string) => z.array(z.string().min(1)).optional().meta({ description });
/** A prefix must not contain `*`, because Kafka would treat it as a literal character instead of a wildcard. */
const prefixList = (description: string) =>
  z
    .array(z.string().regex(/^[^*]+$/, { error: 'expected the beginning of a name, without "*"' }))
    .optional()
    .meta({ description });

const role = z.strictObject({
  role: z.enum(USER_ROLES).meta({
    description:
      "producer writes, consumer reads, queueConsumer reads in a share group, streamProcessor both, admin manages",
  }),
  topics: nameList("Topics by name; what a streamProcessor reads"),
  prefixes: prefixList("Beginnings of topic names"),
  outputs: nameList("streamProcessor: topics that it writes"),
  groups: nameList("consumer, queueConsumer, admin: groups; default of the first two: one with the user's name"),
  groupPrefixes: prefixList("consumer, queueConsumer, admin: beginnings of group names"),
  transactionalIds: nameList("producer: transactional ids"),
  transactionalIdPrefixes: prefixList("producer: beginnings of transactional ids"),
  applicationId: z
    .string()
    .optional()
    .meta({ description: "streamProcessor: its application.id; default the user's name" }),
});

const acl = z.strictObject({
  permission: z.enum(ACL_PERMISSIONS).optional().meta({ description: "Default allow" }),
  operations: z.array(z.enum(ACL_OPERATIONS)).min(1).meta({ description: "What it is about, by Kafka's names" }),
  resource: z.enum(ACL_RESOURCE_TYPES).meta({ description: "Kind of the resource" }),
  name: z.string().min(1).optional().meta({ description: "Name of the resource; left out for the cluster" }),
  pattern: z.enum(ACL_PATTERN_TYPES).optional().meta({ description: "Default literal" }),
  host: z.string().optional().meta({ description: "Address of the client; default any" }),
});

const limits = {
  producerRate: byteRateSchema
    .optional()
    .meta({ description: "producer_byte_rate: bytes per second and broker, e.g. 10Mi" }),
  consumerRate: byteRateSchema
    .optional()
    .meta({ description: "consumer_byte_rate: bytes per second and broker, e.g. 10Mi" }),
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
  credential: markSharedByNodes(
    z
      .strictObject({
        generation: countSchema.meta({
          description: "Number of the password, from 1; a new number creates a new password",
        }),
        keepPrevious: z.boolean().optional().meta({
          description:
            "The former password stays valid, under the user's other name, while clients change; default false",
        }),
      })
      .optional()
      .meta({ description: "Which password is valid; default the first" }),
  ),
  serviceAccounts: serviceAccountsSchema,
  subjects: tokenSubjectsSchema,
  password: z.boolean().optional().meta({
    description: "false: no password, for a user whose applications authenticate by tokens alone; default true",
  }),
  passwordFrom: existingSecretNameSchema.optional().meta({
    description:
      "Secret in the platform's namespace with its password, under the name that it authenticates by; default a generated password",
  }),
  namespaces: nameList("Client namespaces whose applications get its Secret; default all"),
  state: z.enum(USER_STATES).optional().meta({
    description:
      "locked denies its reads, writes and authentication and keeps the rest; absent revokes the password and deletes ACLs and quotas",
  }),
});

export const usersSettings = defineSettingsSection({
  key: "users",
  description: "Users with their roles, ACLs, quotas and passwords",
  schema: z.strictObject({
    items: z.record(z.string(), user).meta({ description: "User name → its settings; null removes a preset's user" }),
  }),
  defaults: { items: {} },
});
