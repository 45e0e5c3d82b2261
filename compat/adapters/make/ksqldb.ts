/** Creates KafkaKsqldb under the resource name that it has in a stack. */
import { KafkaKsqldb } from "../../classes/ksqldb.ts";
import type { LegacyComponentOutputs } from "../parts/types.ts";

export function make(context: ConstructorParameters<typeof KafkaKsqldb>[1]): LegacyComponentOutputs {
  const { url } = new KafkaKsqldb("ksqldb", context, context.options);
  return { outputs: { ksqldb: url } };
}
