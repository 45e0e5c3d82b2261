/** Labels of the platform's objects, and what selects its pods. */

export interface Identity {
  /** The system that the platform serves, e.g. a preset's name. */
  readonly system: string;
  readonly environment: string;
}

/** What objects belong to; the value of their `app` label, which clients, dashboards and runbooks select by. */
export type App = "kafka" | "kafka-controller" | "kafka-agent" | "zookeeper";

/** ServiceAccount of the agent's Jobs. */
export const AGENT_ACCOUNT = "kafka-agent";

/** The name and the `app` label of the Deployment with which the preflight checks images. */
export const IMAGE_CHECK = "kafka-image-check";

export type Labels = Readonly<Record<string, string>>;

const PLATFORM = { "app.kubernetes.io/part-of": "kafka-platform" } as const;

/** Labels of one app's objects and pods; `extra` are the stack's own and never replace the program's. */
export function labels(app: string, { system, environment }: Identity, extra: Labels = {}): Labels {
  return {
    ...extra,
    ...selector(app),
    "app.kubernetes.io/name": app,
    ...PLATFORM,
    "app.kubernetes.io/managed-by": "pulumi",
    "kafka-platform/system": system,
    "kafka-platform/environment": environment,
  };
}

/** What a StatefulSet or Deployment finds its pods by, and what stands in their template: neither can change without a new set or a roll. */
export function selector(app: string): Labels {
  return { app };
}

/**
 * What everything else finds them by. In a namespace that was there before the stack, somebody else's Kafka may have the same
 * `app`. System and environment stay out: with another value the pods that are still to roll would be selected no more.
 */
export function ownPods(selected: Labels): Labels {
  return { ...selected, ...PLATFORM };
}

/** What keeps the proxy of each mesh out of a pod: in that of a Job it would run on when the Job is done, which then never ends. */
export const WITHOUT_MESH = {
  labels: { "sidecar.istio.io/inject": "false", "kuma.io/sidecar-injection": "disabled" },
  annotations: { "linkerd.io/inject": "disabled", "consul.hashicorp.com/connect-inject": "false" },
} as const;
