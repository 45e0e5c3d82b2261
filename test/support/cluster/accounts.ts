/** Asks a real API server whether a ServiceAccount has a permission. */
import { AuthorizationV1Api, type KubeConfig, type V1SubjectAccessReview } from "@kubernetes/client-node";

export interface AccessQuery {
  readonly verb: string;
  /** The resource, such as `pods`, `pods/eviction` or `certificates.cert-manager.io`. */
  readonly resource: string;
  /** The object's name. By default, the query applies to all objects. */
  readonly name?: string;
  /** Defaults to the namespace of the ServiceAccount. */
  readonly namespace?: string;
}

/** @param account `namespace/name` */
export async function isAccountAllowed(kubeconfig: KubeConfig, account: string, asked: AccessQuery): Promise<boolean> {
  const [namespace = "", name = ""] = account.split("/");
  const [kind = "", subresource] = asked.resource.split("/");
  const [resource, ...group] = kind.split(".");
  const body: unknown = {
    spec: {
      user: `system:serviceaccount:${namespace}:${name}`,
      groups: ["system:serviceaccounts", `system:serviceaccounts:${namespace}`, "system:authenticated"],
      resourceAttributes: { namespace, ...asked, resource, subresource, group: group.join(".") },
    },
  };
  const reviews = kubeconfig.makeApiClient(AuthorizationV1Api);
  const { status } = await reviews.createSubjectAccessReview({ body: body as V1SubjectAccessReview });
  return status?.allowed ?? false;
}
