/** Builds the pod spec for a Job, CronJob or Deployment that runs one agent command. */

import type { types } from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { API_TOKEN_DIR } from "../../../kafka/paths.ts";
import { CLUSTER_ID_DEFERRED_KEY, deferred } from "../deferred.ts";
import { type LogFormat, logFormatEnv } from "../logs/format.ts";
import {
  type ContainerResources,
  emptyDirVolume,
  HARDENED_CONTAINER_SPEC,
  HARDENED_POD_SPEC,
  type NodeSelection,
  statelessPodPlacement,
} from "../pod.ts";
import { LEASE_HOLDER_ENV } from "./operationsLease.ts";

export interface AgentRuntime {
  /** The ConfigMap that holds the agent's program. */
  readonly configMap: string;
  readonly serviceAccount: string;
  readonly image: string;
  readonly resources: ContainerResources;
  /** The stack's node selector and tolerations. Of the selector, only the OS and architecture labels are used. */
  readonly nodes: NodeSelection;
  /** The Secret with the `client.properties` that the agent authenticates with. By default it does not authenticate. */
  readonly login?: string | undefined;
  /** Defaults to `text`. */
  readonly logFormat?: LogFormat | undefined;
}

export interface AgentInvocation {
  /**
   * The name of the agent command, which is also the container's name. A command's `withInput()` returns both `role`
   * and `args` (see components/shared/runtime/agentCommand.ts).
   */
  readonly role: string;
  readonly args: readonly string[];
  /** The addresses of all brokers, as a comma-separated list of `host:port`. */
  readonly brokers: string;
  /** The ConfigMaps to mount, by mount path. */
  readonly inputs: Readonly<Record<string, readonly string[]>>;
  /** The Secrets to mount, by mount path. Defaults to none. */
  readonly secrets?: Readonly<Record<string, string>>;
  /**
   * Secrets that a person creates, by mount path. The pod starts even if one is missing, and the agent then reports it.
   * Defaults to none.
   */
  readonly ownSecrets?: Readonly<Record<string, string>>;
  /**
   * ConfigMaps that may be created after the pod starts, by mount path. Their files appear once they exist. Defaults to
   * none.
   */
  readonly laterInputs?: Readonly<Record<string, string>>;
  /** Additional environment variables, which may hold deferred values. Defaults to none. */
  readonly variables?: Readonly<Record<string, pulumi.Input<string>>>;
  /** Whether the pod gets its ServiceAccount's token. Defaults to false. */
  readonly apiToken?: boolean;
  /** Whether the Job takes part in the Lease, for which its account needs `LEASE_RULES`. Defaults to false. */
  readonly usesLease?: boolean;
  /** Use `Always` for a Deployment. The default is `Never`, which keeps a Job's failed pod and its log. */
  readonly restartPolicy?: "Always" | "Never";
  /** The ports that the command listens on. Defaults to none. */
  readonly ports?: readonly types.input.core.v1.ContainerPort[];
  readonly probes?: Pick<types.input.core.v1.Container, "startupProbe" | "readinessProbe" | "livenessProbe">;
}

/** Passes the stack's cluster id to an agent command, so that the command can avoid changing the wrong cluster. */
export const CLUSTER_ID_ENV = { CLUSTER_ID: deferred(CLUSTER_ID_DEFERRED_KEY) };

export const API_TOKEN_MOUNT = { name: "api", mountPath: API_TOKEN_DIR, readOnly: true } as const;

const PROGRAM_DIR = "/opt/agent";
const CREDENTIALS_DIR = "/etc/kafka-platform/login";

/**
 * Makes a Job try only once, because the agent retries transient errors itself and a second run would not fix other
 * errors. The limit is set with `backoffLimit`, because Pulumi recognizes a Job that fails with BackoffLimitExceeded,
 * but not a Job that a pod failure policy fails. The policy here only keeps an evicted pod from counting as a try.
 */
export const NO_RETRY_JOB_POLICY: Pick<types.input.batch.v1.JobSpec, "backoffLimit" | "podFailurePolicy"> = {
  backoffLimit: 0,
  podFailurePolicy: { rules: [{ action: "Ignore", onPodConditions: [{ type: "DisruptionTarget", status: "True" }] }] },
};

export function agentPodSpec(runtime: AgentRuntime, run: AgentInvocation): types.input.core.v1.PodSpec {
  const folders = Object.entries(run.inputs);
  const { login } = runtime;
  const secrets = Object.entries({ ...run.secrets, ...(login === undefined ? {} : { [CREDENTIALS_DIR]: login }) });
  const optionalSecrets = Object.entries(run.ownSecrets ?? {});
  const optionalConfigMaps = Object.entries(run.laterInputs ?? {});
  const clientConfigArgs = login === undefined ? [] : ["--client-config", `${CREDENTIALS_DIR}/client.properties`];
  return {
    ...HARDENED_POD_SPEC,
    ...statelessPodPlacement(runtime.nodes),
    serviceAccountName: runtime.serviceAccount,
    restartPolicy: run.restartPolicy ?? "Never",
    containers: [
      {
        ...HARDENED_CONTAINER_SPEC,
        name: run.role,
        image: runtime.image,
        command: ["node", `${PROGRAM_DIR}/agent.mjs`, run.role, ...run.args, ...clientConfigArgs],
        env: [
          ...Object.entries({ KAFKA_BROKERS: run.brokers, ...run.variables }).map(([name, value]) => ({ name, value })),
          ...(run.usesLease ? LEASE_HOLDER_ENV : []),
          ...logFormatEnv(runtime.logFormat),
        ],
        resources: runtime.resources,
        ...(run.ports && { ports: [...run.ports] }),
        ...run.probes,
        volumeMounts: [
          { name: "program", mountPath: PROGRAM_DIR, readOnly: true },
          ...folders.map(([mountPath], index) => ({ name: `inputs-${index}`, mountPath, readOnly: true })),
          ...secrets.map(([mountPath], index) => ({ name: `secrets-${index}`, mountPath, readOnly: true })),
          ...optionalSecrets.map(([mountPath], index) => ({ name: `own-${index}`, mountPath, readOnly: true })),
          ...optionalConfigMaps.map(([mountPath], index) => ({ name: `later-${index}`, mountPath, readOnly: true })),
          ...(run.apiToken ? [API_TOKEN_MOUNT] : []),
          { name: "tmp", mountPath: "/tmp" },
        ],
      },
    ],
    volumes: [
      { name: "program", configMap: { name: runtime.configMap } },
      ...folders.map(([, configMaps], index) => ({
        name: `inputs-${index}`,
        projected: { sources: configMaps.map((name) => ({ configMap: { name } })) },
      })),
      ...secrets.map(([, secretName], index) => ({ name: `secrets-${index}`, secret: { secretName } })),
      ...optionalSecrets.map(([, secretName], index) => ({
        name: `own-${index}`,
        secret: { secretName, optional: true },
      })),
      ...optionalConfigMaps.map(([, name], index) => ({ name: `later-${index}`, configMap: { name, optional: true } })),
      ...(run.apiToken ? [API_TOKEN_VOLUME] : []),
      emptyDirVolume("tmp", "64Mi"),
    ],
  };
}

/**
 * A volume with an expiring ServiceAccount token that is renewed while the pod runs, plus the CA certificate and the
 * namespace.
 */
export const API_TOKEN_VOLUME: types.input.core.v1.Volume = {
  name: "api",
  projected: {
    sources: [
      { serviceAccountToken: { path: "token", expirationSeconds: 3600 } },
      { configMap: { name: "kube-root-ca.crt", items: [{ key: "ca.crt", path: "ca.crt" }] } },
      { downwardAPI: { items: [{ path: "namespace", fieldRef: { fieldPath: "metadata.namespace" } }] } },
    ],
  },
};
