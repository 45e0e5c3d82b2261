/**
 * Collects the values that apply if neither the preset nor the stack file sets them. Each `settings.ts` defines the
 * defaults of its own section.
 */
import { SETTINGS_SECTIONS, type SettingsInput } from "./schema.ts";

export const DEFAULT_SETTINGS: SettingsInput = Object.fromEntries(
  SETTINGS_SECTIONS.map(({ key, defaults }) => [key, defaults]),
);
