/** Another Kafka as its brokers tell of it, of any distribution from 2.8 on. Nothing is written to it. */
import { readFileSync } from "node:fs";
import { ClientQuotaEntityTypes } from "@platformatic/kafka";
import { type QuotaEntry, withoutGuardQuotas } from "../../components/balance/guard/quotas.ts";
import { observe } from "../../components/topics/job/observe.ts";
import { observeAccess, USER } from "../../components/users/job/observe.ts";
import { USER_NAME } from "../../kafka/access/userFile.ts";
import { parseClientConfig } from "../../kafka/client/clientConfig.ts";
import { type Cluster, openCluster } from "../../kafka/client/connection.ts";
import { explain } from "../../kafka/client/retry.ts";
import type { SecurityMode } from "../../kafka/security/modes.ts";
import { configOf } from "./brokerConfig.ts";
import { loginLines } from "./clientProperties.ts";
import { isOwnTopic, tellOwnTopics } from "./ownTopics.ts";
import type { SourceCluster, SourceNodes, SourceUser } from "./source.ts";

const MODES = { PLAINTEXT: "plaintext", SASL_PLAINTEXT: "scram", SASL_SSL: "scram-tls", SSL: "scram-tls" } as const;
/** What a name server outside of the cluster says of a Service's or a pod's name. */
const ONLY_PODS = /ENOTFOUND \S+\.svc\b/;

/** @param clientConfig file with client properties; default: nobody logs in */
export async function readBrokers(
  brokers: readonly string[],
  clientConfig: string | undefined,
): Promise<SourceCluster> {
  const security =
    clientConfig === undefined
      ? parseClientConfig("", "", () => "")
      : parseClientConfig(clientConfig, loginLines(readFileSync(clientConfig, "utf8")), (path) =>
          readFileSync(path, "utf8"),
        );
  const cluster = openCluster({ brokers, security });
  try {
    return await read(cluster, brokers, MODES[security.protocol]);
  } catch (error) {
    const why = explain(error);
    const remedy = ONLY_PODS.test(why) ? ". Only pods find that name: docs/migrate.md says how to connect" : "";
    throw new Error(`brokers at ${brokers.join(",")}: ${why}${remedy}`, { cause: error });
  } finally {
    await cluster.close();
  }
}

async function read(cluster: Cluster, addresses: readonly string[], mode: SecurityMode): Promise<SourceCluster> {
  const { brokers, topics: known } = await metadataOf(cluster);
  const names = known.flatMap(({ name }) => (name == null ? [] : [name])).sort();
  const { topics } = await observe(cluster, new Set(names.filter((name) => !isOwnTopic(name))));
  const { config, notes: unlike } = await configOf(cluster, brokers);
  const { users, notes } = await readUsers(cluster);
  const logIn = mode !== "plaintext" || users.length > 0;
  return {
    from: `the brokers at ${addresses.join(",")}`,
    mode,
    brokers: brokers.length,
    volumeBytes: await volumeOf(cluster, brokers),
    nodes: nodesOf(config, brokers.length),
    config,
    topics: names.flatMap((name) => {
      const topic = isOwnTopic(name) ? undefined : topics.get(name);
      return topic === undefined ? [] : [topic];
    }),
    users,
    notes: [
      ...tellOwnTopics(names),
      ...notes,
      // Without logins everybody may do everything here, too.
      ...(logIn ? rightsBeyond(config) : []),
      ...unlike,
      ...(config["listeners"]?.includes(",")
        ? [
            `listeners ${config["listeners"]}: clients have one here, of security.mode; externalAccess is for those outside the cluster`,
          ]
        : []),
      "memory, heap and StorageClass, which brokers don't tell: kafka.resources, kafka.heap and kafka.storage.class are the stack's defaults",
    ],
  };
}

/** Whether brokers are the voters; on ZooKeeper they have no roles. */
function nodesOf(config: Readonly<Record<string, string>>, brokers: number): SourceNodes {
  const isBoth = config["process.roles"]?.includes("controller") ?? brokers === 1;
  return { controllers: { mode: isBoth && brokers % 2 === 1 ? "combined" : "dedicated" } };
}

type Broker = Awaited<ReturnType<typeof metadataOf>>["brokers"][number];
const metadataOf = (cluster: Cluster) => cluster.call("any", "Metadata", null, false, false);

/** What the largest broker has for its records. Kafka tells the size of volumes from 3.3 on. */
async function volumeOf(cluster: Cluster, brokers: readonly Broker[]): Promise<number | undefined> {
  const sizes = await Promise.all(
    brokers.map(async (broker) => {
      const { results } = await cluster.call(broker, "DescribeLogDirs", []);
      // Two directories of one volume tell the same of it.
      const volumes = new Map(results.map((one) => [`${one.totalBytes} ${one.usableBytes}`, Number(one.totalBytes)]));
      return [...volumes.values()].reduce((sum, bytes) => sum + Math.max(0, bytes), 0);
    }),
  );
  const largest = Math.max(0, ...sizes);
  return largest > 0 ? largest : undefined;
}

/** Whoever logs in by SCRAM, has rights or has limits. */
export async function readUsers(cluster: Cluster): Promise<Pick<SourceCluster, "users" | "notes">> {
  const { acls, others, quotas } = await observeAccess(cluster, [], () => Promise.resolve(false));
  // Of any mechanism: a stack's own logins are all of one.
  const { results } = await cluster.call("any", "DescribeUserScramCredentials", null);
  const names = [...new Set([...results.map(({ user }) => user), ...acls.keys(), ...quotas.keys()])].sort();
  const users = names
    .filter((name) => USER_NAME.test(name))
    .map((name): SourceUser => ({ name, acls: acls.get(name) ?? [], quotas: quotas.get(name) ?? {} }));
  const idle = users.filter(({ acls: own }) => own.length === 0).map(({ name }) => name);
  const strange = names.filter((name) => !USER_NAME.test(name)).map((name) => `${USER}${name}`);
  const unnamed = await quotasOfOthers(cluster);
  return {
    users,
    notes: [
      ...(users.length > 0 ? ["passwords can't be read: the stack draws new ones"] : []),
      ...(idle.length > 0
        ? [`rights of ${idle.join(", ")}: no ACL is for them, and a stack refuses what no role or ACL allows`]
        : []),
      ...[...others, ...strange].map((principal) => `ACLs of ${principal}: no name that logs in with a password here`),
      ...(unnamed > 0 ? [`${unnamed} quotas of client ids, addresses or defaults that belong to no user`] : []),
    ],
  };
}

/**
 * Rights that no ACL gives there, and logins that no request tells.
 * @param config Properties of the authorizer are there without their values: brokers keep what they don't know to themselves.
 */
export function rightsBeyond(config: Readonly<Record<string, string>>): string[] {
  const supers = (config["super.users"] ?? "").replaceAll(";", ", ") || "whose names brokers don't tell";
  const isOpen = (config["allow.everyone.if.no.acl.found"] ?? "false").toLowerCase() !== "false";
  const others = (config["sasl.enabled.mechanisms"] ?? "").split(",").filter((one) => one && !one.startsWith("SCRAM-"));
  return [
    ...(config["authorizer.class.name"]
      ? []
      : ["rights: without an authorizer everybody may do everything there, here only what roles and ACLs allow"]),
    ...("super.users" in config
      ? [`super users, ${supers}: here they may do only what roles and acls of users.items say`]
      : []),
    ...(isOpen
      ? [
          "rights over what has no ACL, if allow.everyone.if.no.acl.found is true there: here they need a role or an ACL",
        ]
      : []),
    ...(others.length > 0
      ? [`users who log in by ${others.join(", ")} and have neither ACLs nor quotas: brokers don't tell them`]
      : []),
  ];
}

async function quotasOfOthers(cluster: Cluster): Promise<number> {
  const { entries } = await cluster.call("any", "DescribeClientQuotas", [], false);
  const isUsers = (type: string, name: string | null | undefined) =>
    type === ClientQuotaEntityTypes.USER && name != null;
  return withoutGuardQuotas((entries ?? []) as QuotaEntry[]).filter(
    ({ entity }) => !entity.some(({ entityType, entityName }) => isUsers(entityType, entityName)),
  ).length;
}
