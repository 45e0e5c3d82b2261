/** The pod of a Job, CronJob or Deployment that runs one role of the agent. */

import type { types } from "@pulumi/kubernetes";
import type * as pulumi from "@pulumi/pulumi";
import { API_ACCESS } from "../../../kafka/paths.ts";
import { CLUSTER_ID, learned } from "../learned.ts";
import { anywhere, type ContainerResources, hardenedContainer, hardenedPod, type NodeChoice, scratch } from "../pod.ts";

export interface AgentRuntime {
  /** ConfigMap that holds the agent's program. */
  readonly configMap: string;
  readonly serviceAccount: string;
  readonly image: string;
  readonly resources: ContainerResources;
  /** Which nodes it may run on, as far as that concerns pods that hold nothing. */
  readonly nodes: NodeChoice;
  /** Secret with the `client.properties` by which it logs in; default: nobody logs in. */
  readonly login?: string | undefined;
}

export interface AgentRun {
  /** Role of the agent, also the container's name. A role's `order()` gives this and `args`, see runtime/role.ts. */
  readonly role: string;
  readonly args: readonly string[];
  /** Every broker, `host:port` separated by commas. */
  readonly brokers: string;
  /** Folder → ConfigMaps whose keys appear in it as files. */
  readonly inputs: Readonly<Record<string, readonly string[]>>;
  /** Folder → Secret whose keys appear in it as files. Default none. */
  readonly secrets?: Readonly<Record<string, string>>;
  /** Folder → Secret that a person makes: the pod starts without it too, and the agent says what is missing. Default none. */
  readonly ownSecrets?: Readonly<Record<string, string>>;
  /** Folder → ConfigMap that may come later than the pod, and appears in it then. Default none. */
  readonly laterInputs?: Readonly<Record<string, string>>;
  /** Variables beside the brokers, such as values that only an `up` knows. Default none. */
  readonly variables?: Readonly<Record<string, pulumi.Input<string>>>;
  /** Whether the pod gets the token of its ServiceAccount. Default false. */
  readonly apiToken?: boolean;
  /** `Always` for the pod of a Deployment. Default `Never`: a Job's failed pod stays, and its log with it. */
  readonly restartPolicy?: "Always" | "Never";
  /** Ports that the role listens on. Default none. */
  readonly ports?: readonly types.input.core.v1.ContainerPort[];
  readonly probes?: Pick<types.input.core.v1.Container, "startupProbe" | "readinessProbe" | "livenessProbe">;
}

/** Variables that give a role the stack's cluster id, so that it can refuse to change another cluster. */
export const OWN_CLUSTER = { CLUSTER_ID: learned(CLUSTER_ID) };

export const API_MOUNT = { name: "api", mountPath: API_ACCESS, readOnly: true } as const;

const PROGRAM = "/opt/agent";
const LOGIN = "/etc/kafka-platform/login";

/**
 * How often a Job tries: once. The agent itself retries what may pass, and what it refuses no second try mends; the Job
 * then fails with BackoffLimitExceeded, which Pulumi's await knows, unlike the reasons of a pod failure policy. A pod that
 * its node evicts does not count.
 */
export const oneTry: Pick<types.input.batch.v1.JobSpec, "backoffLimit" | "podFailurePolicy"> = {
  backoffLimit: 0,
  podFailurePolicy: { rules: [{ action: "Ignore", onPodConditions: [{ type: "DisruptionTarget", status: "True" }] }] },
};

export function agentPod(runtime: AgentRuntime, run: AgentRun): types.input.core.v1.PodSpec {
  const folders = Object.entries(run.inputs);
  const { login } = runtime;
  const secrets = Object.entries({ ...run.secrets, ...(login === undefined ? {} : { [LOGIN]: login }) });
  const own = Object.entries(run.ownSecrets ?? {});
  const later = Object.entries(run.laterInputs ?? {});
  const access = login === undefined ? [] : ["--client-config", `${LOGIN}/client.properties`];
  return {
    ...hardenedPod,
    ...anywhere(runtime.nodes),
    serviceAccountName: runtime.serviceAccount,
    restartPolicy: run.restartPolicy ?? "Never",
    containers: [
      {
        ...hardenedContainer,
        name: run.role,
        image: runtime.image,
        command: ["node", `${PROGRAM}/agent.mjs`, run.role, ...run.args, ...access],
        env: Object.entries({ KAFKA_BROKERS: run.brokers, ...run.variables }).map(([name, value]) => ({ name, value })),
        resources: runtime.resources,
        ...(run.ports && { ports: [...run.ports] }),
        ...run.probes,
        volumeMounts: [
          { name: "program", mountPath: PROGRAM, readOnly: true },
          ...folders.map(([mountPath], index) => ({ name: `inputs-${index}`, mountPath, readOnly: true })),
          ...secrets.map(([mountPath], index) => ({ name: `secrets-${index}`, mountPath, readOnly: true })),
          ...own.map(([mountPath], index) => ({ name: `own-${index}`, mountPath, readOnly: true })),
          ...later.map(([mountPath], index) => ({ name: `later-${index}`, mountPath, readOnly: true })),
          ...(run.apiToken ? [API_MOUNT] : []),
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
      ...own.map(([, secretName], index) => ({ name: `own-${index}`, secret: { secretName, optional: true } })),
      ...later.map(([, name], index) => ({ name: `later-${index}`, configMap: { name, optional: true } })),
      ...(run.apiToken ? [apiAccess] : []),
      scratch("tmp", "64Mi"),
    ],
  };
}

/** A token that ends by itself and is renewed while its pod runs, and what is needed to use it. */
export const apiAccess: types.input.core.v1.Volume = {
  name: "api",
  projected: {
    sources: [
      { serviceAccountToken: { path: "token", expirationSeconds: 3600 } },
      { configMap: { name: "kube-root-ca.crt", items: [{ key: "ca.crt", path: "ca.crt" }] } },
      { downwardAPI: { items: [{ path: "namespace", fieldRef: { fieldPath: "metadata.namespace" } }] } },
    ],
  },
};
