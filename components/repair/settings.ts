/** The settings of the CronJob that restores the platform's objects between deployments. */
import * as z from "zod";
import { defineSettingsSection } from "../shared/settings/section.ts";

export const repairSettings = defineSettingsSection({
  key: "repair",
  description: "Repair of deleted and edited Kubernetes objects between deployments",
  schema: z.strictObject({
    enabled: z.boolean().nullable().meta({
      description:
        "Whether a CronJob restores the stack's deleted and edited objects every two minutes. Default: `true` for a new stack. A running stack keeps its value",
    }),
    createClientSecrets: z.boolean().meta({
      description:
        "Whether the CronJob may create deleted Secrets in client namespaces. With that permission, its account can obtain a token for any ServiceAccount in those namespaces",
    }),
  }),
  defaults: { enabled: null, createClientSecrets: false },
});
