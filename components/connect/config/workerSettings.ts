/**
 * The properties of the workers that run a stack's declared connectors, applied on top of those that all workers share.
 */
import type { NamespaceDnsSettings } from "../../../kafka/listeners.ts";
import { type GroupedProperties, overrideProperties } from "../../../kafka/properties.ts";
import { parseSecretFileReference } from "../../../kafka/security/secretFiles.ts";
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
      ["consumer.session.timeout.ms", String(SESSION_TIMEOUT_MS)],
      // A connector's permissions on the brokers must follow from its declaration, not from credentials in its config.
      ["connector.client.config.override.policy", "None"],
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
