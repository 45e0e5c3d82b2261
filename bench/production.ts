/** Production with all parts on: the stack that the rows about the program itself are measured with. */
import type { SettingsInput } from "../components/schema.ts";

export const WHOLE: SettingsInput = {
  preset: "selfmonitor",
  environment: "prod",
  mirrorMaker: { enabled: true, clusters: { dr: { brokers: "kafka.example.com:9093", secret: "dr" } } },
  backup: { enabled: true, endpoint: "https://s3.example.com", bucket: "kafka", secret: "backup" },
};

/** As arguments of a command. */
export const WHOLE_ARGS: readonly string[] = [
  ...["--preset", "selfmonitor", "--env", "prod"],
  ...(["mirrorMaker", "backup"] as const).flatMap((part) => ["--set", `${part}=${JSON.stringify(WHOLE[part])}`]),
];
