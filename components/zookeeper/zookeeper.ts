/** The ports, members and configuration of a ZooKeeper ensemble, based on ZooKeeper's administrator's guide. */

import { type NamespaceDnsSettings, podHostname } from "../../kafka/listeners.ts";
import { KAFKA_NODE_PATHS } from "../../kafka/paths.ts";
import type { SecuritySettingsView } from "../../kafka/security/modes.ts";
import { parseHeapBytes } from "../../kafka/values/units.ts";
import { DNS_CACHE_TTL_FLAG } from "../shared/jvm.ts";
import type { LoggingSettingsView } from "../shared/logs/format.ts";
import { eventPipeLookup, logbackJsonPattern } from "../shared/logs/layouts.ts";
import { usesZooKeeperTls, ZOOKEEPER_TLS_FLAGS, type ZooKeeperTlsStage, zookeeperTlsStage } from "./ensembleTls.ts";
import { ZOOKEEPER_TLS_CLIENT_PORT, zooCfgTlsSections } from "./zookeeperTls.ts";

/** The subset of {@link Settings} that determines the ensemble. */
export interface ZooKeeperInput extends Pick<SecuritySettingsView, "security">, LoggingSettingsView {
  readonly namespace: NamespaceDnsSettings & {
    /** Whether members connect to each other through Istio proxies. Defaults to false. */
    readonly istioInjection?: boolean;
  };
  readonly names: { readonly zookeeper: string };
  readonly zookeeper: { readonly replicas: number; readonly chroot: string | null };
}

/** Returns the official image of a ZooKeeper version. */
export function zookeeperImage(version: string): string {
  return `docker.io/library/zookeeper:${version}`;
}

export type ZooKeeperPort = "client" | "secure" | "peer" | "election" | "metrics";
export const ZOOKEEPER_PORTS: Readonly<Record<ZooKeeperPort, number>> = {
  client: 2181,
  secure: ZOOKEEPER_TLS_CLIENT_PORT,
  peer: 2888,
  election: 3888,
  metrics: 7070,
};

/** The ports that members listen on. */
export function enabledZooKeeperPorts(tls: ZooKeeperTlsStage): Partial<Record<ZooKeeperPort, number>> {
  const { secure, ...plain } = ZOOKEEPER_PORTS;
  return ZOOKEEPER_TLS_FLAGS[tls].certified ? { ...plain, secure } : plain;
}

/** The commands that the client port accepts without a session. All are read-only, and none identifies a client. */
export const FOUR_LETTER_WORDS = ["ruok", "srvr", "stat", "mntr"] as const;

/** The mount paths in a ZooKeeper pod. */
export interface ZooKeeperPaths {
  /** Volume of the snapshots. */
  readonly data: string;
  /** The volume for the transaction log, if the stack has a separate volume for it. */
  readonly log: string;
  /** The ConfigMap. Read-only. */
  readonly config: string;
  /** Scratch space for the configuration that this pod started with. */
  readonly rendered: string;
  /** The Secret of the members' certificate. Read-only. */
  readonly certificates: string;
}
export const ZOOKEEPER_PATHS: ZooKeeperPaths = {
  data: "/data",
  log: "/datalog",
  config: "/etc/kafka-platform",
  rendered: "/run/kafka-platform",
  certificates: KAFKA_NODE_PATHS.certificates,
};

/**
 * The id of the first pod, from which the other ids count down. Among equally up-to-date members the highest id wins an
 * election, and a rolling restart begins at the highest ordinal. The leader therefore restarts last, so there is only
 * one election, and the member list never changes under a leader that is about to be replaced.
 */
export const FIRST_ZOOKEEPER_ID = 100;

export interface ZooKeeperMember {
  /** The member's `myid`. See {@link FIRST_ZOOKEEPER_ID}. */
  readonly id: number;
  readonly pod: string;
  readonly host: string;
}

/** Returns the members in order of pod ordinal. */
export function zookeeperMembers({ namespace, names, zookeeper }: ZooKeeperInput): ZooKeeperMember[] {
  return Array.from({ length: zookeeper.replicas }, (_, ordinal) => {
    const pod = `${names.zookeeper}-${ordinal}`;
    return { id: FIRST_ZOOKEEPER_ID - ordinal, pod, host: podHostname(pod, names.zookeeper, namespace) };
  });
}

/** Returns the comma-separated `host:port` addresses at which brokers reach the members. */
export function zookeeperAddresses(input: ZooKeeperInput): string {
  const port = ZOOKEEPER_PORTS[usesZooKeeperTls(input) ? "secure" : "client"];
  return zookeeperMembers(input)
    .map(({ host }) => `${host}:${port}`)
    .join(",");
}

/** Returns the value of `zookeeper.connect`, which is the members' addresses followed by the chroot path. */
export function zookeeperConnectString(input: ZooKeeperInput): string {
  return `${zookeeperAddresses(input)}${input.zookeeper.chroot ?? ""}`;
}

/** Returns a subdirectory of each volume, so that lost+found is not in the data directory. */
export function zookeeperDataDirectories(logVolume: boolean, paths = ZOOKEEPER_PATHS): { data: string; log: string } {
  const data = `${paths.data}/zookeeper`;
  return { data, log: logVolume ? `${paths.log}/zookeeper` : data };
}

/**
 * Returns the text of zoo.cfg. The server list is static, so adding a member causes a rolling restart of all members.
 */
export function renderZooCfg(input: ZooKeeperInput, logVolume: boolean, tls = zookeeperTlsStage(input)): string {
  const directories = zookeeperDataDirectories(logVolume);
  const { certificates } = ZOOKEEPER_PATHS;
  const { client, peer, election, metrics } = ZOOKEEPER_PORTS;
  const groups: [why: string, lines: string[]][] = [
    [
      "Time: a tick in milliseconds, and how many of them a follower may take to join and to answer.",
      ["tickTime=2000", "initLimit=10", "syncLimit=5"],
    ],
    [
      "Storage: snapshots and, on a volume of its own where there is one, the transaction log. Old ones are removed hourly.",
      [
        `dataDir=${directories.data}`,
        `dataLogDir=${directories.log}`,
        "autopurge.snapRetainCount=3",
        "autopurge.purgeInterval=1",
      ],
    ],
    [
      "Clients. The admin server would open 8080.",
      [
        `clientPort=${client}`,
        "maxClientCnxns=60",
        `4lw.commands.whitelist=${FOUR_LETTER_WORDS.join(",")}`,
        "admin.enableServer=false",
      ],
    ],
    ...zooCfgTlsSections(tls, { certificates, seesPeers: input.namespace.istioInjection !== true }),
    [
      "Metrics.",
      [
        "metricsProvider.className=org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider",
        `metricsProvider.httpPort=${metrics}`,
        "metricsProvider.exportJvmInfo=true",
      ],
    ],
    [
      "Ensemble: members by pod name, with ids that make the first pod the leader, which a roll restarts last.",
      [
        "standaloneEnabled=false",
        "reconfigEnabled=false",
        "quorumListenOnAllIPs=true",
        ...zookeeperMembers(input).map(({ id, host }) => `server.${id}=${host}:${peer}:${election}`),
      ],
    ],
  ];
  return `${groups.map(([why, lines]) => [`# ${why}`, ...lines].join("\n")).join("\n\n")}\n`;
}

/**
 * Returns the text of java.env, which ZooKeeper's launcher sources. The JVM exits if it runs out of memory, so that its
 * pod restarts.
 */
export function renderZooKeeperJavaEnv(heap: string): string {
  const mebibytes = Math.floor((parseHeapBytes(heap) ?? 0) / 2 ** 20);
  const flags = [
    `-Xms${heap}`,
    `-Xmx${heap}`,
    "-XX:+UseG1GC",
    "-XX:MaxGCPauseMillis=50",
    "-XX:+ExplicitGCInvokesConcurrent",
    "-XX:+ExitOnOutOfMemoryError",
    "-Djava.awt.headless=true",
    "-Djava.io.tmpdir=/tmp",
    DNS_CACHE_TTL_FLAG,
  ];
  return `ZK_SERVER_HEAP=${mebibytes}\nSERVER_JVMFLAGS="${flags.join(" ")}"\nJMXDISABLE=true\n`;
}

/** The text of logback.xml, which logs only to the console. ZooKeeper has used Logback since 3.8. */
export const ZOOKEEPER_LOGBACK_XML = `<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>[%d{ISO8601}] %level %msg \\(%logger{0}\\)%n</pattern>
    </encoder>
  </appender>
  <root level="INFO">
    <appender-ref ref="console"/>
  </root>
</configuration>
`;

/** The text of logback.xml for JSON logs, which reach the container's log through the pipe of the log wrapper. */
export const ZOOKEEPER_JSON_LOGBACK_XML = `<configuration>
  <appender name="events" class="ch.qos.logback.core.FileAppender">
    <file>${eventPipeLookup("")}</file>
    <encoder>
      <charset>UTF-8</charset>
      <pattern>${logbackJsonPattern()}</pattern>
    </encoder>
  </appender>
  <root level="INFO">
    <appender-ref ref="events"/>
  </root>
</configuration>
`;
