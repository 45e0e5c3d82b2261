/** KafkaNamespace for programs that use it alone. */
export * from "./objects.ts";

import { component } from "../shared/component.ts";
import { inNamespace } from "../shared/learned.ts";
import { type KafkaNamespaceArgs, namespaceObjects } from "./objects.ts";

export class KafkaNamespace extends component("KafkaNamespace", (args: KafkaNamespaceArgs) => ({
  objects: namespaceObjects(args),
  outputs: ({ text }) => ({
    /** The namespace's name, known once it exists. */
    namespace: text(inNamespace(args.name)),
  }),
})) {}
