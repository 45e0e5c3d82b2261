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

/** The usernames and passwords. The first user is a super user. */
const USERS = { root: "root-secret", shop: "shop-secret", mirror: "mirror-secret" } as const;
type User = keyof typeof USERS;

export interface PlainKafka {
  readonly brokers: LocalBrokers;
  /** Returns the client settings of a user. */
  login(user: User): KafkaTestClient;
  /** Returns a user's `sasl.jaas.config` for Java clients. */
  jaas(user: User): string;
  /** The agent's client for this cluster, authenticated as the super user. */
  readonly cluster: KafkaClusterClient;
  allow(user: User, acls: readonly Acl[]): Promise<void>;
  stop(): Promise<void>;
}

const MODULE = "org.apache.kafka.common.security.scram.ScramLoginModule";
const jaas = (user: User): string => `${MODULE} required username="${user}" password="${USERS[user]}";`;

/** @param hasExternalListener whether the broker also has a listener with the name that `externalAccess` uses */
export async function startPlainKafka(libs: string, host?: string, hasExternalListener = false): Promise<PlainKafka> {
  const folder = mkdtempSync(join(tmpdir(), "plain-kafka-"));
  const brokers = await startLocalBrokers({
    folder: join(folder, "data"),
    libs,
    heap: "256m",
    users: USERS,
    ...(host === undefined ? {} : { host }),
    ...(hasExternalListener ? { listeners: { EXTERNAL: "PLAINTEXT" } } : {}),
    properties: {
      "listener.security.protocol.map": `CONTROLLER:PLAINTEXT,CLIENT:SASL_PLAINTEXT${hasExternalListener ? ",EXTERNAL:PLAINTEXT" : ""}`,
      "sasl.enabled.mechanisms": "SCRAM-SHA-512",
      "sasl.mechanism.inter.broker.protocol": "SCRAM-SHA-512",
      "listener.name.client.scram-sha-512.sasl.jaas.config": jaas("root"),
      "authorizer.class.name": "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
      "super.users": "User:root;User:ANONYMOUS",
    },
  });
  const sasl = (username: User) => ({ mechanism: "SCRAM-SHA-512", username, password: USERS[username] }) as const;
  const security = { protocol: "SASL_PLAINTEXT", sasl: sasl("root") } as const;
  const cluster = createKafkaClusterClient({ brokers: brokers.addresses, security });
  return {
    brokers,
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
