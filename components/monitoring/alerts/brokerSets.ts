/** Selects the StatefulSets of all broker pools in PromQL. */
import { listPoolRanges, poolStatefulSetName } from "../../../kafka/brokers/ids.ts";
import type { AlertSettingsView } from "./alert.ts";

export const brokerStatefulSetNames = (stack: AlertSettingsView): string[] =>
  listPoolRanges(stack).map(({ name }) => poolStatefulSetName(stack.names.brokers, name));

/** Returns a regular expression for the StatefulSets of brokers, controllers and ZooKeeper, whether or not they exist. */
export const nodeStatefulSetsPattern = (stack: AlertSettingsView): string =>
  [...brokerStatefulSetNames(stack), stack.names.controllers, stack.names.zookeeper].join("|");

export const statefulSetMatcher = (names: readonly string[]): string =>
  `statefulset${names.length > 1 ? "=~" : "="}"${names.join("|")}"`;
