/** Reads a Strimzi cluster's listeners, and maps them to a stack's security mode and additional listeners. */
import { ANONYMOUS_USER } from "../../../kafka/access/platformUsers.ts";
import type { SecurityMode } from "../../../kafka/security/modes.ts";
import { assertListenerCount } from "../additionalListeners.ts";
import type { FieldReader } from "../fields.ts";
import { SKIP_REASONS } from "../skipReasons.ts";
import type { OptionalSetting } from "../source.ts";
import {
  convertAdditionalListeners,
  convertRouteListener,
  readLimits,
  type StrimziListener,
} from "./additionalListeners.ts";
import type { ImportedClientsCa } from "./clientsCa.ts";
import type { LoadBalancerContext } from "./loadBalancers.ts";
import { hasPeerNamespaces } from "./peers.ts";

export interface ImportedListeners {
  readonly mode: SecurityMode;
  readonly optionalSettings: readonly OptionalSetting[];
  readonly notes: readonly string[];
  readonly changes: readonly string[];
}

interface Listener extends StrimziListener {
  readonly port: string;
}

const INTERNAL_TYPES = ["internal", "cluster-ip"];
/** The authentication types that a stack supports on additional listeners. */
const USER_AUTH_TYPES: readonly (string | undefined)[] = ["scram-sha-512", "tls"];
const ADDITIONAL_TYPES = ["internal", "loadbalancer"];
const CLIENT_PORT = "9092";

/**
 * Chooses the security mode, converts the further listeners, and describes those that are not imported.
 * @param hasUsers whether the source has any KafkaUser resources
 * @param importClientsCa is called only if a listener with client certificates is converted
 */
export function convertStrimziListeners(
  kafka: FieldReader,
  hasUsers: boolean,
  context: LoadBalancerContext,
  importClientsCa: () => ImportedClientsCa,
): ImportedListeners {
  const listeners = readListeners(kafka);
  assertListenerCount(listeners.length, "spec.kafka.listeners");
  const authenticated = listeners.filter(({ authentication: login }) => login !== undefined);
  const anonymous = listeners.filter(({ authentication: login }) => login === undefined);
  const tls = (some: readonly Listener[]) => some.some((listener) => listener.tls);
  const mode = (): SecurityMode => {
    if (authenticated.length > 0) return tls(authenticated) ? "scram-tls" : "scram";
    // An encrypted listener stays encrypted, even though that adds authentication.
    if (hasUsers || limitsAnonymousUser(kafka) || (anonymous.length > 0 && anonymous.every((listener) => listener.tls)))
      return tls(anonymous) ? "scram-tls" : "scram";
    return "plaintext";
  };
  const chosen = mode();
  // The mappings of Strimzi 0.22 have other fields for hosts and annotations.
  const current = kafka.field("listeners").isList && chosen === "scram-tls" ? listeners : [];
  const convertible = current.filter((listener) => canBeAdditional(listener) || canStayAnonymous(listener));
  // The client listener always presents the nodes' certificate, and takes only passwords.
  const mustBeAdditional = convertible.filter(
    (listener) => hasOwnCertificate(listener) || listener.authentication !== "scram-sha-512",
  );
  const main = findMainListener(
    listeners.filter((listener) => !mustBeAdditional.includes(listener)),
    chosen,
  );
  const further = convertible.filter((listener) => listener !== main);
  const ca = further.some(takesCertificates) ? importClientsCa() : undefined;
  const additional = convertAdditionalListeners(
    further.map((listener) => (ca && takesCertificates(listener) ? { ...listener, clientCa: ca.name } : listener)),
    context,
  );
  const route = current.find(canBeRoute);
  const external = route && convertRouteListener(route, context);
  const skipped = listeners.filter((listener) => !further.includes(listener) && listener !== route);
  // Any other listener without authentication has its own line.
  const losesAnonymousAccess = anonymous.some(
    (listener) => listener === main || (authenticated.length === 0 && skipped.includes(listener)),
  );
  return {
    mode: chosen,
    optionalSettings: [
      ...(main ? convertClientLimits(main) : []),
      ...additional.optionalSettings,
      ...(external?.optionalSettings ?? []),
      ...(ca?.optionalSettings ?? []),
    ],
    notes: [
      ...skipped.flatMap((listener) => {
        const why = describeSkippedListener(listener, chosen, listener === main);
        return why.length === 0 ? [] : [`${listener.label}: ${why.join("; ")}`];
      }),
      ...additional.notes,
      ...(external?.notes ?? []),
    ],
    changes: [
      ...(main && main.port !== CLIENT_PORT
        ? [`clients connect to port ${CLIENT_PORT} (listeners.client.port) instead of ${main.port}`]
        : []),
      ...(chosen !== "plaintext" && losesAnonymousAccess
        ? [
            `clients must log in (security.mode), but the source has a listener without authentication${chosen === "scram-tls" ? `; ${SKIP_REASONS.anonymous}` : ""}`,
          ]
        : []),
      ...(ca?.changes ?? []),
    ],
  };
}

const canBeAdditional = ({ type, tls, authentication }: Listener): boolean =>
  ADDITIONAL_TYPES.includes(type) && tls && USER_AUTH_TYPES.includes(authentication);

/** Without peers, the source admits every pod, and only the user can decide which namespaces the stack admits. */
const canStayAnonymous = ({ type, authentication, fields }: Listener): boolean =>
  type === "internal" && authentication === undefined && hasPeerNamespaces(fields);

const canBeRoute = ({ type, tls, authentication }: Listener): boolean =>
  type === "route" && tls && authentication === "scram-sha-512";

/** In the plaintext mode every client may do everything, which would be more than such a source allows. */
function limitsAnonymousUser(kafka: FieldReader): boolean {
  const authorization = kafka.at("authorization");
  return (
    !authorization.isEmpty &&
    !authorization.texts("superUsers").includes(ANONYMOUS_USER) &&
    kafka.rawProperties("config")["allow.everyone.if.no.acl.found"]?.toLowerCase() !== "true"
  );
}

const convertClientLimits = ({ label, fields }: Listener): OptionalSetting[] =>
  Object.entries(readLimits(fields)).map(([key, value]) => ({
    source: `configuration.${key} of ${label}`,
    path: ["listeners", "client", key],
    value,
  }));

const takesCertificates = ({ authentication }: Listener): boolean => authentication === "tls";

const hasOwnCertificate = ({ fields }: Listener): boolean =>
  !fields.field("configuration.brokerCertChainAndKey").isEmpty;

/** Returns the source listener that the stack's client listener replaces. */
function findMainListener(listeners: readonly Listener[], mode: SecurityMode): Listener | undefined {
  const internal = listeners.filter(({ type }) => INTERNAL_TYPES.includes(type));
  const candidates = internal.filter(
    ({ tls, authentication: login }) => tls === (mode === "scram-tls") && login !== "oauth",
  );
  const withLogin = (type: string) => candidates.find(({ authentication }) => authentication === type);
  return withLogin("scram-sha-512") ?? withLogin("tls") ?? candidates[0];
}

function describeSkippedListener(
  { type, tls, authentication: login }: Listener,
  mode: SecurityMode,
  isMain: boolean,
): string[] {
  return [
    ...(INTERNAL_TYPES.includes(type)
      ? []
      : [
          "external clients need externalAccess or a loadBalancer entry of listeners.additional, with addresses that the old cluster does not use",
        ]),
    ...(type === "route" ? ["only the first route listener with TLS and SCRAM becomes externalAccess"] : []),
    ...(login === "tls"
      ? [
          "only an internal or loadBalancer entry of listeners.additional takes client certificates, and users need a password on other listeners",
        ]
      : []),
    ...(login === "oauth" ? ["use security.tokens for token authentication"] : []),
    ...(login === undefined || login === "oauth" || USER_AUTH_TYPES.includes(login)
      ? []
      : [`authentication of type ${login} is not supported`]),
    ...(login === "custom" ? [SKIP_REASONS.clientCertificates] : []),
    ...(!isMain && INTERNAL_TYPES.includes(type) && login !== "oauth" && login !== "tls"
      ? [describeExtraListener(tls, login, mode)]
      : []),
  ];
}

function describeExtraListener(tls: boolean, login: string | undefined, mode: SecurityMode): string {
  if (mode === "plaintext" && tls)
    return `for encryption, use security.mode scram-tls, which also requires a login; then, ${SKIP_REASONS.anonymous}`;
  if (mode === "scram" && login === undefined)
    return `every client must log in, unless you use security.mode scram-tls; then, ${SKIP_REASONS.anonymous}`;
  if (mode === "scram-tls" && login === undefined)
    return `only a listener of type internal whose networkPolicyPeers select namespaces by name is imported without a login; ${SKIP_REASONS.anonymous}`;
  return `the client listener has security.mode ${mode}, and only internal and loadbalancer listeners with TLS and SCRAM or client certificates become additional listeners`;
}

function readListeners(kafka: FieldReader): Listener[] {
  const listeners = kafka.at("listeners");
  if (listeners.isList) return kafka.list("listeners").map((listener) => toListener(listener, {}));
  // Up to Strimzi 0.22, listeners were a mapping of plain, tls and external, each with a fixed port.
  const older = { plain: { port: "9092" }, tls: { port: "9093", tls: true }, external: { port: "9094", tls: true } };
  return Object.entries(older)
    .filter(([name]) => listeners.keys.includes(name))
    .map(([name, defaults]) => {
      const listener = listeners.at(name);
      if (listener.keys.length === 0) listener.markAsRead();
      return toListener(listener, { name, ...defaults });
    });
}

function toListener(listener: FieldReader, defaults: Partial<Listener>): Listener {
  const tls = listener.text("tls");
  const name = listener.text("name") ?? defaults.name ?? "";
  const port = listener.text("port") ?? defaults.port ?? "";
  const type = listener.text("type") ?? "internal";
  return {
    label: `listener ${name} (${type}, port ${port})`,
    name,
    port,
    type,
    fields: listener,
    tls: tls === undefined ? defaults.tls === true : tls === "true",
    authentication: listener.at("authentication").text("type"),
  };
}
