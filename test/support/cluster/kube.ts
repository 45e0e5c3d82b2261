/** Lets cluster tests inspect the pods of a running platform, run commands in them and delete them. */
import { readdirSync, readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import {
  ApiException,
  AppsV1Api,
  BatchV1Api,
  CoreV1Api,
  type KubeConfig,
  type V1Eviction,
  type V1Pod,
  type V1PodSpec,
} from "@kubernetes/client-node";
import { type ExecResult, execInContainer } from "../../../deploy/cluster/podExec.ts";
import { CLIENT_SECRETS_DIR } from "../../../kafka/security/tokens.ts";

/**
 * Polls until `ask` returns a value other than undefined or false. On timeout, it throws an error that contains `what`
 * and has the last exception of `ask` as its cause.
 */
export async function pollUntil<T>(
  what: string,
  seconds: number,
  ask: () => Promise<T | undefined | false>,
): Promise<T> {
  const limit = Date.now() + seconds * 1000;
  let last: unknown;
  for (;;) {
    try {
      const answer = await ask();
      if (answer !== undefined && answer !== false) return answer;
    } catch (error) {
      last = error;
    }
    if (Date.now() > limit) throw new Error(`${what}: not within ${seconds} s`, { cause: last });
    await sleep(250);
  }
}

export const isPodReady = (pod: V1Pod): boolean =>
  !pod.metadata?.deletionTimestamp &&
  (pod.status?.conditions ?? []).some(({ type, status }) => type === "Ready" && status === "True");

/** The operations that tests perform on the pods of one namespace. */
export class Pods {
  readonly core: CoreV1Api;
  readonly #kubeconfig: KubeConfig;
  readonly #namespace: string;

  constructor(kubeconfig: KubeConfig, namespace: string) {
    this.#kubeconfig = kubeconfig;
    this.#namespace = namespace;
    this.core = kubeconfig.makeApiClient(CoreV1Api);
  }

  /** Returns the pods whose `app` label has this value, sorted by name. */
  async list(app: string): Promise<V1Pod[]> {
    const { items } = await this.core.listNamespacedPod({ namespace: this.#namespace, labelSelector: `app=${app}` });
    return items.sort((a, b) => (a.metadata?.name ?? "").localeCompare(b.metadata?.name ?? ""));
  }

  async get(name: string): Promise<V1Pod> {
    return this.core.readNamespacedPod({ namespace: this.#namespace, name });
  }

  /** Waits until exactly `count` pods have this `app` label and all of them are Ready. */
  async untilReady(app: string, count: number, seconds = 180): Promise<V1Pod[]> {
    return pollUntil(`${count} Ready pods with app=${app}`, seconds, async () => {
      const pods = await this.list(app);
      return pods.length === count && pods.every(isPodReady) && pods;
    });
  }

  /** Runs a command in the pod's first container, and waits until it exits. */
  async exec(pod: string, command: readonly string[], seconds = 60): Promise<ExecResult> {
    const container = (await this.get(pod)).spec?.containers[0]?.name ?? "";
    return execInContainer(this.#kubeconfig, { namespace: this.#namespace, pod, container }, command, seconds);
  }

  /** Deletes a pod immediately, so that Kafka has no time for a controlled shutdown. */
  async kill(name: string): Promise<void> {
    await this.core.deleteNamespacedPod({ namespace: this.#namespace, name, gracePeriodSeconds: 0 });
  }

  /** Deletes a pod, and allows it its normal termination grace period. */
  async remove(name: string): Promise<void> {
    await this.core.deleteNamespacedPod({ namespace: this.#namespace, name });
  }

  /**
   * Evicts a pod, as a drain of its Kubernetes node does.
   * @returns false if the PodDisruptionBudget does not currently allow the eviction
   */
  async evict(name: string): Promise<boolean> {
    const body: unknown = { metadata: { name, namespace: this.#namespace } };
    const eviction = { name, namespace: this.#namespace, body: body as V1Eviction };
    try {
      await this.core.createNamespacedPodEviction(eviction);
      return true;
    } catch (error) {
      if (error instanceof ApiException && error.code === 429) return false;
      throw error;
    }
  }

  /** Removes the lifecycle hooks from a StatefulSet's pod template, so that new pods stop without the shutdown gate. */
  async withoutGate(name: string): Promise<void> {
    const apps = this.#kubeconfig.makeApiClient(AppsV1Api);
    const place = { name, namespace: this.#namespace };
    const body = await apps.readNamespacedStatefulSet(place);
    for (const container of body.spec?.template.spec?.containers ?? []) delete container.lifecycle;
    await apps.replaceNamespacedStatefulSet({ ...place, body });
  }

  /** Signals the first container's main process from the host. If it exits, the kubelet restarts the container. */
  async killProcess(name: string, signal: NodeJS.Signals = "SIGKILL"): Promise<void> {
    process.kill(await this.mainProcess(name), signal);
  }

  /** Returns the host's process id of a container's main process. `container` defaults to the first container. */
  async mainProcess(name: string, container?: string): Promise<number> {
    const statuses = (await this.get(name)).status?.containerStatuses;
    const status = statuses?.find((candidate) => container === undefined || candidate.name === container);
    const id = status?.containerID?.replace(/^.*:\/\//, "");
    if (id === undefined) throw new Error(`${name} has no running container`);
    const [main] = processesOf(id);
    if (main === undefined) throw new Error(`no process of ${name} (container ${id}) on this machine`);
    return main;
  }

  /** Scales a StatefulSet directly, bypassing the Pulumi program. */
  async scale(name: string, replicas: number): Promise<void> {
    const apps = this.#kubeconfig.makeApiClient(AppsV1Api);
    const place = { name, namespace: this.#namespace };
    const body = await apps.readNamespacedStatefulSetScale(place);
    if (body.spec) body.spec.replicas = replicas;
    await apps.replaceNamespacedStatefulSetScale({ ...place, body });
  }

  /** Returns the pod spec that a CronJob would run now. */
  async podOfCronJob(name: string): Promise<V1PodSpec> {
    const batch = this.#kubeconfig.makeApiClient(BatchV1Api);
    const { spec } = await batch.readNamespacedCronJob({ name, namespace: this.#namespace });
    const pod = spec.jobTemplate.spec?.template.spec;
    if (!pod) throw new Error(`CronJob ${name} has no pod`);
    return pod;
  }

  /** Returns the log of the newest Job `<name>-<hash>`, and whether that Job succeeded. */
  async jobLog(name: string): Promise<{ readonly succeeded: boolean; readonly log: string }> {
    const batch = this.#kubeconfig.makeApiClient(BatchV1Api);
    const { items } = await batch.listNamespacedJob({ namespace: this.#namespace });
    const made = (date: Date | undefined) => date?.getTime() ?? 0;
    const [job] = items
      .filter(({ metadata }) => metadata?.name?.startsWith(`${name}-`))
      .sort((a, b) => made(b.metadata?.creationTimestamp) - made(a.metadata?.creationTimestamp));
    const labelSelector = `job-name=${job?.metadata?.name ?? name}`;
    const pods = await this.core.listNamespacedPod({ namespace: this.#namespace, labelSelector });
    const [newest] = pods.items.sort(
      (a, b) => made(b.metadata?.creationTimestamp) - made(a.metadata?.creationTimestamp),
    );
    const pod = newest?.metadata?.name;
    if (job === undefined || pod === undefined) throw new Error(`no Job ${name}-* with a pod`);
    const log = await this.core.readNamespacedPodLog({ namespace: this.#namespace, name: pod });
    return { succeeded: (job.status?.succeeded ?? 0) > 0, log };
  }
}

/**
 * Returns the host's process ids of a container in ascending order. They are found by their cgroup, whose name contains
 * the container id.
 */
function processesOf(containerId: string): number[] {
  return readdirSync("/proc")
    .filter((entry) => /^\d+$/.test(entry) && cgroupOf(entry).includes(containerId))
    .map(Number)
    .sort((a, b) => a - b);
}

function cgroupOf(entry: string): string {
  try {
    return readFileSync(`/proc/${entry}/cgroup`, "utf8");
  } catch {
    return "";
  }
}

/** The objects that a script's pod uses from its namespace. */
export interface ScriptInputs {
  /** The ConfigMap whose keys become environment variables. */
  readonly environment?: string;
  /** The Secret that is mounted at /etc/kafka-client. With `token`, it is mounted at /run/secrets/kafka instead. */
  readonly files?: string;
  /** The token that is projected next to the Secret's files, and the ServiceAccount under which the pod runs. */
  readonly token?: { readonly account: string; readonly audience: string; readonly seconds: number };
}

/** Returns a pod that runs one shell script in an image, and that meets the `restricted` Pod Security Standard. */
export function scriptPod(image: string, script: string, { environment, files, token }: ScriptInputs = {}): V1PodSpec {
  const secret = { name: files };
  const sources = token && [
    { secret },
    { serviceAccountToken: { audience: token.audience, expirationSeconds: token.seconds, path: "token" } },
  ];
  const pod: unknown = {
    restartPolicy: "Never",
    ...(token ? { serviceAccountName: token.account } : {}),
    automountServiceAccountToken: false,
    securityContext: { runAsNonRoot: true, runAsUser: 1000, seccompProfile: { type: "RuntimeDefault" } },
    containers: [
      {
        name: "script",
        image,
        command: ["/bin/bash", "-euo", "pipefail", "-c", script],
        securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } },
        envFrom: environment === undefined ? [] : [{ configMapRef: { name: environment } }],
        volumeMounts:
          files === undefined ? [] : [{ name: "files", mountPath: token ? CLIENT_SECRETS_DIR : "/etc/kafka-client" }],
      },
    ],
    volumes:
      files === undefined
        ? []
        : [{ name: "files", ...(sources ? { projected: { sources } } : { secret: { secretName: files } }) }],
  };
  return pod as V1PodSpec;
}
