/** Turns a printed remedy into settings, so that a test can follow it word for word. */
import assert from "node:assert/strict";
import { parse } from "yaml";
import type { SettingsInput } from "../../../components/schema.ts";
import { withValueAtPath } from "../../../components/shared/settings/path.ts";

/** Returns the settings that the remedy writes as `path=value`. */
export function settingsFromRemedy(remedy: string): SettingsInput {
  const assignments = [...remedy.matchAll(/(\w+(?:\.[\w-]+)+)=([\w-]+)/g)];
  assert.ok(assignments.length > 0, `the remedy sets nothing: ${remedy}`);
  return assignments.reduce(
    (settings, [, path = "", value = ""]) => withValueAtPath(settings, path.split("."), parse(value)) as SettingsInput,
    {},
  );
}
