/**
 * Values that only an `up` knows: what was drawn, such as a password, and what somebody else issued, such as a certificate. An object
 * names them where they belong, so that it is whole before there is an engine.
 */
import type { Input } from "@pulumi/pulumi";

/** A string, or one that an `up` puts in its place. */
export type Text = Input<string>;

/** The id of the stack's Kafka cluster, see nodes/clusterId.ts. */
export const CLUSTER_ID = "cluster-id";
/** The platform's namespace: known once it is there. */
export const NAMESPACE = "namespace";

type Make = (...values: string[]) => string;
const asItIs: Make = (...[value = ""]) => value;

export class Learned {
  /** Name of the value, or what it is made from. */
  readonly from: string | readonly Text[];
  readonly make: Make;

  constructor(from: string | readonly Text[], make = asItIs) {
    this.from = from;
    this.make = make;
  }

  /** In a digest it counts as empty: a preview knows as much as an `up`. */
  toJSON(): string {
    return "";
  }
}

/** @param name id in the same component, or the whole name of another one's resource, as the state has it */
export const learned = (name: string): Text => new Learned(name) as unknown as string;

/** A namespace that is registered too: what lies in it comes after it. */
export const inNamespace = (name: string): Text => learned(`${IN_NAMESPACE}${name}`);
export const IN_NAMESPACE = "namespace ";

/** Name of a namespace, whether or not it is registered too. */
export const namespaceName = (namespace: Text): string => {
  const from = namespace instanceof Learned ? namespace.from : namespace;
  return (from as string).replace(IN_NAMESPACE, "");
};

/** Text that is made of others, at once where all of them are known. */
export const textOf = (from: readonly Text[], make: Make): Text =>
  from.every((value) => typeof value === "string") ? make(...from) : (new Learned(from, make) as unknown as string);

/** Long text that no rule looks at: made once it is written, and not for a check of settings. */
export const textLater = (make: () => string): Text => new Learned([], make) as unknown as string;

/** The same value with texts in place of what was still to be learned. */
export function withLearned<T>(value: T, find: (name: string) => string): T {
  const filled = (one: unknown): unknown => {
    if (one instanceof Learned) {
      const { from, make } = one;
      return make(...(typeof from === "string" ? [find(from)] : from.map((of) => String(filled(of)))));
    }
    if (Array.isArray(one)) return one.map(filled);
    if (typeof one !== "object" || one === null) return one;
    return Object.fromEntries(Object.entries(one).map(([key, item]) => [key, filled(item)]));
  };
  return filled(value) as T;
}
