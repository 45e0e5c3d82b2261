/** KafkaSchemaRegistry for programs that use it alone. */

import { component } from "../shared/component.ts";
import type { PartContext } from "../shared/part.ts";
import { serviceUrl } from "../shared/services.ts";
import { registryObjects } from "./objects.ts";
import { hasSchemasJob, type RegistryStack } from "./part.ts";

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
