/** Converts the topics and users of a request into Kafka specs, applying the platform's and the team's defaults. */

import { usernameForGeneration, validPasswordGenerations } from "../../../kafka/access/logins.ts";
import type { UserSpec } from "../../../kafka/access/userFile.ts";
import { resolveUserSettings } from "../../../kafka/access/userSettings.ts";
import { tokenPrincipals } from "../../../kafka/security/tokens.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import { resolveTopicSettings } from "../../../kafka/topicSettings.ts";
import { parseQuantityBytes } from "../../../kafka/values/units.ts";
import { teamUserName, toStackUserEntry, toTopicDeclaration } from "../request/items.ts";
import type { Team } from "../request/owner.ts";
import { type RequestProblem, requestProblem } from "../request/problem.ts";
import type { RequestedTopic, RequestedUser } from "../request/request.ts";
import type { RequestServerConfig } from "../request/serving.ts";

/** A login name. Its password is derived from the name and the generation. */
export interface TeamUserLogin {
  /** The user's name without the team prefix. */
  readonly user: string;
  readonly login: string;
  readonly generation: number;
  /** Whether pods can also authenticate as the user with their ServiceAccount tokens. */
  readonly byToken?: true;
}

export const toTeamTopicSpec = (name: string, topic: RequestedTopic, { defaults }: RequestServerConfig): TopicSpec =>
  resolveTopicSettings(name, toTopicDeclaration(topic), defaults);

/**
 * Sets the default size limit on the topic itself. If the topic inherited it from the brokers, a lower
 * `kafka.retentionBytes` would delete the team's records without any request.
 */
export function withOwnSizeLimit(spec: TopicSpec, { defaults }: RequestServerConfig): TopicSpec {
  const bytes = Math.floor(parseQuantityBytes(defaults.retentionBytes) ?? -1);
  return { ...spec, config: { "retention.bytes": String(bytes), ...spec.config } };
}

/**
 * Returns a problem if a credential change would invalidate the password that running applications use, or undefined if
 * the change is safe.
 */
export function passwordRotationProblem(
  name: string,
  before: RequestedUser,
  after: RequestedUser,
): RequestProblem | undefined {
  if ([before, after].some(({ state }) => state === "absent")) return undefined;
  const { generation: used = 1 } = before.credential ?? {};
  const { generation = 1, keepPrevious = false } = after.credential ?? {};
  if (validPasswordGenerations({ generation, keepPrevious }).includes(used)) return undefined;
  return requestProblem("password-replaced-at-once", ["users", name, "credential"], {
    found: `generation ${generation}, while ${used} is in use`,
    expected: "both passwords to be valid while clients switch",
    remedy: `set { generation: ${used + 1}, keepPrevious: true }, and remove keepPrevious once all clients use the new password`,
  });
}

/**
 * Team users get no auto-created topics and no dead-letter topic, because teams declare their topics and handle failed
 * records themselves.
 */
const TEAM_USER_OPTIONS = { autoCreateTopics: false, deadLetter: null } as const;

export function toTeamUserSpec(
  { teams }: RequestServerConfig,
  team: Team,
  user: string,
  request: RequestedUser,
): { readonly spec: UserSpec; readonly own: readonly TeamUserLogin[] } {
  const name = teamUserName(team.name, user);
  const { acls, quotas, credential, state, serviceAccounts } = resolveUserSettings(
    name,
    toStackUserEntry(teams, team, request),
    [],
    TEAM_USER_OPTIONS,
  );
  if (state === "absent") return { spec: { name, logins: [], state, acls: [], quotas: {} }, own: [] };
  const byToken = serviceAccounts === undefined ? {} : { byToken: true as const };
  const own = validPasswordGenerations(credential).map((generation) => {
    return { user, login: usernameForGeneration(name, generation), generation, ...byToken };
  });
  const accounts = serviceAccounts === undefined ? {} : { accounts: tokenPrincipals({ serviceAccounts }) };
  return { spec: { name, logins: own.map(({ login }) => login), ...accounts, state, acls, quotas }, own };
}
