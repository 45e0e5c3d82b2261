/**
 * Deferred values are placeholders for strings that are only known during a deployment, such as a generated password or
 * an issued certificate. They let a component describe its objects completely without the Pulumi engine.
 */
import type { Input } from "@pulumi/pulumi";

/** A string, or a placeholder that the deployment replaces with a string. */
export type StringInput = Input<string>;

/** The key of the deferred value that holds the id of the stack's Kafka cluster. */
export const CLUSTER_ID_DEFERRED_KEY = "cluster-id";
/** The key of the deferred value that holds the platform's namespace. It resolves once the namespace exists. */
export const NAMESPACE_DEFERRED_KEY = "namespace";

type Combine = (...values: string[]) => string;
const firstValue: Combine = (...[value = ""]) => value;

export class DeferredValue {
  /** The key of the value, or the inputs that it is derived from. */
  readonly from: string | readonly StringInput[];
  readonly make: Combine;

  constructor(from: string | readonly StringInput[], make = firstValue) {
    this.from = from;
    this.make = make;
  }

  /** Serializes as an empty string, so that a preview and a deployment compute the same digest. */
  toJSON(): string {
    return "";
  }
}

/**
 * Returns a placeholder for a value that is only known during the deployment.
 * @param name an id in the same component, or the full resource name of an object in another component
 */
export const deferred = (name: string): StringInput => new DeferredValue(name) as unknown as string;

/**
 * Returns a placeholder for the name of a namespace that the program registers. Pulumi creates an object that uses the
 * placeholder only after the namespace exists.
 */
export const deferredNamespaceName = (name: string): StringInput => deferred(`${NAMESPACE_DEFERRED_KEY_PREFIX}${name}`);
export const NAMESPACE_DEFERRED_KEY_PREFIX = "namespace ";

/** Returns the plain name of a namespace, whether it is given as a string or as a placeholder. */
export const plainNamespaceName = (namespace: StringInput): string => {
  const from = namespace instanceof DeferredValue ? namespace.from : namespace;
  return (from as string).replace(NAMESPACE_DEFERRED_KEY_PREFIX, "");
};

/**
 * Derives a string from other strings. It is computed immediately if all inputs are plain strings, and deferred
 * otherwise.
 */
export const combineDeferredStrings = (from: readonly StringInput[], make: Combine): StringInput =>
  from.every((value) => typeof value === "string")
    ? make(...from)
    : (new DeferredValue(from, make) as unknown as string);

/** Defers building a long string that no rule inspects, so that checking the settings does not have to build it. */
export const lazyString = (make: () => string): StringInput => new DeferredValue([], make) as unknown as string;

/** Returns a deep copy of `value` in which each deferred value is replaced by its string. */
export function resolveDeferredValues<T>(value: T, find: (name: string) => string): T {
  const substitute = (node: unknown): unknown => {
    if (node instanceof DeferredValue) {
      const { from, make } = node;
      return make(...(typeof from === "string" ? [find(from)] : from.map((source) => String(substitute(source)))));
    }
    if (Array.isArray(node)) return node.map(substitute);
    if (typeof node !== "object" || node === null) return node;
    return Object.fromEntries(Object.entries(node).map(([key, item]) => [key, substitute(item)]));
  };
  return substitute(value) as T;
}
