/** KafkaNamespace as a standalone Pulumi component. */
export * from "../../components/namespace/objects.ts";

import { type KafkaNamespaceArgs, namespaceObjects } from "../../components/namespace/objects.ts";
import { deferredNamespaceName } from "../../components/shared/deferred.ts";
import { defineComponentClass } from "./base.ts";

export class KafkaNamespace extends defineComponentClass("KafkaNamespace", (args: KafkaNamespaceArgs) => ({
  objects: namespaceObjects(args),
  outputs: ({ text }) => ({
    /** The namespace's name, known once it exists. */
    namespace: text(deferredNamespaceName(args.name)),
  }),
})) {}
