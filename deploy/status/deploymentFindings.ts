/** Explains an unfinished deployment, and a namespace without brokers. */
import { pluralize, summarizeList } from "../../kafka/values/messageText.ts";
import { SECOND_MS } from "../../kafka/values/units.ts";
import { ignoreStatus } from "../../stacks/apiServer/retry.ts";
import { explainForbidden } from "../cluster/direct/permissions.ts";
import type { StatusContext } from "./context.ts";
import type { DeploymentProgress, StatusFinding } from "./report.ts";
import { nodeRoleOf } from "./workloads.ts";

export function describeUnfinishedDeployment(progress: DeploymentProgress, context: StatusContext): StatusFinding[] {
  // Without --refresh, a plan that has no changes would not run the engine, and the history would keep the failure.
  const command = context.command("up", "--refresh");
  if (progress === "unfinished")
    return [{ message: "The last deployment did not finish.", detail: "Fix what stopped it, and then run:", command }];
  if (progress !== "running") return [];
  return [
    {
      message: "A deployment is running, or was killed.",
      detail: "Wait for it to finish. If it is no longer running, run:",
      command,
    },
  ];
}

export async function explainAbsence(progress: DeploymentProgress, context: StatusContext): Promise<StatusFinding> {
  const { kubernetes, namespace } = context;
  const [isGone, claims] = await Promise.all([isNamespaceMissing(context), listClaims(context)]);
  const absence = `Namespace ${namespace} ${isGone ? "does not exist" : "has no brokers"} in context ${kubernetes.kubeconfig.getCurrentContext()}.`;
  const volumes = claims?.length
    ? ` It contains ${pluralize(claims.length, "volume claim")} that may hold data (${summarizeList(claims)}).`
    : "";
  return { message: absence + volumes, ...suggestNextStep(progress, claims?.length !== 0, context) };
}

function suggestNextStep(
  progress: DeploymentProgress,
  mayHaveData: boolean,
  { command, timeoutMs }: StatusContext,
): Omit<StatusFinding, "message"> {
  if (progress === "unknown")
    return {
      detail: "It is unknown whether the stack has been deployed. Check your access to the Pulumi state, and then run:",
      command: command("status", `--timeout ${Math.ceil((4 * timeoutMs) / SECOND_MS)}`),
    };
  if (progress === "none")
    return mayHaveData
      ? {
          detail:
            "The Pulumi state contains no deployment, so check the backend. To see what a new deployment would do with existing volumes, run:",
          command: command("preview"),
        }
      : { detail: "The stack has never been deployed, or was destroyed. To deploy it, run:", command: command("up") };
  const detail = {
    finished: "The stack has been deployed before, so check the context and namespace.name. If both are right, run:",
    unfinished: "The last deployment did not finish. Check the context and namespace.name. If both are right, run:",
    running: "A deployment is running, or was killed. If it is no longer running and the context is right, run:",
  }[progress];
  return { detail, command: command(progress === "finished" ? "preview" : "up", "--refresh") };
}

/** Lists are also empty for a namespace that does not exist. Some accounts may not read the namespace itself. */
const isNamespaceMissing = ({ kubernetes, namespace }: StatusContext): Promise<boolean> =>
  kubernetes.core
    .readNamespace({ name: namespace })
    .catch(ignoreStatus(404))
    .then(
      (found) => found === undefined,
      () => false,
    );

/** Returns undefined if the claims cannot be listed. */
async function listClaims({ kubernetes, namespace, skip }: StatusContext): Promise<string[] | undefined> {
  const claims = await kubernetes.core
    .listNamespacedPersistentVolumeClaim({ namespace })
    .catch(explainForbidden("list persistentvolumeclaims", namespace))
    .catch(skip("volume claims"));
  return claims?.items.filter((claim) => nodeRoleOf(claim) !== undefined).map(({ metadata }) => metadata?.name ?? "");
}
