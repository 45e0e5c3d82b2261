/** The KafkaSchemaRegistry and KafkaSchemas classes, for programs that use them on their own. */

import { schemaRegistryObjects } from "../../components/schemaRegistry/objects.ts";
import { hasSchemasJob } from "../../components/schemaRegistry/resolve.ts";
import { schemasJobObjects } from "../../components/schemaRegistry/schemasObjects.ts";
import type { SchemaRegistrySettingsView } from "../../components/schemaRegistry/settings.ts";
import type { ComponentClassArgs } from "../../components/shared/componentContext.ts";
import { serviceUrl } from "../../components/shared/services.ts";
import { defineComponentClass } from "./base.ts";

export class KafkaSchemaRegistry extends defineComponentClass(
  "KafkaSchemaRegistry",
  (context: ComponentClassArgs<SchemaRegistrySettingsView>) => ({
    location: context,
    objects: schemaRegistryObjects(context),
    outputs: ({ resource }) => ({
      /** The URL of the Confluent-compatible API, for pods in the cluster. */
      url: serviceUrl("schemaRegistry", context.stack.namespace),
      /** The resource to depend on. It is ready once the registry responds and has the declared schemas. */
      ready: resource(hasSchemasJob(context.stack) ? "schemas/register" : "pods"),
    }),
    state: ({ url }) => ({ url }),
  }),
) {}

export class KafkaSchemas extends defineComponentClass(
  "KafkaSchemas",
  (context: ComponentClassArgs<SchemaRegistrySettingsView>) => ({
    location: context,
    objects: schemasJobObjects(context),
    outputs: ({ one }) => ({
      /** The Job that registered the current schemas. */
      job: one("Job", "register"),
    }),
    state: ({ job }) => ({ job: job.metadata.name }),
  }),
) {}
