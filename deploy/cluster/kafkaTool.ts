/** Runs Kafka's command-line tools in a broker or controller pod, with the admin's credentials. */
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { KubeConfig, V1Pod } from "@kubernetes/client-node";
import { adminConfigPath } from "../../components/brokers/config/adminProperties.ts";
import type { Settings } from "../../components/settings.ts";
import { createKubernetesClient } from "../../stacks/apiServer/client.ts";
import type { KubeconfigSource } from "../../stacks/apiServer/kubeconfig.ts";
import { isPodReadyOrDone, listPodsByApp } from "./cluster.ts";
import { type ContainerRef, type ExecStreams, execInContainer, streamPodExec } from "./podExec.ts";

export interface ToolPodOptions {
  /** The pod's name. Defaults to the first ready pod. */
  readonly pod?: string | undefined;
  /** Whether the tool connects to a controller, which works even when all brokers are down. */
  readonly controller?: boolean | undefined;
}

/** The container in which Kafka's tools run. */
export interface KafkaToolTarget extends ContainerRef {
  readonly kubeconfig: KubeConfig;
  readonly controller: boolean;
}

/** The flags that tools used instead of `--command-config` before Kafka 4.2 (KIP-1147). */
const LEGACY_CONFIG_FLAGS: Readonly<Record<string, string>> = {
  "kafka-cluster": "--config",
  "kafka-console-consumer": "--consumer.config",
  "kafka-console-producer": "--producer.config",
  "kafka-console-share-consumer": "--consumer-config",
  "kafka-consumer-perf-test": "--consumer.config",
  "kafka-leader-election": "--admin.config",
  "kafka-producer-perf-test": "--producer.config",
  "kafka-share-consumer-perf-test": "--consumer.config",
  "kafka-streams-application-reset": "--config-file",
  "kafka-verifiable-consumer": "--consumer.config",
  "kafka-verifiable-producer": "--producer.config",
};
/** These tools work on files or have their own way to connect. */
const TOOLS_WITHOUT_CREDENTIALS =
  /^(?:kafka-(?:dump-log|e2e-latency|jmx|metadata-shell|replica-verification|run-class|storage)|zookeeper-.*)$/;
/** This tool reads the bootstrap address from the properties file, and has no flag for it before Kafka 4.2. */
const TOOL_WITHOUT_BOOTSTRAP_FLAG = "kafka-producer-perf-test";

/** Builds the command to run in the pod. A bootstrap address or client config in `args` overrides the default. */
export function buildKafkaToolCommand(tool: string, args: readonly string[], controller: boolean): string[] {
  const name = tool.replace(/\.sh$/, "");
  if (!/^(?:kafka|zookeeper)-[a-z0-9-]+$/.test(name) || /-server-(?:start|stop)$/.test(name))
    throw new Error(`Found ${JSON.stringify(tool)}, expected one of Kafka's client tools, such as kafka-topics.sh.`);
  const has = (...flags: readonly string[]) => args.some((arg) => flags.includes(arg.replace(/=.*/s, "")));
  const legacyFlag = LEGACY_CONFIG_FLAGS[name] ?? "";
  const hasAddress = name === TOOL_WITHOUT_BOOTSTRAP_FLAG || has("--bootstrap-server", "--bootstrap-controller");
  const address = controller ? "--bootstrap-controller" : "--bootstrap-server";
  const file = TOOLS_WITHOUT_CREDENTIALS.test(name) ? "" : adminConfigPath(controller ? "CONTROLLER" : "CLIENT");
  const configFlag = has("--command-config", ...(legacyFlag === "" ? [] : [legacyFlag])) ? "own" : legacyFlag;
  const script = readFileSync(join(import.meta.dirname, "kafkaTool.sh"), "utf8");
  return ["sh", "-c", script, "sh", file, hasAddress ? "" : address, configFlag, tool, ...args];
}

/**
 * Returns the name of the pod to run a tool in. A controller does not have to be ready, because controllers are unready
 * while the quorum is lost, and that is when operators need to query them.
 * @throws Error that lists the pods if none is suitable
 */
export function selectToolPod(
  pods: readonly V1Pod[],
  namespace: string,
  { pod, controller = false }: ToolPodOptions,
): string {
  const nameOf = (candidate: V1Pod) => candidate.metadata?.name ?? "";
  const running = pods.filter(
    (candidate) => candidate.status?.phase === "Running" && !candidate.metadata?.deletionTimestamp,
  );
  const chosen =
    pod === undefined
      ? (running.find(isPodReadyOrDone) ?? (controller ? running[0] : undefined))
      : pods.find((candidate) => nameOf(candidate) === pod);
  if (chosen) return nameOf(chosen);
  const kind = controller ? "controller" : "broker";
  if (pods.length === 0)
    throw new Error(
      `Namespace ${namespace} has no ${kind}. Check that the stack is deployed to this cluster. If it runs on the local cluster, add --local.`,
    );
  const found = pods.map(nameOf).join(", ");
  if (pod !== undefined) throw new Error(`--pod: found ${pod}, expected one of the ${kind}s ${found}.`);
  throw new Error(
    `No ${kind} in namespace ${namespace} is ready: ${found}. To try one of them anyway, select it with --pod.`,
  );
}

export async function resolveKafkaToolTarget(
  access: KubeconfigSource,
  settings: Settings,
  choice: ToolPodOptions = {},
): Promise<KafkaToolTarget> {
  const { core, kubeconfig } = createKubernetesClient(access);
  const { controller = false } = choice;
  const namespace = settings.namespace.name;
  const dedicated = controller ? await listPodsByApp(core, namespace, "kafka-controller") : [];
  // Combined nodes are both broker and controller, and they keep both roles while dedicated controllers take over.
  const useDedicated = dedicated.some(({ metadata }) => choice.pod === undefined || metadata?.name === choice.pod);
  const pods = useDedicated ? dedicated : [...dedicated, ...(await listPodsByApp(core, namespace, "kafka"))];
  return { kubeconfig, namespace, pod: selectToolPod(pods, namespace, choice), container: "kafka", controller };
}

/** Kills every process whose environment contains the script's first argument. */
const KILL_SCRIPT = 'for p in /proc/[0-9]*; do ! grep -qs "$1" "$p/environ" || kill "${p#/proc/}"; done';
const KILL_TIMEOUT_SECONDS = 10;

/**
 * Runs a Kafka tool and streams its input and output.
 * @returns the tool's exit code
 * @throws Error if `signal` aborts or the connection is lost. The tool is then killed, because Kubernetes would leave
 * it running.
 */
export async function runKafkaTool(
  host: KafkaToolTarget,
  tool: string,
  args: readonly string[],
  streams: ExecStreams,
): Promise<number> {
  const mark = `KAFKA_PLATFORM_TOOL=${randomUUID()}`;
  const command = ["env", mark, ...buildKafkaToolCommand(tool, args, host.controller)];
  try {
    return await streamPodExec(host.kubeconfig, host, command, streams);
  } catch (error) {
    // A failed kill is ignored, because the original error is more informative.
    await execInContainer(host.kubeconfig, host, ["sh", "-c", KILL_SCRIPT, "sh", mark], KILL_TIMEOUT_SECONDS).catch(
      () => undefined,
    );
    throw error;
  }
}
