/** Access control entries that a stack file writes out: such as Kafka takes, and no wider than an application needs. */
import { isIP } from "node:net";
import { type Acl, aclText, CLUSTER_NAME, type Operation } from "../../../kafka/access/acl.ts";
import { VALID_OPERATIONS } from "../../../kafka/access/valid.ts";
import { versionFacts } from "../../../kafka/versions.ts";
import { ERROR, type NamedUser, presentUsers, type Rule, STRICT, userPath } from "../../rule.ts";
import type { Finding } from "../../shared/settings/problem.ts";

/** What gives more than any one application needs. */
function tooWide({ permission, operation, resource, name, pattern }: Acl): string | undefined {
  if (permission === "deny") return undefined;
  const everything = name === "*" && pattern === "literal";
  if (resource === "cluster" && operation !== "Describe" && operation !== "IdempotentWrite") {
    return "no right on the whole cluster beyond Describe";
  }
  return everything && resource !== "cluster" ? `a name or prefix of the ${resource}s that it needs` : undefined;
}

const wide = ({ name, user }: NamedUser): Finding[] =>
  user.acls.flatMap((acl) => {
    const expected = tooWide(acl);
    return expected === undefined
      ? []
      : [
          {
            path: userPath(name, "acls"),
            found: aclText(acl),
            expected,
            remedy: "narrow it, or allow the rule with a reason",
          },
        ];
  });

/** Brokers before 4.1 do not know it (KIP-939). */
const isKnown = (operation: Operation, version: string): boolean =>
  operation !== "TwoPhaseCommit" || !["3.9", "4.0"].includes(versionFacts(version)?.line ?? "");

const impossible = ({ name, user }: NamedUser, version: string): Finding[] =>
  user.acls.flatMap((acl) => {
    const operations = VALID_OPERATIONS[acl.resource].filter((operation) => isKnown(operation, version));
    const at = { path: userPath(name, "acls"), found: aclText(acl) };
    if (!operations.includes(acl.operation)) {
      return [
        { ...at, expected: `one of ${operations.join(", ")}`, remedy: `choose an operation of a ${acl.resource}` },
      ];
    }
    if (acl.host !== "*" && isIP(acl.host) === 0) {
      const expected = "an IP address as the host, or none for any: Kafka compares it as text, and resolves no names";
      return [{ ...at, expected, remedy: "state each address in an entry of its own" }];
    }
    if (acl.pattern === "prefixed" && acl.name.includes("*")) {
      const expected = "the beginning of a name: Kafka has no wildcard there";
      return [{ ...at, expected, remedy: `leave the "*" out, or the pattern for all of them` }];
    }
    const isCluster = acl.resource === "cluster";
    if (isCluster === (acl.name === CLUSTER_NAME) && !(isCluster && acl.pattern === "prefixed")) return [];
    const expected = isCluster ? "no name and no pattern: there is one cluster" : `the name of a ${acl.resource}`;
    return [{ ...at, expected, remedy: isCluster ? "leave both out" : "state the name" }];
  });

export const ACL_RULES: readonly Rule[] = [
  {
    id: "acl-too-wide",
    severity: STRICT,
    overridable: true,
    summary: "No application user has ACLs on all resources: that is what the admin user is for.",
    check: (settings) => presentUsers(settings).flatMap(wide),
  },
  {
    id: "acl-impossible",
    severity: ERROR,
    overridable: false,
    summary: "ACLs have a form that Kafka accepts.",
    check: (settings) => presentUsers(settings).flatMap((user) => impossible(user, settings.kafka.version)),
  },
];
