/** Words what is wrong with client certificates, for both `status` and `verify`. */
import { X509Certificate } from "node:crypto";
import { CERTIFICATE_DELIVERY_NAME } from "../../../components/clientCertificates/deliveries.ts";
import type { Settings } from "../../../components/settings.ts";
import { listTrustedClientCas } from "../../../kafka/security/clientCertificateAuth.ts";
import { splitPemCertificates } from "../../../kafka/security/trustStore.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";
import { DAY_MS } from "../../../kafka/values/units.ts";
import type { CertificateCopy } from "./copies.ts";

const CA_WARNING_DAYS = 30;

export interface CertificateFinding {
  readonly message: string;
  readonly command?: string;
}

export interface CertificateCommands {
  /** Returns a kubectl command for the platform's namespace. */
  readonly kubectl: (words: string) => string;
  /** Returns a command of this program for the stack. */
  readonly command: (name: string, words?: string) => string;
}

/** Returns one finding for each state other than `current`. A problem means that applications may be unable to connect. */
export function describeCertificateCopies(
  copies: readonly CertificateCopy[],
  { kubectl, command }: CertificateCommands,
): { readonly problems: CertificateFinding[]; readonly warnings: CertificateFinding[] } {
  const byState = Map.groupBy(copies, ({ state }) => state);
  const finding = (state: CertificateCopy["state"], message: (secrets: string) => string, remedy: string) => {
    const names = (byState.get(state) ?? []).map(({ namespace, secret }) => `${namespace}/${secret}`);
    if (names.length === 0) return [];
    return [
      { message: message(`${names.length === 1 ? "Secret" : "Secrets"} ${summarizeList(names)}`), command: remedy },
    ];
  };
  const deliver = kubectl(`create job --from=cronjob/${CERTIFICATE_DELIVERY_NAME} deliver-$(date +%s)`);
  return {
    problems: [
      ...finding(
        "missing",
        (secrets) =>
          `Found no ${secrets} for a client certificate. Run the following command, and the next hourly delivery adds the certificate.`,
        command("up", "--refresh"),
      ),
      ...finding("empty", (secrets) => `No client certificate has been delivered to ${secrets}.`, deliver),
      ...finding("expired", (secrets) => `The client certificate in ${secrets} has expired.`, deliver),
      ...finding(
        "superseded",
        (secrets) => `The client certificate in ${secrets} does not match the user's current credential.generation.`,
        deliver,
      ),
    ],
    warnings: [
      ...finding("stale", (secrets) => `A renewed client certificate has not been delivered to ${secrets}.`, deliver),
      ...finding(
        "undeployed",
        (secrets) => `The Certificate that the stack file declares for ${secrets} does not exist.`,
        command("up", "--refresh"),
      ),
    ],
  };
}

/** Warns about each certificate of a company CA that a listener trusts, if it has expired or will soon. */
export function findExpiringCompanyCas({ listeners, certificates }: Settings): string[] {
  const trusted = listTrustedClientCas(listeners);
  return Object.entries(certificates.clients?.companyCas ?? {})
    .filter(([name]) => trusted.includes(name))
    .flatMap(([name, pem]) =>
      splitPemCertificates(pem).flatMap((certificate) => {
        const { subject, validTo } = new X509Certificate(certificate);
        const expiry = new Date(validTo);
        const remainingMs = expiry.getTime() - Date.now();
        if (remainingMs > CA_WARNING_DAYS * DAY_MS) return [];
        const when = `${remainingMs > 0 ? "expires" : "expired"} on ${expiry.toISOString().slice(0, 10)}`;
        return `The certificate "${subject.replaceAll("\n", ", ")}" of company CA ${name} ${when}. Add its successor to certificates.clients.companyCas.${name}, and remove it once no client needs it.`;
      }),
    );
}
