/** Asks the Pulumi Kubernetes Operator to deploy again, because it stops retrying a commit that was refused during a pause. */
import { basename } from "node:path";
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { describeApiError, ignoreStatus } from "../../stacks/apiServer/retry.ts";
import { deployNamespaceOf } from "../gitops/names.ts";

/** The operator reconciles a Stack whenever the value of this annotation changes. */
const RECONCILE_ANNOTATION = "pulumi.com/reconciliation-request";

interface OperatorStack {
  readonly metadata: { readonly annotations?: Readonly<Record<string, string>> };
}

/**
 * Never fails, because the pause has ended by now.
 * @returns whether the stack has a Stack resource, and that resource was annotated
 */
export async function requestReconciliation(
  { stack, access, namespace: home }: { stack: string; access: KubeconfigSource; namespace: string },
  say: (line: string) => void,
): Promise<boolean> {
  // Without the operator, the API server's 404 looks like that of a proxy and would be retried.
  const { custom } = createKubernetesClient(access, { retryMs: 0 });
  const [namespace, name] = [deployNamespaceOf(home), basename(stack)];
  const place = { group: "pulumi.com", version: "v1", plural: "stacks", namespace, name };
  try {
    const read = custom.getNamespacedCustomObject(place) as Promise<OperatorStack>;
    const found = await read.catch(ignoreStatus(403, 404));
    if (found === undefined) return false;
    const value = new Date().toISOString();
    const operation = found.metadata.annotations
      ? { op: "add", path: `/metadata/annotations/${RECONCILE_ANNOTATION.replace("/", "~1")}`, value }
      : { op: "add", path: "/metadata/annotations", value: { [RECONCILE_ANNOTATION]: value } };
    await custom.patchNamespacedCustomObject({ ...place, body: [operation] });
    return true;
  } catch (error) {
    say(
      `warning: The Pulumi operator was not asked to deploy again: ${describeApiError(error)}. If a commit is waiting, run:\n` +
        `  kubectl -n ${namespace} annotate --overwrite stacks.pulumi.com ${name} ${RECONCILE_ANNOTATION}=$(date +%s)`,
    );
    return false;
  }
}
