/** The environment variables that change when a deployment may act. The deploy library sets them from its options. */

/** Restarts pods although no maintenance window is open. */
export const NOW_ENV = "KAFKA_PLATFORM_NOW";
/** Deploys an unattended stack although it is paused. */
export const WHILE_PAUSED_ENV = "KAFKA_PLATFORM_WHILE_PAUSED";
/** Holds restarts even if a window is open, because the confirmed plan was made before it opened and announced none. */
export const KEEP_WAITING_ENV = "KAFKA_PLATFORM_KEEP_WAITING";

export const isSwitchedOn = (variable: string): boolean => ["true", "1"].includes(process.env[variable] ?? "");
