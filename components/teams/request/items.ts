/** Topics and users of a team in the words of a stack file: entries of `topics.items` and `users.items`. */
import type { UserState } from "../../../kafka/access/userFile.ts";
import type { StatedTopic } from "../../../kafka/topicSettings.ts";
import { durationMs, quantityBytes } from "../../../kafka/values/units.ts";
import { groupNames, type Team } from "./owner.ts";
import type { RequestTopic, RequestUser } from "./request.ts";

/** What a topic's entry has; the rest of what a team says describes it to others. */
export type TopicItem = Omit<RequestTopic, keyof TopicDescription>;

interface RoleItem {
  readonly role: "producer" | "consumer" | "streamProcessor";
  readonly topics: readonly string[];
  readonly outputs?: readonly string[];
  readonly groups?: readonly string[];
  readonly groupPrefixes?: readonly string[];
  readonly transactionalIdPrefixes?: readonly string[];
  readonly applicationId?: string;
}

export interface UserItem {
  readonly roles: readonly RoleItem[];
  readonly quotas?: { readonly producerRate?: string; readonly consumerRate?: string };
  readonly credential?: { readonly generation: number; readonly keepPrevious?: boolean | undefined };
  readonly namespaces: readonly string[];
  readonly serviceAccounts?: readonly string[];
  readonly state?: UserState;
}

/** By what a team's user logs in: teams have no dot in their names, so no two users share one. */
export const userName = (team: string, user: string): string => `${team}.${user}`;

/** ServiceAccounts whose pods log in as a team's user, as `namespace/name`. */
export const accountsOf = ({ namespaces }: Team, { account }: RequestUser): string[] =>
  account === undefined ? [] : namespaces.map((namespace) => `${namespace}/${account}`);

const DESCRIBING = ["purpose", "contact", "readers", "writers"] as const;
export type TopicDescription = Pick<RequestTopic, (typeof DESCRIBING)[number]>;

const part = (topic: RequestTopic, describes: boolean): RequestTopic =>
  Object.fromEntries(
    Object.entries(topic).filter(([key]) => (DESCRIBING as readonly string[]).includes(key) === describes),
  );

export const topicItem = (topic: RequestTopic): TopicItem => part(topic, false);
/** The same with its retention as a number, for resolveTopic(). */
export function statedTopic(topic: RequestTopic): StatedTopic {
  const { retention, ...item } = topicItem(topic);
  return retention === undefined ? item : { ...item, retention: durationMs(retention) ?? -1 };
}
export const topicDescription = (topic: RequestTopic): TopicDescription => part(topic, true);

/** @param teams all of them: what other teams own is left out of the groups that the user may join */
export function userItem(teams: readonly Team[], team: Team, user: RequestUser): UserItem {
  const quotas = {
    ...rate("producerRate", user.quotas?.producerRate, team.limits.producerRate),
    ...rate("consumerRate", user.quotas?.consumerRate, team.limits.consumerRate),
  };
  const { credential, state } = user;
  return {
    roles: roles(teams, team, user),
    ...(Object.keys(quotas).length > 0 ? { quotas } : {}),
    ...(credential ? { credential: { ...credential, generation: credential.generation ?? 1 } } : {}),
    namespaces: team.namespaces,
    ...(user.account === undefined ? {} : { serviceAccounts: accountsOf(team, user) }),
    ...(state ? { state } : {}),
  };
}

function roles(teams: readonly Team[], team: Team, { reads = [], writes = [], streams }: RequestUser): RoleItem[] {
  if (streams !== undefined)
    return [{ role: "streamProcessor", topics: reads, outputs: writes, applicationId: streams }];
  const groups = { groups: groupNames(teams, team), groupPrefixes: team.prefixes };
  return [
    ...(reads.length > 0 ? [{ role: "consumer" as const, topics: reads, ...groups }] : []),
    ...(writes.length > 0
      ? [{ role: "producer" as const, topics: writes, transactionalIdPrefixes: team.prefixes }]
      : []),
  ];
}

/** The team's limit holds where a user states none, and where he states more. */
function rate(key: "producerRate" | "consumerRate", stated: string | undefined, most: string | undefined) {
  const bytes = (text: string | undefined) => quantityBytes(text ?? "") ?? Number.POSITIVE_INFINITY;
  const lower = bytes(stated) <= bytes(most) ? (stated ?? most) : most;
  return lower === undefined ? {} : { [key]: lower };
}
