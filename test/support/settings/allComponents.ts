/** A stack with every optional component enabled. Most of their pods occur in no stack file and in no preset. */
import * as z from "zod";
import { type SettingsInput, SettingsSchema } from "../../../components/schema.ts";
import type { JsonObject } from "../../../components/shared/settings/path.ts";
import { deepMergeSettings } from "../../../stacks/settings/merge.ts";
import { COMPONENT_CASES } from "./componentCases.ts";

/** The keys of a stack file that have `enabled`. */
export const COMPONENT_SWITCH_KEYS: readonly string[] = Object.entries(SettingsSchema.shape).flatMap(([key, schema]) =>
  schema instanceof z.ZodObject && "enabled" in schema.shape ? [key] : [],
);

/** The settings besides `enabled` that components need for all their pods. Others are declared in test/cases/. */
const NEEDS = {
  security: { mode: "scram-tls", networkPolicies: true },
  topics: { items: { orders: {} } },
  externalAccess: { hostTemplate: "kafka-{id}.kafka.test" },
  teams: { items: { shop: { requests: true } } },
} satisfies SettingsInput;

export const ALL_COMPONENTS_ENABLED: SettingsInput = [
  NEEDS,
  ...COMPONENT_CASES.map(({ needs = {} }) => needs),
].reduce<JsonObject>(
  (all, more) => deepMergeSettings(all, more),
  Object.fromEntries(COMPONENT_SWITCH_KEYS.map((key) => [key, { enabled: true }])),
);
