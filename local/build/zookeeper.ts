/**
 * Describes a ZooKeeper installation like that of the official image, with its launch scripts and the Maven artifacts
 * of its jars.
 */
import type { MavenArtifact } from "./maven.ts";

export const zookeeperInstallPath = (version: string): string => `/apache-zookeeper-${version}-bin`;

/**
 * The Prometheus module of some releases is not on Maven Central. They use the module of the previous patch release,
 * which has the same code.
 */
const metricsFallbackVersions: Readonly<Record<string, string>> = { "3.8.4": "3.8.3" };

/** The libraries that the release archive includes but its Maven dependencies omit. */
const bundledArtifacts: MavenArtifact[] = [
  ["org.eclipse.jetty", "jetty-server", "9.4.57.v20241219"],
  ["org.eclipse.jetty", "jetty-servlet", "9.4.57.v20241219"],
  ["io.dropwizard.metrics", "metrics-core", "4.1.12.1"],
  ["org.xerial.snappy", "snappy-java", "1.1.10.5"],
  ["commons-cli", "commons-cli", "1.5.0"],
];

/** Returns the Maven artifacts that make up a ZooKeeper release. */
export const zookeeperMavenArtifacts = (version: string): MavenArtifact[] => [
  ["org.apache.zookeeper", "zookeeper", version],
  ["org.apache.zookeeper", "zookeeper-prometheus-metrics", metricsFallbackVersions[version] ?? version],
  ...bundledArtifacts,
];

/**
 * Honours the same environment variables as the official script. `ZK_SERVER_HEAP` is in MB, and an explicit -Xmx
 * overrides it.
 */
const serverScript = `#!/usr/bin/env bash
home=$(cd "$(dirname "\${BASH_SOURCE-$0}")/.." && pwd)
: "\${ZOOCFGDIR:=/conf}"
[ -f "$ZOOCFGDIR/zookeeper-env.sh" ] && . "$ZOOCFGDIR/zookeeper-env.sh"
[ -f "$ZOOCFGDIR/java.env" ] && . "$ZOOCFGDIR/java.env"
flags="-Xmx\${ZK_SERVER_HEAP:-1000}m $SERVER_JVMFLAGS $JVMFLAGS"
[ "\${JMXDISABLE:-false}" = false ] && flags="$flags -Dcom.sun.management.jmxremote -Dcom.sun.management.jmxremote.local.only=\${JMXLOCALONLY:-false}"
config=$ZOOCFGDIR/\${2:-zoo.cfg}
case $1 in
  start-foreground)
    exec "\${JAVA_HOME:+$JAVA_HOME/bin/}java" "-Dzookeeper.log.dir=\${ZOO_LOG_DIR:-$home/logs}" -XX:+HeapDumpOnOutOfMemoryError '-XX:OnOutOfMemoryError=kill -9 %p' -cp "$ZOOCFGDIR:$home/lib/*" $flags org.apache.zookeeper.server.quorum.QuorumPeerMain "$config"
    ;;
  *) echo "Usage: $0 start-foreground [config]" >&2; exit 1 ;;
esac
`;

const clientScript = `#!/usr/bin/env bash
home=$(cd "$(dirname "\${BASH_SOURCE-$0}")/.." && pwd)
exec "\${JAVA_HOME:+$JAVA_HOME/bin/}java" -Xmx\${ZK_CLIENT_HEAP:-256}m $CLIENT_JVMFLAGS -cp "\${ZOOCFGDIR:-/conf}:$home/lib/*" org.apache.zookeeper.ZooKeeperMain "$@"
`;

/** All files of the installation except the jars, keyed by relative path. */
export const ZOOKEEPER_LAUNCH_SCRIPTS: Readonly<Record<string, string>> = {
  "bin/zkServer.sh": serverScript,
  "bin/zkCli.sh": clientScript,
};
