/** The commands that a ZooKeeper pod runs to initialize, start, stop and probe the server. */
import { join } from "node:path";
import { EMPTY_VOLUME_ALLOWED_MARKER, NODE_CONFIG_FILES } from "../../kafka/paths.ts";
import { renderShellTemplate, type ShellTemplateValues } from "../shared/shellTemplate.ts";
import { FIRST_ZOOKEEPER_ID, ZOOKEEPER_PATHS, ZOOKEEPER_PORTS, zookeeperDataDirectories } from "./zookeeper.ts";

export const ZOOKEEPER_FILES = {
  config: "zoo.cfg",
  jvm: "java.env",
  logging: "logback.xml",
  init: "init.sh",
} as const;

const SHELL_DIR = join(import.meta.dirname, "shell");

/** The container command that runs the init script from the mounted ConfigMap. */
export function zookeeperInitCommand(paths = ZOOKEEPER_PATHS): string[] {
  return ["/bin/sh", `${paths.config}/${ZOOKEEPER_FILES.init}`];
}

/** The container command of the server. The launcher ends in `exec java`, so SIGTERM reaches Java. */
export const ZOOKEEPER_START_COMMAND = ["zkServer.sh", "start-foreground"];

/** The server's environment, which gives the launcher its configuration folder and a writable log folder. */
export const ZOOKEEPER_ENV: Readonly<Record<string, string>> = {
  ZOOCFGDIR: ZOOKEEPER_PATHS.rendered,
  ZOO_LOG_DIR: "/tmp",
};

/**
 * Returns the POSIX sh init script. It copies the configuration, because a mounted ConfigMap changes under a running
 * pod, and writes the member's id. It rejects the data of another member or installation without changing it. A new
 * member of a running ensemble waits until the first pod is the leader.
 */
export function zookeeperInitScript(logVolume: boolean, paths = ZOOKEEPER_PATHS): string {
  const { data, log } = zookeeperDataDirectories(logVolume, paths);
  const values: ShellTemplateValues = {
    HIGHEST_ID: FIRST_ZOOKEEPER_ID,
    CONFIG: paths.config,
    RENDERED: paths.rendered,
    DATA: paths.data,
    SNAPSHOTS: data,
    LOG: log,
    VOLUMES: (logVolume ? [paths.data, paths.log] : [paths.data]).map((path) => `'${path}'`).join(" "),
    VOTED: `${paths.config}/${NODE_CONFIG_FILES.voted}`,
    SERVER_FILE: ZOOKEEPER_FILES.config,
    JVM_FILE: ZOOKEEPER_FILES.jvm,
    LOGGING_FILE: ZOOKEEPER_FILES.logging,
    CLIENT_PORT: ZOOKEEPER_PORTS.client,
    MAY_BE_EMPTY: EMPTY_VOLUME_ALLOWED_MARKER,
    LIST: '"$list"',
  };
  return `${renderShellTemplate("init", values, {}, SHELL_DIR)}\n`;
}

/**
 * Returns the bash preStop hook. While the member is serving, the hook waits until the other members form a majority
 * without it.
 * @param limit the seconds after which the member stops anyway, for example when all members are stopping
 */
export function zookeeperPreStopCommand(limit: number, paths = ZOOKEEPER_PATHS): string[] {
  const values: ShellTemplateValues = {
    LIMIT: limit,
    CLIENT_PORT: ZOOKEEPER_PORTS.client,
    LIST: `'${paths.rendered}/${ZOOKEEPER_FILES.config}'`,
  };
  return ["bash", "-c", renderShellTemplate("stop", values, {}, SHELL_DIR)];
}

/**
 * Returns a command that sends a four-letter word to the local server through a bash socket, and searches the response
 * for `wanted`.
 */
function fourLetterCheck(word: string, wanted: string): string[] {
  const script = `exec 3<>/dev/tcp/127.0.0.1/${ZOOKEEPER_PORTS.client} && echo ${word} >&3 && grep -q '${wanted}' <&3`;
  return ["bash", "-c", script];
}

/**
 * Checks that the process responds. This passes without a quorum, so a member that waits for the others is not killed.
 */
export const ZOOKEEPER_LIVENESS_COMMAND = fourLetterCheck("ruok", "imok");
/** Checks that the member is a leader or a follower. */
export const ZOOKEEPER_READINESS_COMMAND = fourLetterCheck("srvr", "^Mode: ");
