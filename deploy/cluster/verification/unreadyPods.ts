/** Finds the brokers, controllers and ZooKeeper members that are not ready, with the same reasons as `status` gives. */
import type { V1StatefulSet } from "@kubernetes/client-node";
import type { AppLabel } from "../../../components/shared/labels.ts";
import { pluralize, printable } from "../../../kafka/values/messageText.ts";
import { ignoreStatus } from "../../../stacks/apiServer/retry.ts";
import { createStatusContext, type StatusContext, type StatusTarget } from "../../status/context.ts";
import { readNodes } from "../../status/nodes.ts";
import type { StatusFinding } from "../../status/report.ts";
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

/** @param deployedBrokers the number of brokers of the last deployment, because the stack file may have been edited since */
export async function checkServerPods(
  target: Omit<StatusTarget, "timeoutMs">,
  deployedBrokers = 0,
): Promise<ServerPodChecks> {
  const context = createStatusContext({ ...target, timeoutMs: REQUEST_TIMEOUT_MS });
  const { namespace, kubernetes } = context;
  const { names } = target.settings;
  const statefulSets = await kubernetes.apps.listNamespacedStatefulSet({ namespace }).catch(ignoreStatus(403));

  const checkSet = async (app: AppLabel, name: string, deployed = 0) => {
    const pods = await listPodsByApp(kubernetes.core, namespace, app);
    const nodes = new Map((await readNodes(context, pods)).map((node) => [node.pod, node]));
    const set = statefulSets?.items.find(({ metadata }) => metadata?.name === name);
    // A pod above this count is being removed on purpose.
    const length = Math.max(set?.spec?.replicas ?? 0, deployed);
    const expected = set ? Array.from({ length }, (_, ordinal) => `${name}-${ordinal}`) : [...nodes.keys()];
    const failures = expected.flatMap((pod, ordinal) => {
      const node = nodes.get(pod);
      const reason = node ? node.reason : explainMissingPod(context, set, ordinal);
      return reason ? [toFailure(pod, reason)] : [];
    });
    return { failures, isDown: expected.length > 0 && failures.length === expected.length };
  };
  const [brokers, ...others] = await Promise.all([
    checkSet("kafka", names.brokers, deployedBrokers),
    checkSet("kafka-controller", names.controllers),
    checkSet("zookeeper", names.zookeeper),
  ]);
  return { failures: [brokers, ...others].flatMap(({ failures }) => failures), allBrokersDown: brokers.isDown };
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
