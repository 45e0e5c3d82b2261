/** Users and their permissions. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import { type CasesByRule, topics } from "./case.ts";

type User = NonNullable<NonNullable<NonNullable<SettingsInput["users"]>["items"]>[string]>;

const declared = (items: Readonly<Record<string, User>>): SettingsInput => ({
  ...topics({ orders: {} }),
  clients: { namespaces: { shop: {} } },
  users: { items },
});
const writer: User = { roles: [{ role: "producer", topics: ["orders"] }] };
const acl = (entry: NonNullable<User["acls"]>[number]): SettingsInput =>
  declared({ writer: { ...writer, acls: [entry] } });
const processor = (applicationId: string): User => ({
  roles: [{ role: "streamProcessor", topics: ["orders"], applicationId }],
});
const streams = (applicationId: string): SettingsInput => ({ users: { items: { streams: processor(applicationId) } } });
const READ = acl({ operations: ["Read"], resource: "topic", name: "orders" });

const byToken = (namespaces: string[]): SettingsInput => ({
  ...declared({ writer: { ...writer, namespaces, serviceAccounts: ["shop/writer"], password: false } }),
  security: { mode: "scram-tls", tokens: { client: { issuer: "kubernetes" } } },
});

const queue = (metadataVersion: string): SettingsInput => ({
  ...declared({ reader: { roles: [{ role: "queueConsumer", topics: ["orders"] }] } }),
  kafka: { version: "4.3.2", metadataVersion },
});

export const USERS: CasesByRule = {
  "user-name-invalid": [
    {
      what: "a user name with a space",
      bad: declared({ "the writer": writer }),
      good: declared({ "the-writer": writer }),
      at: 'users.items["the writer"]',
      says: "1 to 63",
    },
    {
      what: "a quota for a client id with a space",
      bad: declared({ writer: { ...writer, quotas: { clientIds: { "the export": { producerRate: "1Mi" } } } } }),
      good: declared({ writer: { ...writer, quotas: { clientIds: { "the-export": { producerRate: "1Mi" } } } } }),
      at: 'users.items.writer.quotas.clientIds["the export"]',
      says: "1 to 63",
    },
    {
      what: "a user name that would give an invalid Secret name",
      bad: declared({ "orders_.writer": writer }),
      good: declared({ "orders.writer_1": writer }),
      at: 'users.items["orders_.writer"]',
      says: "both sides of each dot",
    },
    {
      what: "the name of one of the platform's users",
      bad: declared({ "kafka-admin": writer }),
      good: declared({ "kafka-administrator": writer }),
      at: "users.items.kafka-admin",
      says: "does not use itself",
    },
    {
      what: "the second username of one of the platform's users",
      bad: declared({ "kafka-verify.2": writer }),
      good: declared({ "kafka-verifier": writer }),
      at: 'users.items["kafka-verify.2"]',
      says: "does not use itself",
    },
    {
      what: "a name that ends with .2, which is reserved for a user's second username",
      bad: declared({ "writer.2": writer }),
      good: declared({ "writer.3": writer }),
      at: 'users.items["writer.2"]',
      says: "does not end with .2",
    },
  ],
  "login-in-every-namespace": [
    {
      what: "a user whose password would be delivered to every client namespace",
      bad: { ...declared({ writer }), clients: { namespaces: { shop: {}, billing: {} } } },
      good: {
        ...declared({ writer: { ...writer, namespaces: ["shop"] } }),
        clients: { namespaces: { shop: {}, billing: {} } },
      },
      at: "users.items.writer.namespaces",
      says: "all 2",
    },
  ],
  "platform-passwords-without-previous": [
    {
      what: "a rotation step for the platform's first passwords, which have no predecessors",
      bad: { security: { mode: "scram", platformPasswords: { rotation: "trust" } } },
      good: { security: { mode: "scram", platformPasswords: { generation: 2, rotation: "trust" } } },
      at: "security.platformPasswords",
      says: "platformPasswords.generation=2",
      rows: "R-USR-11",
    },
  ],
  "user-name-collision": [
    {
      what: "two users whose Secrets would have the same name",
      bad: declared({ the_writer: writer, "the-writer": writer }),
      good: declared({ the_writer: writer, "a-writer": writer }),
      at: "users.items.the-writer",
      says: "more than case and _",
    },
  ],
  "users-without-login": [
    {
      what: "users in a stack without authentication",
      bad: declared({ writer }),
      good: declared({}),
      at: "users.items",
      says: "security.mode=scram",
    },
  ],
  "logins-without-users": [
    {
      what: "authentication without any users",
      bad: { security: { mode: "scram" } },
      good: { ...declared({ writer }), security: { mode: "scram" } },
      at: "users.items",
      says: "none, with security.mode scram",
    },
    {
      what: "authentication without users, if no team can request one",
      bad: { teams: { items: { shop: {} } }, security: { mode: "scram" } },
      good: { teams: { items: { shop: { requests: true } } }, security: { mode: "scram" } },
      at: "users.items",
      says: "none, with security.mode scram",
    },
  ],
  "user-topic-unknown": [
    {
      what: "a role for an undeclared topic",
      rows: "R-USR-06",
      bad: declared({ writer: { roles: [{ role: "producer", topics: ["order"] }] } }),
      good: declared({ writer }),
      at: "users.items.writer.roles[0].topics",
      says: "such as orders",
    },
    {
      what: "a role for a topic that is being deleted",
      bad: { ...declared({ writer }), ...topics({ orders: { state: "absent" }, order: {} }) },
      good: declared({ writer }),
      at: "users.items.writer.roles[0].topics",
      says: "remove the topic from this role, and remove the role if it has no other topics",
    },
    {
      what: "a wildcard in a role's list of topics",
      bad: declared({ writer: { roles: [{ role: "producer", topics: ["order*"] }] } }),
      good: declared({ writer: { roles: [{ role: "producer", prefixes: ["order"] }] } }),
      at: "users.items.writer.roles[0].topics",
      says: "prefixes: [order]",
    },
  ],
  "role-without-topics": [
    {
      what: "a role with neither topics nor prefixes",
      bad: declared({ writer: { roles: [{ role: "producer" }] } }),
      good: declared({ writer: { roles: [{ role: "producer", prefixes: ["ord"] }] } }),
      at: "users.items.writer.roles[0]",
      says: "topics or prefixes",
    },
  ],
  "share-groups-release": [
    {
      what: "share groups on a Kafka release that does not support them",
      bad: {
        ...declared({ reader: { roles: [{ role: "queueConsumer", topics: ["orders"] }] } }),
        kafka: { version: "4.1.2" },
      },
      good: {
        ...declared({ reader: { roles: [{ role: "queueConsumer", topics: ["orders"] }] } }),
        kafka: { version: "4.2.2" },
      },
      at: "users.items.reader.roles[0].role",
      says: "Kafka 4.2",
    },
    {
      what: "share groups between the two steps of an upgrade, while the metadata version is still old",
      bad: queue("4.1-IV1"),
      good: queue("4.2-IV0"),
      at: "users.items.reader.roles[0].role",
      says: "kafka.metadataVersion=4.2-IV0",
    },
  ],
  "role-key-needless": [
    {
      what: "a consumer role with transactional ids",
      bad: declared({ reader: { roles: [{ role: "consumer", topics: ["orders"], transactionalIds: ["tx"] }] } }),
      good: declared({ reader: { roles: [{ role: "consumer", topics: ["orders"], groups: ["readers"] }] } }),
      at: "users.items.reader.roles[0].transactionalIds",
      says: "a producer role",
    },
    {
      what: "a producer role with an application id",
      bad: declared({ writer: { roles: [{ role: "producer", topics: ["orders"], applicationId: "app" }] } }),
      good: declared({ writer }),
      at: "users.items.writer.roles[0].applicationId",
      says: "a streamProcessor role",
    },
  ],
  "application-id-over-topics": [
    {
      what: "a stream processor that might delete a declared topic",
      bad: { ...topics({ orders: {}, "totals-daily": {} }), ...streams("totals") },
      good: { ...topics({ orders: {}, "totals-daily": {} }), ...streams("totaller") },
      at: "users.items.streams.roles[0].applicationId",
      says: "another application.id",
    },
    {
      what: "a stream processor that might delete another stream processor's topics",
      bad: declared({ streams: processor("totals"), other: processor("totals-daily") }),
      good: declared({ streams: processor("totals"), other: processor("totalled") }),
      at: "users.items.streams.roles[0].applicationId",
      says: "totals-daily of other",
    },
  ],
  "acl-too-wide": [
    {
      what: "an ACL on all topics",
      rows: "R-USR-05",
      bad: acl({ operations: ["Read"], resource: "topic", name: "*" }),
      good: READ,
      at: "users.items.writer.acls",
      says: "narrow the ACL",
    },
    {
      what: "an ACL that allows altering the cluster",
      rows: "R-USR-05",
      bad: acl({ operations: ["Alter"], resource: "cluster" }),
      good: acl({ operations: ["Describe"], resource: "cluster" }),
      at: "users.items.writer.acls",
      says: "other than Describe",
    },
  ],
  "acl-impossible": [
    {
      what: "an operation that does not apply to groups",
      bad: acl({ operations: ["Write"], resource: "group", name: "billing" }),
      good: acl({ operations: ["Read"], resource: "group", name: "billing" }),
      at: "users.items.writer.acls",
      says: "an operation of a group",
    },
    {
      what: "an operation that the stack's Kafka release does not know",
      bad: {
        ...acl({ operations: ["TwoPhaseCommit"], resource: "transactionalId", name: "orders" }),
        kafka: { version: "4.0.2" },
      },
      good: {
        ...acl({ operations: ["TwoPhaseCommit"], resource: "transactionalId", name: "orders" }),
        kafka: { version: "4.1.2" },
      },
      at: "users.items.writer.acls",
      says: "one of All, Describe, Write",
    },
    {
      what: "a CIDR range in place of a client's address",
      bad: acl({ operations: ["Read"], resource: "topic", name: "orders", host: "10.0.0.0/8" }),
      good: acl({ operations: ["Read"], resource: "topic", name: "orders", host: "10.0.0.7" }),
      at: "users.items.writer.acls",
      says: "an IP address",
    },
    {
      what: "a wildcard in a prefix",
      bad: acl({ operations: ["Read"], resource: "topic", name: "order*", pattern: "prefixed" }),
      good: acl({ operations: ["Read"], resource: "topic", name: "order", pattern: "prefixed" }),
      at: "users.items.writer.acls",
      says: "without a wildcard",
    },
    {
      what: "a resource without a name",
      bad: acl({ operations: ["Read"], resource: "topic" }),
      good: READ,
      at: "users.items.writer.acls",
      says: "add the name",
    },
  ],
  "user-without-namespace": [
    {
      what: "a user whose Secret is delivered to no namespace",
      bad: { ...declared({ writer: { ...writer, namespaces: [] } }), security: { mode: "scram" } },
      good: { ...declared({ writer: { ...writer, namespaces: ["shop"] } }), security: { mode: "scram" } },
      at: "users.items.writer.namespaces",
      says: "clients.namespaces.partners",
    },
    {
      what: "a token user whose connection settings are delivered to no namespace",
      bad: byToken([]),
      good: byToken(["shop"]),
      at: "users.items.writer.namespaces",
      says: "clients.namespaces.partners",
    },
  ],
  "user-namespace-unknown": [
    {
      what: "a user's namespace that is not a client namespace",
      bad: declared({ writer: { ...writer, namespaces: ["shops"] } }),
      good: declared({ writer: { ...writer, namespaces: ["shop"] } }),
      at: "users.items.writer.namespaces",
      says: "shop",
    },
  ],
  "credential-without-previous": [
    {
      what: "keepPrevious for a user's first password",
      rows: "R-USR-11",
      bad: declared({ writer: { ...writer, credential: { generation: 1, keepPrevious: true } } }),
      good: declared({ writer: { ...writer, credential: { generation: 2, keepPrevious: true } } }),
      at: "users.items.writer.credential.keepPrevious",
      says: "generation 2",
    },
  ],
};
