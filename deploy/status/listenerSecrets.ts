/** Asks the brokers' sidecars whether their listeners can use the existing Secrets with their certificates. */
import type { V1Pod } from "@kubernetes/client-node";
import {
  type ListenerSecretProblem,
  parseListenerProblems,
  SIDECAR_CONTRACT,
} from "../../components/brokers/sidecarContract.ts";
import { summarizeList } from "../../kafka/values/messageText.ts";
import { isPodReadyOrDone } from "../cluster/cluster.ts";
import { askPodPort } from "../cluster/direct/portForward.ts";
import type { StatusContext } from "./context.ts";
import type { StatusFinding } from "./report.ts";

interface ListenerSecretFindings {
  readonly problems: StatusFinding[];
  readonly warnings: StatusFinding[];
}

const CONSEQUENCES: Readonly<Record<ListenerSecretProblem["serves"], string>> = {
  previous: "The listener keeps its previous certificate, which a new pod would lose.",
  expired: "The listener presents an expired certificate, which its clients reject.",
  fallback: "The listener presents the brokers' own certificate instead, which its clients do not expect.",
};

/** The pod decides, because the stack file may have been edited since the deployment. */
const mountsListenerSecret = ({ spec }: V1Pod): boolean =>
  (spec?.containers ?? []).some(({ env = [] }) => env.some(({ name }) => name === SIDECAR_CONTRACT.listenerSecrets));

/** An unusable Secret is only a warning while the listener still has a valid certificate. */
export async function findUnusableListenerSecrets(
  { kubernetes, namespace, timeoutMs, skip, kubectl }: StatusContext,
  pods: readonly V1Pod[],
): Promise<ListenerSecretFindings> {
  const { port, paths } = SIDECAR_CONTRACT;
  const request = `GET ${paths.state} HTTP/1.0\r\n\r\n`;
  const errors: unknown[] = [];
  const reads = pods
    .filter((pod) => mountsListenerSecret(pod) && isPodReadyOrDone(pod) && !pod.metadata?.deletionTimestamp)
    .map(async ({ metadata }) => {
      const pod = metadata?.name ?? "";
      const response = await askPodPort(kubernetes.kubeconfig, { namespace, pod, port }, request, timeoutMs).catch(
        (error: unknown) => {
          errors.push(error);
          return "";
        },
      );
      const [, body = ""] = response.split("\r\n\r\n");
      return (parseListenerProblems(body) ?? []).map((problem) => ({ pod, ...problem }));
    });
  const reported = (await Promise.all(reads)).flat();
  if (errors.length > 0) skip("whether the listeners' Secrets are usable")(errors[0]);

  const findings: ListenerSecretFindings = { problems: [], warnings: [] };
  // The reason is not part of the key, because it may contain each broker's own host.
  for (const alike of Map.groupBy(
    reported,
    ({ listener, secret, serves }) => `${listener} ${secret} ${serves}`,
  ).values()) {
    const [first] = alike;
    if (first === undefined) continue;
    const { listener, secret, reason, serves } = first;
    (serves === "previous" ? findings.warnings : findings.problems).push({
      message: `Listener ${listener} of ${summarizeList(alike.map(({ pod }) => pod))} cannot use Secret ${secret}: ${reason}.`,
      detail: `${CONSEQUENCES[serves]} Put a valid certificate and key into the Secret, which needs no restart.`,
      command: kubectl(`describe secret ${secret}`),
    });
  }
  return findings;
}
