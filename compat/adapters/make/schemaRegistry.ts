/** Creates KafkaSchemaRegistry under the resource name that it has in a stack. */
import { KafkaSchemaRegistry } from "../../classes/schemaRegistry.ts";
import type { LegacyComponentOutputs } from "../parts/types.ts";

export function make(context: ConstructorParameters<typeof KafkaSchemaRegistry>[1]): LegacyComponentOutputs {
  const { url, ready } = new KafkaSchemaRegistry("schema-registry", context, context.options);
  return { outputs: { schemaRegistry: url }, ready: [ready] };
}
