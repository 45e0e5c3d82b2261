/** Kafka's own command-line tools, run in a node's pod with the admin's login. */
import { randomUUID } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { KubeConfig, V1Pod } from "@kubernetes/client-node";
import { adminFile } from "../../components/brokers/config/adminProperties.ts";
import type { Settings } from "../../components/settings.ts";
import { apiServer } from "../../stacks/apiServer/client.ts";
import type { ClusterAccess } from "../../stacks/apiServer/kubeconfig.ts";
import { isReady, podsOfApp } from "./cluster.ts";
import { type Container, execIn, execStreaming, type Streams } from "./podExec.ts";

export interface NodeChoice {
  /** Default: the first one that is ready. */
  readonly pod?: string | undefined;
  /** Whether the tool asks a controller, which works while no broker does. */
  readonly controller?: boolean | undefined;
}

/** Where tools run. */
export interface ToolHost extends Container {
  readonly kubeconfig: KubeConfig;
  readonly controller: boolean;
}

/** What tools had in place of `--command-config` before Kafka 4.2 (KIP-1147). */
const FORMER_LOGIN_FLAGS: Readonly<Record<string, string>> = {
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
/** Tools that work on files, or connect in a way of their own. */
const WITHOUT_LOGIN =
  /^(?:kafka-(?:dump-log|e2e-latency|jmx|metadata-shell|replica-verification|run-class|storage)|zookeeper-.*)$/;
/** It reads the address from the properties file, and has no flag for it before Kafka 4.2. */
const WITHOUT_ADDRESS = "kafka-producer-perf-test";

/** The command for the pod. An address or a login among the arguments takes the place of ours. */
export function toolCommand(tool: string, args: readonly string[], controller: boolean): string[] {
  const name = tool.replace(/\.sh$/, "");
  if (!/^(?:kafka|zookeeper)-[a-z0-9-]+$/.test(name) || /-server-(?:start|stop)$/.test(name))
    throw new Error(`Found ${JSON.stringify(tool)}, expected one of Kafka's client tools, such as kafka-topics.sh.`);
  const has = (...flags: readonly string[]) => args.some((arg) => flags.includes(arg.replace(/=.*/s, "")));
  const former = FORMER_LOGIN_FLAGS[name] ?? "";
  const hasAddress = name === WITHOUT_ADDRESS || has("--bootstrap-server", "--bootstrap-controller");
  const address = controller ? "--bootstrap-controller" : "--bootstrap-server";
  const file = WITHOUT_LOGIN.test(name) ? "" : adminFile(controller ? "CONTROLLER" : "CLIENT");
  const login = has("--command-config", ...(former === "" ? [] : [former])) ? "own" : former;
  const script = readFileSync(join(import.meta.dirname, "kafkaTool.sh"), "utf8");
  return ["sh", "-c", script, "sh", file, hasAddress ? "" : address, login, tool, ...args];
}

/**
 * The pod that a tool runs in. A controller need not be ready: it isn't while the quorum is lost, which is when people ask it.
 * @throws Error that lists the pods where none will do
 */
export function chosenPod(pods: readonly V1Pod[], namespace: string, { pod, controller = false }: NodeChoice): string {
  const nameOf = (one: V1Pod) => one.metadata?.name ?? "";
  const running = pods.filter((one) => one.status?.phase === "Running" && !one.metadata?.deletionTimestamp);
  const chosen =
    pod === undefined
      ? (running.find(isReady) ?? (controller ? running[0] : undefined))
      : pods.find((one) => nameOf(one) === pod);
  if (chosen) return nameOf(chosen);
  const kind = controller ? "controller" : "broker";
  if (pods.length === 0)
    throw new Error(
      `Namespace ${namespace} has no ${kind}: is the stack up on this cluster? After \`npm start\` add --local.`,
    );
  const found = pods.map(nameOf).join(", ");
  if (pod !== undefined) throw new Error(`--pod: found ${pod}, expected one of the ${kind}s ${found}.`);
  throw new Error(`No ${kind} in namespace ${namespace} is ready: ${found}. Name one by --pod to try it anyway.`);
}

export async function toolHost(access: ClusterAccess, settings: Settings, choice: NodeChoice = {}): Promise<ToolHost> {
  const { core, kubeconfig } = apiServer(access);
  const { controller = false } = choice;
  const namespace = settings.namespace.name;
  const dedicated = controller ? await podsOfApp(core, namespace, "kafka-controller") : [];
  // Combined nodes are brokers and controllers in one; they stay so while dedicated controllers take over.
  const hasAll = dedicated.some(({ metadata }) => choice.pod === undefined || metadata?.name === choice.pod);
  const pods = hasAll ? dedicated : [...dedicated, ...(await podsOfApp(core, namespace, "kafka"))];
  return { kubeconfig, namespace, pod: chosenPod(pods, namespace, choice), container: "kafka", controller };
}

/** Ends the processes that have the first argument in their environment. */
const STOP = 'for p in /proc/[0-9]*; do ! grep -qs "$1" "$p/environ" || kill "${p#/proc/}"; done';
const STOP_SECONDS = 10;

/**
 * @returns the tool's exit code
 * @throws Error where `signal` or a lost connection ended the wait; the tool is stopped then, as Kubernetes would leave it running
 */
export async function runTool(
  host: ToolHost,
  tool: string,
  args: readonly string[],
  streams: Streams,
): Promise<number> {
  const mark = `KAFKA_PLATFORM_TOOL=${randomUUID()}`;
  const command = ["env", mark, ...toolCommand(tool, args, host.controller)];
  try {
    return await execStreaming(host.kubeconfig, host, command, streams);
  } catch (error) {
    // The first failure says more than one of this attempt.
    await execIn(host.kubeconfig, host, ["sh", "-c", STOP, "sh", mark], STOP_SECONDS).catch(() => undefined);
    throw error;
  }
}
