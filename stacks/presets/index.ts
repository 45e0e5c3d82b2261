/** Lists the presets by name. */
import { AMAZON_API_PRESET } from "./amazonApi.ts";
import { LLM_ANALYTICS_HUB_PRESET } from "./llmAnalyticsHub.ts";
import { GENERIC_PRESET } from "./none.ts";
import type { Preset, PresetName } from "./preset.ts";
import { SELFMONITOR_PRESET } from "./selfmonitor.ts";
import { VOICECORE_PRESET } from "./voicecore.ts";

export type { Preset, PresetEnvironment, PresetName, PresetSettings } from "./preset.ts";

export const PRESETS_BY_NAME: Readonly<Record<PresetName, Preset>> = {
  none: GENERIC_PRESET,
  selfmonitor: SELFMONITOR_PRESET,
  voicecore: VOICECORE_PRESET,
  "llm-analytics-hub": LLM_ANALYTICS_HUB_PRESET,
  "amazon-api": AMAZON_API_PRESET,
};
