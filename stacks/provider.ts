/** The providers of a stack, made explicitly. `kubernetes.context` holds a stack to its cluster, whichever is the current one. */
import * as k8s from "@pulumi/kubernetes";
import type { Settings } from "../components/settings.ts";
import { type DrawnValues, RememberingRandom } from "../components/shared/drawn.ts";

export interface Providers {
  readonly kubernetes: k8s.Provider;
  readonly random: RememberingRandom;
}

/** @param former what was drawn before, see identity.ts; default nothing */
export function providers(
  { kubernetes: { context, kubeconfig } }: Pick<Settings, "kubernetes">,
  former: DrawnValues = {},
): Providers {
  return {
    kubernetes: new k8s.Provider("kubernetes", {
      ...(context === null ? {} : { context }),
      // Left out, the SDK takes the path in $KUBECONFIG into the state, which another machine does not have (pulumi-kubernetes#3217).
      kubeconfig: kubeconfig ?? "",
      // Otherwise another address or context plans to replace every object. Whether it is another cluster, the preflight sees.
      clusterIdentifier: "kafka-platform",
      // Otherwise a changed ConfigMap or Secret is replaced, and with it, in turn, what depends on it.
      enableConfigMapMutable: true,
      enableSecretMutable: true,
    }),
    random: new RememberingRandom("random", former),
  };
}
