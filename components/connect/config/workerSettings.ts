/** Properties of workers that run whatever a stack declares, on top of those that all workers have. */
import { type NamespaceAddress } from "../../../kafka/listeners.ts";
import { override, type Properties } from "../../../kafka/properties.ts";
import { referencedFile } from "../../../kafka/security/secretFiles.ts";
import { workerConverters } from "./converters.ts";
import { hasSource, PLUGIN_FOLDER, type Plugin } from "./plugins.ts";
import { WORKER_PATHS } from "./workers.ts";

export interface WorkerSettings {
  readonly plugins: Readonly<Record<string, Plugin>>;
  /** Whether the stack has a Schema Registry. */
  readonly registry: boolean;
  readonly namespace: NamespaceAddress;
  /** A person's own, which win. */
  readonly config: Readonly<Record<string, string>>;
}

/** Tasks that write files upload what they have before they stop; the pod's own time is longer. */
const STOP_MS = 30_000;
/** What a sink reads again after a crash; Kafka's own is a minute. */
const COMMIT_MS = 10_000;
/** Tasks of a worker that is gone wait this long for it. Its restart takes longer, so that waiting would only be a gap. */
const REBALANCE_MS = 10_000;
/** By then a sink's partitions are free as well; Kafka's own is 45 s. */
const SESSION_MS = 20_000;

export function withSettings(common: Properties, settings: WorkerSettings): Properties {
  const hasPlugins = Object.values(settings.plugins).some(hasSource);
  const ours = override(common, {
    why: "Connectors of the stack",
    entries: [
      ...workerConverters(settings),
      ["exactly.once.source.support", "enabled"],
      // What a source took back is no record.
      ["consumer.isolation.level", "read_committed"],
      ["consumer.session.timeout.ms", String(SESSION_MS)],
      // What a connector may do on the brokers follows from its declaration, and from no login in its settings.
      ["connector.client.config.override.policy", "None"],
      ["task.shutdown.graceful.timeout.ms", String(STOP_MS)],
      ["offset.flush.interval.ms", String(COMMIT_MS)],
      ["scheduled.rebalance.max.delay.ms", String(REBALANCE_MS)],
      ...(hasPlugins
        ? ([
            ["plugin.path", PLUGIN_FOLDER],
            // Older plugins do not tell of themselves.
            ["plugin.discovery", "hybrid_warn"],
          ] as const)
        : []),
    ],
  });
  const own = Object.entries(settings.config);
  return own.length === 0 ? ours : override(ours, { why: "The stack's own", entries: own });
}

const OWNED: readonly (readonly [key: RegExp, why: string])[] = [
  [/^(?:group\.id|(?:config|offset|status)\.storage\..+)$/, "the workers' topics are made by it"],
  [/^(?:listeners|rest\..+)$/, "Service and network policy are made with it"],
  [/^config\.providers/, "by them connectors read Secrets"],
  [/^plugin\.path$/, "use connect.plugins"],
  [/^exactly\.once\.source\.support$/, "a running group cannot change it in one step"],
  [
    /^(?:(?:producer|consumer|admin)\.)?(?:bootstrap\.servers|security\.protocol|sasl\..+|ssl\..+)$/,
    "use security.mode",
  ],
];

/** Why a property may not be set in `connect.config`; undefined where it may. */
export const ownedWorkerKey = (key: string): string | undefined => OWNED.find(([own]) => own.test(key))?.[1];

/** As Kafka reads a reference: a provider, maybe a path, and a key. */
const REFERENCE = /\$\{[^:${}]+:[^${}]*\}/g;
/** The one variable of their pod that workers may read. */
const ADDRESS = "${env:POD_IP}";

/** References that no provider of the workers resolves: they would leave the text as it is, and take it for the value. */
export const unresolvedReferences = (text: string): string[] =>
  (text.match(REFERENCE) ?? []).filter(
    (one) => one !== ADDRESS && referencedFile(one)?.startsWith(`${WORKER_PATHS.logins}/`) !== true,
  );
