/** The production stack with all components enabled, which the benchmarks of the program itself use. */
import type { SettingsInput } from "../components/schema.ts";

export const FULL_PRODUCTION_SETTINGS: SettingsInput = {
  preset: "selfmonitor",
  environment: "prod",
  mirrorMaker: { enabled: true, clusters: { dr: { brokers: "kafka.example.com:9093", secret: "dr" } } },
  backup: { enabled: true, endpoint: "https://s3.example.com", bucket: "kafka", secret: "backup" },
};

/** {@link FULL_PRODUCTION_SETTINGS}, written as command-line arguments. */
export const FULL_PRODUCTION_CLI_ARGS: readonly string[] = [
  ...["--preset", "selfmonitor", "--env", "prod"],
  ...(["mirrorMaker", "backup"] as const).flatMap((component) => [
    "--set",
    `${component}=${JSON.stringify(FULL_PRODUCTION_SETTINGS[component])}`,
  ]),
];
