/** What the cluster tier does to a running platform from outside: look at pods, run commands in them, take them away. */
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

/** Asks again until something is there; what it waits for and the last answer are in the error. */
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

/** Pods of one namespace, as tests see and handle them. */
export class Pods {
  readonly core: CoreV1Api;
  readonly #kubeconfig: KubeConfig;
  readonly #namespace: string;

  constructor(kubeconfig: KubeConfig, namespace: string) {
    this.#kubeconfig = kubeconfig;
    this.#namespace = namespace;
    this.core = kubeconfig.makeApiClient(CoreV1Api);
  }

  /** Pods with this label `app`, by name. */
  async list(app: string): Promise<V1Pod[]> {
    const { items } = await this.core.listNamespacedPod({ namespace: this.#namespace, labelSelector: `app=${app}` });
    return items.sort((a, b) => (a.metadata?.name ?? "").localeCompare(b.metadata?.name ?? ""));
  }

  async get(name: string): Promise<V1Pod> {
    return this.core.readNamespacedPod({ namespace: this.#namespace, name });
  }

  /** Waits until exactly so many pods of the label exist and are all Ready. */
  async untilReady(app: string, count: number, seconds = 180): Promise<V1Pod[]> {
    return pollUntil(`${count} Ready pods with app=${app}`, seconds, async () => {
      const pods = await this.list(app);
      return pods.length === count && pods.every(isPodReady) && pods;
    });
  }

  /** Runs a command in the pod's first container, to its end. */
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
   * Evicts a pod, as a drain of its node does.
   * @returns false where its disruption budget does not allow it now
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

  /** Takes the way to stop safely out of a StatefulSet's pods, as if the program had not put it there. */
  async withoutGate(name: string): Promise<void> {
    const apps = this.#kubeconfig.makeApiClient(AppsV1Api);
    const place = { name, namespace: this.#namespace };
    const body = await apps.readNamespacedStatefulSet(place);
    for (const container of body.spec?.template.spec?.containers ?? []) delete container.lifecycle;
    await apps.replaceNamespacedStatefulSet({ ...place, body });
  }

  /** Sends a signal to the first container's main process from the node; the kubelet starts it again in its place. */
  async killProcess(name: string, signal: NodeJS.Signals = "SIGKILL"): Promise<void> {
    process.kill(await this.mainProcess(name), signal);
  }

  /** Process id, on this machine, of a container's main process; by default of the first container. */
  async mainProcess(name: string, container?: string): Promise<number> {
    const statuses = (await this.get(name)).status?.containerStatuses;
    const status = statuses?.find((candidate) => container === undefined || candidate.name === container);
    const id = status?.containerID?.replace(/^.*:\/\//, "");
    if (id === undefined) throw new Error(`${name} has no running container`);
    const [main] = processesOf(id);
    if (main === undefined) throw new Error(`no process of ${name} (container ${id}) on this machine`);
    return main;
  }

  /** Sets the replicas of a StatefulSet behind the program's back. */
  async scale(name: string, replicas: number): Promise<void> {
    const apps = this.#kubeconfig.makeApiClient(AppsV1Api);
    const place = { name, namespace: this.#namespace };
    const body = await apps.readNamespacedStatefulSetScale(place);
    if (body.spec) body.spec.replicas = replicas;
    await apps.replaceNamespacedStatefulSetScale({ ...place, body });
  }

  /** The pod that a CronJob would run now. */
  async podOfCronJob(name: string): Promise<V1PodSpec> {
    const batch = this.#kubeconfig.makeApiClient(BatchV1Api);
    const { spec } = await batch.readNamespacedCronJob({ name, namespace: this.#namespace });
    const pod = spec.jobTemplate.spec?.template.spec;
    if (!pod) throw new Error(`CronJob ${name} has no pod`);
    return pod;
  }

  /** What the newest Job `<name>-<hash>` wrote, and whether it succeeded. */
  async jobLog(name: string): Promise<{ readonly succeeded: boolean; readonly log: string }> {
    const batch = this.#kubeconfig.makeApiClient(BatchV1Api);
    const { items } = await batch.listNamespacedJob({ namespace: this.#namespace });
    const made = (date: Date | undefined) => date?.getTime() ?? 0;
    const [job] = items
      .filter(({ metadata }) => metadata?.name?.startsWith(`${name}-`))
      .sort((a, b) => made(b.metadata?.creationTimestamp) - made(a.metadata?.creationTimestamp));
    const labelSelector = `job-name=${job?.metadata?.name ?? name}`;
    const pods = await this.core.listNamespacedPod({ namespace: this.#namespace, labelSelector });
    const pod = pods.items.at(-1)?.metadata?.name;
    if (job === undefined || pod === undefined) throw new Error(`no Job ${name}-* with a pod`);
    const log = await this.core.readNamespacedPodLog({ namespace: this.#namespace, name: pod });
    return { succeeded: (job.status?.succeeded ?? 0) > 0, log };
  }
}

/** Process ids of a container on this machine, the oldest first: the kubelet puts each into a control group of its name. */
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

/** What a script's pod gets from its namespace. */
export interface ScriptInputs {
  /** ConfigMap whose keys are its environment. */
  readonly environment?: string;
  /** Secret whose keys are files in /etc/kafka-client; with a token beside it in /run/secrets/kafka. */
  readonly files?: string;
  /** The token that the pod gets beside them, and the ServiceAccount that it runs under. */
  readonly token?: { readonly account: string; readonly audience: string; readonly seconds: number };
}

/** A pod that a namespace with the `restricted` standard takes: one shell script in an image. */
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
