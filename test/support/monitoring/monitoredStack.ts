/**
 * A stack with every component that runs without third-party images. Prometheus and Alertmanager start watching it
 * before it is installed.
 */
import type { V1Secret } from "@kubernetes/client-node";
import type { SettingsInput } from "../../../components/schema.ts";
import { EMBEDDED_NETWORK } from "../../../local/layout.ts";
import { pollUntil } from "../cluster/kube.ts";
import { PlatformUnderTest } from "../cluster/platformUnderTest.ts";
import { startPluginServer } from "../processes/pluginServer.ts";
import { startS3Server } from "../processes/s3Server.ts";
import { type AlertWatch, watchAlerts } from "./alertWatch.ts";

/** Seconds between two scrapes. */
export const SCRAPE_INTERVAL_SECONDS = 10;
export const MONITORED_TOPIC = "orders";
const KEYS = "backup-keys";

export interface MonitoredTestStack {
  readonly platform: PlatformUnderTest;
  readonly watch: AlertWatch;
  /** Deploys the stack's settings, merged with `change`. */
  up(change?: SettingsInput): Promise<void>;
  close(): Promise<void>;
}

const small = (memory: string) => ({ requests: { cpu: "50m", memory }, limits: { memory: "1Gi" } });

/** Opens the stack. The first call of `up` installs it. */
export async function openMonitoredStack(name: string): Promise<MonitoredTestStack> {
  const s3 = await startS3Server("backups", EMBEDDED_NETWORK.node);
  const plugins = await startPluginServer("file");
  const platform = await PlatformUnderTest.open(name, {
    preset: "none",
    controllers: { mode: "combined" },
    kafka: { replicas: 3, replicationFactor: 3 },
    security: { mode: "scram-tls" },
    topics: { items: { [MONITORED_TOPIC]: { partitions: 3 } } },
  });
  const { namespace, kubeconfig } = platform.stack;
  const workers = { enabled: true, replicas: 1, heap: "256m", resources: small("640Mi") };
  platform.keep({
    schemaRegistry: { enabled: true, replicas: 1, resources: small("512Mi") },
    connect: {
      ...workers,
      config: { "plugin.discovery": "service_load" },
      plugins: { file: { archives: [plugins.archive("file")] } },
      connectors: {
        seen: {
          class: "org.apache.kafka.connect.file.FileStreamSinkConnector",
          plugin: "file",
          topics: [MONITORED_TOPIC],
          config: { file: "/tmp/seen", "value.converter": "org.apache.kafka.connect.storage.StringConverter" },
        },
      },
    },
    mirrorMaker: {
      ...workers,
      alias: "here",
      tasks: 1,
      topics: [MONITORED_TOPIC],
      // The stack's own brokers act as the remote cluster, which works because replicated topics get other names.
      clusters: { there: { brokers: `kafka.${namespace}.svc.cluster.local:9092`, secret: "kafka-admin" } },
    },
    backup: {
      enabled: true,
      endpoint: s3.endpoint,
      bucket: s3.bucket,
      secret: KEYS,
      schedule: "* * * * *",
      topics: [MONITORED_TOPIC],
      archiveEvery: "5m",
    },
    monitoring: {
      enabled: true,
      operator: false,
      interval: `${SCRAPE_INTERVAL_SECONDS}s`,
      dashboards: [],
    },
  });
  const watch = await watchAlerts(kubeconfig, namespace);

  /** Creates the Secret with the S3 keys. The deployment does not wait for it, but the first backup needs it. */
  const makeKeys = async (): Promise<void> => {
    const body: unknown = { metadata: { name: KEYS }, stringData: s3.secret };
    await pollUntil("the namespace to take the keys of backups", 300, () =>
      platform.pods.core.createNamespacedSecret({ namespace, body: body as V1Secret }),
    );
  };
  let keys: Promise<void> | undefined;
  return {
    platform,
    watch,
    up: async (change) => {
      keys ??= makeKeys();
      await Promise.all([platform.up(change), keys]);
    },
    close: async () => {
      await watch.stop();
      await platform.close();
      plugins.stop();
      await s3.stop();
    },
  };
}
