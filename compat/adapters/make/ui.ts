/** Creates KafkaUi under the resource name that it has in a stack. */
import { KafkaUi } from "../../classes/ui.ts";
import type { LegacyComponentOutputs } from "../parts/types.ts";

export function make(context: ConstructorParameters<typeof KafkaUi>[1]): LegacyComponentOutputs {
  const { url } = new KafkaUi("ui", context, context.options);
  return { outputs: { ui: url } };
}
