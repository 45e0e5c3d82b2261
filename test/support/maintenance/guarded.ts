/** Turns on everything that can refuse or undo a change, for tests of procedures that must work in an emergency. */
import { WEEKDAYS } from "../../../components/maintenance/windows.ts";
import type { SettingsInput } from "../../../components/schema.ts";

const inThreeDays = (new Date().getUTCDay() + 3) % WEEKDAYS.length;

/** An unattended stack with the repair, whose only maintenance window is days away. */
export const GUARDED_SETTINGS: SettingsInput = {
  unattended: true,
  deletionProtection: true,
  repair: { enabled: true },
  maintenance: { windows: [{ days: WEEKDAYS.filter((_, day) => day === inThreeDays), from: "02:00", to: "04:00" }] },
};
