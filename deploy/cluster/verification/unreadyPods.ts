/** Finds the brokers, controllers and ZooKeeper members that are not ready, with the same reasons as `status` gives. */

import type { V1StatefulSet } from "@kubernetes/client-node";
import type { AppLabel } from "../../../components/shared/labels.ts";
import { listPoolRanges, poolStatefulSetName } from "../../../kafka/brokers/ids.ts";
import { pluralize, printable } from "../../../kafka/values/messageText.ts";
import { statefulSetOfPod } from "../../../kafka/values/podNames.ts";
import { ignoreStatus } from "../../../stacks/apiServer/retry.ts";
import { createStatusContext, type StatusContext, type StatusTarget } from "../../status/context.ts";
import { readNodes } from "../../status/nodes.ts";
import type { NodeStatus, StatusFinding } from "../../status/report.ts";
import { listPodsByApp } from "../cluster.ts";
import type { VerificationCheck } from "./agentLog.ts";

export interface ServerPodChecks {
  /** One failed check for each pod that is not ready. */
  readonly failures: readonly VerificationCheck[];
  /** Whether the stack has brokers and none of them is ready. */
  readonly allBrokersDown: boolean;
}

/** A sidecar that does not give its reason within this time must not delay the report. */
const REQUEST_TIMEOUT_MS = 5_000;

/** @param deployedBrokers the broker pods of the last deployment, because the stack file may have been edited since */
export async function checkServerPods(
  target: Omit<StatusTarget, "timeoutMs">,
  deployedBrokers: readonly string[] = [],
): Promise<ServerPodChecks> {
  const context = createStatusContext({ ...target, timeoutMs: REQUEST_TIMEOUT_MS });
  const { namespace, kubernetes } = context;
  const { names } = target.settings;
  const statefulSets = await kubernetes.apps.listNamespacedStatefulSet({ namespace }).catch(ignoreStatus(403));

  const checkSet = (name: string, nodes: readonly NodeStatus[]) => {
    const set = statefulSets?.items.find(({ metadata }) => metadata?.name === name);
    const isOwn = (pod: string): boolean => statefulSetOfPod(pod) === name;
    // A pod above this count is being removed on purpose.
    const length = Math.max(set?.spec?.replicas ?? 0, deployedBrokers.filter(isOwn).length);
    const expected = set
      ? Array.from({ length }, (_, ordinal) => `${name}-${ordinal}`)
      : nodes.map(({ pod }) => pod).filter(isOwn);
    return expected.map((pod, ordinal) => {
      const node = nodes.find((found) => found.pod === pod);
      const reason = node ? node.reason : explainMissingPod(context, set, ordinal);
      return reason && toFailure(pod, reason);
    });
  };
  /** Returns an item for each expected pod, which is undefined if the pod is ready. */
  const checkApp = async (app: AppLabel, knownSets: readonly string[]) => {
    const nodes = await readNodes(context, await listPodsByApp(kubernetes.core, namespace, app));
    const sets = new Set([...knownSets, ...nodes.map(({ pod }) => statefulSetOfPod(pod))]);
    return [...sets].flatMap((name) => checkSet(name, nodes));
  };
  const declaredSets = listPoolRanges(target.settings).map(({ name }) => poolStatefulSetName(names.brokers, name));
  const [brokers, ...others] = await Promise.all([
    checkApp("kafka", [...declaredSets, ...deployedBrokers.map(statefulSetOfPod)]),
    checkApp("kafka-controller", [names.controllers]),
    checkApp("zookeeper", [names.zookeeper]),
  ]);
  return {
    failures: [brokers, ...others].flat().filter((failure) => failure !== undefined),
    allBrokersDown: brokers.length > 0 && !brokers.includes(undefined),
  };
}

function toFailure(pod: string, { message, detail, command }: StatusFinding): VerificationCheck {
  const next = command?.startsWith("kubectl") ? "See" : "Run";
  const sentences = [message, detail && printable(detail).replace(/\.$/, ""), command && `${next}: ${command}`];
  return { title: `${pod} is not ready`, state: "FAIL", detail: sentences.filter(Boolean).join(". ") };
}

function explainMissingPod(
  { kubectl, command }: StatusContext,
  set: V1StatefulSet | undefined,
  ordinal: number,
): StatusFinding {
  const name = set?.metadata?.name ?? "";
  const replicas = set?.spec?.replicas ?? 0;
  return ordinal < replicas
    ? { message: "the pod does not exist", command: kubectl(`describe statefulset ${name}`) }
    : {
        message: `StatefulSet ${name} is scaled to ${pluralize(replicas, "pod")}`,
        command: command("up", "--refresh"),
      };
}
