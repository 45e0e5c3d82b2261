/** The environment variables that change when a deployment may act. The deploy library sets them from its options. */

/** Restarts pods although no maintenance window is open. */
export const NOW_ENV = "KAFKA_PLATFORM_NOW";
/** Deploys an unattended stack although it is paused. */
export const WHILE_PAUSED_ENV = "KAFKA_PLATFORM_WHILE_PAUSED";
export const PAUSED_RULE_ID = "paused";

export const isSwitchedOn = (variable: string): boolean => ["true", "1"].includes(process.env[variable] ?? "");
