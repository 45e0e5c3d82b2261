/** Describes where a platform's resources are placed in the resource tree of a Pulumi program. */
import type * as pulumi from "@pulumi/pulumi";

export interface ResourceScope {
  /**
   * The prefix of each resource name, which keeps the URNs of two platforms in one program distinct. Different parents
   * are not enough, because a URN includes the types of a resource's parents but not their names.
   */
  readonly prefix: string;
  /** The options of the platform's top-level resources. */
  readonly options: Pick<pulumi.ResourceOptions, "parent" | "protect" | "transformations">;
}

/**
 * The scope of an unnamed platform. Its resources are direct children of the stack, as they have been in every release.
 */
export const ROOT_RESOURCE_SCOPE: ResourceScope = { prefix: "", options: {} };
