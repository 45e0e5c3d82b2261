/** The settings of the times at which brokers, controllers and ZooKeeper servers may restart. */
import * as z from "zod";
import { defineSettingsSection } from "../shared/settings/section.ts";
import { WEEKDAYS } from "./windows.ts";

/** JavaScript also accepts `PST`, `+01:00` and `europe/berlin`, which Kubernetes rejects in a CronJob. */
function isTimeZone(name: string): boolean {
  // The default needs no lookup, which would load the locale data for every command.
  if (name === "UTC") return true;
  if (!/^[A-Z][A-Za-z]+(?:\/[A-Z][\w+-]*)+$/.test(name)) return false;
  try {
    const { timeZone } = new Intl.DateTimeFormat("en-US", { timeZone: name }).resolvedOptions();
    return timeZone === name || timeZone.toLowerCase() !== name.toLowerCase();
  } catch {
    return false;
  }
}

const EXPECTED_TIME = 'expected a time from "00:00" to "23:59" in quotes, such as "02:00"';
const timeSchema = z.string({ error: EXPECTED_TIME }).regex(/^(?:[01]\d|2[0-3]):[0-5]\d$/, { error: EXPECTED_TIME });

export const maintenanceSettings = defineSettingsSection({
  key: "maintenance",
  description: "Times at which brokers, controllers and ZooKeeper servers may restart",
  schema: z.strictObject({
    timeZone: z
      .string()
      .refine(isTimeZone, { error: 'expected "UTC" or an IANA time zone such as "Europe/Berlin"' })
      .meta({ description: "IANA time zone of the windows, such as `Europe/Berlin`" }),
    windows: z
      .array(
        z.strictObject({
          days: z.array(z.enum(WEEKDAYS)).min(1).meta({ description: "Days on which the window opens" }),
          from: timeSchema.meta({ description: "Time at which the window opens, as HH:MM" }),
          to: timeSchema.meta({
            description: "Time at which the window closes, as HH:MM. If it is not after `from`, it is on the next day",
          }),
        }),
      )
      .meta({
        description:
          "Weekly windows in which deployments and certificate renewals may begin a restart. If empty, they may at any time",
      }),
  }),
  defaults: { timeZone: "UTC", windows: [] },
});
