/** The names of the presets and environments. This module has no imports, because `--help` lists the names. */

export const PRESET_NAMES = ["none", "selfmonitor", "voicecore", "llm-analytics-hub", "amazon-api"] as const;
export const ENVIRONMENT_NAMES = ["dev", "staging", "prod"] as const;
