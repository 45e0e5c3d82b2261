/** Converts Strimzi's `maintenanceTimeWindows`. */
import { parseOtherToolsWindows } from "../../../components/maintenance/otherFormats.ts";
import type { FieldReader } from "../fields.ts";
import type { OptionalSetting } from "../source.ts";

const SOURCE = "maintenanceTimeWindows";

export function convertStrimziWindows(spec: FieldReader): { optionalSettings: OptionalSetting[]; notes: string[] } {
  const expressions = spec.texts(SOURCE).map((text) => ({ text, windows: parseOtherToolsWindows(text) }));
  spec.field(SOURCE).markAsRead();
  const windows = expressions.flatMap((expression) => expression.windows ?? []);
  const changes = [
    "maintenance.windows are in UTC, and also apply to the restarts of a deployment; Strimzi's windows apply only to certificate renewals",
  ];
  return {
    optionalSettings:
      windows.length > 0 ? [{ source: SOURCE, path: ["maintenance", "windows"], value: windows, changes }] : [],
    notes: expressions
      .filter((expression) => expression.windows === undefined)
      .map(
        ({ text }) =>
          `${SOURCE} ${JSON.stringify(text)}: it is not a weekly period with * for the seconds; write the days and times in maintenance.windows`,
      ),
  };
}
