/** Creates KafkaConnect under the resource name that it has in a stack. */
import { KafkaConnect } from "../../classes/connect.ts";
import type { LegacyComponentOutputs } from "../parts/types.ts";

export function make(context: ConstructorParameters<typeof KafkaConnect>[1]): LegacyComponentOutputs {
  const connect = new KafkaConnect("connect", context, context.options);
  // oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- defineComponentClass extends ComponentResource.
  return { outputs: { connect: connect.url }, ready: [connect] };
}
