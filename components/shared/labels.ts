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

/**
 * The label that identifies the pods of one image check. Its value is a digest, so that a pod of an earlier check is
 * never mistaken for a pod of the current check.
 */
export const IMAGE_CHECK_LABEL = "kafka-platform/image-check";

/** The label of the pods that test whether network policies are enforced, which no policy may admit to the sidecars. */
export const POLICY_PROBE_LABEL = "kafka-platform/policy-probe";

export type Labels = Readonly<Record<string, string>>;

/** Returns the `labelSelector` of a request for the objects that have all of these labels. */
export const formatLabelSelector = (labels: Labels): string =>
  Object.entries(labels)
    .map((label) => label.join("="))
    .join();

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
 * Returns the selector with which objects such as Services and NetworkPolicies find an app's pods. It adds the
 * `part-of` label, because another Kafka in the same namespace may use the same `app` label. It omits the system and
 * environment labels, because pods keep the old values of those labels until they restart.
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

/** Whether a label or an annotation asks an admission webhook to inject something, which may include a volume. */
export function requestsInjection(metadata: {
  readonly labels?: Labels;
  readonly annotations?: Readonly<Record<string, unknown>>;
}): boolean {
  return Object.entries({ ...metadata.labels, ...metadata.annotations }).some(
    ([key, value]) => /inject|^admission\./.test(key) && value !== "false" && value !== "disabled",
  );
}
