/** The settings that the workers of Kafka Connect and of MirrorMaker 2 have in common. */
import * as z from "zod";
import { logLevelsSchema } from "../../shared/settings/logLevels.ts";
import { heapSizeSchema, resourcesSchema } from "../../shared/settings/values.ts";

/** @param loginSecret the name of the Secret with the login for the workers' REST API */
export const workerSettingsShape = (loginSecret: string) => ({
  heap: heapSizeSchema.meta({ description: "Size of each worker's JVM heap" }),
  // Optional, because programs that use the component class pass settings of a release that lacks it.
  jvmOptions: z.array(z.string()).optional().meta({
    description:
      "Additional JVM flags for the workers, with one flag in each item. They take precedence over the platform's flags",
  }),
  logLevels: logLevelsSchema(
    "Log levels of the workers. Each key is `root`, a Java package or a class. A change restarts the workers one at a time",
  ),
  autoRestart: z.boolean().optional().meta({
    description:
      "Whether to restart failed connectors and tasks automatically. The delay between attempts grows from 1 to 60 minutes. Default: false",
  }),
  authentication: z
    .boolean()
    .optional()
    .meta({
      description: `Whether the workers' REST API requires the generated login in the Secret \`${loginSecret}\`. A change restarts the workers one at a time. Default: false`,
    }),
  resources: resourcesSchema.meta({ description: "CPU and memory of each worker" }),
});
