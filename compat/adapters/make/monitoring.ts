/** Creates KafkaMonitoring under the resource name that it has in a stack. */
import { KafkaMonitoring } from "../../classes/monitoring.ts";
import type { LegacyComponentOutputs } from "../parts/types.ts";

export function make(context: ConstructorParameters<typeof KafkaMonitoring>[1]): LegacyComponentOutputs {
  const { exporter } = new KafkaMonitoring("monitoring", context, context.options);
  return { outputs: { exporter } };
}
