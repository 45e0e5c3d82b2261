/**
 * The checks of `verify` for additional listeners, and for certificates from existing Secrets. A broker's sidecar checks
 * such a certificate only against that broker's own host, so a missing bootstrap host would show only in the clients.
 */
import { isIP } from "node:net";
import type { Settings } from "../../../components/settings.ts";
import type { VerifyCheckResult } from "../../../components/verify/job/results.ts";
import { getErrorMessage, pluralize } from "../../../kafka/values/messageText.ts";
import type { KubernetesClient } from "../../../stacks/apiServer/client.ts";
import { ignoreStatus } from "../../../stacks/apiServer/retry.ts";
import { listPodsByApp } from "../cluster.ts";
import { isAccessError } from "../direct/errors.ts";
import { type CheckOutcome, runTimedCheck, skipForbidden } from "../objectChecks.ts";
import {
  listTlsListeners,
  readServedCertificates,
  type ServedCertificate,
  type TlsListener,
} from "./servedCertificates.ts";

const HANDSHAKE_TIMEOUT_MS = 10_000;

/** Checks that each broker presents a certificate that is valid now, and that covers the hosts that clients use. */
export function checkListenerCertificates(
  { core, kubeconfig }: Pick<KubernetesClient, "core" | "kubeconfig">,
  settings: Settings,
  timeoutMs = HANDSHAKE_TIMEOUT_MS,
): Promise<VerifyCheckResult[]> {
  const namespace = settings.namespace.name;
  const checks = listTlsListeners(settings).map((listener) => {
    const subject = listener.name === undefined ? "external listener" : `listener ${listener.name}`;
    return runTimedCheck(subject, `${subject} presents a valid certificate`, async () => {
      const pods = await listPodsByApp(core, namespace, "kafka").catch(ignoreStatus(403));
      if (!pods) return skipForbidden("pods");
      return judgeCertificates(
        await readServedCertificates(kubeconfig, namespace, pods, listener, timeoutMs),
        listener,
      );
    });
  });
  return Promise.all(checks);
}

function judgeCertificates(served: readonly ServedCertificate[], listener: TlsListener): CheckOutcome {
  if (served.length === 0) return { state: "skip", detail: "no ready broker has this listener" };
  const inaccessible = served.filter((entry) => "error" in entry && isAccessError(entry.error));
  const reached = served.filter((entry) => !inaccessible.includes(entry));
  const problems = [...Map.groupBy(reached, (entry) => findProblem(entry, listener))].flatMap(([problem, alike]) =>
    problem === undefined ? [] : [`${alike.map(({ pod }) => pod).join(", ")}: ${problem}`],
  );
  if (problems.length > 0) return { state: "FAIL", detail: problems.join("; ") };
  const [unseen] = inaccessible;
  if (unseen && "error" in unseen) return { state: "skip", detail: getErrorMessage(unseen.error) };
  return { state: "ok", detail: pluralize(served.length, "broker") };
}

function findProblem(served: ServedCertificate, { hostsOf, secret }: TlsListener): string | undefined {
  if ("error" in served) return getErrorMessage(served.error);
  const { certificate, pod } = served;
  const remedy =
    secret === undefined
      ? "Run `up` if the stack file has changed, and check that `kubectl get certificates` shows each as ready"
      : `Put a valid certificate in Secret ${secret}. If the Secret already has one, the log of the broker's sidecar container shows why it is not used`;
  const expiry = new Date(certificate.validTo);
  if (expiry.getTime() <= Date.now()) return `the certificate expired at ${expiry.toISOString()}. ${remedy}`;
  const covers = (host: string) => (isIP(host) === 0 ? certificate.checkHost(host) : certificate.checkIP(host));
  const missing = hostsOf(pod).filter((host) => covers(host) === undefined);
  return missing.length === 0 ? undefined : `the certificate does not cover ${missing.join(", ")}. ${remedy}`;
}
