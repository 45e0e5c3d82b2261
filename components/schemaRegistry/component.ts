/** KafkaSchemaRegistry and KafkaSchemas, for programs that use one alone. */
import { component } from "../shared/component.ts";
import type { PartContext } from "../shared/part.ts";
import { serviceUrl } from "../shared/services.ts";
import { registryObjects } from "./objects.ts";
import { hasSchemasJob, type RegistryStack } from "./part.ts";
import { schemasObjects } from "./schemasObjects.ts";

export class KafkaSchemaRegistry extends component("KafkaSchemaRegistry", (context: PartContext<RegistryStack>) => ({
  place: context,
  objects: registryObjects(context),
  outputs: ({ resource }) => ({
    /** Confluent's API, for pods in the cluster. */
    url: serviceUrl("schemaRegistry", context.stack.namespace),
    /** There once it answers and has the declared schemas. */
    ready: resource(hasSchemasJob(context.stack) ? "schemas/register" : "pods"),
  }),
  state: ({ url }) => ({ url }),
})) {}

export class KafkaSchemas extends component("KafkaSchemas", (context: PartContext<RegistryStack>) => ({
  place: context,
  objects: schemasObjects(context),
  outputs: ({ one }) => ({
    /** The Job that registered the current ones. */
    job: one("Job", "register"),
  }),
  state: ({ job }) => ({ job: job.metadata.name }),
})) {}
