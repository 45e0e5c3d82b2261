/** Reads the expiry of the listeners' certificates that come from existing Secrets, which no Certificate object reports. */
import type { V1Pod } from "@kubernetes/client-node";
import { listTlsListeners, readServedCertificates } from "../cluster/network/servedCertificates.ts";
import type { StatusContext } from "./context.ts";
import type { CertificateStatus } from "./report.ts";

/** Returns the earliest expiry for each Secret, because a broker keeps its old certificate if it rejects a renewal. */
export async function readSecretCertificates(
  context: StatusContext,
  pods: readonly V1Pod[],
): Promise<CertificateStatus[]> {
  const { settings, kubernetes, namespace, timeoutMs, skip } = context;
  const reads = [...Map.groupBy(listTlsListeners(settings), ({ secret }) => secret)].map(
    async ([name, listeners]): Promise<CertificateStatus[]> => {
      if (name === undefined) return [];
      const perListener = listeners.map((listener) =>
        readServedCertificates(kubernetes.kubeconfig, namespace, pods, listener, timeoutMs),
      );
      const served = (await Promise.all(perListener)).flat();
      const failed = served.find((entry) => "error" in entry);
      if (failed) skip(`the certificate from Secret ${name} on ${failed.pod}`)(failed.error);
      const expiries = served.flatMap((entry) =>
        "certificate" in entry ? [Date.parse(entry.certificate.validTo)] : [],
      );
      if (expiries.length === 0) return [];
      return [{ name, expiresAt: new Date(Math.min(...expiries)).toISOString(), renewsAt: null, source: "secret" }];
    },
  );
  return (await Promise.all(reads)).flat();
}
