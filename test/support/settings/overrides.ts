/** Overrides of rules for stacks on a real engine, whose program goes by the day that it is. */
import type { SettingsInput } from "../../../components/schema.ts";

const DAY = 86_400_000;

/** Allows rules until tomorrow. */
export const allowUntilTomorrow = (reason: string, ...rules: string[]): Pick<SettingsInput, "allowUnsafe"> => ({
  allowUnsafe: rules.map((rule) => ({
    rule,
    reason,
    until: new Date(Date.now() + DAY).toISOString().slice(0, 10),
  })),
});
