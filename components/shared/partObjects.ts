/** What most parts have beside their pods: an account, Services, and a policy that holds whatever `security.networkPolicies` says. */
import { type Labels, ownPods, selector } from "./labels.ts";
import type { Text } from "./learned.ts";
import type { PlatformObject } from "./objects.ts";

interface Service {
  /** Its name, and the value of its pods' label `app`. */
  readonly app: string;
  readonly port: number;
}

interface AccountOptions {
  /** Secrets by which pods pull their images. Default none. */
  readonly imagePullSecrets?: readonly string[] | undefined;
  /** By which a cloud lends a role to its pods. Default none. */
  readonly annotations?: Readonly<Record<string, Text>> | undefined;
}

/** No pod gets the token of its account unasked. */
export const accountObject = (
  name: string,
  labels: Labels,
  { imagePullSecrets = [], annotations }: AccountOptions = {},
): PlatformObject => ({
  kind: "ServiceAccount",
  id: "account",
  name,
  labels,
  ...(annotations ? { annotations } : {}),
  body: {
    automountServiceAccountToken: false,
    // Kubernetes gives them to each new pod; in the pods' templates another one would restart every node.
    ...(imagePullSecrets.length === 0
      ? {}
      : { imagePullSecrets: imagePullSecrets.map((secret) => ({ name: secret })) }),
  },
});

/**
 * Pulumi would wait for ready pods behind a Service; its pods are made after it, so the wait could only end in a time-out.
 * Their workload is waited for. A headless Service is not waited for anyway, but without this the provider may keep what its watch knew
 * of the Service before the change, and the next preview shows the same change again.
 */
export const withoutAwait = { "pulumi.com/skipAwait": "true" };

/** One by its own name, and one for each further name that clients know it by. */
export const serviceObjects = (
  { app, port }: Service,
  labels: Labels,
  aliases: readonly string[] = [],
): PlatformObject[] =>
  [["service", app] as const, ...aliases.map((alias) => [`alias-${alias}`, alias] as const)].map(([id, name]) => ({
    kind: "Service",
    id,
    name,
    labels,
    annotations: withoutAwait,
    body: { spec: { selector: ownPods(selector(app)), ports: [{ name: "http", port, targetPort: port }] } },
  }));

/**
 * @param from values of the label `app` whose pods are let in; a port-forward gets in past any policy
 * @param namespaces whose pods are let in
 */
export function ingressObject(
  { app, port }: Service,
  labels: Labels,
  from: readonly string[],
  namespaces: readonly string[],
): PlatformObject {
  const peers = [
    ...from.map((one) => ({ podSelector: { matchLabels: ownPods(selector(one)) } })),
    ...namespaces.map((one) => ({ namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": one } } })),
  ];
  return {
    kind: "NetworkPolicy",
    id: "fence",
    name: `${app}-http`,
    labels,
    body: {
      spec: {
        podSelector: { matchLabels: ownPods(selector(app)) },
        policyTypes: ["Ingress"],
        // Kubernetes reads an empty `from` as one that lets everybody in.
        ingress: peers.length === 0 ? [] : [{ from: peers, ports: [{ protocol: "TCP", port }] }],
      },
    },
  };
}
