/** Finds out why the pod of a broker, controller or ZooKeeper member is not ready. */

import type { V1ContainerStatus, V1Node, V1Pod } from "@kubernetes/client-node";
import { SIDECAR_CONTRACT } from "../../components/brokers/sidecarContract.ts";
import { SERVER_CONTAINERS } from "../../components/rollout/job/restart/nodePod.ts";
import { RESTART_RUNBOOK } from "../../components/rollout/job/restart/runbook.ts";
import {
  diagnoseContainer,
  diagnoseScheduling,
  diagnoseStartup,
  settingRemedy,
} from "../cluster/diagnosis/podProblems.ts";
import { askPodPort } from "../cluster/direct/portForward.ts";
import { describeExit, lastExitOf, readCrashCause } from "../cluster/logs/containerExit.ts";
import type { StatusContext } from "./context.ts";
import type { NodeStatus } from "./report.ts";

type Diagnosis = Pick<NodeStatus, "state" | "reason">;

const SEE_RUNBOOK = `See ${RESTART_RUNBOOK}`;
const REPLACED_FIRST = `The deployment replaces this pod first. ${SEE_RUNBOOK}`;
const LOST_HOST = "If that node is lost, follow “A lost host” in docs/runbooks/troubleshooting.md.";

const withRemedy = ({ state, reason }: Diagnosis, remedy: string): Diagnosis => ({
  state,
  reason: reason && { ...reason, remedy },
});

/** @param node the pod's Kubernetes node, if the account may read it */
export async function diagnoseUnreadyPod(
  context: StatusContext,
  pod: V1Pod,
  node: V1Node | undefined,
): Promise<Diagnosis> {
  const { metadata, spec, status } = pod;
  const name = metadata?.name ?? "";
  const [{ core }, place] = [context.kubernetes, { namespace: context.namespace, pod: name }];
  const diagnosis = (state: string, message: string, words = `describe pod ${name}`, detail?: string): Diagnosis => ({
    state,
    reason: { message, ...(detail === undefined ? {} : { detail }), command: context.kubectl(words) },
  });
  const logs = (container: string): string => `logs ${name} -c ${container}`;
  const diagnoseExit = async (state: string, message: string, container: V1ContainerStatus): Promise<Diagnosis> => {
    const { cause, problem } = await readCrashCause(core, place, container);
    // Until a container is restarted, `--previous` refers to the run before, whose log the kubelet has removed.
    const words = `${logs(container.name)}${container.state?.terminated ? "" : " --previous"}`;
    const exit = lastExitOf(container);
    const lastExit = state === "crashing" && exit ? `The last time, it ${describeExit(exit)}.` : undefined;
    const withoutLog = [lastExit, problem].filter(Boolean).join(" ") || undefined;
    return diagnosis(state, message, words, cause === undefined ? withoutLog : `Log: ${cause}`);
  };
  const inits = status?.initContainerStatuses ?? [];
  const containers = [...inits, ...(status?.containerStatuses ?? [])];
  const server = containers.find((container) => SERVER_CONTAINERS.includes(container.name));
  const hasSidecar = containers.some((container) => container.name === "sidecar");

  if (node?.status?.conditions?.some(({ type, status: isReady }) => type === "Ready" && isReady !== "True"))
    return withRemedy(
      diagnosis("node down", `Kubernetes node ${spec?.nodeName} is not ready`, `describe node ${spec?.nodeName}`),
      LOST_HOST,
    );
  if (metadata?.deletionTimestamp)
    return diagnosis("stopping", "the pod is shutting down", logs(hasSidecar ? "sidecar" : "zookeeper"));
  const unscheduled = diagnoseScheduling(pod);
  if (unscheduled)
    return withRemedy(
      diagnosis("pending", `the pod cannot be scheduled (${unscheduled.reason})`),
      unscheduled.remedies.join(" ") || SEE_RUNBOOK,
    );
  for (const container of containers) {
    const subject = `container ${container.name}`;
    const problem = diagnoseContainer(pod, container);
    if (problem?.kind === "no image")
      return withRemedy(diagnosis(problem.kind, `the image ${container.image} cannot be pulled`), problem.remedy);
    if (problem?.kind === "out of memory")
      return diagnosis(problem.kind, `${subject} ran out of memory`, undefined, problem.remedy);
    if (problem)
      return withRemedy(
        await diagnoseExit(problem.kind, `${subject} keeps crashing`, container),
        `${problem.remedy} ${REPLACED_FIRST}`,
      );
    const waiting = container.state?.waiting;
    if (waiting?.reason?.endsWith("Error"))
      return withRemedy(
        diagnosis("failing", `${subject} cannot start (${waiting.message ?? waiting.reason})`),
        `${settingRemedy(pod, container.name)} ${REPLACED_FIRST}`,
      );
  }
  const preparing = await diagnoseStartup(core, pod, context.namespace);
  if (preparing?.waitReason !== undefined)
    return diagnosis("waiting", `the server ${preparing.waitReason.replace(/\.$/, "")}`, logs(preparing.name));
  for (const container of containers.filter(({ started }) => !started)) {
    const exit = lastExitOf(container);
    // An init container that has succeeded is not restarted.
    if (exit && (exit.exitCode !== 0 || !inits.includes(container)))
      return diagnoseExit(
        "restarting",
        `container ${container.name} ${describeExit(exit)} and is restarting`,
        container,
      );
  }
  if (preparing) return diagnosis("starting", `container ${preparing.name} is starting`, logs(preparing.name));
  if (!server?.state?.running) return diagnosis("starting", "the containers have not started");
  if (!hasSidecar) return diagnosis("not ready", "the server is not part of a quorum", logs(server.name));
  return diagnosis("not ready", (await askSidecar(context, name)) ?? "the readiness check fails", logs("sidecar"));
}

/** Returns the sidecar's reasons for failing the readiness probe, which Kubernetes does not record. */
async function askSidecar(
  { kubernetes, namespace, timeoutMs }: StatusContext,
  pod: string,
): Promise<string | undefined> {
  const { port, paths } = SIDECAR_CONTRACT;
  const request = `GET ${paths.ready} HTTP/1.0\r\n\r\n`;
  const response = await askPodPort(kubernetes.kubeconfig, { namespace, pod, port }, request, timeoutMs).catch(
    () => "",
  );
  const [head = "", body = ""] = response.split("\r\n\r\n");
  if (!head.startsWith("HTTP/1.1 503")) return undefined;
  if (/localhost:\d+: no answer within/.test(body)) return "Kafka does not respond";
  return body.includes("ECONNREFUSED") ? "Kafka does not accept connections" : body.trim().replaceAll("\n", "; ");
}
