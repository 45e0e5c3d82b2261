/** The settings for the logs of all pods. */
import * as z from "zod";
import { LOG_FORMATS } from "../shared/logs/format.ts";
import { markRestartOnly } from "../shared/settings/restartOnly.ts";
import { defineSettingsSection } from "../shared/settings/section.ts";

export const loggingSettings = defineSettingsSection({
  key: "logging",
  description: "Format of the pods' logs",
  schema: z.strictObject({
    format: markRestartOnly(
      z.enum(LOG_FORMATS).meta({
        description:
          "Format of the logs of Kafka, ZooKeeper, Connect, MirrorMaker 2 and the platform's own programs. `json` writes one event on each line, including its stack trace. Changing it restarts the pods",
      }),
    ),
  }),
  defaults: { format: "text" },
});
