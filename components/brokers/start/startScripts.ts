/**
 * Builds the init script and the start command of a Kafka pod. The init script uses only POSIX sh and sed, so it works
 * with both GNU tools and BusyBox. It reads three variables: HOSTNAME (the pod name), CLUSTER_ID, and REVISION (the
 * configuration that the pod was created for).
 */

import { join } from "node:path";
import { type NodeCoordinationMode, usesZooKeeper } from "../../../kafka/coordination.ts";
import { POD_CONFIG_PLACEHOLDERS } from "../../../kafka/listeners.ts";
import {
  dataDirectories,
  EMPTY_VOLUME_ALLOWED_MARKER,
  KAFKA_NODE_PATHS,
  type KafkaNodePaths,
  NODE_CONFIG_FILES,
} from "../../../kafka/paths.ts";
import type { QuorumVoter } from "../../../kafka/quorum.ts";
import { TOKEN_KEY_FILES, type TokenKeySources, tokenKeysFilePath } from "../../../kafka/security/tokens.ts";
import { type KafkaDistribution, kafkaImagePaths } from "../../../kafka/versions.ts";
import { memoizeByValue } from "../../shared/memoize.ts";
import { renderShellTemplate, type ShellTemplateValues } from "../../shared/shellTemplate.ts";
import { type ZooKeeperConnection, zookeeperScriptValues } from "../../zookeeper/zookeeperConnection.ts";
import { SIDECAR_CONTRACT } from "../sidecarContract.ts";
import type { ZoneSource } from "./zone.ts";

const SHELL_DIR = join(import.meta.dirname, "shell");

export interface InitScriptInput {
  readonly distribution: KafkaDistribution;
  /** node.id of the pod with ordinal 0. */
  readonly nodeIdBase: number;
  /** The `metadata.version` for formatting new storage. Defaults to that of the image's Kafka version. */
  readonly metadataVersion?: string | undefined;
  /** The advertised external port of the pod with ordinal 0, if the port differs between pods. */
  readonly externalPortBase?: number | undefined;
  /** The advertised external hosts by ordinal, if they do not come from a template. */
  readonly externalHosts?: readonly string[] | undefined;
  /** The source of `broker.rack`. If unset, the broker has no rack. */
  readonly zones?: ZoneSource | undefined;
  /** The sources of the token keys that the sidecar fetches for the server, if any. */
  readonly tokens?: TokenKeySources | undefined;
  /** The folder in which the sidecar writes key stores. Unset unless a listener uses an existing Secret. */
  readonly convertedKeystores?: string | undefined;
  /** Where the pod mounts its volumes; default {@link KAFKA_NODE_PATHS}. */
  readonly paths?: KafkaNodePaths;
  /** The tool that formats storage. Defaults to the path in the distribution's image. */
  readonly storageTool?: string;
  /** The script that runs a Kafka class. Defaults to the path in the distribution's image. */
  readonly runClass?: string;
  /** The server's class archive. Defaults to the path in the distribution's image. */
  readonly classArchive?: string;
  /** For voters, the SCRAM users to create when storage is formatted, each with its password file. */
  readonly initialScramUsers?: Readonly<Record<string, string>> | undefined;
  /** The initial voters of a dynamic quorum. Unset if the quorum is static or this node is not a voter. */
  readonly firstVoters?: readonly QuorumVoter[] | undefined;
  /** Whether the Kafka release writes a snapshot at offset 0 for every controller. Defaults to false. */
  readonly bootstrapsFromSnapshot?: boolean | undefined;
  /** The node's coordination mode. Defaults to `kraft`. */
  readonly node?: NodeCoordinationMode;
  /** How the node connects to ZooKeeper, if it uses it. */
  readonly zookeeper?: ZooKeeperConnection;
  /** The setting that enlarges the node's volume. Defaults to the brokers' setting. */
  readonly sizeSetting?: string;
}

/**
 * Returns the command that starts the server. The launcher ends in `exec java`, so SIGTERM reaches Java either as
 * process 1 or through the shells of combined.sh and logs/wrapper.sh.
 */
export function kafkaStartCommand(distribution: KafkaDistribution, paths: KafkaNodePaths = KAFKA_NODE_PATHS): string[] {
  return [kafkaImagePaths(distribution).serverStart, `${paths.rendered}/${NODE_CONFIG_FILES.properties}`];
}

/**
 * Returns the command that runs the init script from the mounted ConfigMap. The script then runs any further arguments
 * as a command.
 */
export function kafkaInitCommand(paths: KafkaNodePaths = KAFKA_NODE_PATHS): string[] {
  return ["/bin/sh", `${paths.config}/${NODE_CONFIG_FILES.init}`];
}

/** The init script's check that CLUSTER_ID is set. Manifests that are rendered without an id extend this check. */
export const CLUSTER_ID_CHECK_SCRIPT = renderShellTemplate("clusterId", {}, {}, SHELL_DIR);

/**
 * Returns the init script. It writes the pod's server.properties, prepares the storage and then runs the command in its
 * arguments. On KRaft it formats empty storage, and on ZooKeeper it registers this cluster's claim there. It rejects,
 * without changing it, storage that belongs to another installation, cluster or node, storage that has data but no
 * identity, and an empty volume of a previous voter. If the volume is full, it waits for free space.
 */
export const kafkaInitScript = memoizeByValue((input: InitScriptInput): string => {
  const { node = "kraft", zookeeper, zones, initialScramUsers, firstVoters } = input;
  const imageDefaults = kafkaImagePaths(input.distribution);
  const classArchive = input.classArchive ?? imageDefaults.classArchive;
  const onZooKeeper = node.startsWith("zookeeper");
  const users = Object.entries(initialScramUsers ?? {});
  const values: ShellTemplateValues = {
    ...pathValues(input.paths ?? KAFKA_NODE_PATHS),
    ...placeholderValues(input),
    ...(zookeeper && zookeeperScriptValues(input.distribution, zookeeper)),
    GATE_PORT: SIDECAR_CONTRACT.gatePort,
    CONVERTED_KEYSTORES: input.convertedKeystores,
    NODE_ID_BASE: input.nodeIdBase,
    RELEASE: input.metadataVersion,
    STORAGE_TOOL: input.storageTool ?? imageDefaults.storage,
    RUN_CLASS: input.runClass ?? imageDefaults.runClass,
    CLASS_ARCHIVE: classArchive,
    SIZE_SETTING: input.sizeSetting ?? "kafka.storage.data",
    // This is the name of a shell variable in the script.
    QUORUM: firstVoters && "quorum",
    VOTER_ID: firstVoters?.map(({ id }) => id),
    VOTER_ADDRESS: firstVoters?.map(({ host, port }) => `${host}:${port}`),
    // The snapshots that show that a controller has metadata. The name of the one at offset 0 consists of zeros.
    SNAPSHOTS: input.bootstrapsFromSnapshot ? "*[1-9]*.checkpoint" : "*.checkpoint",
    MAY_BE_EMPTY: EMPTY_VOLUME_ALLOWED_MARKER,
    USER: users.map(([user]) => user),
    PASSWORD_FILE: users.map(([, file]) => file),
  };
  const script = renderShellTemplate(
    "init",
    values,
    {
      classArchive: classArchive !== undefined,
      externalHost: input.externalHosts !== undefined,
      zoneOfNode: zones === "node",
      zoneFromList: zones !== undefined && zones !== "node",
      tokenKeys: input.tokens !== undefined,
      tokenIssuer: input.tokens?.client === "kubernetes",
      listenerKeystores: input.convertedKeystores !== undefined,
      zookeeper: zookeeper !== undefined && usesZooKeeper(node),
      claim: onZooKeeper,
      firstLogin: users.map(([USER, PASSWORD_FILE]) => ({ USER, PASSWORD_FILE })),
      removeCopy: node === "zookeeper",
      removeAttempt: node === "kraft-waiting",
      refuseAttempt: node === "kraft-dual-write",
      format: !onZooKeeper,
      emptyVoter: firstVoters === undefined,
      beginAnew: firstVoters !== undefined,
      firstVoters: firstVoters !== undefined,
      storageTool: initialScramUsers === undefined,
      runClass: initialScramUsers !== undefined,
      formatArguments: !onZooKeeper,
      loginArguments: onZooKeeper,
    },
    SHELL_DIR,
  );
  return `${script}\n`;
});

function pathValues(paths: KafkaNodePaths): ShellTemplateValues {
  const { log, metadata } = dataDirectories(paths);
  return {
    CONFIG: paths.config,
    RENDERED: paths.rendered,
    SECRETS: paths.secrets,
    DATA: paths.data,
    LOG: log,
    METADATA: metadata,
    TEMPLATE: `${paths.config}/${NODE_CONFIG_FILES.properties}`,
    PROPERTIES: `${paths.rendered}/${NODE_CONFIG_FILES.properties}`,
    REVISION: `${paths.config}/${NODE_CONFIG_FILES.revision}`,
    VOTED: `${paths.config}/${NODE_CONFIG_FILES.voted}`,
    ZONE_FILE: `${paths.rendered}/${NODE_CONFIG_FILES.zone}`,
  };
}

/**
 * Returns the placeholders for the per-pod values in server.properties, and the data that the script needs to fill them
 * in.
 */
function placeholderValues(input: InitScriptInput): ShellTemplateValues {
  const { zones, externalHosts, externalPortBase, tokens, paths = KAFKA_NODE_PATHS } = input;
  const listed = zones === "node" ? undefined : zones;
  return {
    FOR_NODE_ID: POD_CONFIG_PLACEHOLDERS.nodeId,
    FOR_POD: POD_CONFIG_PLACEHOLDERS.pod,
    FOR_ZONE: zones === undefined ? undefined : POD_CONFIG_PLACEHOLDERS.zone,
    ZONE: listed,
    ZONE_INDEX: listed?.map((_, index) => index),
    ZONE_COUNT: listed?.length,
    FOR_HOST: externalHosts === undefined ? undefined : POD_CONFIG_PLACEHOLDERS.externalHost,
    HOST: externalHosts,
    HOST_ORDINAL: externalHosts?.map((_, ordinal) => ordinal),
    FOR_PORT: externalPortBase === undefined ? undefined : POD_CONFIG_PLACEHOLDERS.externalPort,
    PORT_BASE: externalPortBase,
    FOR_ISSUER: tokens?.client === "kubernetes" ? POD_CONFIG_PLACEHOLDERS.issuer : undefined,
    ISSUER_FILE: `${paths.tokenKeys}/${TOKEN_KEY_FILES.issuer}`,
    TOKEN_KEYS: Object.keys(tokens ?? {}).map((listener) => tokenKeysFilePath(listener, paths)),
  };
}
