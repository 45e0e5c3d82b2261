/** A stack with every component on that has a switch. Most of their pods are in no stack file and no preset. */
import * as z from "zod";
import { type SettingsInput, SettingsSchema } from "../../components/schema.ts";
import type { Tree } from "../../components/shared/settings/path.ts";
import { mergeTrees } from "../../stacks/settings/merge.ts";
import { PART_CASES } from "./partCases.ts";

/** The keys of a stack file that have `enabled`. */
export const SWITCHES: readonly string[] = Object.entries(SettingsSchema.shape).flatMap(([key, schema]) =>
  schema instanceof z.ZodObject && "enabled" in schema.shape ? [key] : [],
);

/** What components need beside their switch, to have all their pods; optional ones say it in test/parts/. */
const NEEDS = {
  security: { mode: "scram-tls", networkPolicies: true },
  topics: { items: { orders: {} } },
  externalAccess: { hostTemplate: "kafka-{id}.kafka.test" },
  teams: { items: { shop: { requests: true } } },
} satisfies SettingsInput;

export const ALL_PARTS: SettingsInput = [NEEDS, ...PART_CASES.map(({ needs = {} }) => needs)].reduce<Tree>(
  (all, more) => mergeTrees(all, more),
  Object.fromEntries(SWITCHES.map((key) => [key, { enabled: true }])),
);
