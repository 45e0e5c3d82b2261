/** How Pulumi's Kubernetes provider names the field manager under which it applies an object. */

/** The annotation that sets the manager. Without it, the provider chooses a random name whenever it creates the object. */
export const FIELD_MANAGER_ANNOTATION = "pulumi.com/patchFieldManager";
export const FIELD_MANAGER_PREFIX = "pulumi-kubernetes-";

interface ManagedObject {
  readonly metadata?: {
    readonly managedFields?: readonly { readonly manager?: string; readonly operation?: string }[];
  };
}

/** Returns the manager under which Pulumi has applied a running object, if there is one. */
export const findPulumiManager = ({ metadata }: ManagedObject): string | undefined =>
  metadata?.managedFields?.find(
    ({ manager, operation }) => operation === "Apply" && manager?.startsWith(FIELD_MANAGER_PREFIX),
  )?.manager;
