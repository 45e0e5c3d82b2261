/** Returns the annotations with which Argo CD and Flux apply rendered objects correctly without further configuration. */

/** @param isProtected whether a deployment would refuse to delete the object, because of `deletionProtection` */
export function gitOpsAnnotations(kind: string, isProtected: boolean): Record<string, string> {
  const syncOptions = [
    // A client-side apply copies the object into an annotation, which is too small for the agent's ConfigMap. Other
    // kinds keep Argo CD's default, because it shows StatefulSets as out of sync after a server-side apply.
    ...(kind === "ConfigMap" ? ["ServerSideApply=true"] : []),
    ...(isProtected ? ["Prune=false", "Delete=false"] : []),
  ];
  return {
    ...(syncOptions.length > 0 ? { "argocd.argoproj.io/sync-options": syncOptions.join(",") } : {}),
    ...(isProtected ? { "kustomize.toolkit.fluxcd.io/prune": "disabled" } : {}),
    // Flux would replace the variables of scripts and of Kafka's configuration. Users fill in Secrets, possibly with
    // Flux's variables.
    ...(kind === "Secret" ? {} : { "kustomize.toolkit.fluxcd.io/substitute": "disabled" }),
  };
}
