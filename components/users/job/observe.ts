/** What the cluster holds of users, their rights and their limits. */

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
import { ANY_CLIENT, OTHER_CLIENTS, QUOTAS, type UserQuotas } from "../../../kafka/access/userFile.ts";
import { chunks } from "../../../kafka/client/chunks.ts";
import type { Cluster } from "../../../kafka/client/connection.ts";
import { explainCode } from "../../../kafka/client/retry.ts";
import { withoutGuardQuotas } from "../../balance/guard/quotas.ts";
import { decode } from "./codes.ts";
import { DISABLED_ITERATIONS } from "./disabledCredential.ts";
import type { ActualAccess } from "./plan.ts";

const TRIES_AT_ONCE = 20;
/** SECURITY_DISABLED: brokers without an authorizer. */
const NO_AUTHORIZER = 54;

/** Prefix of principals that log in by name. */
export const USER = "User:";
export const EVERYTHING = {
  resourceType: ResourceTypes.ANY,
  resourceName: null,
  resourcePatternType: ResourcePatternTypes.ANY,
  principal: null,
  host: null,
  operation: AclOperations.ANY,
  permissionType: AclPermissionTypes.ANY,
} as const;
const USERS = { entityType: ClientQuotaEntityTypes.USER, matchType: ClientQuotaMatchTypes.ANY } as const;
const CLIENTS = { entityType: ClientQuotaEntityTypes.CLIENT_ID, matchType: ClientQuotaMatchTypes.ANY } as const;

/**
 * @param fits whether a declared password opens under a name
 * @throws Error with the broker's message where it will not tell
 */
export async function observeAccess(
  cluster: Cluster,
  declared: readonly string[],
  fits: (login: string) => Promise<boolean>,
): Promise<ActualAccess> {
  const credentials = await readCredentials(cluster);
  const [{ acls, others }, quotas] = await Promise.all([readAcls(cluster), readQuotas(cluster)]);
  const fitting = new Set<string>();
  // Some at a time: each begins with the first broker, and waits for it where its machine is gone.
  for (const logins of chunks(
    declared.filter((login) => credentials.get(login) === "open"),
    TRIES_AT_ONCE,
  )) {
    const tried = await Promise.all(logins.map(async (login) => ((await fits(login)) ? [login] : [])));
    for (const login of tried.flat()) fitting.add(login);
  }
  return { credentials, fitting, acls, others, quotas };
}

async function readCredentials(cluster: Cluster): Promise<ActualAccess["credentials"]> {
  const answer = await cluster.call("any", "DescribeUserScramCredentials", null);
  if (answer.errorCode !== 0) {
    throw new Error(`SCRAM credentials: ${explainCode(answer.errorCode, answer.errorMessage)}`);
  }
  const found = answer.results.flatMap(({ user, credentialInfos }) =>
    credentialInfos
      .filter(({ mechanism }) => mechanism === ScramMechanisms.SCRAM_SHA_512)
      .map(({ iterations }) => [user, iterations === DISABLED_ITERATIONS ? "locked" : "open"] as const),
  );
  return new Map(found);
}

async function readAcls(cluster: Cluster): Promise<Pick<ActualAccess, "acls" | "others">> {
  const all = [...(await aclsByPrincipal(cluster))];
  const isLogin = (principal: string) => principal.startsWith(USER) && !principal.includes("=");
  return {
    acls: new Map(all.filter(([one]) => isLogin(one)).map(([one, acls]) => [one.slice(USER.length), acls])),
    others: all.flatMap(([principal]) => (isLogin(principal) ? [] : [principal])),
  };
}

/**
 * Entries by whom they are for; none where brokers check no rights.
 * @throws Error with the broker's message where it will not tell
 */
export async function aclsByPrincipal(cluster: Cluster): Promise<Map<string, Acl[]>> {
  const answer = await cluster.call("any", "DescribeAcls", EVERYTHING);
  if (answer.errorCode !== 0 && answer.errorCode !== NO_AUTHORIZER) {
    throw new Error(`access control entries: ${explainCode(answer.errorCode, answer.errorMessage)}`);
  }
  const acls = new Map<string, Acl[]>();
  for (const { acls: entries, ...target } of answer.resources) {
    for (const { principal, ...entry } of entries) {
      const own = acls.get(principal) ?? [];
      own.push(decode({ ...target, ...entry }));
      acls.set(principal, own);
    }
  }
  return acls;
}

async function readQuotas(cluster: Cluster): Promise<Map<string, UserQuotas>> {
  const quotas = new Map<string, UserQuotas>();
  for (const components of [[USERS], [USERS, CLIENTS]]) {
    const answer = await cluster.call("any", "DescribeClientQuotas", components, true);
    if (answer.errorCode !== 0) {
      throw new Error(`quotas: ${explainCode(answer.errorCode, answer.errorMessage)}`);
    }
    for (const { entity, values } of withoutGuardQuotas(answer.entries ?? [])) {
      const named = (type: string) => entity.find(({ entityType }) => (entityType as string) === type);
      const [user, client] = [named(USERS.entityType), named(CLIENTS.entityType)];
      // Without a user's name it is nobody's.
      if (user?.entityName == null) continue;
      const known = QUOTAS.flatMap((key) => values.filter((value) => (value.key as string) === key));
      quotas.set(user.entityName, {
        ...quotas.get(user.entityName),
        [client ? (client.entityName ?? OTHER_CLIENTS) : ANY_CLIENT]: Object.fromEntries(
          known.map(({ key, value }) => [key, value]),
        ),
      });
    }
  }
  return quotas;
}
