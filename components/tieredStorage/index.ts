/**
 * The tiered storage component. Its only object is the program that downloads the storage plugin into the broker pods,
 * and pods.ts builds the additions to those pods.
 */

import type { ComponentDefinition } from "../definition.ts";
import { tieredPluginFetcherObjects } from "./pods.ts";
import { TIERED_PLUGIN_RULES } from "./rules.ts";

export const tieredStorage = {
  id: "tiered-plugin",
  type: "KafkaTieredPlugin",
  title: "Tiered storage",
  rules: TIERED_PLUGIN_RULES,
  dependsOn: ["namespace"],
  objects: ({ stack, labels, programs }) =>
    tieredPluginFetcherObjects(stack.tieredStorage, {
      brokers: stack.names.brokers,
      labels: labels("kafka"),
      code: programs.fetcher.code,
    }),
} satisfies ComponentDefinition;
