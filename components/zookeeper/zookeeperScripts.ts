/** What a ZooKeeper pod runs: before the server, as the server, and to ask whether it is well. */
import { join } from "node:path";
import { FILES, MAY_BE_EMPTY } from "../../kafka/paths.ts";
import { shellText, type Values } from "../shared/shellText.ts";
import { ensembleDirectories, HIGHEST_ID, ZOOKEEPER_PATHS, ZOOKEEPER_PORTS } from "./zookeeper.ts";

export const ENSEMBLE_FILES = {
  config: "zoo.cfg",
  jvm: "java.env",
  logging: "logback.xml",
  init: "init.sh",
} as const;

const SHELL = join(import.meta.dirname, "shell");

/** The container command that runs the init script from the mounted ConfigMap. */
export function ensembleInitCommand(paths = ZOOKEEPER_PATHS): string[] {
  return ["/bin/sh", `${paths.config}/${ENSEMBLE_FILES.init}`];
}

/** The container command of the server. The launcher ends in `exec java`, so SIGTERM reaches Java as process 1. */
export const ENSEMBLE_START = ["zkServer.sh", "start-foreground"];

/** Environment of the server: where the launcher finds its configuration, and a folder that it may write to. */
export const ENSEMBLE_ENVIRONMENT: Readonly<Record<string, string>> = {
  ZOOCFGDIR: ZOOKEEPER_PATHS.rendered,
  ZOO_LOG_DIR: "/tmp",
};

/**
 * Text of the init script, in POSIX sh. It keeps the configuration that the pod was made with, because a mounted one
 * changes under a running pod, and writes the member's id. Data of another member is refused and left as it is. A member
 * that is new to an ensemble which runs waits until the first pod leads it.
 */
export function ensembleInitScript(logVolume: boolean, paths = ZOOKEEPER_PATHS): string {
  const { data, log } = ensembleDirectories(logVolume, paths);
  const values: Values = {
    HIGHEST_ID,
    CONFIG: paths.config,
    RENDERED: paths.rendered,
    DATA: paths.data,
    SNAPSHOTS: data,
    LOG: log,
    VOTED: `${paths.config}/${FILES.voted}`,
    SERVER_FILE: ENSEMBLE_FILES.config,
    JVM_FILE: ENSEMBLE_FILES.jvm,
    LOGGING_FILE: ENSEMBLE_FILES.logging,
    CLIENT_PORT: ZOOKEEPER_PORTS.client,
    MAY_BE_EMPTY,
    LIST: '"$list"',
  };
  return `${shellText("init", values, {}, SHELL)}\n`;
}

/**
 * The hook before a member stops, in bash: while this one serves it waits until the others make a majority without it.
 * @param limit seconds after which the member stops all the same, as when all of them are to go
 */
export function ensembleStop(limit: number, paths = ZOOKEEPER_PATHS): string[] {
  const values: Values = {
    LIMIT: limit,
    CLIENT_PORT: ZOOKEEPER_PORTS.client,
    LIST: `'${paths.rendered}/${ENSEMBLE_FILES.config}'`,
  };
  return ["bash", "-c", shellText("stop", values, {}, SHELL)];
}

/** Asks the server of this pod a four-letter word, and wants to find something in its answer. bash has sockets of its own. */
function ask(word: string, wanted: string): string[] {
  const script = `exec 3<>/dev/tcp/127.0.0.1/${ZOOKEEPER_PORTS.client} && echo ${word} >&3 && grep -q '${wanted}' <&3`;
  return ["bash", "-c", script];
}

/** The process answers. It says so without a quorum too, so a member that waits for the others is left alone. */
export const ALIVE = ask("ruok", "imok");
/** The member serves: it leads, or follows a leader. */
export const SERVING = ask("srvr", "^Mode: ");
