/** Converts deferred values to Pulumi Outputs, for callers that pass a result straight to a Pulumi resource. */
import * as pulumi from "@pulumi/pulumi";
import { CLUSTER_ID_DEFERRED_KEY, DeferredValue, type StringInput } from "../../components/shared/deferred.ts";

/**
 * Returns a deep copy of `value` with Outputs instead of deferred values. A deferred value that refers to another object
 * is kept, because only `registerObjects` can resolve it.
 */
export function deferredValuesToOutputs<T>(value: T, clusterId?: StringInput): T {
  const convert = (node: unknown): unknown => {
    if (node instanceof DeferredValue) {
      const { from, make } = node;
      const inputs =
        typeof from === "string" ? [from === CLUSTER_ID_DEFERRED_KEY ? clusterId : undefined] : from.map(convert);
      if (inputs.some((input) => input === undefined || input instanceof DeferredValue)) return node;
      return pulumi.all(inputs as StringInput[]).apply((texts) => make(...texts));
    }
    if (pulumi.Output.isInstance(node) || node instanceof Promise) return node;
    if (Array.isArray(node)) return node.map(convert);
    if (typeof node !== "object" || node === null) return node;
    return Object.fromEntries(Object.entries(node).map(([key, item]) => [key, convert(item)]));
  };
  return convert(value) as T;
}
