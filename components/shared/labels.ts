/** Defines the labels of the platform's objects and the selectors for its pods. */

export interface SystemAndEnvironment {
  /** The system that the platform serves, such as the name of a preset. */
  readonly system: string;
  readonly environment: string;
}

/** The values of the `app` label, which clients, dashboards and runbooks use in their selectors. */
export type AppLabel = "kafka" | "kafka-controller" | "kafka-agent" | "zookeeper";

/** The ServiceAccount that the agent's Jobs run under. */
export const AGENT_SERVICE_ACCOUNT = "kafka-agent";

/** The name and `app` label of the Deployment that the preflight uses to check images. */
export const IMAGE_CHECK_APP = "kafka-image-check";

/** A label of that Deployment's pods. The value is a digest, so that the pod of an earlier check is never mistaken for the current one. */
export const IMAGE_CHECK_LABEL = "kafka-platform/image-check";

export type Labels = Readonly<Record<string, string>>;

const PART_OF_LABEL = { "app.kubernetes.io/part-of": "kafka-platform" } as const;

/**
 * Returns the labels for an app's objects and pods. `extra` holds the stack's custom labels, which never override the
 * platform's.
 */
export function platformLabels(app: string, { system, environment }: SystemAndEnvironment, extra: Labels = {}): Labels {
  return {
    ...extra,
    ...appSelector(app),
    "app.kubernetes.io/name": app,
    ...PART_OF_LABEL,
    "app.kubernetes.io/managed-by": "pulumi",
    "kafka-platform/system": system,
    "kafka-platform/environment": environment,
  };
}

/**
 * Returns the selector and template labels of a StatefulSet or Deployment. Changing them would replace the workload or
 * restart its pods.
 */
export function appSelector(app: string): Labels {
  return { app };
}

/**
 * Returns the selector that all other objects use to find an app's pods. It adds the `part-of` label, because another
 * Kafka in an existing namespace may use the same `app` label. It omits system and environment, because after a change
 * to either it would no longer match the pods that have yet to restart.
 */
export function platformPodSelector(selected: Labels): Labels {
  return { ...selected, ...PART_OF_LABEL };
}

/**
 * The labels and annotations that stop service meshes from injecting their proxy. In a Job's pod the proxy would keep
 * running, so the Job would never finish.
 */
export const SERVICE_MESH_OPT_OUT = {
  labels: { "sidecar.istio.io/inject": "false", "kuma.io/sidecar-injection": "disabled" },
  annotations: { "linkerd.io/inject": "disabled", "consul.hashicorp.com/connect-inject": "false" },
} as const;
