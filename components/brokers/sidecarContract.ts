/** The ports, paths and environment variables that a Kafka pod's spec and its sidecar must agree on. */
export const SIDECAR_CONTRACT = {
  /** The HTTP port on which the kubelet checks readiness and other sidecars read this sidecar's state. */
  port: 9080,
  /** The HTTP port for the preStop hook. It is bound to loopback, so it cannot be reached from outside the pod. */
  gatePort: 9081,
  paths: {
    /** Returns 200 if the node is ready, or 503 with the reasons in the body. */
    ready: "/readyz",
    /** Responds as soon as the node may stop. */
    gate: "/gate",
    /** Returns, as JSON, the state that peers check before they stop, and the problems with listeners' Secrets. */
    state: "/state",
    /** Always 200. */
    live: "/livez",
  },
  /** The folder where the sidecar program is mounted, followed by its file name. */
  folder: "/opt/sidecar",
  file: "sidecar.mjs",
  /** The file in that folder with `kafka.logLevels` as JSON. It exists only while the stack declares a level. */
  logLevels: "log-levels.json",
  /** The environment variable with the number of seconds after which a stop is allowed even if it is unsafe. */
  gateSeconds: "GATE_SECONDS",
  /** The environment variable with the token key sources as JSON. If it is unset, no keys are fetched. */
  tokenKeys: "TOKEN_KEYS",
  /** The folder with the ServiceAccount token that the sidecar uses to fetch keys from the API server. */
  access: "/run/secrets/kafka-platform/token-keys",
  /** The environment variable with a list of {@link ListenerSecretFiles} as JSON. It is unset if the list is empty. */
  listenerSecrets: "LISTENER_SECRETS",
  /** The keys that the sidecar reads from a listener's existing Secret. */
  tlsSecretKeys: { cert: "tls.crt", key: "tls.key" },
} as const;

/**
 * A dynamic config that a scale-down sets on the brokers that it removes, if it cannot cordon them. Kafka ignores it.
 * The sidecar of such a broker also delays a stop for partitions with a single replica.
 */
export const LEAVING_BROKER_CONFIG = "kafka.platform.leaving";

/** Tells the sidecar where a listener's existing Secret is mounted, and where the server expects the key store. */
export interface ListenerSecretFiles {
  /** The listener's name in Kafka's properties. */
  readonly listener: string;
  /** The name of the Secret, for messages. */
  readonly secret: string;
  readonly folder: string;
  readonly keystore: string;
}

/** An entry of `listenerProblems` in the sidecar's state, for a listener that does not serve its Secret's certificate. */
export interface ListenerSecretProblem extends Pick<ListenerSecretFiles, "listener" | "secret"> {
  readonly reason: string;
  /** What the listener presents instead: an earlier certificate of the Secret, valid or not, or that of the nodes. */
  readonly serves: "previous" | "expired" | "fallback";
  /** The host that this pod advertises. It is set if the only fault is that the certificate lacks this host. */
  readonly missingHost?: string;
}

/**
 * Reads the problems from the body of the sidecar's state.
 * @returns undefined if the sidecar does not tell, because it is starting or belongs to an earlier release
 */
export function parseListenerProblems(body: string): readonly ListenerSecretProblem[] | undefined {
  try {
    const { listenerProblems } = JSON.parse(body) as { listenerProblems?: ListenerSecretProblem[] };
    return Array.isArray(listenerProblems) ? listenerProblems : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Returns how long a stop may wait for its turn. This is half of the grace period, because the controlled shutdown
 * needs the rest.
 */
export function stopGateTimeoutMs(terminationGrace: number): number {
  return terminationGrace / 2;
}

/**
 * Extra time for the hook, so that the gate can finish its current check after its timeout and still make the decision.
 */
const GATE_RESPONSE_MARGIN_MS = 5_000;

/** Returns how long the preStop hook waits for a gate that does not respond. */
export function preStopHookTimeoutMs(terminationGrace: number): number {
  return stopGateTimeoutMs(terminationGrace) + GATE_RESPONSE_MARGIN_MS;
}
