/**
 * What a team's own CI judges a request by, as one text without secrets: what `judge` needs, as far as it concerns that team. JSON, which
 * is YAML too.
 */

import { resolveTopic } from "../../../kafka/topicSettings.ts";
import { statedTopic } from "./items.ts";
import { type LimitDefaults, type LimitedTopic, limitProblems } from "./limits.ts";
import { ownersOf, type Team } from "./owner.ts";
import type { RequestProblem } from "./problem.ts";
import type { RequestTopic, TeamRequest } from "./request.ts";
import { UNKNOWN } from "./rights.ts";
import { allows, type SharedTopic, type Surroundings } from "./rule.ts";
import { judge } from "./rules.ts";

/** What a topic has that states nothing. */
export interface TopicDefaults extends LimitDefaults {
  readonly partitions: number;
  /** Milliseconds; -1 for no limit. */
  readonly retention: number;
}

export interface TeamRules {
  readonly team: string;
  readonly teams: readonly Team[];
  readonly topics: Readonly<Record<string, SharedTopic>>;
  readonly platform: {
    readonly contact: string | null;
    readonly topics: readonly string[];
    readonly users: readonly string[];
    readonly acceptsTokens?: boolean;
  };
  readonly defaults: TopicDefaults;
  /** The team's topics that are there, which a lower limit leaves as they are. */
  readonly applied: readonly LimitedTopic[];
}

/** Of other teams' topics it has those alone that are shared with this one: names of others are their business. */
export function rulesFor(
  team: string,
  { teams, topics, platform }: Surroundings,
  defaults: TopicDefaults,
  applied: readonly LimitedTopic[],
): TeamRules {
  const shared = [...topics].filter(
    ([, topic]) => topic.team === team || allows([...topic.readers, ...topic.writers], team),
  );
  const names = (all: ReadonlySet<string>) => [...all].sort();
  return {
    team,
    teams: teams.map((one) => (one.name === team ? one : { ...one, limits: {}, configs: [], namespaces: [] })),
    topics: Object.fromEntries(shared),
    platform: {
      contact: platform.contact,
      topics: names(platform.topics),
      users: names(platform.users).filter((user) => user.startsWith(`${team}.`)),
      ...(platform.acceptsTokens ? { acceptsTokens: true } : {}),
    },
    defaults,
    applied,
  };
}

/** A topic as limits see it, without what only a running platform knows. */
export const limitedTopic = (name: string, topic: RequestTopic, defaults: TopicDefaults): LimitedTopic =>
  resolveTopic(name, statedTopic(topic), {
    defaultPartitions: defaults.partitions,
    retention: defaults.retention,
    replicationFactor: 1,
    minInSyncReplicas: 1,
    compression: "producer",
    config: {},
  });

/** Everything that is wrong with a request but for what its text has wrong. */
export function judgeByRules(request: TeamRequest, rules: TeamRules): readonly RequestProblem[] {
  const { platform, defaults, applied } = rules;
  const team = rules.teams.find(({ name }) => name === rules.team);
  if (team === undefined) throw new Error(`found no team ${rules.team} among its rules, expected the rules of a team`);
  const judged = judge(team, request, {
    teams: rules.teams,
    topics: new Map(Object.entries(rules.topics)),
    platform: { ...platform, topics: new Set(platform.topics), users: new Set(platform.users) },
  });
  const topics = Object.entries(judged.request.topics).map(([name, topic]) => limitedTopic(name, topic, defaults));
  const owners = ownersOf(rules.teams);
  // The rules don't tell which topics others keep to themselves: one of theirs may be there, and waits for its owner.
  const problems = judged.problems.map((problem): RequestProblem => {
    const owner = problem.rule === UNKNOWN ? owners(JSON.parse(problem.found) as string) : undefined;
    return owner === undefined || owner.name === team.name
      ? problem
      : { ...problem, severity: "warning", expected: `a topic that ${owner.name} shares with ${team.name}` };
  });
  return [...problems, ...limitProblems(team, topics, applied, defaults)];
}
