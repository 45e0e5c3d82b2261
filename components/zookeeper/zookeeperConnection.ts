/** Describes how a Kafka node's init script connects to ZooKeeper. */

import { KAFKA_NODE_PATHS } from "../../kafka/paths.ts";
import type { KafkaProperty } from "../../kafka/properties.ts";
import { type KafkaDistribution, kafkaImagePaths } from "../../kafka/versions.ts";
import type { ShellTemplateValues } from "../shared/shellTemplate.ts";
import { usesZooKeeperTls } from "./ensembleTls.ts";
import { type ZooKeeperInput, zookeeperAddresses } from "./zookeeper.ts";
import { zookeeperClientTlsProperties } from "./zookeeperTls.ts";

/** The settings with which a pod connects to the cluster's data in ZooKeeper. */
export interface ZooKeeperConnection {
  /** The comma-separated `host:port` addresses of all members. */
  readonly servers: string;
  /** The path under which the cluster stores its znodes, e.g. `/kafka`. Empty for the root. */
  readonly chroot: string;
  /** The TLS properties, as they appear in server.properties. If unset, the connection uses plaintext. */
  readonly tls?: readonly KafkaProperty[];
  /** The path of the ZooKeeper shell. Defaults to the path in the distribution's image. */
  readonly shell?: string;
}

export function zookeeperConnection(input: ZooKeeperInput): ZooKeeperConnection {
  return {
    servers: zookeeperAddresses(input),
    chroot: input.zookeeper.chroot ?? "",
    ...(usesZooKeeperTls(input) ? { tls: zookeeperClientTlsProperties(KAFKA_NODE_PATHS) } : {}),
  };
}

/**
 * Returns the quoted arguments for the ZooKeeper shell. `$properties` is a file that contains
 * {@link ZooKeeperConnection.tls}.
 */
function shellArguments({ servers, tls }: ZooKeeperConnection): string {
  return tls === undefined ? `'${servers}'` : `'${servers}' -zk-tls-config-file "$properties"`;
}

/** Returns `/a` and `/a/b` for `/a/b`, because ZooKeeper creates a znode only if its parent exists. */
function pathPrefixes(path: string): string[] {
  const names = path.split("/").filter((name) => name !== "");
  return names.map((_, index) => `/${names.slice(0, index + 1).join("/")}`);
}

/** Returns the ZooKeeper-related values for a script template. */
export function zookeeperScriptValues(
  distribution: KafkaDistribution,
  access: ZooKeeperConnection,
): ShellTemplateValues {
  const { servers, chroot, tls, shell = kafkaImagePaths(distribution).zookeeperShell } = access;
  return {
    CHROOT: chroot,
    CREATE_PATHS: [...pathPrefixes(chroot), `${chroot}/cluster`].map((path) => `'create ${path}'`).join(" "),
    ZOOKEEPER_SERVERS: servers,
    ZOOKEEPER_SHELL: shell,
    ZOOKEEPER_ARGUMENTS: shellArguments(access),
    ZOOKEEPER_TLS: tls && '--zk-tls-config-file "$properties"',
  };
}
