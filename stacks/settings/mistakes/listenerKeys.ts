/** Maps the listener settings of Bitnami's chart and of Strimzi to `externalAccess` and `listeners.additional`. */

import {
  formatSettingPath,
  getAtPath,
  isJsonObject,
  parseSettingPath,
  type SettingPathSegment,
} from "../../../components/shared/settings/path.ts";
import { PLATFORM_CLIENT_CA } from "../../../kafka/access/certificatePrincipals.ts";
import { settingAcceptsValue } from "../schemaKeys.ts";
import { formatSetAdvice } from "./brokerProperty.ts";
import type { ForeignKey, ForeignKeyHint } from "./foreignKeyHint.ts";

const ADDITIONAL_LISTENER = /^listeners\.additional\.\w+$/;
const ANY_LISTENER = /^(?:externalAccess|listeners\.additional\.\w+)$/;
const LISTENER_CERTIFICATE = /^(?:externalAccess|listeners\.additional\.\w+)\.certificate$/;
const TLS_SECTION = /^(?:security|externalAccess|listeners\.(?:client|additional\.\w+))$/;
const DEFAULT_LOGIN_REMEDY =
  "remove it, because an additional listener uses TLS and SCRAM-SHA-512 unless it has clientCa or authentication: none";

/** Advises a setting below the mapping that contains the key. */
const setOwn =
  (setting: string) =>
  ({ section, value }: ForeignKey): string =>
    `remove it, and ${formatSetAdvice(`${section}.${setting}`, value)}`;

/** Shows a valid name, which `formatSetAdvice` would hide because the setting is called `secret`. */
function secretRemedy(path: string, name: unknown): string {
  const shown = typeof name === "string" && settingAcceptsValue(parseSettingPath(path), name) ? name : "<name>";
  return `remove it, and set ${path}=${shown} for a Secret with tls.crt and tls.key`;
}

export const LISTENER_HINTS: readonly ForeignKeyHint[] = [
  {
    at: /^listeners$/,
    key: /^(?:extraListeners|extra)$/,
    remedy: "use listeners.additional instead, as in additional: { apps: { type: internal, port: 9095 } }",
  },
  {
    at: /^listeners$/,
    key: /^(?:external|advertisedListeners)$/,
    remedy: "use externalAccess instead, and listeners.additional for more listeners",
  },
  { at: ANY_LISTENER, key: /^containerPort$/, remedy: "use {at}.port instead" },
  {
    at: ANY_LISTENER,
    key: /^(?:loadBalancerSourceRanges|allowed(?:Cidrs|Ips|Ranges)|allowlist|whitelist|cidrs)$/i,
    remedy: "use {at}.sourceRanges instead",
  },
  { at: ANY_LISTENER, key: /^externalTrafficPolicy$/, remedy: setOwn("trafficPolicy") },
  { at: ANY_LISTENER, key: /^loadBalancerIPs?$/, remedy: "use {at}.addresses instead" },
  { at: ANY_LISTENER, key: /^class$/, remedy: setOwn("loadBalancerClass") },
  { at: ANY_LISTENER, key: /^loadBalancerAnnotations$/, remedy: "use {at}.brokerAnnotations instead" },
  {
    at: ANY_LISTENER,
    key: /^advertisedHostTemplate$/,
    remedy: "use {at}.hostTemplate instead, with {id} for the broker's id",
  },
  {
    at: ANY_LISTENER,
    key: /^(?:existingSecret|secretName)$/,
    remedy: ({ section, value }) => secretRemedy(`${section}.certificate.secret`, value),
  },
  {
    at: ANY_LISTENER,
    key: /^brokerCertChainAndKey$/,
    remedy: ({ section, value }) => secretRemedy(`${section}.certificate.secret`, getAtPath(value, ["secretName"])),
  },
  {
    at: ANY_LISTENER,
    key: /^configuration$/,
    remedy:
      "write its settings directly below {at}, as hostTemplate, loadBalancerClass, bootstrapAnnotations, brokerAnnotations and certificate.secret",
  },
  {
    at: LISTENER_CERTIFICATE,
    key: /^(?:existingSecret|secretName)$/,
    remedy: ({ section, value }) => secretRemedy(`${section}.secret`, value),
  },
  { at: ADDITIONAL_LISTENER, key: /^name$/, remedy: "remove it, because the key above is the listener's name" },
  {
    at: ADDITIONAL_LISTENER,
    key: /^protocol$/,
    remedy: ({ section, value }) =>
      value === "PLAINTEXT"
        ? `remove it, and for clients that cannot log in, set ${section}.authentication=none and ${section}.tls=false`
        : DEFAULT_LOGIN_REMEDY,
  },
  {
    at: TLS_SECTION,
    key: /^(?:ssl)?(?:enabled)?protocols$|^(?:tls)?minversion$|^mintlsversion$/i,
    remedy: "use {at}.tlsVersions instead",
  },
  { at: TLS_SECTION, key: /^(?:ssl|tls)?ciphers$/i, remedy: "use {at}.cipherSuites instead" },
  {
    at: /^listeners\.(?:replication|controller)$/,
    key: /^maxConnection/,
    remedy: "remove it, because a limit could block the connections between Kafka nodes",
  },
  {
    at: /^listeners\.(?:replication|controller)$/,
    key: /^(?:tlsVersions|cipherSuites)$/,
    remedy: "use security.{key} instead",
  },
  {
    at: ADDITIONAL_LISTENER,
    key: /^networkPolicyPeers$/,
    remedy: "use {at}.namespaces instead, or {at}.sourceRanges for load balancers",
  },
  {
    at: ADDITIONAL_LISTENER,
    key: /^(?:gateway|routeLabels|nodePorts|sharedHost|mirrorPort|closed)$/,
    remedy: "remove it, because only externalAccess supports {key}",
  },
];

/** A guess by similarity could suggest a weaker suite, or a listener without authentication. */
function remedyForSecurityValue(path: readonly SettingPathSegment[], value: unknown): string | undefined {
  const [parent, key] = [formatSettingPath(path.slice(0, -1)), path.at(-1)];
  if (
    typeof key === "number" &&
    path.at(-2) === "tlsVersions" &&
    /^(?:ssl|tls ?v?1(?:\.[01])?$|1\.[01]$)/i.test(String(value))
  )
    return "remove it, because Java has disabled the versions before TLS 1.2";
  if (typeof key === "number" && path.at(-2) === "cipherSuites")
    return "write a suite from this list, under its IANA name; other suites lack forward secrecy, or Java or Node.js do not offer them";
  if (!ADDITIONAL_LISTENER.test(parent)) return undefined;
  if (key === "tls" && isJsonObject(value))
    return `write tlsVersions, cipherSuites and certificate directly below ${parent}`;
  if (key !== "authentication" || value === false) return undefined;
  return (getAtPath(value, ["type"]) ?? value) === "tls"
    ? `remove it, and set ${parent}.clientCa=${PLATFORM_CLIENT_CA}`
    : DEFAULT_LOGIN_REMEDY;
}

/** Returns the advice for a Secret, a type or a port that a listener cannot have, or `undefined`. */
export function remedyForListenerValue(path: readonly SettingPathSegment[], value: unknown): string | undefined {
  const forSecurity = remedyForSecurityValue(path, value);
  if (forSecurity !== undefined) return forSecurity;
  const parent = formatSettingPath(path.slice(0, -1));
  if (LISTENER_CERTIFICATE.test(parent) && path.at(-1) === "secret")
    return "write only the name of a Secret in the platform's namespace that contains tls.crt and tls.key";
  if (!ADDITIONAL_LISTENER.test(parent)) return undefined;
  if (path.at(-1) === "port" && typeof value === "number" && value > 0 && value < 1024)
    return `choose a port from 1024 to 65535, because brokers do not run as root; for load balancers, also set ${parent}.advertisedPort=${value}`;
  if (path.at(-1) !== "type" || typeof value !== "string") return undefined;
  if (/^cluster-?ip$/i.test(value)) return `set ${parent}.type=internal`;
  return /^(?:nodeport|gateway|ingress|route|tlsroute)$/i.test(value)
    ? "use externalAccess instead, because only that listener supports node ports, gateways and OpenShift Routes"
    : undefined;
}
