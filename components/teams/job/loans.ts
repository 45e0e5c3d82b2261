/**
 * Rights on a team's topics for users of teams that have files: an `up` makes those users, and leaves these entries to the owner of the
 * topic, who is heard here.
 */

import { type Acl, aclText } from "../../../kafka/access/acl.ts";
import type { Cluster } from "../../../kafka/client/connection.ts";
import type { Failure } from "../../../kafka/client/outcome.ts";
import type { RetryOptions } from "../../../kafka/client/retry.ts";
import { applyAccess } from "../../users/job/apply.ts";
import { aclsByPrincipal, USER } from "../../users/job/observe.ts";
import type { TeamRequest } from "../request/request.ts";
import { allows, type SharedTopic } from "../request/rule.ts";
import type { Loan } from "../request/serving.ts";

/** An entry on a topic of the team, and whether its owner wants it to be there. */
export interface Lent {
  readonly login: string;
  readonly acl: Acl;
  readonly isGranted: boolean;
}

export const lentBy = (
  topics: TeamRequest["topics"],
  isOwn: (topic: string) => boolean,
  loans: readonly Loan[],
): Lent[] =>
  loans.flatMap(({ team, logins, acls }) =>
    acls
      .filter(({ name }) => isOwn(name))
      .flatMap((acl) => {
        const topic = Object.hasOwn(topics, acl.name) ? topics[acl.name] : undefined;
        const list = acl.operation === "Write" ? topic?.writers : topic?.readers;
        const isGranted = topic?.state !== "absent" && allows(list ?? [], team);
        return logins.map((login) => ({ login, acl, isGranted }));
      }),
  );

/** Topics with the users that name them from a file. */
export function withLoans(topics: ReadonlyMap<string, SharedTopic>, loans: readonly Loan[]): Map<string, SharedTopic> {
  const all = new Map(topics);
  for (const { user, acls } of loans)
    for (const name of new Set(acls.map((acl) => acl.name))) {
      const topic = all.get(name);
      if (topic) all.set(name, { ...topic, usedBy: [...topic.usedBy, user] });
    }
  return all;
}

/** Makes and takes away what is not as its owner wants it. */
export async function lend(cluster: Cluster, lent: readonly Lent[], retry: RetryOptions): Promise<readonly Failure[]> {
  if (lent.length === 0) return [];
  const found = await aclsByPrincipal(cluster);
  const differs = lent.filter(({ login, acl, isGranted }) => {
    const own = found.get(`${USER}${login}`) ?? [];
    return own.some((one) => aclText(one) === aclText(acl)) !== isGranted;
  });
  const actions = differs.map(({ login, acl, isGranted }) => ({
    kind: "rights" as const,
    login,
    ...(isGranted ? { add: [acl], remove: [] } : { add: [], remove: [acl] }),
  }));
  if (actions.length === 0) return [];
  const plan = { actions, unchanged: 0, unmanaged: [] };
  return (await applyAccess(cluster, plan, { passwords: new Map() }, retry)).failures;
}
