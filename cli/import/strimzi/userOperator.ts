/**
 * Explains how to keep Strimzi's User Operator away from the ACLs of a switchover. Since Strimzi 0.48 the operator
 * deletes the ACLs of `User:*` in each reconciliation, so the old cluster would accept records that nothing replicates.
 */
import { getAtPath } from "../../../components/shared/settings/path.ts";
import type { FieldReader } from "../fields.ts";

const VARIABLE = "STRIMZI_IGNORED_USERS_PATTERN";
const ENV_PATH = "entityOperator.template.userOperatorContainer.env";
const ALL_USERS_PATTERN = String.raw`^\*$`;

/**
 * Returns the step to take before a migration, or nothing if no User Operator would delete the ACLs. Files do not show
 * Strimzi's version, and the variable is harmless in older versions.
 * @param spec the Kafka resource's `spec`. No field is marked as read, because none is imported.
 * @param hasUsers whether there are KafkaUsers, which a standalone User Operator manages if the resource declares none
 */
export function describeUserOperatorPreparation(spec: FieldReader, hasUsers: boolean): string[] {
  const isInResource = spec.field("entityOperator.userOperator").isPresent;
  if (!spec.field("kafka.authorization").isPresent || !(isInResource || hasUsers)) return [];
  const pattern = isInResource ? findIgnoredUsersPattern(spec.field(ENV_PATH).value) : undefined;
  if (pattern !== undefined && matchesAllUsersName(pattern)) return [];
  const value = pattern === undefined ? ALL_USERS_PATTERN : `${pattern}|${ALL_USERS_PATTERN}`;
  const place = isInResource ? `spec.${ENV_PATH} of the Kafka resource` : "the User Operator's Deployment";
  return [
    `set ${VARIABLE} to '${value}' in ${place}, because from Strimzi 0.48 on, the User Operator otherwise deletes the ACLs with which a switchover blocks the old cluster (docs/migrate.md#tools-that-manage-the-old-cluster)`,
  ];
}

function findIgnoredUsersPattern(env: unknown): string | undefined {
  const variables: readonly unknown[] = Array.isArray(env) ? env : [];
  const variable = variables.find((entry) => getAtPath(entry, ["name"]) === VARIABLE);
  const value = getAtPath(variable, ["value"]);
  return typeof value === "string" && value !== "" ? value : undefined;
}

/** Strimzi matches the pattern against the whole name. Syntax that only Java understands counts as no match. */
function matchesAllUsersName(pattern: string): boolean {
  try {
    return new RegExp(`^(?:${pattern})$`).test("*");
  } catch {
    return false;
  }
}
