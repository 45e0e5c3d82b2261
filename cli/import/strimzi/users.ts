/** Reads a Strimzi cluster's users, with their ACLs and quotas. */
import {
  ACL_CLUSTER_RESOURCE_NAME,
  ACL_OPERATIONS,
  ACL_PATTERN_TYPES,
  ACL_PERMISSIONS,
  ACL_RESOURCE_TYPES,
  type Acl,
  normalizeAclHost,
} from "../../../kafka/access/acl.ts";
import { ANY_CLIENT_ID, type QuotaKey } from "../../../kafka/access/userFile.ts";
import type { SecurityMode } from "../../../kafka/security/modes.ts";
import type { FieldReader } from "../fields.ts";
import { SKIP_REASONS } from "../skipReasons.ts";
import type { SourceUser } from "../source.ts";

export interface ImportedUsers {
  readonly users: readonly SourceUser[];
  readonly notes: readonly string[];
  readonly changes: readonly string[];
}

/**
 * Converts KafkaUser resources to source users.
 * @param kafka the Kafka resource's `spec.kafka`
 * @param mode the stack's security mode. In plaintext mode every client keeps full access, so a missing authorizer is
 * not reported.
 */
export function convertStrimziUsers(
  kafka: FieldReader,
  mode: SecurityMode,
  resources: readonly { name: string; spec: FieldReader }[],
): ImportedUsers {
  const notes: string[] = [];
  const usersByAuthType = new Map<string, string[]>();
  const users = resources.map(({ name, spec }): SourceUser => {
    const type = spec.at("authentication").text("type") ?? "none";
    const hasCertificate = CERTIFICATE_TYPES.includes(type);
    if (!hasCertificate) {
      const names = usersByAuthType.get(type) ?? [];
      names.push(name);
      usersByAuthType.set(type, names);
    }
    spec.at("authorization").text("type");
    const acls = spec.at("authorization").list("acls");
    return {
      name,
      acls: acls.flatMap((acl) => readAcls(acl, name, notes)),
      quotas: readQuotas(spec.at("quotas")),
      ...(type === "scram-sha-512" ? readPasswordSecret(spec.at("authentication")) : {}),
      // Strimzi gives a user's permissions to exactly this subject.
      ...(hasCertificate ? { certificate: { subject: `CN=${name}`, isExternal: type === "tls-external" } } : {}),
    };
  });
  const authorization = kafka.at("authorization");
  const isOpen = !authorization.isPresent && mode !== "plaintext";
  // Other authorization types stay unread, so they are reported as skipped.
  if (authorization.peek("type") === "simple") authorization.text("type");
  const superUsers = authorization.texts("superUsers").map((name) => name.replace(/^CN=([^,]+).*$/, "$1"));
  const usersWithoutAcls = users
    .filter(({ name, acls }) => acls.length === 0 && !superUsers.includes(name))
    .map(({ name }) => name);
  return {
    users,
    notes: [
      ...(users.some(({ certificate, passwordSecret }) => !certificate && !passwordSecret)
        ? [`the passwords that Strimzi has generated: ${SKIP_REASONS.passwords}`]
        : []),
      ...(superUsers.length > 0
        ? [
            `super users ${superUsers.join(", ")}: in the stack they have only the roles and acls in users.items; remove a user that only administers the old cluster`,
          ]
        : []),
      ...(isOpen ? [describeMissingAuthorizer(usersWithoutAcls)] : []),
      ...(authorization.isPresent && usersWithoutAcls.length > 0
        ? [
            `permissions of ${usersWithoutAcls.join(", ")}: they have no ACL, and the stack denies everything that no role or ACL allows`,
          ]
        : []),
      ...notes,
    ],
    changes: [...usersByAuthType]
      .filter(([type]) => type !== "scram-sha-512")
      .map(
        ([type, names]) =>
          `${names.join(", ")} log in with a password instead of ${type === "none" ? "an unspecified method" : type}`,
      ),
  };
}

const CERTIFICATE_TYPES = ["tls", "tls-external"];

function readPasswordSecret(authentication: FieldReader): Pick<SourceUser, "passwordSecret"> {
  const reference = authentication.field("password.valueFrom.secretKeyRef");
  if (!reference.peek("name") || !reference.field("key").isPresent) return {};
  return { passwordSecret: { name: reference.text("name") ?? "", key: reference.text("key") ?? "" } };
}

const describeMissingAuthorizer = (usersWithoutAcls: readonly string[]): string =>
  usersWithoutAcls.length === 0
    ? "permissions: the source has no authorizer and allows everything, but the stack allows only what roles and ACLs grant"
    : `permissions: the source has no authorizer and allows everything, but ${usersWithoutAcls.join(", ")} can do nothing until you give them roles or acls in users.items`;

const QUOTA_KEYS: Readonly<Record<string, QuotaKey>> = {
  producerByteRate: "producer_byte_rate",
  consumerByteRate: "consumer_byte_rate",
  requestPercentage: "request_percentage",
  controllerMutationRate: "controller_mutation_rate",
};

function readQuotas(fields: FieldReader): SourceUser["quotas"] {
  const found = Object.entries(QUOTA_KEYS).flatMap(([field, key]) => {
    const value = fields.number(field);
    return value === undefined ? [] : [[key, value] as const];
  });
  return found.length === 0 ? {} : { [ANY_CLIENT_ID]: Object.fromEntries(found) };
}

function readAcls(acl: FieldReader, user: string, notes: string[]): Acl[] {
  const resource = acl.at("resource");
  const [type, name, form] = [resource.text("type"), resource.text("name"), resource.text("patternType")];
  const permission = ACL_PERMISSIONS.find((candidate) => candidate === (acl.text("type") ?? "allow"));
  const kind = ACL_RESOURCE_TYPES.find((candidate) => candidate === type);
  const pattern = ACL_PATTERN_TYPES.find(
    (candidate) => candidate === (form === "prefix" ? "prefixed" : (form ?? "literal")),
  );
  const host = acl.text("host") ?? "*";
  // Up to Strimzi 0.32, an ACL rule had a single `operation`.
  const legacyOperation = acl.text("operation");
  const operations = [...acl.texts("operations"), ...(legacyOperation === undefined ? [] : [legacyOperation])];
  return operations.flatMap((operation): Acl[] => {
    const known = ACL_OPERATIONS.find((candidate) => candidate === operation);
    if (!permission || !kind || !pattern || !known) {
      notes.push(`user ${user}: ${operation} on ${[form, type, name].filter(Boolean).join(" ") || "nothing"}`);
      return [];
    }
    const resourceName = kind === "cluster" ? ACL_CLUSTER_RESOURCE_NAME : (name ?? "*");
    return [
      { permission, operation: known, resource: kind, pattern, name: resourceName, host: normalizeAclHost(host) },
    ];
  });
}
