/** Rules for the CAs whose client certificates listeners accept. No such certificate may become a Kafka node or the admin. */
import { clientCaPrefix } from "../../../components/certificates/clientCas.ts";
import { clientCertificateSettings } from "../../../components/certificates/clientSettings.ts";
import { parseCompanyCa } from "../../../components/certificates/companyCa.ts";
import { sharesNamespaceWithClients } from "../../../components/networkPolicies/policies.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING, type SettingsRule } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import { listenerSettingPath } from "../../../components/shared/settings/listenerPath.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import { formatRedacted, type RuleFinding } from "../../../components/shared/settings/problem.ts";
import { PLATFORM_CLIENT_CA } from "../../../kafka/access/certificatePrincipals.ts";
import { listAdditionalListeners } from "../../../kafka/additionalListeners.ts";
import { DEFAULT_PRINCIPAL_BUILDER } from "../../../kafka/pluginClasses.ts";
import { listTrustedClientCas } from "../../../kafka/security/clientCertificateAuth.ts";
import { NODE_CERTIFICATE_COMMON_NAME } from "../../../kafka/security/tls.ts";
import { suggestSimilarWords } from "../../../kafka/values/suggestions.ts";

const COMPANY_CAS = "certificates.clients.companyCas";

function listCompanyCas({ certificates, listeners }: Settings) {
  const trusted = listTrustedClientCas(listeners);
  return Object.entries(clientCertificateSettings(certificates).companyCas).map(([name, pem]) => ({
    name,
    pem,
    path: `${COMPANY_CAS}.${name}`,
    isTrusted: trusted.includes(name),
  }));
}

function findPemMistake(pem: string): Pick<RuleFinding, "found" | "remedy"> | undefined {
  if (/PRIVATE\s+KEY/i.test(pem))
    return { found: "a private key", remedy: "remove the key, and replace the CA if the key was committed or shared" };
  const certificates = parseCompanyCa(pem);
  const blocks = Math.max(...[/-BEGIN\s/g, /-END\s/g].map((marker) => pem.match(marker)?.length ?? 0));
  if (blocks === 0)
    return {
      found: "text without a PEM certificate",
      remedy: "paste the content of the CA's file, from -----BEGIN CERTIFICATE----- on, and not its path or base64",
    };
  if (certificates.length < blocks)
    return {
      found: "a PEM block that is damaged or is not a certificate",
      remedy: "paste each certificate again, as `openssl x509 -in <file>` prints it",
    };
  const leaf = certificates.find(({ ca }) => !ca);
  return (
    leaf && {
      found: `the certificate of ${JSON.stringify(leaf.subject)}, which is not a CA`,
      remedy: "replace it with the certificate of the CA that issues the clients' certificates",
    }
  );
}

function unknownCaFindings(settings: Settings): RuleFinding[] {
  const known = [PLATFORM_CLIENT_CA, ...listCompanyCas(settings).map(({ name }) => name)];
  return listAdditionalListeners(settings.listeners).flatMap((listener) => {
    const { clientCa } = listener;
    if (clientCa === undefined || known.includes(clientCa)) return [];
    const path = listenerSettingPath(listener, "clientCa");
    const [similar = PLATFORM_CLIENT_CA] = suggestSimilarWords(clientCa, known);
    const remedy = `set ${path}=${similar}, or put the CA's certificate into ${COMPANY_CAS}.${clientCa}`;
    return [{ path, found: clientCa, expected: known.join(" or "), remedy }];
  });
}

/**
 * The broker properties that could change who a certificate is. Those that start with `ssl.`, `sasl.` or
 * `listener.name.` are refused in every stack, by the rule `owned-broker-key`.
 */
const BYPASS_REASONS: ReadonlyMap<string, string> = new Map([
  ["principal.builder.class", "the class could turn a certificate into the admin"],
  ["security.providers", "a provider could replace the check of certificates"],
  ["delegation.token.secret.key", "a delegation token can have the principal of a certificate"],
]);

function bypassFindings({ kafka: { config }, listeners }: Settings): RuleFinding[] {
  if (listTrustedClientCas(listeners).length === 0) return [];
  return Object.entries(config).flatMap(([key, value]) => {
    const reason = BYPASS_REASONS.get(key);
    if (reason === undefined || value === DEFAULT_PRINCIPAL_BUILDER) return [];
    return [
      {
        path: formatSettingPath(["kafka", "config", key]),
        found: `${formatRedacted(value, key)}, with a listener that has clientCa`,
        expected: `no value, because ${reason}`,
        remedy: "remove it, or remove the listeners that have clientCa",
      },
    ];
  });
}

function sharedIssuerFindings(settings: Settings): RuleFinding[] {
  const { issuer } = settings.certificates;
  if (issuer === null || settings.security.betweenNodes !== "tls") return [];
  return listCompanyCas(settings)
    .filter(({ isTrusted }) => isTrusted)
    .map(({ path }) => ({
      path,
      found: `a company CA, while the nodes trust certificates from the CA of ${issuer.kind} ${issuer.name}`,
      expected: `nodes that no client certificate for the name ${NODE_CERTIFICATE_COMMON_NAME} can join`,
      remedy:
        "if the two CAs have different roots, allow this rule and give that as the reason; in a new stack, you can set security.betweenNodes=scram instead",
    }));
}

/** Goes by the subject, because the settings do not contain the certificates of the stack's own CAs. */
function ownCaFindings(settings: Settings): RuleFinding[] {
  const prefixes = [
    ...(settings.certificates.issuer === null ? [settings.names.brokers] : []),
    clientCaPrefix(settings),
  ];
  return listCompanyCas(settings).flatMap(({ path, pem }) =>
    parseCompanyCa(pem)
      .filter(({ subject }) => prefixes.includes(/^CN=(.+)-ca(?:-\d+)?$/.exec(subject)?.[1] ?? ""))
      .map(({ subject }) => ({
        path,
        found: `the certificate of ${JSON.stringify(subject)}, which is the name of one of the stack's own CAs`,
        expected: "a CA that the stack does not run",
        remedy: `remove it, and use clientCa: ${PLATFORM_CLIENT_CA}; if another CA only has the same name, allow this rule`,
      })),
  );
}

function sharedNamespaceFindings(settings: Settings): RuleFinding[] {
  const { namespace, listeners } = settings;
  const listener = listAdditionalListeners(listeners).find(({ clientCa }) => clientCa === PLATFORM_CLIENT_CA);
  if (listener === undefined || !sharesNamespaceWithClients(settings)) return [];
  const why = namespace.create ? "is also a client namespace" : "the stack does not create";
  return [
    {
      path: listenerSettingPath(listener, "clientCa"),
      found: `${PLATFORM_CLIENT_CA}, in the namespace ${namespace.name}, which ${why}`,
      expected: "a namespace in which only the platform runs",
      remedy:
        "run applications elsewhere, or make sure that only the platform's administrators may create Certificates, CertificateRequests, Ingresses and Gateways there",
    },
  ];
}

export const CLIENT_CA_RULES: readonly SettingsRule[] = [
  {
    id: "company-ca-invalid",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "A company CA must consist of CA certificates in PEM format, without a private key.",
    check: (settings) =>
      listCompanyCas(settings).flatMap(({ path, pem }) => {
        const mistake = findPemMistake(pem);
        return mistake ? [{ path, expected: "only CA certificates, in PEM format", ...mistake }] : [];
      }),
  },
  {
    id: "client-ca-unknown",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "A listener's `clientCa` must be `platform` or the name of a company CA.",
    check: unknownCaFindings,
  },
  {
    id: "company-ca-unused",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary: "A company CA should be the `clientCa` of a listener. Otherwise brokers do not trust its certificates.",
    check: (settings) =>
      listCompanyCas(settings)
        .filter(({ isTrusted }) => !isTrusted)
        .map(({ name, path }) => ({
          path,
          found: "a CA that no listener trusts",
          expected: `a listener with clientCa: ${name}`,
          remedy: `add a listener with clientCa: ${name} to listeners.additional, or remove the CA`,
        })),
  },
  {
    id: "certificate-principal-bypassed",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "If a listener has `clientCa`, `kafka.config` must not change how principals are derived, because a client could then use its certificate to act as another user.",
    check: bypassFindings,
  },
  {
    id: "company-ca-with-issuer",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "A company CA must not share a root with the issuer of the Kafka nodes' certificates. Otherwise a client certificate with the nodes' subject would be a super user on the replication port.",
    check: sharedIssuerFindings,
  },
  {
    id: "company-ca-of-platform",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "A company CA must not be one of the stack's own CAs, because anyone who can get certificates from it could impersonate a Kafka node or another user.",
    check: ownCaFindings,
  },
  {
    id: "client-ca-namespace-shared",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "If the platform issues client certificates, it should run in a dedicated namespace. Anyone who may request a certificate in that namespace can impersonate any user that logs in with a certificate.",
    check: sharedNamespaceFindings,
  },
];
