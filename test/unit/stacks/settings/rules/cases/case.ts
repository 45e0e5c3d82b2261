/** Types and builders for the cases of the rules. */

import type { SettingsInput } from "../../../../../../components/schema.ts";
import type { JsonObject } from "../../../../../../components/shared/settings/path.ts";

export type { CasesByRule } from "../../../../../support/settings/ruleCases.ts";

/**
 * Returns a production stack with three brokers and three controllers. By default, it has neither encryption nor rack
 * awareness.
 */
export const production = (input: SettingsInput = {}): SettingsInput => ({
  preset: "none",
  environment: "prod",
  ...input,
});
export const topics = (items: NonNullable<SettingsInput["topics"]>["items"]): SettingsInput => ({ topics: { items } });
export const kafka = (part: SettingsInput["kafka"]): SettingsInput => ({ kafka: part });
export const names = (part: SettingsInput["names"]): SettingsInput => ({ names: part });
export const memory = (requests: string, limits: string | undefined, cpu = "1") => ({
  requests: { cpu, memory: requests },
  limits: { memory: limits },
});
export const WITHOUT_LIMIT: JsonObject = { kafka: { resources: { limits: { memory: null } } } };
export const LONG = "a".repeat(53);
