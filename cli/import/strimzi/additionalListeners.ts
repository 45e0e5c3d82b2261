/** Converts Strimzi listeners to entries of `listeners.additional`, or to `externalAccess` if they use Routes. */
import type { JsonObject } from "../../../components/shared/settings/path.ts";
import { CONNECTION_LIMIT_PROPERTY_KEYS } from "../../../kafka/security/listenerOptions.ts";
import { importAdditionalListeners, type SourceListener } from "../additionalListeners.ts";
import type { FieldReader } from "../fields.ts";
import { SKIP_REASONS } from "../skipReasons.ts";
import type { OptionalSetting } from "../source.ts";
import { convertLoadBalancers, type LoadBalancerContext } from "./loadBalancers.ts";
import { readPeerNamespaces, readPeerRanges } from "./peers.ts";
import { convertRoutes } from "./routes.ts";

export interface StrimziListener {
  /** How messages refer to the listener. */
  readonly label: string;
  readonly name: string;
  readonly type: string;
  readonly fields: FieldReader;
  readonly tls: boolean;
  /** The authentication type, or undefined if the listener is unauthenticated. */
  readonly authentication: string | undefined;
  /** The CA whose client certificates the listener takes in the stack. It is absent if clients use passwords. */
  readonly clientCa?: string;
}

const NETWORK_POLICIES: OptionalSetting = {
  source: "networkPolicyPeers",
  path: ["security", "networkPolicies"],
  value: true,
  changes: [
    "security.networkPolicies is enabled, because a listener has networkPolicyPeers; the client listener, and each internal listener without namespaces, then admits only clients.namespaces",
  ],
};

/** Strimzi's resources cannot contain ACLs for the anonymous user, and a stack has no anonymous super user. */
const WITHOUT_ROLES = "its clients can neither write nor read until you give them roles in users.anonymous.roles";

/** The first row that matches a field's path applies, and the match is what the report shows. */
const REASONS: readonly (readonly [pattern: RegExp, why: string])[] = [
  [
    /^networkPolicyPeers\.\d+/,
    "an internal listener admits whole namespaces by name, and a load balancer admits sourceRanges, or everybody if it has none",
  ],
  [
    /^.*\.loadBalancerIP$/,
    "the old cluster still uses these addresses; reserve others, and list them in addresses, or request them in brokerAnnotations if the stack has pools",
  ],
  [/^configuration\.bootstrap\.alternativeNames/, "a listener has one bootstrapHost"],
  [/^configuration\.(?:(?:bootstrap|brokers\.\d+)\.)?\w+/, "the stack has no such setting for this listener or broker"],
];

export function convertAdditionalListeners(
  listeners: readonly StrimziListener[],
  context: LoadBalancerContext,
): { optionalSettings: OptionalSetting[]; notes: string[] } {
  const converted = listeners.map((listener) => convertListener(listener, context));
  const hasPeers = listeners.some(({ fields }) => !fields.field("networkPolicyPeers").isEmpty);
  return {
    optionalSettings: [...importAdditionalListeners(converted), ...(hasPeers ? [NETWORK_POLICIES] : [])],
    notes: listeners.flatMap(describeUnreadFields),
  };
}

export function convertRouteListener(
  listener: StrimziListener,
  context: LoadBalancerContext,
): { optionalSettings: OptionalSetting[]; notes: string[] } {
  const { label, name, fields } = listener;
  const configuration = fields.at("configuration");
  const [routes, certificate] = [convertRoutes(name, configuration, context), readCertificate(configuration, false)];
  const value = { enabled: true, type: "route", ...routes.settings, ...certificate.settings, ...readLimits(fields) };
  const changes = [`${label}: ${["it becomes externalAccess", ...routes.changes, ...certificate.changes].join("; ")}`];
  return {
    optionalSettings: [{ source: label, path: ["externalAccess"], value, changes }],
    notes: describeUnreadFields(listener),
  };
}

/** Returns the listener's connection limits, which have the same keys in Strimzi and in a stack. */
export const readLimits = (listener: FieldReader): Record<string, number> =>
  Object.fromEntries(
    Object.keys(CONNECTION_LIMIT_PROPERTY_KEYS).flatMap((key) => {
      const limit = listener.at("configuration").count(key);
      return limit === undefined ? [] : [[key, limit]];
    }),
  );

function convertListener(
  { label, name, type, fields, tls, authentication, clientCa }: StrimziListener,
  context: LoadBalancerContext,
): SourceListener {
  const configuration = fields.at("configuration");
  const isInternal = type === "internal";
  const certificate = readCertificate(configuration, isInternal);
  const listener = { source: label, name, port: fields.count("port") ?? 0 };
  if (isInternal) {
    // A stack's brokers always advertise their full names.
    if (configuration.field("useServiceDnsDomain").value === true) configuration.flag("useServiceDnsDomain");
    const namespaces = readPeerNamespaces(fields);
    const isAnonymous = authentication === undefined;
    const settings = {
      clientCa,
      ...(isAnonymous ? { authentication: "none" } : {}),
      ...(tls ? {} : { tls }),
      ...(namespaces.length > 0 ? { namespaces } : {}),
      ...certificate.settings,
      ...readLimits(fields),
    };
    const changes = [...(isAnonymous ? [WITHOUT_ROLES] : []), ...certificate.changes];
    return { ...listener, type: "internal", settings, changes };
  }
  const loadBalancers = convertLoadBalancers(name, configuration, context);
  const trafficPolicy = configuration.text("externalTrafficPolicy");
  const ranges = configuration.texts("loadBalancerSourceRanges");
  // Without the policy Local, brokers see the addresses of Kubernetes nodes, so the peers are not the clients' networks.
  const sourceRanges = ranges.length === 0 && trafficPolicy === "Local" ? readPeerRanges(fields) : ranges;
  return {
    ...listener,
    type: "loadBalancer",
    settings: {
      clientCa,
      ...loadBalancers.settings,
      loadBalancerClass: configuration.text("class"),
      sourceRanges: sourceRanges.length > 0 ? sourceRanges : undefined,
      trafficPolicy,
      ...certificate.settings,
      ...readLimits(fields),
    },
    changes: [...loadBalancers.changes, ...certificate.changes],
  };
}

function readCertificate(configuration: FieldReader, isInternal: boolean): { settings: JsonObject; changes: string[] } {
  const source = configuration.at("brokerCertChainAndKey");
  if (source.isEmpty) return { settings: {}, changes: [] };
  const secret = source.text("secretName") ?? "";
  const renamed = Object.entries({ certificate: "tls.crt", key: "tls.key" }).flatMap(([field, expected]) => {
    const found = source.text(field) ?? expected;
    return found === expected ? [] : [`${found} as ${expected}`];
  });
  const keys = renamed.length > 0 ? `, with ${renamed.join(" and ")}` : "";
  return {
    settings: { certificate: { secret } },
    changes: [
      `before you deploy, create the Secret ${secret} in the stack's namespace${keys}; its certificate must cover ${isInternal ? "the names of the stack's broker pods" : "the new hosts"}`,
    ],
  };
}

/** These fields are reported with their listener, because the general reasons do not apply to an imported listener. */
function describeUnreadFields({ label, fields }: StrimziListener): string[] {
  const depth = fields.path.split(".").length;
  const skipped = fields
    .unreadPaths()
    .map((path) => path.slice(depth))
    // An empty peer or selector matches everything, but other empty fields have no effect.
    .filter((path) => (path[0] === "networkPolicyPeers" && path.length > 1) || !isEmptyAt(fields, path))
    .map((path) => explain(path.join(".")));
  fields.markAsRead();
  return [...Map.groupBy(skipped, ({ why }) => why)].map(
    ([why, entries]) => `${[...new Set(entries.map(({ key }) => key))].join(", ")} of ${label}: ${why}`,
  );
}

const isEmptyAt = (fields: FieldReader, path: readonly string[]): boolean =>
  path.every((key) => !key.includes(".")) && fields.field(path.join(".")).isEmpty;

function explain(path: string): { key: string; why: string } {
  const [pattern, why = SKIP_REASONS.unknown] = REASONS.find(([start]) => start.test(path)) ?? [];
  return { key: (pattern?.exec(path)?.[0] ?? path).replaceAll(/\.(\d+)/g, "[$1]"), why };
}
