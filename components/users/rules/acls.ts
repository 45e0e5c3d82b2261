/**
 * Rules for the ACLs that a stack file lists explicitly. They must be valid for Kafka and no wider than an application
 * needs.
 */
import { isIP } from "node:net";
import { ACL_CLUSTER_RESOURCE_NAME, type Acl, type AclOperation, formatAcl } from "../../../kafka/access/acl.ts";
import { ANONYMOUS_USER } from "../../../kafka/access/platformUsers.ts";
import { expandAclInput } from "../../../kafka/access/userSettings.ts";
import { VALID_ACL_OPERATIONS } from "../../../kafka/access/validOperations.ts";
import { findKafkaVersionInfo } from "../../../kafka/versions.ts";
import {
  ALWAYS_ERROR,
  listNonAbsentUsers,
  listUsersWithAnonymous,
  type NamedUser,
  type SettingsRule,
  userSettingPath,
  WARN_IN_DEV_ERROR_IN_PROD,
} from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import { formatSettingPath } from "../../shared/settings/path.ts";
import type { RuleFinding } from "../../shared/settings/problem.ts";

/** If an ACL grants more than any single application needs, returns what is expected instead. */
function narrowerExpectation({ permission, operation, resource, name, pattern }: Acl): string | undefined {
  if (permission === "deny") return undefined;
  const everything = name === "*" && pattern === "literal";
  if (resource === "cluster" && operation !== "Describe" && operation !== "IdempotentWrite") {
    return "no cluster-wide permission other than Describe";
  }
  return everything && resource !== "cluster" ? `a name or prefix of the ${resource}s that it needs` : undefined;
}

/** The ACLs at a path of the settings. */
interface AclList {
  readonly path: string;
  readonly acls: readonly Acl[];
}

const connectorAclLists = ({ connect }: Settings): AclList[] =>
  Object.entries(connect.enabled ? connect.connectors : {}).map(([name, { acls = [] }]) => ({
    path: formatSettingPath(["connect", "connectors", name, "acls"]),
    acls: acls.flatMap(expandAclInput),
  }));

const userAclList = ({ name, user }: NamedUser): AclList => ({
  path: userSettingPath(name, name === ANONYMOUS_USER ? "roles" : "acls"),
  acls: user.acls,
});

const overlyWideAclFindings = ({ path, acls }: AclList): RuleFinding[] =>
  acls.flatMap((acl) => {
    const expected = narrowerExpectation(acl);
    return expected === undefined
      ? []
      : [
          {
            path,
            found: formatAcl(acl),
            expected,
            remedy: "narrow the ACL, or allow this rule with a reason",
          },
        ];
  });

/** Brokers before Kafka 4.1 do not know the TwoPhaseCommit operation (KIP-939). */
const isSupportedOperation = (operation: AclOperation, version: string): boolean =>
  operation !== "TwoPhaseCommit" || !["3.9", "4.0"].includes(findKafkaVersionInfo(version)?.line ?? "");

const invalidAclFindings = ({ path, acls }: AclList, version: string): RuleFinding[] =>
  acls.flatMap((acl) => {
    const operations = VALID_ACL_OPERATIONS[acl.resource].filter((operation) =>
      isSupportedOperation(operation, version),
    );
    const location = { path, found: formatAcl(acl) };
    if (!operations.includes(acl.operation)) {
      return [
        {
          ...location,
          expected: `one of ${operations.join(", ")}`,
          remedy: `choose an operation of a ${acl.resource}`,
        },
      ];
    }
    if (acl.host !== "*" && isIP(acl.host) === 0) {
      const expected =
        "an IP address as the host, or no host to match any, because Kafka does not resolve names, and the platform does not support ranges";
      return [{ ...location, expected, remedy: "write a separate entry for each address" }];
    }
    if (acl.pattern === "prefixed" && acl.name.includes("*")) {
      const expected = "a prefix without a wildcard, which Kafka does not support in prefixes";
      return [{ ...location, expected, remedy: 'remove the "*", or remove the pattern to match all resources' }];
    }
    const isCluster = acl.resource === "cluster";
    if (isCluster === (acl.name === ACL_CLUSTER_RESOURCE_NAME) && !(isCluster && acl.pattern === "prefixed")) return [];
    const expected = isCluster ? "no name and no pattern for the cluster resource" : `the name of a ${acl.resource}`;
    return [{ ...location, expected, remedy: isCluster ? "remove both" : "add the name" }];
  });

export const USER_ACL_RULES: readonly SettingsRule[] = [
  {
    id: "acl-too-wide",
    severity: WARN_IN_DEV_ERROR_IN_PROD,
    overridable: true,
    summary: "An application user or a connector must not have ACLs on all resources. Use the admin user for that.",
    check: (settings) =>
      [...listUsersWithAnonymous(settings).map(userAclList), ...connectorAclLists(settings)].flatMap(
        overlyWideAclFindings,
      ),
  },
  {
    id: "acl-impossible",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "An ACL must have a combination of resource, name, operations and host that Kafka accepts.",
    check: (settings) =>
      [...listNonAbsentUsers(settings).map(userAclList), ...connectorAclLists(settings)].flatMap((list) =>
        invalidAclFindings(list, settings.kafka.version),
      ),
  },
];
