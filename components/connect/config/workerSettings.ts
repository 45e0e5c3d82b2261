/**
 * The properties of the workers that run a stack's declared connectors, applied on top of those that all workers share.
 */
import type { NamespaceDnsSettings } from "../../../kafka/listeners.ts";
import { type GroupedProperties, type KafkaProperty, overrideProperties } from "../../../kafka/properties.ts";
import { parseSecretFileReference } from "../../../kafka/security/secretFiles.ts";
import { type ClientOverride, OVERRIDE_POLICY_KEY, overridePolicyProperties } from "./clientOverrides.ts";
import { workerConverterProperties } from "./converters.ts";
import { CONNECT_PLUGIN_FOLDER, type ConnectPlugin, hasPluginSource } from "./plugins.ts";
import { CONNECT_WORKER_PATHS } from "./workers.ts";

export interface ConnectWorkerSettings {
  readonly plugins: Readonly<Record<string, ConnectPlugin>>;
  /** Whether the stack has a Schema Registry. */
  readonly registry: boolean;
  readonly namespace: NamespaceDnsSettings;
  /** The user's own properties, which take precedence. */
  readonly config: Readonly<Record<string, string>>;
  /** The client properties that the connectors override. Defaults to none. */
  readonly overrides?: readonly ClientOverride[];
  /** The properties of the brokers. Defaults to none. */
  readonly brokerConfig?: Readonly<Record<string, string>>;
}

/** Tasks that write files upload their data before they stop. The pod's grace period is longer than this. */
const TASK_SHUTDOWN_TIMEOUT_MS = 30_000;
/** This bounds how much a sink rereads after a crash. Kafka's default is one minute. */
const OFFSET_FLUSH_INTERVAL_MS = 10_000;
/**
 * How long the tasks of a lost worker wait for it to return. A restart takes longer than this, so waiting more would
 * only extend the outage.
 */
const REBALANCE_DELAY_MS = 10_000;
/** After this time, a lost worker's sink partitions are released too. Kafka's default is 45 s. */
const SESSION_TIMEOUT_MS = 20_000;

/** Returns the shorter session timeout, unless a setting of the user would keep a sink from starting with it. */
function sessionTimeoutProperties({
  config,
  overrides = [],
  brokerConfig = {},
}: ConnectWorkerSettings): KafkaProperty[] {
  const valuesOf = (property: string): string[] => [
    config[`consumer.${property}`] ?? "",
    ...overrides.filter(({ key }) => key === `consumer.override.${property}`).map(({ value }) => value),
  ];
  const isContradicted =
    valuesOf("group.protocol").some((protocol) => protocol.trim().toLowerCase() === "consumer") ||
    valuesOf("heartbeat.interval.ms").some((interval) => Number(interval) >= SESSION_TIMEOUT_MS) ||
    Number(brokerConfig["group.min.session.timeout.ms"]) > SESSION_TIMEOUT_MS;
  const timeout = Math.min(
    SESSION_TIMEOUT_MS,
    Number(brokerConfig["group.max.session.timeout.ms"] ?? SESSION_TIMEOUT_MS),
  );
  return isContradicted ? [] : [["consumer.session.timeout.ms", String(timeout)]];
}

export function applyConnectWorkerSettings(
  common: GroupedProperties,
  settings: ConnectWorkerSettings,
): GroupedProperties {
  const hasPlugins = Object.values(settings.plugins).some(hasPluginSource);
  const platformProperties = overrideProperties(common, {
    why: "Connectors of the stack",
    entries: [
      ...workerConverterProperties(settings),
      ["exactly.once.source.support", "enabled"],
      // Sinks must not read records from transactions that a source aborted.
      ["consumer.isolation.level", "read_committed"],
      ...sessionTimeoutProperties(settings),
      // A connector's permissions on the brokers must follow from its declaration, not from credentials in its config.
      ...overridePolicyProperties(
        (settings.overrides ?? []).length > 0 && (settings.config[OVERRIDE_POLICY_KEY] ?? "Allowlist") === "Allowlist",
      ),
      ["task.shutdown.graceful.timeout.ms", String(TASK_SHUTDOWN_TIMEOUT_MS)],
      ["offset.flush.interval.ms", String(OFFSET_FLUSH_INTERVAL_MS)],
      ["scheduled.rebalance.max.delay.ms", String(REBALANCE_DELAY_MS)],
      ...(hasPlugins
        ? ([
            ["plugin.path", CONNECT_PLUGIN_FOLDER],
            // Older plugins do not announce themselves through a service manifest.
            ["plugin.discovery", "hybrid_warn"],
          ] as const)
        : []),
    ],
  });
  const userEntries = Object.entries(settings.config);
  return userEntries.length === 0
    ? platformProperties
    : overrideProperties(platformProperties, { why: "The stack's own", entries: userEntries });
}

const RESERVED_KEYS: readonly (readonly [key: RegExp, why: string])[] = [
  [
    /^(?:group\.id|(?:config|offset|status)\.storage\..+)$/,
    "the platform sets the workers' group and creates their topics",
  ],
  [
    /^consumer\.group\.id$/,
    "all sinks would join one group and share the records; a connector can set consumer.override.group.id",
  ],
  [
    /^(?:consumer\.group\.instance\.id|producer\.transactional\.id)$/,
    "all tasks would have this id, and would fence each other",
  ],
  [
    /^(?:producer|consumer|admin)\.client\.id$/,
    "the clients of all tasks would have this id; a connector can override client.id",
  ],
  [/^rest\.extension\.classes$/, "the platform sets it if connect.authentication is true"],
  [/^(?:listeners|rest\..+)$/, "the Service and the network policy depend on it"],
  [/^config\.providers/, "connectors read Secrets through the platform's config providers"],
  [/^plugin\.path$/, "use connect.plugins"],
  [/^exactly\.once\.source\.support$/, "a running worker group cannot change it in one step"],
  [
    /^(?:(?:producer|consumer|admin)\.)?(?:bootstrap\.servers|security\.protocol|sasl\..+|ssl\..+)$/,
    "use security.mode",
  ],
];

/** Returns why a property must not be set in `connect.config`, or undefined if it may be set. */
export const reservedWorkerKeyReason = (key: string): string | undefined =>
  RESERVED_KEYS.find(([pattern]) => pattern.test(key))?.[1];

/** Matches a reference as Kafka reads it: a provider, an optional path and a key. */
const REFERENCE = /\$\{[^:${}]+:[^${}]*\}/g;
/** The only environment variable of their pod that workers may read. */
const POD_IP_REFERENCE = "${env:POD_IP}";

/**
 * Returns the references that none of the workers' config providers resolves. The workers would leave such text
 * unchanged and use it as the value.
 */
export const findUnresolvedWorkerReferences = (text: string): string[] =>
  (text.match(REFERENCE) ?? []).filter(
    (reference) =>
      reference !== POD_IP_REFERENCE &&
      parseSecretFileReference(reference)?.startsWith(`${CONNECT_WORKER_PATHS.logins}/`) !== true,
  );
