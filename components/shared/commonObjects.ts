/**
 * Builds the objects that most components need in addition to their pods: a ServiceAccount, Services, and a
 * NetworkPolicy that applies regardless of `security.networkPolicies`.
 */

import type { StringInput } from "./deferred.ts";
import { appSelector, type Labels, platformPodSelector } from "./labels.ts";
import type { PlatformObject } from "./objects.ts";

interface AppService {
  /** The name of the Service, which is also the `app` label of its pods. */
  readonly app: string;
  readonly port: number;
}

interface AccountOptions {
  /** The Secrets that pods use to pull their images. Defaults to none. */
  readonly imagePullSecrets?: readonly string[] | undefined;
  /** Annotations that let the pods assume a cloud role. Defaults to none. */
  readonly annotations?: Readonly<Record<string, StringInput>> | undefined;
}

/** Creates a ServiceAccount whose token is not mounted unless a pod asks for it. */
export const serviceAccountObject = (
  name: string,
  labels: Labels,
  { imagePullSecrets = [], annotations }: AccountOptions = {},
): PlatformObject => ({
  kind: "ServiceAccount",
  id: "account",
  name,
  labels,
  ...(annotations ? { annotations } : {}),
  // OpenShift adds its own registry's Secret to the list and so becomes the manager of the whole list. Without force, a
  // later change of the list would fail with a field conflict. OpenShift adds its Secret again afterwards.
  ...(imagePullSecrets.length > 0 ? { annotations: { ...annotations, "pulumi.com/patchForce": "true" } } : {}),
  body: {
    automountServiceAccountToken: false,
    // Kubernetes copies the ServiceAccount's pull Secrets to each new pod. They are set here rather than in the pod
    // templates, because changing a template would restart every Kafka node.
    ...(imagePullSecrets.length === 0
      ? {}
      : { imagePullSecrets: imagePullSecrets.map((secret) => ({ name: secret })) }),
  },
});

/**
 * Stops Pulumi from waiting for ready pods behind a Service. The pods are created after the Service, so that wait would
 * always time out, and Pulumi waits for their workload instead. Headless Services need the annotation too. Without it
 * the provider may store the Service as it was before the change, and the next preview shows the same change again.
 */
export const SKIP_AWAIT_ANNOTATION = { "pulumi.com/skipAwait": "true" };

/** Creates a Service named after the app, and one more for each alias. */
export const httpServiceObjects = (
  { app, port }: AppService,
  labels: Labels,
  aliases: readonly string[] = [],
): PlatformObject[] =>
  [["service", app] as const, ...aliases.map((alias) => [`alias-${alias}`, alias] as const)].map(([id, name]) => ({
    kind: "Service",
    id,
    name,
    labels,
    annotations: SKIP_AWAIT_ANNOTATION,
    body: {
      spec: {
        type: "ClusterIP",
        selector: platformPodSelector(appSelector(app)),
        ports: [{ name: "http", port, targetPort: port }],
      },
    },
  }));

/**
 * Creates a NetworkPolicy that admits only the given peers to an app's port. A port-forward bypasses any policy.
 * @param from the `app` labels of the pods that may connect
 * @param namespaces the namespaces whose pods may connect
 */
export function ingressPolicyObject(
  { app, port }: AppService,
  labels: Labels,
  from: readonly string[],
  namespaces: readonly string[],
): PlatformObject {
  const peers = [
    ...from.map((peerApp) => ({ podSelector: { matchLabels: platformPodSelector(appSelector(peerApp)) } })),
    ...namespaces.map((namespace) => ({
      namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": namespace } },
    })),
  ];
  return {
    kind: "NetworkPolicy",
    id: "fence",
    name: `${app}-http`,
    labels,
    body: {
      spec: {
        podSelector: { matchLabels: platformPodSelector(appSelector(app)) },
        policyTypes: ["Ingress"],
        // Without peers, write no rule at all, because a rule with an empty `from` would allow everyone.
        ingress: peers.length === 0 ? [] : [{ from: peers, ports: [{ protocol: "TCP", port }] }],
      },
    },
  };
}
