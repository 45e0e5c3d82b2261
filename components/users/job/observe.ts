/** Reads the users' credentials, ACLs and quotas from the cluster. */

import {
  AclOperations,
  AclPermissionTypes,
  ClientQuotaEntityTypes,
  ClientQuotaMatchTypes,
  ResourcePatternTypes,
  ResourceTypes,
  ScramMechanisms,
} from "@platformatic/kafka";
import type { Acl } from "../../../kafka/access/acl.ts";
import { COMPANY_CERTIFICATE_PREFIX } from "../../../kafka/access/certificatePrincipals.ts";
import { ANY_CLIENT_ID, DEFAULT_CLIENT_ID, QUOTA_KEYS, type UserQuotas } from "../../../kafka/access/userFile.ts";
import { decodeAcl } from "../../../kafka/admin/aclCodes.ts";
import { withoutGuardQuotas } from "../../../kafka/admin/guardQuotas.ts";
import { chunkBySize } from "../../../kafka/client/chunks.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { describeErrorCode } from "../../../kafka/client/retry.ts";
import { DISABLED_SCRAM_ITERATIONS } from "./disabledCredential.ts";
import type { ActualAccess } from "./plan.ts";

const PASSWORD_TEST_CONCURRENCY = 20;
/** The error code SECURITY_DISABLED, which brokers without an authorizer return. */
const NO_AUTHORIZER = 54;

/** The prefix of principals that authenticate by user name. */
export const USER_PRINCIPAL_PREFIX = "User:";
export const MATCH_ALL_ACLS_FILTER = {
  resourceType: ResourceTypes.ANY,
  resourceName: null,
  resourcePatternType: ResourcePatternTypes.ANY,
  principal: null,
  host: null,
  operation: AclOperations.ANY,
  permissionType: AclPermissionTypes.ANY,
} as const;
const ANY_USER_FILTER = { entityType: ClientQuotaEntityTypes.USER, matchType: ClientQuotaMatchTypes.ANY } as const;
const ANY_CLIENT_ID_FILTER = {
  entityType: ClientQuotaEntityTypes.CLIENT_ID,
  matchType: ClientQuotaMatchTypes.ANY,
} as const;

/**
 * Reads the cluster's credentials, ACLs and quotas, and tests the declared passwords.
 * @param passwordWorks tests whether the declared password of a login is accepted
 * @throws Error with the broker's message if a request is rejected
 */
export async function readActualAccess(
  cluster: KafkaClusterClient,
  declared: readonly string[],
  passwordWorks: (login: string) => Promise<boolean>,
): Promise<ActualAccess> {
  const credentials = await readScramCredentials(cluster);
  const [{ acls, others }, quotas] = await Promise.all([readAcls(cluster), readQuotas(cluster)]);
  const fitting = new Set<string>();
  // Test several passwords at once, because each test starts with the first broker and has to wait if that broker's
  // machine is gone.
  for (const logins of chunkBySize(
    declared.filter((login) => credentials.get(login) === "open"),
    PASSWORD_TEST_CONCURRENCY,
  )) {
    const tried = await Promise.all(logins.map(async (login) => ((await passwordWorks(login)) ? [login] : [])));
    for (const login of tried.flat()) fitting.add(login);
  }
  return { credentials, fitting, acls, others, quotas };
}

/** Returns the logins that have a SCRAM-SHA-512 credential, and whether each of them is locked. */
export async function readScramCredentials(cluster: KafkaClusterClient): Promise<ActualAccess["credentials"]> {
  const response = await cluster.call("any", "DescribeUserScramCredentials", null);
  if (response.errorCode !== 0) {
    throw new Error(`SCRAM credentials: ${describeErrorCode(response.errorCode, response.errorMessage)}`);
  }
  const found = response.results.flatMap(({ user, credentialInfos }) =>
    credentialInfos
      .filter(({ mechanism }) => mechanism === ScramMechanisms.SCRAM_SHA_512)
      .map(({ iterations }) => [user, iterations === DISABLED_SCRAM_ITERATIONS ? "locked" : "open"] as const),
  );
  return new Map(found);
}

/** A name with `=` is a certificate's subject, which the platform manages only if its mapping rule has added the prefix. */
const isLogin = (principal: string): boolean =>
  principal.startsWith(`${USER_PRINCIPAL_PREFIX}${COMPANY_CERTIFICATE_PREFIX}`) ||
  (principal.startsWith(USER_PRINCIPAL_PREFIX) && !principal.includes("="));

async function readAcls(cluster: KafkaClusterClient): Promise<Pick<ActualAccess, "acls" | "others">> {
  const all = [...(await readAclsByPrincipal(cluster))];
  return {
    acls: new Map(
      all
        .filter(([principal]) => isLogin(principal))
        .map(([principal, acls]) => [principal.slice(USER_PRINCIPAL_PREFIX.length), acls]),
    ),
    others: all.flatMap(([principal]) => (isLogin(principal) ? [] : [principal])),
  };
}

/**
 * Returns all ACLs grouped by principal, or none if the brokers have no authorizer.
 * @throws Error with the broker's message if the request is rejected
 */
export async function readAclsByPrincipal(cluster: KafkaClusterClient): Promise<Map<string, Acl[]>> {
  const response = await cluster.call("any", "DescribeAcls", MATCH_ALL_ACLS_FILTER);
  if (response.errorCode !== 0 && response.errorCode !== NO_AUTHORIZER) {
    throw new Error(`access control entries: ${describeErrorCode(response.errorCode, response.errorMessage)}`);
  }
  const acls = new Map<string, Acl[]>();
  for (const { acls: entries, ...target } of response.resources) {
    for (const { principal, ...entry } of entries) {
      const principalAcls = acls.get(principal) ?? [];
      principalAcls.push(decodeAcl({ ...target, ...entry }));
      acls.set(principal, principalAcls);
    }
  }
  return acls;
}

async function readQuotas(cluster: KafkaClusterClient): Promise<Map<string, UserQuotas>> {
  const quotas = new Map<string, UserQuotas>();
  for (const components of [[ANY_USER_FILTER], [ANY_USER_FILTER, ANY_CLIENT_ID_FILTER]]) {
    const response = await cluster.call("any", "DescribeClientQuotas", components, true);
    if (response.errorCode !== 0) {
      throw new Error(`quotas: ${describeErrorCode(response.errorCode, response.errorMessage)}`);
    }
    for (const { entity, values } of withoutGuardQuotas(response.entries ?? [])) {
      const findEntity = (type: string) => entity.find(({ entityType }) => (entityType as string) === type);
      const [user, client] = [findEntity(ANY_USER_FILTER.entityType), findEntity(ANY_CLIENT_ID_FILTER.entityType)];
      // A quota without a user name does not belong to any user.
      if (user?.entityName == null) continue;
      const known = QUOTA_KEYS.flatMap((key) => values.filter((value) => (value.key as string) === key));
      quotas.set(user.entityName, {
        ...quotas.get(user.entityName),
        [client ? (client.entityName ?? DEFAULT_CLIENT_ID) : ANY_CLIENT_ID]: Object.fromEntries(
          known.map(({ key, value }) => [key, value]),
        ),
      });
    }
  }
  return quotas;
}
