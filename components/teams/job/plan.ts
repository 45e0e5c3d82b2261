/**
 * Works out the desired Kafka state of each team, and the reasons for rejecting the rest. It is a pure function of the
 * requests, the rules, the stored state and the time.
 */
import { createHash } from "node:crypto";
import type { UserSpec } from "../../../kafka/access/userFile.ts";
import { SERVICE_ACCOUNT_PRINCIPAL_PREFIX, tokenPrincipals } from "../../../kafka/security/tokens.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import { teamUserName, teamUserServiceAccounts } from "../request/items.ts";
import { teamLimitProblems } from "../request/limits.ts";
import { createTeamOwnerLookup, type Team } from "../request/owner.ts";
import type { RequestProblem } from "../request/problem.ts";
import type { RequestedUser } from "../request/request.ts";
import type { RequestValidationContext } from "../request/rule.ts";
import { collectSharedTopics, validateTeamRequest } from "../request/rules.ts";
import type { RequestServerConfig } from "../request/serving.ts";
import { tieringSwitchedOffProblems } from "../request/tieredChanges.ts";
import { type CrossTeamAcl, planCrossTeamAcls, withCrossTeamUsers } from "./crossTeamAcls.ts";
import {
  type MergedTeamRequest,
  mergeSubmittedRequests,
  type SubmittedRequest,
  type SubmittedTeamRequests,
} from "./draft.ts";
import {
  passwordRotationProblem,
  type TeamUserLogin,
  toTeamTopicSpec,
  toTeamUserSpec,
  withOwnSizeLimit,
} from "./specs.ts";
import {
  type AppliedTeamState,
  EMPTY_TEAM_STATE,
  pickTopicLimitFields,
  type StoredTeamTopic,
  withAppliedTopics,
  withFinishedDeletion,
  worstCaseTopicUsage,
} from "./state.ts";

/** A topic that is scheduled for deletion, with the request that asked for it and the due time. */
export interface ScheduledTopicDeletion {
  readonly topic: string;
  readonly by: string;
  readonly at: number;
}

/** The ServiceAccounts in a team's namespaces. An account loses its ACLs once no user is mapped to it. */
export interface TeamServiceAccounts {
  /** The prefixes of the accounts' principal names. */
  readonly owned: readonly string[];
  /** The accounts of users that stay unchanged. */
  readonly kept: readonly string[];
}

export interface TeamPlan {
  readonly team: Team;
  readonly requests: readonly SubmittedRequest[];
  readonly topics: readonly TopicSpec[];
  readonly users: readonly UserSpec[];
  /** The logins of the present users, with each user's newest login first. */
  readonly logins: readonly TeamUserLogin[];
  /** This is undefined if the brokers do not accept tokens. */
  readonly accounts?: TeamServiceAccounts;
  /** The problems, keyed by request id. */
  readonly problems: ReadonlyMap<string, readonly RequestProblem[]>;
  readonly deletions: readonly ScheduledTopicDeletion[];
  readonly lent: readonly CrossTeamAcl[];
  /** The topics that no request contains any more. */
  readonly left: readonly string[];
  /** The users whose grace period has ended. They are removed from the state once they are locked. */
  readonly expired: readonly string[];
  /** The state to store before anything is changed in Kafka. */
  readonly memory: AppliedTeamState;
  /** The state of each topic once the brokers have accepted its change. */
  readonly changes: Readonly<Record<string, Pick<StoredTeamTopic, "item" | "spec">>>;
  /** The context from which the rules for the team's own CI checks are built. */
  readonly around: RequestValidationContext;
  /** A digest that changes whenever something must be applied or reported. */
  readonly digest: string;
}

export function planTeamChanges(
  platform: RequestServerConfig,
  requestsByTeam: ReadonlyMap<string, SubmittedTeamRequests>,
  memories: ReadonlyMap<string, AppliedTeamState>,
  now: number,
): TeamPlan[] {
  const { teams, contact, topics, users, shared, loans, acceptsTokens = false, hasTieredStorage = false } = platform;
  const drafts = teams.flatMap((team) => {
    const requests = requestsByTeam.get(team.name);
    return requests ? [{ memory: memories.get(team.name) ?? EMPTY_TEAM_STATE, own: requests, team }] : [];
  });
  const merged = drafts.map(({ team, own, memory }) => ({ memory, draft: mergeSubmittedRequests(team, own, memory) }));
  const appliedRequests = new Map(
    merged.map(({ draft: { team, request }, memory }) => [team.name, withAppliedTopics(request, memory)]),
  );
  const around: RequestValidationContext = {
    teams,
    topics: withCrossTeamUsers(
      new Map([...Object.entries(shared), ...collectSharedTopics(appliedRequests, teams)]),
      loans,
    ),
    platform: { contact, topics: new Set(topics), users: new Set(users), acceptsTokens, hasTieredStorage },
  };
  return merged.map(({ draft: teamDraft, memory }) => planForTeam(platform, teamDraft, memory, around, now));
}

function planForTeam(
  platform: RequestServerConfig,
  teamDraft: MergedTeamRequest,
  memory: AppliedTeamState,
  around: RequestValidationContext,
  now: number,
): TeamPlan {
  const { team, heard } = teamDraft;
  const remembered = markUnrequestedItems(teamDraft, memory, around, now);
  const existingTopics = Object.fromEntries(Object.entries(remembered.topics).map(([name, { item }]) => [name, item]));
  const judged = validateTeamRequest(team, teamDraft.request, around, existingTopics);
  const ownerOf = createTeamOwnerLookup(around.teams);
  const problems = new Map([...teamDraft.problems].map(([id, found]) => [id, [...found]]));
  const addProblems = (found: readonly RequestProblem[]): void => {
    for (const problem of found) {
      const [map, name = ""] = problem.at;
      const item = map === "topics" ? teamDraft.topics.get(name) : teamDraft.users.get(name);
      // Report nothing more for an item that is in no request or already has a syntax error.
      if (item && !item.isBroken) problems.get(item.by.id)?.push(problem);
    }
  };
  addProblems(judged.problems);

  const left = Object.entries(remembered.topics).filter(([, { left: since }]) => since !== undefined);
  const wanted = [...teamDraft.topics].flatMap(([name, { isBroken, by }]) => {
    const item = Object.hasOwn(judged.request.topics, name) ? judged.request.topics[name] : undefined;
    if (isBroken || item === undefined) return [];
    const spec = toTeamTopicSpec(name, item, platform);
    const absent = item.state === "absent" ? (memory.topics[name]?.absent ?? now) : undefined;
    return [{ item, by, spec, absent }];
  });
  const requestedNames = new Set(wanted.map(({ spec }) => spec.name));
  const others = Object.entries(remembered.topics).filter(([name]) => !requestedNames.has(name));
  const { retentionBytes } = platform.defaults;
  const overLimits = teamLimitProblems(
    team,
    [...others.map(([, { spec }]) => spec), ...wanted.map(({ spec }) => spec)],
    Object.values(memory.topics).map(({ spec }) => spec),
    { retentionBytes, contact: platform.contact, mayBeRefused: true },
  );
  const refusals = [
    ...overLimits,
    ...tieringSwitchedOffProblems(
      wanted.map(({ spec }) => spec),
      // Use the items that the brokers accepted, because a stored spec may describe a topic that they rejected.
      Object.entries(existingTopics).map(([name, item]) => toTeamTopicSpec(name, item, platform)),
    ),
  ];
  addProblems(refusals);
  const isOver = (name: string) => refusals.some(({ severity, at }) => severity === "error" && at[1] === name);
  const withinLimits = wanted.filter(({ spec }) => !isOver(spec.name));
  const topics: Record<string, StoredTeamTopic> = { ...remembered.topics };
  for (const { by, spec, absent } of withinLimits) {
    const known = remembered.topics[spec.name];
    const countedSpec = worstCaseTopicUsage(spec, known, retentionBytes);
    topics[spec.name] = {
      item: known?.item ?? {},
      by: by.id,
      spec: countedSpec,
      ...(absent === undefined ? {} : { absent }),
      ...(absent === undefined || known?.idToDelete === undefined ? {} : { idToDelete: known.idToDelete }),
      ...(known?.usedLosses && { usedLosses: known.usedLosses }),
    };
  }
  const deletions = withinLimits.flatMap(({ by, spec, absent }) =>
    absent === undefined ? [] : [{ topic: spec.name, by: by.id, at: absent + platform.grace }],
  );
  const pendingDeletions = new Set(deletions.filter(({ at }) => at > now).map(({ topic }) => topic));
  const dueTopics = withinLimits.filter(({ spec }) => !pendingDeletions.has(spec.name));

  const users = { ...remembered.users };
  const specs: UserSpec[] = [];
  const logins: TeamUserLogin[] = [];
  const expired = Object.entries(users).flatMap(([name, { left: since }]) =>
    since !== undefined && now >= since + platform.grace ? [name] : [],
  );
  // Expired users are removed even if the rules would now reject them.
  const decided = { ...judged.request.users, ...Object.fromEntries(expired.map((name) => [name, {}])) };
  for (const [name, item] of Object.entries<RequestedUser>(decided)) {
    const present = teamDraft.users.get(name);
    if (present?.isBroken && !Object.hasOwn(memory.users, name)) continue;
    const isExpired = expired.includes(name);
    const isRemoved = item.state === "absent" || isExpired;
    if (!isExpired && (!present || present.isBroken) && memory.users[name]?.ofFile) continue;
    const known = Object.hasOwn(memory.users, name) ? memory.users[name] : undefined;
    const rotationProblem =
      known && !known.ofFile && !isExpired ? passwordRotationProblem(name, known.item, item) : undefined;
    if (rotationProblem) {
      addProblems([rotationProblem]);
      continue;
    }
    if (present && !present.isBroken) users[name] = { item: teamDraft.request.users[name] ?? item, by: present.by.id };
    const { spec, own } = toTeamUserSpec(platform, team, name, isRemoved ? { state: "absent" } : item);
    specs.push(spec);
    logins.push(...own);
  }
  const outcome = {
    topics: dueTopics.map(({ spec }) => withOwnSizeLimit(spec, platform)),
    users: specs,
    logins,
    ...(platform.acceptsTokens ? { accounts: teamServiceAccounts(team, memory, specs) } : {}),
    deletions,
    lent: planCrossTeamAcls(existingTopics, (name) => ownerOf(name)?.name === team.name, platform.loans),
    left: left.map(([name]) => name).sort(),
    expired,
  };
  const texts = heard.requests.map(({ id, digest }) => [id, digest]);
  const digest = createHash("sha256")
    .update(JSON.stringify([outcome, texts, [...problems], team]))
    .digest("hex");
  const next = { topics, users, ...(memory.applied === undefined ? {} : { applied: memory.applied }) };
  const changes = Object.fromEntries(
    dueTopics.map(({ item, spec }) => [spec.name, { item, spec: pickTopicLimitFields(spec) }]),
  );
  return { team, requests: heard.requests, ...outcome, problems, memory: next, changes, around, digest };
}

function teamServiceAccounts(team: Team, { users }: AppliedTeamState, specs: readonly UserSpec[]): TeamServiceAccounts {
  const decided = new Set(specs.map(({ name }) => name));
  const others = Object.entries(users).flatMap(([name, known]) =>
    decided.has(teamUserName(team.name, name)) ? [] : [known],
  );
  // The accounts of a user that came from a file are unknown, so no account is cleaned up.
  if (others.some(({ ofFile }) => ofFile)) return { owned: [], kept: [] };
  return {
    owned: team.namespaces.map((namespace) => `${SERVICE_ACCOUNT_PRINCIPAL_PREFIX}${namespace}:`),
    kept: others.flatMap(({ item }) => tokenPrincipals({ serviceAccounts: teamUserServiceAccounts(team, item) })),
  };
}

/** Records since when each previously requested item has been missing from the requests. */
function markUnrequestedItems(
  teamDraft: MergedTeamRequest,
  memory: AppliedTeamState,
  { teams, platform }: RequestValidationContext,
  now: number,
): AppliedTeamState {
  const owners = createTeamOwnerLookup(teams);
  const since = <T extends { readonly by: string; readonly left?: number }>(known: T, isRequested: boolean): T => {
    const { left = now, ...rest } = known;
    return (isRequested || teamDraft.isHidden(known.by) ? rest : { ...rest, left }) as T;
  };
  const topics = Object.entries(memory.topics)
    .filter(([name]) => owners(name)?.name === teamDraft.team.name && !platform.topics.has(name))
    .map(([name, stored]) => {
      const [known, isRequested] = [withFinishedDeletion(stored), teamDraft.topics.has(name)];
      return [name, since(isRequested ? known : cancelDeletion(known), isRequested)] as const;
    });
  const users = Object.entries(memory.users)
    .filter(([name]) => !platform.users.has(teamUserName(teamDraft.team.name, name)))
    .map(([name, known]) => [name, since(known, teamDraft.users.has(name))] as const);
  return { topics: Object.fromEntries(topics), users: Object.fromEntries(users) };
}

/** Cancels a pending deletion, because a team that removes the entry that deletes a topic wants to keep the topic. */
function cancelDeletion(known: StoredTeamTopic): StoredTeamTopic {
  const topic = { ...known, item: { ...known.item }, spec: { ...known.spec, state: "present" as const } };
  delete topic.absent;
  delete topic.item.state;
  return topic;
}
