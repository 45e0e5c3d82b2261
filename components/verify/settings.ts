/** The `verify` section of the stack file. */
import * as z from "zod";
import { defineSettingsSection } from "../shared/settings/section.ts";

export const verifySettings = defineSettingsSection({
  key: "verify",
  description: "Health check at the end of a deployment",
  schema: z.strictObject({
    enabled: z.boolean().meta({
      description:
        "Whether a Job checks the cluster's health after a change, which includes writing and reading test records. A change of only the nodes' heap, resources or JVM flags is not checked",
    }),
  }),
  defaults: { enabled: true },
});
