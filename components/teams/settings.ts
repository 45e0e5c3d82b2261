/** The settings schema for teams, which declare their own topics and users. */
import * as z from "zod";
import { defineSettingsSection } from "../shared/settings/section.ts";
import {
  byteRateSchema,
  countSchema,
  durationSchema,
  namespaceNamesSchema,
  retentionBytesSchema,
  retentionSchema,
} from "../shared/settings/values.ts";

const contact = z
  .string()
  .min(1)
  .nullable()
  .meta({ description: "Whom to ask, such as a chat channel; null for nobody" });

const limits = z.strictObject({
  partitions: countSchema.optional().meta({ description: "Partitions of all its topics; default no limit" }),
  storage: retentionBytesSchema.optional().meta({
    description:
      "Sum of partitions × retentionBytes of its topics, each record counted once, e.g. 100Gi; default no limit",
  }),
  retention: retentionSchema.optional().meta({ description: "Longest retention of a topic; default no limit" }),
  producerRate: byteRateSchema
    .optional()
    .meta({ description: "Bytes per second and broker that each of its users may write; default no limit" }),
  consumerRate: byteRateSchema
    .optional()
    .meta({ description: "Bytes per second and broker that each of its users may read; default no limit" }),
});

const configs = z.array(z.string().min(1)).meta({
  description: "Topic configs that it may set beside those that every team may, e.g. segment.ms",
});

const name = /^[a-zA-Z0-9][a-zA-Z0-9._-]*$/;

const team = z.strictObject({
  contact: contact.optional(),
  namespaces: namespaceNamesSchema.optional().meta({
    description: "Client namespaces of its applications, which get its logins; default one with the team's name",
  }),
  prefixes: z
    .array(
      z.string().regex(/^[a-zA-Z0-9][a-zA-Z0-9._-]*[._-]$/, {
        error: 'expected the beginning of names, with ".", "-" or "_" at its end',
      }),
    )
    .optional()
    .meta({ description: "Beginnings of its topics, groups and transactional ids; default <team>." }),
  names: z
    .array(z.string().regex(name, { error: "expected a name of a-z A-Z 0-9 . _ -" }))
    .optional()
    .meta({ description: "Single older names that are the team's as well; they win over another team's prefix" }),
  limits: limits.optional().meta({ description: "In place of those of teams.defaults, key by key" }),
  configs: configs.optional(),
  requests: z.boolean().optional().meta({
    description: "Whether it asks by labelled ConfigMaps in its namespaces, in place of a file; default false",
  }),
});

const teams = z.strictObject({
  folder: z.string().min(1).meta({ description: "Folder with the teams' files, from that of Pulumi.yaml" }),
  grace: durationSchema.meta({
    description:
      "With requests: time until a user that no request has any more is locked, and a topic with state absent deleted",
  }),
  defaults: z.strictObject({
    contact: contact.meta({
      description: "Whom teams ask about the platform, such as a chat channel; null for nobody",
    }),
    limits: limits.meta({ description: "Most that a team may have" }),
    configs,
  }),
  items: z.record(z.string(), team).meta({
    description: "Team → what it has; {} is a whole team, whose topics and users are in <team>.yaml",
  }),
});

export const teamsSettings = defineSettingsSection({
  key: "teams",
  description: "Teams that declare their own topics and users",
  schema: teams,
  defaults: { folder: "teams", grace: "1d", defaults: { contact: null, limits: {}, configs: [] }, items: {} },
});
