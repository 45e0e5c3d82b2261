/** Settings of the agent's pods. */
import * as z from "zod";
import { markRestartOnly } from "../shared/settings/restartOnly.ts";
import { defineSettingsSection } from "../shared/settings/section.ts";
import { imageSchema, resourcesSchema } from "../shared/settings/values.ts";

export const agentSettings = defineSettingsSection({
  key: "agent",
  description: "The platform's Jobs, and the sidecar in each broker and controller pod",
  schema: z.strictObject({
    image: markRestartOnly(
      imageSchema.meta({
        description:
          "Node.js image for the platform's Jobs, and for the sidecar in each broker and controller pod. Changing it restarts those pods",
      }),
      { whileUnchanged: ["imageRegistry"] },
    ),
    resources: resourcesSchema.meta({ description: "CPU and memory of each of the platform's Jobs" }),
    sidecarResources: markRestartOnly(
      resourcesSchema.meta({
        description:
          "CPU and memory of each sidecar, of the disk guard, and of the pods that restart failed connectors",
      }),
    ),
  }),
  defaults: {
    image: "docker.io/library/node:24.21.0-bookworm-slim",
    resources: { requests: { cpu: "100m", memory: "128Mi" }, limits: { memory: "256Mi" } }, // about twice what a Job needs
    sidecarResources: { requests: { cpu: "10m", memory: "96Mi" }, limits: { memory: "160Mi" } },
  },
});
