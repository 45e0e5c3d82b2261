/** Users of a Kafka of Strimzi, with their ACLs and quotas. */
import {
  type Acl,
  CLUSTER_NAME,
  hostText,
  OPERATIONS,
  PATTERNS,
  PERMISSIONS,
  RESOURCES,
} from "../../kafka/access/acl.ts";
import { ANY_CLIENT, type QuotaKey } from "../../kafka/access/userFile.ts";
import type { SecurityMode } from "../../kafka/security/modes.ts";
import type { Fields } from "./fields.ts";
import type { SourceUser } from "./source.ts";

export interface Users {
  readonly users: readonly SourceUser[];
  readonly notes: readonly string[];
  readonly changes: readonly string[];
}

/**
 * @param kafka that part of the Kafka resource
 * @param mode of the stack: without logins everybody may do everything there as well
 */
export function usersOf(
  kafka: Fields,
  mode: SecurityMode,
  resources: readonly { name: string; spec: Fields }[],
): Users {
  const notes: string[] = [];
  const logins = new Map<string, string[]>();
  const users = resources.map(({ name, spec }) => {
    const type = spec.at("authentication").text("type") ?? "none";
    logins.set(type, [...(logins.get(type) ?? []), name]);
    spec.at("authorization").text("type");
    const acls = spec.at("authorization").list("acls");
    return { name, acls: acls.flatMap((acl) => aclsOf(acl, name, notes)), quotas: quotasOf(spec.at("quotas")) };
  });
  const authorization = kafka.at("authorization");
  const isOpen = !authorization.isThere && mode !== "plaintext";
  // Other kinds are told as left out.
  if (authorization.peek("type") === "simple") authorization.text("type");
  const supers = authorization.texts("superUsers").map((name) => name.replace(/^CN=([^,]+).*$/, "$1"));
  const idle = users.filter(({ name, acls }) => acls.length === 0 && !supers.includes(name)).map(({ name }) => name);
  return {
    users,
    notes: [
      ...(users.length > 0 ? ["passwords stay in Strimzi's Secrets: the stack draws new ones"] : []),
      ...(supers.length > 0
        ? [`super users ${supers.join(", ")}: here they may do only what roles and acls of users.items say`]
        : []),
      ...(isOpen ? [openTo(idle)] : []),
      ...(authorization.isThere && idle.length > 0
        ? [`rights of ${idle.join(", ")}: no ACL is for them there, and a stack refuses what no role or ACL allows`]
        : []),
      ...notes,
    ],
    changes: [...logins]
      .filter(([type]) => type !== "scram-sha-512")
      .map(([type, names]) => `${names.join(", ")} log in by a password, there by ${WORDS[type] ?? type}`),
  };
}

const WORDS: Readonly<Record<string, string>> = {
  tls: "a certificate (tls)",
  "tls-external": "a certificate of another CA (tls-external)",
  none: "none that their resource states",
};

const openTo = (idle: readonly string[]): string =>
  idle.length === 0
    ? "rights: without an authorizer everybody may do everything there, here only what roles and ACLs allow"
    : `rights: without an authorizer everybody may do everything there; here ${idle.join(", ")} have no rights until roles or acls of users.items give them some`;

const QUOTAS: Readonly<Record<string, QuotaKey>> = {
  producerByteRate: "producer_byte_rate",
  consumerByteRate: "consumer_byte_rate",
  requestPercentage: "request_percentage",
  controllerMutationRate: "controller_mutation_rate",
};

function quotasOf(stated: Fields): SourceUser["quotas"] {
  const found = Object.entries(QUOTAS).flatMap(([field, key]) => {
    const value = stated.count(field);
    return value === undefined ? [] : [[key, value] as const];
  });
  return found.length === 0 ? {} : { [ANY_CLIENT]: Object.fromEntries(found) };
}

function aclsOf(acl: Fields, user: string, notes: string[]): Acl[] {
  const resource = acl.at("resource");
  const [type, name, form] = [resource.text("type"), resource.text("name"), resource.text("patternType")];
  const permission = PERMISSIONS.find((one) => one === (acl.text("type") ?? "allow"));
  const kind = RESOURCES.find((one) => one === type);
  const pattern = PATTERNS.find((one) => one === (form === "prefix" ? "prefixed" : (form ?? "literal")));
  const host = acl.text("host") ?? "*";
  // Up to 0.32 an entry had one.
  const older = acl.text("operation");
  const operations = [...acl.texts("operations"), ...(older === undefined ? [] : [older])];
  return operations.flatMap((operation): Acl[] => {
    const known = OPERATIONS.find((one) => one === operation);
    if (!permission || !kind || !pattern || !known) {
      notes.push(`user ${user}: ${operation} on ${[form, type, name].filter(Boolean).join(" ") || "nothing"}`);
      return [];
    }
    const whose = kind === "cluster" ? CLUSTER_NAME : (name ?? "*");
    return [{ permission, operation: known, resource: kind, pattern, name: whose, host: hostText(host) }];
  });
}
