/** Creates KafkaMirrorMaker under the resource name that it has in a stack. */
import { KafkaMirrorMaker } from "../../classes/mirrorMaker.ts";
import type { LegacyComponentOutputs } from "../parts/types.ts";

export function make(context: ConstructorParameters<typeof KafkaMirrorMaker>[1]): LegacyComponentOutputs {
  const { url } = new KafkaMirrorMaker("mirror-maker", context, context.options);
  return { outputs: { mirrorMaker: url } };
}
