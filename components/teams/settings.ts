/** The settings schema for teams, which declare their own topics and users. */
import * as z from "zod";
import { defineSettingsSection } from "../shared/settings/section.ts";
import {
  byteRateSchema,
  countSchema,
  durationSchema,
  namespaceNamesSchema,
  quantitySchema,
  retentionBytesSchema,
  retentionSchema,
} from "../shared/settings/values.ts";

const contact = z
  .string()
  .min(1)
  .nullable()
  .meta({ description: "How to reach the team, for example the name of a chat channel" });

const limits = z.strictObject({
  partitions: countSchema
    .optional()
    .meta({ description: "Maximum number of partitions in all the team's topics together. Default: no limit" }),
  storage: retentionBytesSchema.optional().meta({
    description:
      "Maximum size of the team's topics on the brokers, without replicas. Each topic counts as its partitions times `retentionBytes`, or `localRetentionBytes` if it is tiered. Default: no limit",
  }),
  tiered: z.boolean().optional().meta({
    description:
      "Whether the team may have tiered topics, provided that the platform has tiered storage. Default: true",
  }),
  remoteStorage: retentionBytesSchema.optional().meta({
    description:
      "Maximum size of the team's tiered topics in the remote store, for example `2Ti` or `unlimited`. Each topic counts as its partitions times `retentionBytes`. Default: the value of `storage`",
  }),
  retention: retentionSchema
    .optional()
    .meta({ description: "Longest retention that a topic of the team may have. Default: no limit" }),
  recordSize: quantitySchema.optional().meta({
    description:
      "Highest `max.message.bytes` that a topic of the team may set, for example `10Mi`. If the team has `requests: true`, the platform's components are sized for such records. Default: no limit",
  }),
  producerRate: byteRateSchema.optional().meta({
    description: "Bytes per second that each of the team's users may write to each broker. Default: no limit",
  }),
  consumerRate: byteRateSchema.optional().meta({
    description: "Bytes per second that each of the team's users may read from each broker. Default: no limit",
  }),
});

const configs = z.array(z.string().min(1)).meta({
  description:
    "Topic configs that a team may set in addition to the configs that are always allowed, for example `segment.ms`",
});

const name = /^[a-zA-Z0-9][a-zA-Z0-9._-]*$/;

const team = z.strictObject({
  contact: contact.optional(),
  namespaces: namespaceNamesSchema.optional().meta({
    description:
      "Namespaces of the team's applications, which receive the Secrets of its users. Default: the namespace with the team's name",
  }),
  prefixes: z
    .array(
      z.string().regex(/^[a-zA-Z0-9][a-zA-Z0-9._-]*[._-]$/, {
        error: 'expected a prefix that ends with ".", "-" or "_"',
      }),
    )
    .optional()
    .meta({
      description:
        "Prefixes with which the names of the team's topics, groups and transactional ids must start. Default: the team's name, followed by a dot",
    }),
  names: z
    .array(z.string().regex(name, { error: "expected a name of a-z A-Z 0-9 . _ -" }))
    .optional()
    .meta({
      description:
        "Existing names, for example of topics, that belong to the team although they lack its prefix. They take precedence over another team's prefix",
    }),
  limits: limits.optional().meta({
    description: "Limits for this team. Any limit that you omit is taken from `teams.defaults.limits`",
  }),
  configs: configs.optional(),
  requests: z.boolean().optional().meta({
    description:
      "Whether the team declares its topics and users in labelled ConfigMaps in its own namespaces, instead of in a file. Default: false",
  }),
});

const teams = z.strictObject({
  folder: z.string().min(1).meta({ description: "Folder that contains the teams' files, relative to `Pulumi.yaml`" }),
  grace: durationSchema.meta({
    description:
      "How long the platform waits before it locks a removed user or deletes a topic with `state: absent`. It applies only to teams with `requests: true`",
  }),
  defaults: z.strictObject({
    contact: contact.meta({
      description: "How teams can reach you as the platform's owner, for example the name of a chat channel",
    }),
    limits: limits.meta({ description: "Limits for all teams, unless a team's entry overrides them" }),
    configs,
  }),
  items: z.record(z.string(), team).meta({
    description:
      "Teams, keyed by name. An empty entry, `{}`, is enough. Each team declares its topics and users in the file `<team>.yaml`",
  }),
});

export const teamsSettings = defineSettingsSection({
  key: "teams",
  description: "Teams that declare their own topics and users",
  schema: teams,
  defaults: { folder: "teams", grace: "1d", defaults: { contact: null, limits: {}, configs: [] }, items: {} },
});
