/** Rule overrides for stacks on a real engine, where the program uses the real date. */
import type { SettingsInput } from "../../../components/schema.ts";

const DAY = 86_400_000;

/** Overrides the rules until tomorrow. */
export const allowUntilTomorrow = (reason: string, ...rules: string[]): Pick<SettingsInput, "allowUnsafe"> => ({
  allowUnsafe: rules.map((rule) => ({
    rule,
    reason,
    until: new Date(Date.now() + DAY).toISOString().slice(0, 10),
  })),
});
