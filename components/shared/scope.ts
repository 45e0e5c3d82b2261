/** Where the resources of a platform stand in a Pulumi program. */
import type * as pulumi from "@pulumi/pulumi";

export interface Scope {
  /** Begins each resource name: a URN has the types of a resource's parents, but not their names. */
  readonly prefix: string;
  /** Options of the resources at the platform's top. */
  readonly options: Pick<pulumi.ResourceOptions, "parent" | "protect">;
}

/** A platform without a name stands directly below the stack, as in every release. */
export const IN_STACK: Scope = { prefix: "", options: {} };
