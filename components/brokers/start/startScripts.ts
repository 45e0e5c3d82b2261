/**
 * What a Kafka pod runs before and as the server. The init script is POSIX sh with sed only, so it runs alike in images
 * that carry GNU tools and in those that carry BusyBox. It reads three variables: HOSTNAME, the pod's name, CLUSTER_ID, and
 * REVISION, which says what configuration the pod was made for.
 */

import { join } from "node:path";
import { type NodeCoordination, usesZooKeeper } from "../../../kafka/coordination.ts";
import { PLACEHOLDERS } from "../../../kafka/listeners.ts";
import { dataDirectories, FILES, MAY_BE_EMPTY, NODE_PATHS, type NodePaths } from "../../../kafka/paths.ts";
import type { Voter } from "../../../kafka/quorum.ts";
import { type KeySources, keysFile, TOKEN_FILES } from "../../../kafka/security/tokens.ts";
import { type Distribution, imagePaths } from "../../../kafka/versions.ts";
import { shellText, type Values } from "../../shared/shellText.ts";
import { type ZooKeeperAccess, zookeeperValues } from "../../zookeeper/zookeeperStorage.ts";
import { SIDECAR } from "../sidecarContract.ts";
import type { ZoneSource } from "./zone.ts";

const SHELL = join(import.meta.dirname, "shell");

export interface InitScriptInput {
  readonly distribution: Distribution;
  /** node.id of the pod with ordinal 0. */
  readonly nodeIdBase: number;
  /** Level of `metadata.version` that new storage starts with; default that of the image's Kafka. */
  readonly metadataVersion?: string | undefined;
  /** Port that the external listener of the pod with ordinal 0 advertises, where that differs from pod to pod. */
  readonly externalPortBase?: number | undefined;
  /** Hosts that external listeners advertise, by ordinal, where they follow from no name. */
  readonly externalHosts?: readonly string[] | undefined;
  /** Where the pod gets the value of broker.rack from; default: it has none. */
  readonly zones?: ZoneSource | undefined;
  /** Keys of tokens that the sidecar keeps for the server; default none. */
  readonly tokens?: KeySources | undefined;
  /** Where the pod mounts its volumes; default {@link NODE_PATHS}. */
  readonly paths?: NodePaths;
  /** Storage formatter; default that of the distribution's image. */
  readonly storageTool?: string;
  /** Runs a class of Kafka; default that of the distribution's image. */
  readonly runClass?: string;
  /** Archive of the server's classes; default that of the distribution's image. */
  readonly classArchive?: string;
  /** Users that new storage knows from the start, with the files of their passwords; for nodes that vote. Default none. */
  readonly initialScramUsers?: Readonly<Record<string, string>> | undefined;
  /** Of a voter whose quorum can change: the voters that the cluster begins with. Default: the quorum is static, or others vote. */
  readonly firstVoters?: readonly Voter[] | undefined;
  /** How the node takes part in coordination; default `kraft`. */
  readonly node?: NodeCoordination;
  /** How nodes that use ZooKeeper reach it. */
  readonly zookeeper?: ZooKeeperAccess;
  /** The setting that makes the node's volume larger; default that of brokers. */
  readonly sizeSetting?: string;
}

/** The container command of the server. The launcher ends in `exec java`, so SIGTERM reaches Java as process 1, or through the shell of combined.sh. */
export function startCommand(distribution: Distribution, paths: NodePaths = NODE_PATHS): string[] {
  return [imagePaths(distribution).serverStart, `${paths.rendered}/${FILES.properties}`];
}

/** The container command that runs the init script from the mounted ConfigMap; what follows it is run afterwards. */
export function initCommand(paths: NodePaths = NODE_PATHS): string[] {
  return ["/bin/sh", `${paths.config}/${FILES.init}`];
}

/** A rendering without an id goes on here with what it asks of one. */
export const ID_IS_SET = shellText("clusterId", {}, {}, SHELL);

/**
 * Text of the init script: writes server.properties for this pod, then prepares the storage and hands over to the command in
 * its arguments: a KRaft node's is formatted if it is empty, a broker's on ZooKeeper is claimed there for this cluster.
 * Storage that belongs to another cluster or node, or that has data but lost its identity, is refused and left as it is; so
 * is an empty volume of a node that has voted. On a full volume it waits for room.
 */
export function initScript(input: InitScriptInput): string {
  const { node = "kraft", zookeeper, zones, initialScramUsers, firstVoters } = input;
  const ofImage = imagePaths(input.distribution);
  const classArchive = input.classArchive ?? ofImage.classArchive;
  const onZooKeeper = node.startsWith("zookeeper");
  const users = Object.entries(initialScramUsers ?? {});
  const values: Values = {
    ...pathValues(input.paths ?? NODE_PATHS),
    ...placeValues(input),
    ...(zookeeper && zookeeperValues(input.distribution, zookeeper)),
    GATE_PORT: SIDECAR.gatePort,
    NODE_ID_BASE: input.nodeIdBase,
    RELEASE: input.metadataVersion,
    STORAGE_TOOL: input.storageTool ?? ofImage.storage,
    RUN_CLASS: input.runClass ?? ofImage.runClass,
    CLASS_ARCHIVE: classArchive,
    SIZE_SETTING: input.sizeSetting ?? "kafka.storage.data",
    // The name of a variable of the script.
    QUORUM: firstVoters && "quorum",
    VOTER_ID: firstVoters?.map(({ id }) => id),
    VOTER_ADDRESS: firstVoters?.map(({ host, port }) => `${host}:${port}`),
    MAY_BE_EMPTY,
    USER: users.map(([user]) => user),
    PASSWORD_FILE: users.map(([, file]) => file),
  };
  const script = shellText(
    "init",
    values,
    {
      classArchive: classArchive !== undefined,
      externalHost: input.externalHosts !== undefined,
      zoneOfNode: zones === "node",
      zoneFromList: zones !== undefined && zones !== "node",
      tokenKeys: input.tokens !== undefined,
      tokenIssuer: input.tokens?.client === "kubernetes",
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
    SHELL,
  );
  return `${script}\n`;
}

function pathValues(paths: NodePaths): Values {
  const { log, metadata } = dataDirectories(paths);
  return {
    CONFIG: paths.config,
    RENDERED: paths.rendered,
    SECRETS: paths.secrets,
    DATA: paths.data,
    LOG: log,
    METADATA: metadata,
    TEMPLATE: `${paths.config}/${FILES.properties}`,
    PROPERTIES: `${paths.rendered}/${FILES.properties}`,
    REVISION: `${paths.config}/${FILES.revision}`,
    VOTED: `${paths.config}/${FILES.voted}`,
    ZONE_FILE: `${paths.rendered}/${FILES.zone}`,
  };
}

/** What differs from pod to pod in server.properties: the words there, and what the script knows of each. */
function placeValues(input: InitScriptInput): Values {
  const { zones, externalHosts, externalPortBase, tokens, paths = NODE_PATHS } = input;
  const listed = zones === "node" ? undefined : zones;
  return {
    FOR_NODE_ID: PLACEHOLDERS.nodeId,
    FOR_POD: PLACEHOLDERS.pod,
    FOR_ZONE: zones === undefined ? undefined : PLACEHOLDERS.zone,
    ZONE: listed,
    ZONE_INDEX: listed?.map((_, index) => index),
    ZONE_COUNT: listed?.length,
    FOR_HOST: externalHosts === undefined ? undefined : PLACEHOLDERS.externalHost,
    HOST: externalHosts,
    HOST_ORDINAL: externalHosts?.map((_, ordinal) => ordinal),
    FOR_PORT: externalPortBase === undefined ? undefined : PLACEHOLDERS.externalPort,
    PORT_BASE: externalPortBase,
    FOR_ISSUER: tokens?.client === "kubernetes" ? PLACEHOLDERS.issuer : undefined,
    ISSUER_FILE: `${paths.tokenKeys}/${TOKEN_FILES.issuer}`,
    TOKEN_KEYS: Object.keys(tokens ?? {}).map((listener) => keysFile(listener, paths)),
  };
}
