/** The formats in which the platform's pods write their logs. */

export const LOG_FORMATS = ["text", "json"] as const;
export type LogFormat = (typeof LOG_FORMATS)[number];

export interface LoggingSettingsView {
  /** Missing from settings that an earlier release applied. */
  readonly logging?: { readonly format: LogFormat };
}

/** The environment variable that selects the format of the agent and the sidecar. Without it, they write text. */
export const LOG_FORMAT_VARIABLE = "PLATFORM_LOG_FORMAT";

/** Returns nothing for text, because a new variable would restart the pods of existing stacks. */
export const logFormatEnv = (format: LogFormat | undefined): { name: string; value: string }[] =>
  format === "json" ? [{ name: LOG_FORMAT_VARIABLE, value: format }] : [];
