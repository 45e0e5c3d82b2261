/** The settings schema for users, their credentials and their permissions. */

import * as z from "zod";
import { USER_ROLES } from "../../kafka/access/roles.ts";
import { USER_STATES } from "../../kafka/access/userFile.ts";
import { aclSchema, prefixListSchema } from "../shared/settings/access.ts";
import { defineSettingsSection } from "../shared/settings/section.ts";
import { markSharedByNodes } from "../shared/settings/sharedByNodes.ts";
import { byteRateSchema, countSchema, existingSecretNameSchema } from "../shared/settings/values.ts";
import { certificateSubjectsSchema, userCertificateSchema } from "./certificateSettings.ts";
import { serviceAccountsSchema, tokenSubjectsSchema } from "./tokenSettings.ts";

const nameList = (description: string) => z.array(z.string().min(1)).optional().meta({ description });

const role = z.strictObject({
  role: z.enum(USER_ROLES).meta({
    description:
      "Type of access. A `producer` writes, a `consumer` reads, a `queueConsumer` reads in a share group, a `streamProcessor` reads and writes, and an `admin` manages topics",
  }),
  topics: nameList(
    "Names of the topics to which the role applies. For a `streamProcessor`, these are the topics that it reads",
  ),
  prefixes: prefixListSchema("The role also applies to all topics whose names start with one of these prefixes"),
  outputs: nameList("Topics that a `streamProcessor` writes to"),
  groups: nameList(
    "Groups that a `consumer`, `queueConsumer` or `admin` may use. Default: for a `consumer` or `queueConsumer`, the group with the user's name",
  ),
  groupPrefixes: prefixListSchema(
    "A `consumer`, `queueConsumer` or `admin` may also use all groups whose names start with one of these prefixes",
  ),
  transactionalIds: nameList("Transactional ids that a `producer` may use"),
  transactionalIdPrefixes: prefixListSchema(
    "A `producer` may also use all transactional ids that start with one of these prefixes",
  ),
  applicationId: z
    .string()
    .optional()
    .meta({ description: "The `application.id` of a `streamProcessor`. Default: the user's name" }),
});

const limits = {
  producerRate: byteRateSchema.optional().meta({
    description: "Bytes per second that the user may write to each broker (`producer_byte_rate`), for example `10Mi`",
  }),
  consumerRate: byteRateSchema.optional().meta({
    description: "Bytes per second that the user may read from each broker (`consumer_byte_rate`), for example `10Mi`",
  }),
  requestPercentage: z.number().positive().optional().meta({
    description:
      "Time that each broker may spend on the user's requests, as a percentage of one thread (`request_percentage`)",
  }),
  mutationRate: z.number().positive().optional().meta({
    description: "Number of partitions per second that the user may create or delete (`controller_mutation_rate`)",
  }),
};

const user = z.strictObject({
  roles: z
    .array(role)
    .optional()
    .meta({ description: "Roles of the user. The platform creates the ACLs that each role needs" }),
  acls: z
    .array(aclSchema)
    .optional()
    .meta({ description: "Additional Kafka ACLs, for permissions that no role provides" }),
  quotas: z
    .strictObject({
      ...limits,
      clientIds: z.record(z.string().min(1), z.strictObject(limits)).optional().meta({
        description:
          "Quotas for individual client ids of this user, keyed by client id. They apply instead of the user's quotas",
      }),
    })
    .optional()
    .meta({ description: "Limits on the user's traffic, which the brokers enforce. Default: no quotas" }),
  credential: markSharedByNodes(
    z
      .strictObject({
        generation: countSchema.meta({
          description:
            "Version number of the user's password and certificate, starting at 1. Increase it to replace them",
        }),
        keepPrevious: z.boolean().optional().meta({
          description:
            "Whether the previous username, password and certificate stay valid while your clients switch to the new credentials. Default: false",
        }),
      })
      .optional()
      .meta({ description: "Rotates the user's password and certificate. Default: generation 1" }),
  ),
  serviceAccounts: serviceAccountsSchema,
  subjects: tokenSubjectsSchema,
  certificate: userCertificateSchema,
  certificateSubjects: certificateSubjectsSchema,
  password: z.boolean().optional().meta({
    description:
      "Whether the user has a password. Set it to false if its applications authenticate only with tokens or certificates. Default: true",
  }),
  passwordFrom: existingSecretNameSchema.optional().meta({
    description:
      "Name of a Secret in the platform's namespace that contains the user's password, with the username as the key. Default: a generated password",
  }),
  namespaces: nameList(
    "Client namespaces that receive the Secret with the user's credentials. Default: all client namespaces",
  ),
  state: z.enum(USER_STATES).optional().meta({
    description:
      "`locked` keeps the user, but prevents it from logging in, reading and writing. `absent` deletes its password, ACLs and quotas. Default: `present`",
  }),
});

export const usersSettings = defineSettingsSection({
  key: "users",
  description: "Users with their roles, ACLs, quotas and passwords",
  schema: z.strictObject({
    items: z.record(z.string(), user).meta({
      description:
        "Kafka users to create and manage, keyed by name. To remove a user that the preset declares, set its entry to null",
    }),
    anonymous: user.pick({ roles: true, quotas: true }).optional().meta({
      description:
        "Roles and quotas that all clients of the listeners with `authentication: none` share. Default: such clients may do nothing",
    }),
  }),
  defaults: { items: {} },
});
