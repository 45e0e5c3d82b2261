/** Rules for a listener's own certificate. It needs TLS, one source, and hosts that a certificate can cover. */
import { listBrokerIds } from "../../../kafka/brokers/ids.ts";
import { ipVersion } from "../../../kafka/values/ipVersion.ts";
import { ALWAYS_ERROR, type SettingsRule } from "../../rule.ts";
import { listenerSettingPath } from "../../shared/settings/listenerPath.ts";
import type { RuleFinding } from "../../shared/settings/problem.ts";
import { allExternalHosts } from "../listener.ts";
import {
  accessPath,
  forEachExternalListener,
  listOptionalListeners,
  type OptionalListener,
  whenEnabled,
} from "./helpers.ts";

/**
 * The id must appear only in the first label, and at least two labels must follow, because clients reject a wildcard
 * directly under a top-level domain.
 */
const FITS_WILDCARD = /^[^.]+(?:\.[^.{]+){2,}$/;

function sourceFindings(listener: OptionalListener): RuleFinding[] {
  if (!listener.certificate) return [];
  const { issuer, secret, wildcard } = listener.certificate;
  const path = listenerSettingPath(listener, "certificate");
  const expected = "either issuer or secret";
  if (issuer === undefined && secret === undefined) {
    const remedy = `add ${path}.issuer or ${path}.secret, or remove ${path} to use the nodes' certificate`;
    return [{ path, found: "neither issuer nor secret", expected, remedy }];
  }
  if (issuer !== undefined && secret !== undefined) {
    const remedy = `set ${path}.issuer=null to use the Secret, or set ${path}.secret=null to use the issuer`;
    return [{ path, found: `the issuer ${issuer.name} and the Secret ${secret}`, expected, remedy }];
  }
  if (secret === undefined || wildcard !== true) return [];
  return [
    {
      message: `${path}.wildcard has no effect, because the Secret's certificate already has its names.`,
      path: `${path}.wildcard`,
      found: `true, with the Secret ${secret}`,
      expected: "wildcard only together with an issuer",
      remedy: `remove ${path}.wildcard`,
    },
  ];
}

export const EXTERNAL_CERTIFICATE_RULES: readonly SettingsRule[] = [
  {
    id: "outside-certificate-without-tls",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "To use an external certificate, the security mode must be `scram-tls`, because no other mode uses TLS.",
    // The rule `additional-listener-without-tls` covers the other listeners.
    check: whenEnabled(({ externalAccess, security }) =>
      !externalAccess.certificate || security.mode === "scram-tls"
        ? []
        : [
            {
              path: accessPath("certificate"),
              found: `set, with security.mode=${security.mode}`,
              expected: "security.mode scram-tls",
              remedy: `set security.mode=scram-tls, or remove ${accessPath("certificate")}`,
            },
          ],
    ),
  },
  {
    id: "listener-certificate-source",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "A listener's certificate must come from either an issuer or an existing Secret.",
    check: (settings) => listOptionalListeners(settings).flatMap(sourceFindings),
  },
  {
    id: "outside-certificate-hosts",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "If a listener gets its certificate from an issuer, its hosts must be DNS names. A wildcard certificate must cover the host of every broker.",
    check: forEachExternalListener((listener, settings) => {
      // An existing Secret may cover any host. Each broker checks that it covers its own.
      if (listener.certificate?.issuer === undefined) return [];
      const path = listenerSettingPath(listener, "certificate");
      const address = allExternalHosts(listener, listBrokerIds(settings)).find((host) => ipVersion(host) !== 0);
      if (address !== undefined) {
        const remedy = `give every external host a DNS name, or remove ${path} to use the nodes' certificate, which can contain IP addresses`;
        return [{ path, found: `set, with the address ${address} as a host`, expected: "DNS names", remedy }];
      }
      const { certificate, hostTemplate } = listener;
      if (certificate.wildcard !== true || hostTemplate === null || FITS_WILDCARD.test(hostTemplate)) return [];
      return [
        {
          path: `${path}.wildcard`,
          found: `true, with hostTemplate ${JSON.stringify(hostTemplate)}`,
          expected: "a template such as b{id}.example.com, with {id} in the first label and at least two more labels",
          remedy: `set ${path}.wildcard=false`,
        },
      ];
    }),
  },
];
