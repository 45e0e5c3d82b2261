/**
 * Reads an existing Kafka cluster through its brokers, without writing to it. It supports any distribution of Kafka 2.8
 * or later.
 */
import { readFileSync, statSync } from "node:fs";
import { ClientQuotaEntityTypes } from "@platformatic/kafka";
import { readActualTopics } from "../../components/topics/job/observe.ts";
import { readActualAccess, USER_PRINCIPAL_PREFIX } from "../../components/users/job/observe.ts";
import { isCertificatePrincipal } from "../../kafka/access/certificatePrincipals.ts";
import { USER_NAME_PATTERN } from "../../kafka/access/userFile.ts";
import { type ClientQuotaEntry, withoutGuardQuotas } from "../../kafka/admin/guardQuotas.ts";
import { parseClientConfig } from "../../kafka/client/clientConfig.ts";
import { createKafkaClusterClient, type KafkaClusterClient } from "../../kafka/client/connection.ts";
import { describeError } from "../../kafka/client/retry.ts";
import type { SecurityMode } from "../../kafka/security/modes.ts";
import { readSharedBrokerConfig } from "./brokerConfig.ts";
import { normalizeClientProperties } from "./clientProperties.ts";
import { describeSkippedInternalTopics, isSourceInternalTopic } from "./internalTopics.ts";
import { SKIP_REASONS } from "./skipReasons.ts";
import type { SourceCluster, SourceNodeSettings, SourceUser } from "./source.ts";

const MODES = { PLAINTEXT: "plaintext", SASL_PLAINTEXT: "scram", SASL_SSL: "scram-tls", SSL: "scram-tls" } as const;
/** Matches the error for a Service or pod name that is looked up from outside Kubernetes. */
const CLUSTER_DNS_ERROR = /ENOTFOUND \S+\.svc\b/;

/**
 * Reads a cluster's topics, users and sizes.
 * @param clientConfig the path of a client properties file. By default the connection is unauthenticated.
 */
export async function readClusterFromBrokers(
  brokers: readonly string[],
  clientConfig: string | undefined,
): Promise<SourceCluster> {
  const security =
    clientConfig === undefined
      ? parseClientConfig("", "", () => "")
      : parseClientConfig(clientConfig, normalizeClientProperties(readClientFile(clientConfig)), readClientFile);
  const cluster = createKafkaClusterClient({ brokers, security });
  try {
    return await describeCluster(cluster, brokers, MODES[security.protocol]);
  } catch (error) {
    const why = describeError(error);
    const remedy = CLUSTER_DNS_ERROR.test(why)
      ? ". Only pods can resolve that name, and docs/import.md shows how to connect"
      : "";
    throw new Error(`brokers at ${brokers.join(",")}: ${why}${remedy}`, { cause: error });
  } finally {
    await cluster.close();
  }
}

const MAX_CLIENT_FILE_BYTES = 2 ** 24;

/** Pipes are allowed, so that a shell can pass credentials without a file. A device such as /dev/zero has no end. */
function readClientFile(path: string): string {
  const stats = statSync(path);
  if (stats.isCharacterDevice() || stats.isBlockDevice() || stats.size > MAX_CLIENT_FILE_BYTES)
    throw new Error(
      `${path}: found a device or a very large file, expected client properties or a certificate. Check the path.`,
    );
  return readFileSync(path, "utf8");
}

async function describeCluster(
  cluster: KafkaClusterClient,
  addresses: readonly string[],
  mode: SecurityMode,
): Promise<SourceCluster> {
  const { brokers, topics: known } = await fetchMetadata(cluster);
  const names = known.flatMap(({ name }) => (name == null ? [] : [name])).sort();
  const { topics } = await readActualTopics(cluster, new Set(names.filter((name) => !isSourceInternalTopic(name))));
  const { config, notes: unlike } = await readSharedBrokerConfig(cluster, brokers);
  const { users, notes } = await readSourceUsers(cluster);
  const usesAuthentication = mode !== "plaintext" || users.length > 0;
  return {
    from: `the brokers at ${addresses.join(",")}`,
    mode,
    brokers: brokers.length,
    volumeBytes: await readLargestVolumeBytes(cluster, brokers),
    nodes: inferControllerLayout(config, brokers.length),
    config,
    topics: names.flatMap((name) => {
      const topic = isSourceInternalTopic(name) ? undefined : topics.get(name);
      return topic === undefined ? [] : [topic];
    }),
    users,
    notes: [
      ...describeSkippedInternalTopics(names),
      ...notes,
      // These notes are irrelevant without authentication, because every client then has full access in the new stack
      // too.
      ...(usesAuthentication ? describeNonAclAccess(config) : []),
      ...unlike,
      ...(config["listeners"]?.includes(",")
        ? [`listeners ${config["listeners"]}: the client listener follows security.mode; ${SKIP_REASONS.listeners}`]
        : []),
      "memory, heap and StorageClass, which brokers do not report: kafka.resources, kafka.heap and kafka.storage.class have their defaults",
    ],
  };
}

/** Infers whether the brokers are also controllers. Brokers that use ZooKeeper have no `process.roles`. */
function inferControllerLayout(config: Readonly<Record<string, string>>, brokers: number): SourceNodeSettings {
  const isCombined = config["process.roles"]?.includes("controller") ?? brokers === 1;
  return { controllers: { mode: isCombined && brokers % 2 === 1 ? "combined" : "dedicated" } };
}

type Broker = Awaited<ReturnType<typeof fetchMetadata>>["brokers"][number];
const fetchMetadata = (cluster: KafkaClusterClient) => cluster.call("any", "Metadata", null, false, false);

/** Returns the disk capacity of the largest broker. Kafka reports volume sizes since version 3.3. */
async function readLargestVolumeBytes(
  cluster: KafkaClusterClient,
  brokers: readonly Broker[],
): Promise<number | undefined> {
  const sizes = await Promise.all(
    brokers.map(async (broker) => {
      const { results } = await cluster.call(broker, "DescribeLogDirs", []);
      // Log directories on the same volume report identical sizes, so they are counted once.
      const volumes = new Map(
        results.map((logDir) => [`${logDir.totalBytes} ${logDir.usableBytes}`, Number(logDir.totalBytes)]),
      );
      return [...volumes.values()].reduce((sum, bytes) => sum + Math.max(0, bytes), 0);
    }),
  );
  const largest = Math.max(0, ...sizes);
  return largest > 0 ? largest : undefined;
}

/** Returns every user that has SCRAM credentials, ACLs or quotas. */
export async function readSourceUsers(cluster: KafkaClusterClient): Promise<Pick<SourceCluster, "users" | "notes">> {
  const { acls, others, quotas } = await readActualAccess(cluster, [], () => Promise.resolve(false));
  // This request covers all SCRAM mechanisms, whereas a stack's own credentials use only one.
  const { results } = await cluster.call("any", "DescribeUserScramCredentials", null);
  const names = [...new Set([...results.map(({ user }) => user), ...acls.keys(), ...quotas.keys()])].sort();
  const users = names
    .filter((name) => USER_NAME_PATTERN.test(name))
    .map((name): SourceUser => ({ name, acls: acls.get(name) ?? [], quotas: quotas.get(name) ?? {} }));
  const usersWithoutAcls = users.filter(({ acls: userAcls }) => userAcls.length === 0).map(({ name }) => name);
  const invalidPrincipals = names
    .filter((name) => !USER_NAME_PATTERN.test(name))
    .map((name) => `${USER_PRINCIPAL_PREFIX}${name}`);
  const nonUserQuotas = await countNonUserQuotas(cluster);
  return {
    users,
    notes: [
      ...(users.length > 0 ? [`passwords, which cannot be read: ${SKIP_REASONS.passwords}`] : []),
      ...(usersWithoutAcls.length > 0
        ? [
            `permissions of ${usersWithoutAcls.join(", ")}: they have no ACL, and the stack denies everything that no role or ACL allows`,
          ]
        : []),
      ...[...others, ...invalidPrincipals].map(describeSkippedPrincipal),
      ...(nonUserQuotas > 0
        ? [`${nonUserQuotas} quotas of client ids, addresses or defaults that belong to no user`]
        : []),
    ],
  };
}

/** Brokers do not report which CA issued a certificate, so a subject cannot be imported. */
function describeSkippedPrincipal(principal: string): string {
  const isCertificate =
    principal.includes("=") || isCertificatePrincipal(principal.slice(USER_PRINCIPAL_PREFIX.length));
  const advice = isCertificate ? "; for its client certificate, give a user certificate or certificateSubjects" : "";
  return `ACLs of ${principal}: this is not a valid name for a user with a password${advice}`;
}

/**
 * Describes the permissions that the source cluster grants without ACLs, and the users that no request can list.
 * @param config includes the authorizer's properties without their values, because brokers hide the values of
 * properties that they do not know
 */
export function describeNonAclAccess(config: Readonly<Record<string, string>>): string[] {
  const superUsers = (config["super.users"] ?? "").replaceAll(";", ", ") || "whose names the brokers do not report";
  const isOpen = (config["allow.everyone.if.no.acl.found"] ?? "false").toLowerCase() !== "false";
  const others = (config["sasl.enabled.mechanisms"] ?? "")
    .split(",")
    .filter((mechanism) => mechanism && !mechanism.startsWith("SCRAM-"));
  return [
    ...(config["authorizer.class.name"]
      ? []
      : [
          "permissions: the source has no authorizer and allows everything, but the stack allows only what roles and ACLs grant",
        ]),
    ...("super.users" in config
      ? [`super users, ${superUsers}: in the stack they have only the roles and acls in users.items`]
      : []),
    ...(isOpen
      ? [
          "access to resources without an ACL, if the source has allow.everyone.if.no.acl.found=true: the stack requires a role or an ACL",
        ]
      : []),
    ...(others.length > 0
      ? [`users who log in with ${others.join(", ")} and have neither ACLs nor quotas: brokers do not report them`]
      : []),
  ];
}

async function countNonUserQuotas(cluster: KafkaClusterClient): Promise<number> {
  const { entries } = await cluster.call("any", "DescribeClientQuotas", [], false);
  const isUserEntity = (type: string, name: string | null | undefined) =>
    type === ClientQuotaEntityTypes.USER && name != null;
  return withoutGuardQuotas((entries ?? []) as ClientQuotaEntry[]).filter(
    ({ entity }) => !entity.some(({ entityType, entityName }) => isUserEntity(entityType, entityName)),
  ).length;
}
