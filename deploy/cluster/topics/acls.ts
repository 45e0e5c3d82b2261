/** Reads the ACLs of users on topics and groups from the brokers. */
import { AclOperations, AclPermissionTypes, ResourcePatternTypes, ResourceTypes } from "@platformatic/kafka";
import { MATCH_ALL_ACLS_FILTER, USER_PRINCIPAL_PREFIX } from "../../../components/users/job/observe.ts";
import type { KafkaClusterClient, KafkaResponse } from "../../../kafka/client/connection.ts";
import { assertNoKafkaError } from "../../../kafka/client/retry.ts";
import type { TopicAcl } from "./usage.ts";

const NO_AUTHORIZER = 54;
const OPERATION_NAMES = new Map<number, string>(Object.entries(AclOperations).map(([name, code]) => [code, name]));

const toUserAcls = (resources: KafkaResponse<"DescribeAcls">["resources"]): TopicAcl[] =>
  resources
    .flatMap(({ acls }) => acls)
    .filter(({ principal }) => principal.startsWith(USER_PRINCIPAL_PREFIX))
    .map(({ principal, host, operation, permissionType }) => ({
      login: principal.slice(USER_PRINCIPAL_PREFIX.length),
      host,
      operation: OPERATION_NAMES.get(operation) ?? "",
      type: permissionType === AclPermissionTypes.DENY ? "DENY" : "ALLOW",
    }));

/** Returns the literal, prefixed and wildcard ACLs that apply to the topic, or undefined without an authorizer. */
export async function readTopicAcls(client: KafkaClusterClient, topic: string): Promise<TopicAcl[] | undefined> {
  const { errorCode, errorMessage, resources } = await client.call("any", "DescribeAcls", {
    ...MATCH_ALL_ACLS_FILTER,
    resourceType: ResourceTypes.TOPIC,
    resourceName: topic,
    resourcePatternType: ResourcePatternTypes.MATCH,
  });
  if (errorCode === NO_AUTHORIZER) return undefined;
  assertNoKafkaError(errorCode, `ACLs of topic ${topic}`, errorMessage);
  return toUserAcls(resources);
}

/** Returns a function that lists the ACLs that apply to a group. One request serves all groups, of which there can be thousands. */
export async function readGroupAcls(client: KafkaClusterClient): Promise<(group: string) => TopicAcl[]> {
  const filter = { ...MATCH_ALL_ACLS_FILTER, resourceType: ResourceTypes.GROUP };
  const { errorCode, errorMessage, resources } = await client.call("any", "DescribeAcls", filter);
  if (errorCode !== NO_AUTHORIZER) assertNoKafkaError(errorCode, "ACLs of groups", errorMessage);
  return (group) =>
    toUserAcls(
      resources.filter(({ resourceName: name, resourcePatternType: pattern }) =>
        pattern === ResourcePatternTypes.PREFIXED ? group.startsWith(name) : name === group || name === "*",
      ),
    );
}
