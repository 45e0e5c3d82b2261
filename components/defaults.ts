/** What a stack gets where neither its preset nor its file says anything; each `settings.ts` has those of its own key. */
import { SECTIONS, type SettingsInput } from "./schema.ts";

export const DEFAULTS: SettingsInput = Object.fromEntries(SECTIONS.map(({ key, defaults }) => [key, defaults]));
