/** How a node reaches ZooKeeper while its storage is prepared. */

import { NODE_PATHS } from "../../kafka/paths.ts";
import type { Property } from "../../kafka/properties.ts";
import { type Distribution, imagePaths } from "../../kafka/versions.ts";
import type { Values } from "../shared/shellText.ts";
import { usesEnsembleTls } from "./ensembleTls.ts";
import { type EnsembleInput, ensembleServers } from "./zookeeper.ts";
import { clientTls } from "./zookeeperTls.ts";

/** How a pod reaches its part of ZooKeeper. */
export interface ZooKeeperAccess {
  /** Every member, `host:port` separated by commas. */
  readonly servers: string;
  /** The path that the cluster keeps its nodes under, e.g. `/kafka`; empty for the root. */
  readonly chroot: string;
  /** How to connect with TLS, as nodes have it in their server.properties; default: in plain text. */
  readonly tls?: readonly Property[];
  /** Client; default that of the distribution's image. */
  readonly shell?: string;
}

export function zookeeperAccess(input: EnsembleInput): ZooKeeperAccess {
  return {
    servers: ensembleServers(input),
    chroot: input.zookeeper.chroot ?? "",
    ...(usesEnsembleTls(input) ? { tls: clientTls(NODE_PATHS) } : {}),
  };
}

/** Arguments of ZooKeeper's client, as words of the shell; `$properties` is a file that holds {@link ZooKeeperAccess.tls}. */
function shellArguments({ servers, tls }: ZooKeeperAccess): string {
  return tls === undefined ? `'${servers}'` : `'${servers}' -zk-tls-config-file "$properties"`;
}

/** `/a`, `/a/b` of `/a/b`: ZooKeeper makes a node only below one that is there. */
function levels(path: string): string[] {
  const names = path.split("/").filter((name) => name !== "");
  return names.map((_, index) => `/${names.slice(0, index + 1).join("/")}`);
}

/** What a node's init script knows of ZooKeeper. */
export function zookeeperValues(distribution: Distribution, access: ZooKeeperAccess): Values {
  const { servers, chroot, tls, shell = imagePaths(distribution).zookeeperShell } = access;
  return {
    CHROOT: chroot,
    CREATE_PATHS: [...levels(chroot), `${chroot}/cluster`].map((path) => `'create ${path}'`).join(" "),
    ZOOKEEPER_SERVERS: servers,
    ZOOKEEPER_SHELL: shell,
    ZOOKEEPER_ARGUMENTS: shellArguments(access),
    ZOOKEEPER_TLS: tls && '--zk-tls-config-file "$properties"',
  };
}
