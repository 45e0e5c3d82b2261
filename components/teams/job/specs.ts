/** Topics and users of a request in Kafka's words, with all that they have from platform and team. */
import { generations, loginOf } from "../../../kafka/access/logins.ts";
import type { UserSpec } from "../../../kafka/access/userFile.ts";
import { resolveUser } from "../../../kafka/access/userSettings.ts";
import { tokenNames } from "../../../kafka/security/tokens.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import { resolveTopic } from "../../../kafka/topicSettings.ts";
import { statedTopic, userItem, userName } from "../request/items.ts";
import type { Team } from "../request/owner.ts";
import { type RequestProblem, refusal } from "../request/problem.ts";
import type { RequestTopic, RequestUser } from "../request/request.ts";
import type { ServedPlatform } from "../request/serving.ts";

/** A name to log in with, whose password follows from it and its generation. */
export interface Login {
  /** Name of the user without the team's. */
  readonly user: string;
  readonly login: string;
  readonly generation: number;
  /** Whether pods log in as the user by their tokens, too. */
  readonly byToken?: true;
}

export const topicOf = (name: string, topic: RequestTopic, { defaults }: ServedPlatform): TopicSpec =>
  resolveTopic(name, statedTopic(topic), defaults);

/** Why a user's password can't change so: running applications know the one before. Undefined where it can. */
export function replacedAtOnce(name: string, before: RequestUser, after: RequestUser): RequestProblem | undefined {
  if ([before, after].some(({ state }) => state === "absent")) return undefined;
  const { generation: used = 1 } = before.credential ?? {};
  const { generation = 1, keepPrevious = false } = after.credential ?? {};
  if (generations({ generation, keepPrevious }).includes(used)) return undefined;
  return refusal("password-replaced-at-once", ["users", name, "credential"], {
    found: `generation ${generation}, while ${used} is in use`,
    expected: "both to be valid while clients change over",
    remedy: `set { generation: ${used + 1}, keepPrevious: true }, and leave keepPrevious out once all clients use the new password`,
  });
}

/** Topics are declared, and what a team can't process is its own business. */
const ALONE = { autoCreateTopics: false, deadLetter: null } as const;

export function userOf(
  { teams }: ServedPlatform,
  team: Team,
  user: string,
  request: RequestUser,
): { readonly spec: UserSpec; readonly own: readonly Login[] } {
  const name = userName(team.name, user);
  const { acls, quotas, credential, state, serviceAccounts } = resolveUser(
    name,
    userItem(teams, team, request),
    [],
    ALONE,
  );
  if (state === "absent") return { spec: { name, logins: [], state, acls: [], quotas: {} }, own: [] };
  const byToken = serviceAccounts === undefined ? {} : { byToken: true as const };
  const own = generations(credential).map((generation) => {
    return { user, login: loginOf(name, generation), generation, ...byToken };
  });
  const accounts = serviceAccounts === undefined ? {} : { accounts: tokenNames({ serviceAccounts }) };
  return { spec: { name, logins: own.map(({ login }) => login), ...accounts, state, acls, quotas }, own };
}
