/** From what teams ask for to what Kafka is to hold of each, and why not the rest: a pure function of requests, rules, memory and time. */
import { createHash } from "node:crypto";
import type { UserSpec } from "../../../kafka/access/userFile.ts";
import { SERVICE_ACCOUNTS, tokenNames } from "../../../kafka/security/tokens.ts";
import type { TopicSpec } from "../../../kafka/topicFile.ts";
import { accountsOf, userName } from "../request/items.ts";
import { limitProblems } from "../request/limits.ts";
import { ownersOf, type Team } from "../request/owner.ts";
import type { RequestProblem } from "../request/problem.ts";
import type { RequestUser } from "../request/request.ts";
import type { Surroundings } from "../request/rule.ts";
import { judge, sharedTopics } from "../request/rules.ts";
import type { ServedPlatform } from "../request/serving.ts";
import { type Asked, type Draft, draft, type Heard } from "./draft.ts";
import { type Lent, lentBy, withLoans } from "./loans.ts";
import { asTaken, counted, type KnownTopic, limited, type Memory, NO_MEMORY } from "./memory.ts";
import { type Login, replacedAtOnce, topicOf, userOf } from "./specs.ts";

/** A topic that is to be deleted, and when. */
export interface Deletion {
  readonly topic: string;
  readonly by: string;
  readonly at: number;
}

/** ServiceAccounts in the team's namespaces: whoever of them no user has any more loses its rights. */
export interface OwnAccounts {
  /** How their names begin. */
  readonly owned: readonly string[];
  /** Those of users that stay as they were. */
  readonly kept: readonly string[];
}

export interface Decision {
  readonly team: Team;
  readonly requests: readonly Asked[];
  readonly topics: readonly TopicSpec[];
  readonly users: readonly UserSpec[];
  /** Of users that are there, the newest of each first. */
  readonly logins: readonly Login[];
  /** Left out where brokers accept no tokens. */
  readonly accounts?: OwnAccounts;
  /** Reasons by the id of a request. */
  readonly problems: ReadonlyMap<string, readonly RequestProblem[]>;
  readonly deletions: readonly Deletion[];
  readonly lent: readonly Lent[];
  /** Topics that nobody asks for any more. */
  readonly left: readonly string[];
  /** Users whose time is over; they are forgotten once that is carried out. */
  readonly expired: readonly string[];
  /** To be kept before anything is changed. */
  readonly memory: Memory;
  /** What is known of topics once brokers have taken their changes. */
  readonly changes: Readonly<Record<string, Pick<KnownTopic, "item" | "spec">>>;
  /** What a team's own checks need. */
  readonly around: Surroundings;
  /** Differs with everything that somebody has to do or to know. */
  readonly digest: string;
}

export function decide(
  platform: ServedPlatform,
  heard: ReadonlyMap<string, Heard>,
  memories: ReadonlyMap<string, Memory>,
  now: number,
): Decision[] {
  const { teams, contact, topics, users, shared, loans, acceptsTokens = false } = platform;
  const drafts = teams.flatMap((team) => {
    const own = heard.get(team.name);
    return own ? [{ memory: memories.get(team.name) ?? NO_MEMORY, own, team }] : [];
  });
  const drawn = drafts.map(({ team, own, memory }) => ({ memory, draft: draft(team, own, memory) }));
  const asked = new Map(drawn.map(({ draft: { team, request }, memory }) => [team.name, asTaken(request, memory)]));
  const around: Surroundings = {
    teams,
    topics: withLoans(new Map([...Object.entries(shared), ...sharedTopics(asked, teams)]), loans),
    platform: { contact, topics: new Set(topics), users: new Set(users), acceptsTokens },
  };
  return drawn.map(({ draft: one, memory }) => conclude(platform, one, memory, around, now));
}

function conclude(platform: ServedPlatform, one: Draft, memory: Memory, around: Surroundings, now: number): Decision {
  const { team, heard } = one;
  const remembered = remember(one, memory, around, now);
  const there = Object.fromEntries(Object.entries(remembered.topics).map(([name, { item }]) => [name, item]));
  const judged = judge(team, one.request, around, there);
  const ownerOf = ownersOf(around.teams);
  const problems = new Map([...one.problems].map(([id, found]) => [id, [...found]]));
  const tell = (found: readonly RequestProblem[]): void => {
    for (const problem of found) {
      const [map, name = ""] = problem.at;
      const item = map === "topics" ? one.topics.get(name) : one.users.get(name);
      // What a text doesn't say, or says wrongly, has nothing new to be told.
      if (item && !item.isBroken) problems.get(item.by.id)?.push(problem);
    }
  };
  tell(judged.problems);

  const left = Object.entries(remembered.topics).filter(([, { left: since }]) => since !== undefined);
  const wanted = [...one.topics].flatMap(([name, { isBroken, by }]) => {
    const item = Object.hasOwn(judged.request.topics, name) ? judged.request.topics[name] : undefined;
    if (isBroken || item === undefined) return [];
    const spec = topicOf(name, item, platform);
    const absent = item.state === "absent" ? (memory.topics[name]?.absent ?? now) : undefined;
    return [{ item, by, spec, absent }];
  });
  const asked = new Set(wanted.map(({ spec }) => spec.name));
  const others = Object.entries(remembered.topics).filter(([name]) => !asked.has(name));
  const { retentionBytes } = platform.defaults;
  const overLimits = limitProblems(
    team,
    [...others.map(([, { spec }]) => spec), ...wanted.map(({ spec }) => spec)],
    Object.values(memory.topics).map(({ spec }) => spec),
    { retentionBytes, contact: platform.contact, mayBeRefused: true },
  );
  tell(overLimits);
  const isOver = (name: string) => overLimits.some(({ severity, at }) => severity === "error" && at[1] === name);
  const within = wanted.filter(({ spec }) => !isOver(spec.name));
  const topics: Record<string, KnownTopic> = { ...remembered.topics };
  for (const { by, spec, absent } of within) {
    const known = remembered.topics[spec.name];
    const most = counted(spec, known, retentionBytes);
    topics[spec.name] = { item: known?.item ?? {}, by: by.id, spec: most, ...(absent === undefined ? {} : { absent }) };
  }
  const deletions = within.flatMap(({ by, spec, absent }) =>
    absent === undefined ? [] : [{ topic: spec.name, by: by.id, at: absent + platform.grace }],
  );
  const waits = new Set(deletions.filter(({ at }) => at > now).map(({ topic }) => topic));
  const begun = within.filter(({ spec }) => !waits.has(spec.name));

  const users = { ...remembered.users };
  const specs: UserSpec[] = [];
  const logins: Login[] = [];
  const expired = Object.entries(users).flatMap(([name, { left: since }]) =>
    since !== undefined && now >= since + platform.grace ? [name] : [],
  );
  // Whoever goes does so whatever rules say of him by now.
  const decided = { ...judged.request.users, ...Object.fromEntries(expired.map((name) => [name, {}])) };
  for (const [name, item] of Object.entries<RequestUser>(decided)) {
    const present = one.users.get(name);
    if (present?.isBroken && !Object.hasOwn(memory.users, name)) continue;
    const isExpired = expired.includes(name);
    const isOut = item.state === "absent" || isExpired;
    if (!isExpired && (!present || present.isBroken) && memory.users[name]?.ofFile) continue;
    const known = Object.hasOwn(memory.users, name) ? memory.users[name] : undefined;
    const tooSoon = known && !known.ofFile && !isExpired ? replacedAtOnce(name, known.item, item) : undefined;
    if (tooSoon) {
      tell([tooSoon]);
      continue;
    }
    if (present && !present.isBroken) users[name] = { item: one.request.users[name] ?? item, by: present.by.id };
    const { spec, own } = userOf(platform, team, name, isOut ? { state: "absent" } : item);
    specs.push(spec);
    logins.push(...own);
  }
  const outcome = {
    topics: begun.map(({ spec }) => spec),
    users: specs,
    logins,
    ...(platform.acceptsTokens ? { accounts: ownAccounts(team, memory, specs) } : {}),
    deletions,
    lent: lentBy(there, (name) => ownerOf(name)?.name === team.name, platform.loans),
    left: left.map(([name]) => name).sort(),
    expired,
  };
  const texts = heard.requests.map(({ id, digest }) => [id, digest]);
  const digest = createHash("sha256")
    .update(JSON.stringify([outcome, texts, [...problems], team]))
    .digest("hex");
  const next = { topics, users, ...(memory.applied === undefined ? {} : { applied: memory.applied }) };
  const changes = Object.fromEntries(begun.map(({ item, spec }) => [spec.name, { item, spec: limited(spec) }]));
  return { team, requests: heard.requests, ...outcome, problems, memory: next, changes, around, digest };
}

function ownAccounts(team: Team, { users }: Memory, specs: readonly UserSpec[]): OwnAccounts {
  const decided = new Set(specs.map(({ name }) => name));
  const others = Object.entries(users).flatMap(([name, known]) =>
    decided.has(userName(team.name, name)) ? [] : [known],
  );
  // Nobody knows here which accounts a user has that was in a file.
  if (others.some(({ ofFile }) => ofFile)) return { owned: [], kept: [] };
  return {
    owned: team.namespaces.map((namespace) => `${SERVICE_ACCOUNTS}${namespace}:`),
    kept: others.flatMap(({ item }) => tokenNames({ serviceAccounts: accountsOf(team, item) })),
  };
}

/** What was asked for before and is not now: since when. */
function remember(one: Draft, memory: Memory, { teams, platform }: Surroundings, now: number): Memory {
  const owners = ownersOf(teams);
  const since = <T extends { readonly by: string; readonly left?: number }>(known: T, isAsked: boolean): T => {
    const { left = now, ...rest } = known;
    return (isAsked || one.isHidden(known.by) ? rest : { ...rest, left }) as T;
  };
  const topics = Object.entries(memory.topics)
    .filter(([name]) => owners(name)?.name === one.team.name && !platform.topics.has(name))
    .map(([name, known]) => [name, since(one.topics.has(name) ? known : kept(known), one.topics.has(name))] as const);
  const users = Object.entries(memory.users)
    .filter(([name]) => !platform.users.has(userName(one.team.name, name)))
    .map(([name, known]) => [name, since(known, one.users.has(name))] as const);
  return { topics: Object.fromEntries(topics), users: Object.fromEntries(users) };
}

/** Whoever takes out the line that deletes a topic wants it to stay. */
function kept(known: KnownTopic): KnownTopic {
  const topic = { ...known, item: { ...known.item }, spec: { ...known.spec, state: "present" as const } };
  delete topic.absent;
  delete topic.item.state;
  return topic;
}
