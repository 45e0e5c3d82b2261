/**
 * Manages the ACLs that users of file-based teams have on a self-service team's topics. A deployment creates those
 * users but leaves these ACLs to the request server, because the topic's owner grants them in its requests.
 */

import { type Acl, formatAcl } from "../../../kafka/access/acl.ts";
import type { KafkaClusterClient } from "../../../kafka/client/connection.ts";
import type { AdminRequestFailure } from "../../../kafka/client/outcome.ts";
import type { RetryOptions } from "../../../kafka/client/retry.ts";
import { applyAccessPlan } from "../../users/job/apply.ts";
import { readAclsByPrincipal, USER_PRINCIPAL_PREFIX } from "../../users/job/observe.ts";
import type { TeamRequest } from "../request/request.ts";
import { includesTeam, type SharedTopic } from "../request/rule.ts";
import type { CrossTeamAclRequest } from "../request/serving.ts";

/** An ACL on one of the team's topics, and whether the team grants it. */
export interface CrossTeamAcl {
  readonly login: string;
  readonly acl: Acl;
  readonly isGranted: boolean;
}

export const planCrossTeamAcls = (
  topics: TeamRequest["topics"],
  isOwn: (topic: string) => boolean,
  loans: readonly CrossTeamAclRequest[],
): CrossTeamAcl[] =>
  loans.flatMap(({ team, logins, acls }) =>
    acls
      .filter(({ name }) => isOwn(name))
      .flatMap((acl) => {
        const topic = Object.hasOwn(topics, acl.name) ? topics[acl.name] : undefined;
        const list = acl.operation === "Write" ? topic?.writers : topic?.readers;
        const isGranted = topic?.state !== "absent" && includesTeam(list ?? [], team);
        return logins.map((login) => ({ login, acl, isGranted }));
      }),
  );

/** Adds the users from team files to the `usedBy` list of each topic that they reference. */
export function withCrossTeamUsers(
  topics: ReadonlyMap<string, SharedTopic>,
  loans: readonly CrossTeamAclRequest[],
): Map<string, SharedTopic> {
  const all = new Map(topics);
  for (const { user, acls } of loans)
    for (const name of new Set(acls.map((acl) => acl.name))) {
      const topic = all.get(name);
      if (topic) all.set(name, { ...topic, usedBy: [...topic.usedBy, user] });
    }
  return all;
}

/** Creates the ACLs that the topic's owner grants, and deletes the ACLs that it no longer grants. */
export async function applyCrossTeamAcls(
  cluster: KafkaClusterClient,
  entries: readonly CrossTeamAcl[],
  retry: RetryOptions,
): Promise<readonly AdminRequestFailure[]> {
  if (entries.length === 0) return [];
  const found = await readAclsByPrincipal(cluster);
  const differs = entries.filter(({ login, acl, isGranted }) => {
    const existing = found.get(`${USER_PRINCIPAL_PREFIX}${login}`) ?? [];
    return existing.some((candidate) => formatAcl(candidate) === formatAcl(acl)) !== isGranted;
  });
  const actions = differs.map(({ login, acl, isGranted }) => ({
    kind: "rights" as const,
    login,
    ...(isGranted ? { add: [acl], remove: [] } : { add: [], remove: [acl] }),
  }));
  if (actions.length === 0) return [];
  const plan = { actions, unchanged: 0, unmanaged: [] };
  return (await applyAccessPlan(cluster, plan, { passwords: new Map() }, retry)).failures;
}
