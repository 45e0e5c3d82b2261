/** The settings for client applications. */
import * as z from "zod";
import { defineSettingsSection } from "../shared/settings/section.ts";
import { labelsSchema, propertyMapSchema } from "../shared/settings/values.ts";

export const clientsSettings = defineSettingsSection({
  key: "clients",
  description: "Namespaces of applications, and their client properties",
  schema: z.strictObject({
    namespaces: z
      .record(
        z.string(),
        z.strictObject({
          create: z
            .boolean()
            .optional()
            .meta({ description: "Creates the namespace, which is then deleted with the stack; default false" }),
          labels: labelsSchema.optional().meta({ description: "Labels of the namespace, if the stack creates it" }),
          env: z.record(z.string(), z.string()).optional().meta({ description: "Additional keys of the ConfigMap" }),
          serviceAccount: z.string().optional().meta({
            description:
              "ServiceAccount to create in the namespace, with permission to read the platform's Services; default none",
          }),
        }),
      )
      .meta({
        description:
          "Namespaces whose applications connect to Kafka. Each gets a ConfigMap and a Secret. Set an entry to null to remove a preset's namespace",
      }),
    producer: propertyMapSchema.meta({ description: "Recommended producer properties" }),
    consumer: propertyMapSchema.meta({ description: "Recommended consumer properties" }),
  }),
  defaults: {
    namespaces: {},
    producer: { acks: "all", "enable.idempotence": "true" }, // the defaults of Kafka's producer since 3.0
    consumer: {},
  },
});
