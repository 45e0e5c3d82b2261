/**
 * A Kafka cluster that this project did not deploy. It is one node, started as Kafka's own scripts would start it, with
 * authentication, an authorizer and a few users.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type LocalBrokers, startLocalBrokers } from "../../../bench/brokers.ts";
import { type AclBinding, createAclBindings } from "../../../components/mirrorMaker/job/denyAcls.ts";
import type { Acl } from "../../../kafka/access/acl.ts";
import { createKafkaClusterClient, type KafkaClusterClient } from "../../../kafka/client/connection.ts";
import type { KafkaTestClient } from "../clients/topicReader.ts";
import { startZooKeeperBroker } from "./zookeeperBroker.ts";

/** The usernames and passwords. The first user is a super user. */
const USERS = { root: "root-secret", shop: "shop-secret", mirror: "mirror-secret" } as const;
type User = keyof typeof USERS;

export interface PlainKafka {
  readonly brokers: LocalBrokers;
  readonly mechanism: "SCRAM-SHA-512" | "PLAIN";
  /** Returns the client settings of a user. */
  login(user: User): KafkaTestClient;
  /** Returns a user's `sasl.jaas.config` for Java clients. */
  jaas(user: User): string;
  /** The agent's client for this cluster, authenticated as the super user. */
  readonly cluster: KafkaClusterClient;
  allow(user: User, acls: readonly Acl[]): Promise<void>;
  stop(): Promise<void>;
}

export interface PlainKafkaVariant {
  /** Defaults to true. */
  readonly hasAuthorizer?: boolean;
  /** Whether the broker keeps its metadata in ZooKeeper, which needs the jars of Kafka 3. Users then log in with PLAIN. */
  readonly hasZooKeeper?: boolean;
}

const MODULES = {
  "SCRAM-SHA-512": "org.apache.kafka.common.security.scram.ScramLoginModule",
  PLAIN: "org.apache.kafka.common.security.plain.PlainLoginModule",
} as const;

/** @param hasExternalListener whether the broker also has a listener with the name that `externalAccess` uses */
export async function startPlainKafka(
  libs: string,
  host?: string,
  hasExternalListener = false,
  { hasAuthorizer = true, hasZooKeeper = false }: PlainKafkaVariant = {},
): Promise<PlainKafka> {
  const folder = mkdtempSync(join(tmpdir(), "plain-kafka-"));
  const mechanism = hasZooKeeper ? "PLAIN" : "SCRAM-SHA-512";
  const jaas = (user: User): string => `${MODULES[mechanism]} required username="${user}" password="${USERS[user]}";`;
  const authorizer = hasZooKeeper
    ? "kafka.security.authorizer.AclAuthorizer"
    : "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
  const access = {
    "sasl.enabled.mechanisms": mechanism,
    "sasl.mechanism.inter.broker.protocol": mechanism,
    ...(hasAuthorizer && { "authorizer.class.name": authorizer, "super.users": "User:root;User:ANONYMOUS" }),
  };
  const passwords = Object.entries(USERS).map(([name, password]) => ` user_${name}="${password}"`);
  const brokers = hasZooKeeper
    ? await startZooKeeperBroker(join(folder, "data"), libs, {
        ...access,
        "listener.security.protocol.map": "CLIENT:SASL_PLAINTEXT",
        "listener.name.client.plain.sasl.jaas.config": jaas("root").replace(/;$/, `${passwords.join("")};`),
      })
    : await startLocalBrokers({
        folder: join(folder, "data"),
        libs,
        heap: "256m",
        users: USERS,
        ...(host === undefined ? {} : { host }),
        ...(hasExternalListener ? { listeners: { EXTERNAL: "PLAINTEXT" } } : {}),
        properties: {
          ...access,
          "listener.security.protocol.map": `CONTROLLER:PLAINTEXT,CLIENT:SASL_PLAINTEXT${hasExternalListener ? ",EXTERNAL:PLAINTEXT" : ""}`,
          "listener.name.client.scram-sha-512.sasl.jaas.config": jaas("root"),
        },
      });
  const sasl = (username: User) => ({ mechanism, username, password: USERS[username] }) as const;
  const security = { protocol: "SASL_PLAINTEXT", sasl: sasl("root") } as const;
  const cluster = createKafkaClusterClient({ brokers: brokers.addresses, security });
  return {
    brokers,
    mechanism,
    cluster,
    jaas,
    login: (user) => ({ brokers: brokers.addresses, sasl: sasl(user) }),
    allow: async (user, acls) => {
      const entries = acls.map((acl): AclBinding => ({ principal: `User:${user}`, acl }));
      await createAclBindings(cluster, entries, { deadline: Date.now() + 30_000, say: () => undefined });
    },
    stop: async () => {
      await cluster.close();
      await brokers.stop();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
