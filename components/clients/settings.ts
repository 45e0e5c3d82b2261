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
          create: z.boolean().optional().meta({
            description:
              "Whether the stack creates this namespace. If it does, the namespace is also deleted with the stack. Default: false",
          }),
          labels: labelsSchema
            .optional()
            .meta({ description: "Labels to add to the namespace, if the stack creates it" }),
          env: z.record(z.string(), z.string()).optional().meta({
            description:
              "Additional entries for the ConfigMap that the applications in this namespace load as environment variables",
          }),
          serviceAccount: z.string().optional().meta({
            description:
              "Name of a ServiceAccount to create in this namespace, with permission to read the platform's Services",
          }),
        }),
      )
      .meta({
        description:
          "Namespaces of your applications, keyed by name. Each receives a ConfigMap and a Secret with connection settings. Set an entry to null to remove a preset's namespace",
      }),
    producer: propertyMapSchema.meta({
      description:
        "Producer properties that are published to the client namespaces as a recommendation. The brokers do not enforce them",
    }),
    consumer: propertyMapSchema.meta({
      description:
        "Consumer properties that are published to the client namespaces as a recommendation. The brokers do not enforce them",
    }),
  }),
  defaults: {
    namespaces: {},
    producer: { acks: "all", "enable.idempotence": "true" }, // the defaults of Kafka's producer since 3.0
    consumer: {},
  },
});
