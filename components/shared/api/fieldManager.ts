/** Recognises the field managers of Pulumi's Kubernetes provider, of people's tools and of autoscalers. */

/** The annotation that sets the manager. Without it, the provider chooses a random name whenever it creates the object. */
export const FIELD_MANAGER_ANNOTATION = "pulumi.com/patchFieldManager";
export const FIELD_MANAGER_PREFIX = "pulumi-kubernetes-";

/** The managers of kubectl and oc, and of the common user interfaces. Lens uses the name of its HTTP library. */
const MANUAL_TOOLS = /^(?:kubectl|oc\b|k9s|node-fetch|Freelens|Headlamp|Mozilla|dashboard|GoogleCloudConsole)/i;

interface ManagedFieldsEntry {
  readonly manager?: string;
  readonly operation?: string;
  readonly subresource?: string;
}

interface ManagedObject {
  readonly metadata?: {
    readonly managedFields?: readonly ManagedFieldsEntry[];
  };
}

/** Returns the manager under which Pulumi has applied a running object, if there is one. */
export const findPulumiManager = ({ metadata }: ManagedObject): string | undefined =>
  metadata?.managedFields?.find(
    ({ manager, operation }) => operation === "Apply" && manager?.startsWith(FIELD_MANAGER_PREFIX),
  )?.manager;

export const isManualTool = ({ manager = "" }: ManagedFieldsEntry): boolean => MANUAL_TOOLS.test(manager);

/**
 * An autoscaler is recognised by how it writes, because its name differs between platforms. For example, the horizontal
 * pod autoscaler is called `kube-controller-manager`, `k3s` or `vpa-recommender`.
 */
export const isAutoscaler = (entry: ManagedFieldsEntry): boolean =>
  entry.subresource === "scale" && !isManualTool(entry);
