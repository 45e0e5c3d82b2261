/**
 * Validates a team's request in the same way for a preview, for the request server and for the team's own CI. An item
 * that a rule refuses is left out, and the rest of the request remains valid.
 */
import { createTeamOwnerLookup, type Team } from "./owner.ts";
import { type RequestProblem, requestProblem } from "./problem.ts";
import type { TeamRequest } from "./request.ts";
import type { RequestedTopicOrUserRule, RequestValidationContext, SharedTopic } from "./rule.ts";
import { TEAM_TOPIC_ACCESS_RULES, topicAccessProblem } from "./topicAccess.ts";
import { TEAM_TOPIC_RULES } from "./topicRules.ts";
import { TEAM_USER_RULES } from "./userRules.ts";

export interface RequestValidationResult {
  /** The part of the request that may be applied. */
  readonly request: TeamRequest;
  readonly problems: readonly RequestProblem[];
}

/** The summary of every request rule, keyed by rule id. */
export const TEAM_REQUEST_RULES: Readonly<Record<string, string>> = {
  "request-unreadable": "A team's request must be plain YAML of at most 256 KiB, without anchors or tags.",
  ...Object.fromEntries([...TEAM_TOPIC_RULES, ...TEAM_USER_RULES].map(({ id, summary }) => [id, summary])),
  ...TEAM_TOPIC_ACCESS_RULES,
};

/**
 * Validates a team's request. Limits are checked later ({@link ./limits.ts}), once the topics have all their defaults.
 * @param request the team's whole request
 * @param existingTopics the team's current topics. If a change is refused, the topic and the ACLs on it stay as they
 * were. Defaults to none.
 */
export function validateTeamRequest(
  team: Team,
  request: TeamRequest,
  around: RequestValidationContext,
  existingTopics: TeamRequest["topics"] = {},
): RequestValidationResult {
  const problems: RequestProblem[] = [];
  const owners = createTeamOwnerLookup(around.teams);
  const validItems = <T>(
    map: "topics" | "users",
    items: Readonly<Record<string, T>>,
    rules: readonly RequestedTopicOrUserRule<T>[],
  ) =>
    Object.entries(items).filter(([name, item]) => {
      // Stop at the first rule that refuses an item, because one reason is enough.
      for (const { id, check } of rules) {
        const found = check({ name, item, team, request, around, owners }).map(
          ({ key = [], isWarning, ...details }) => ({
            ...requestProblem(id, [map, name, ...key], details),
            severity: isWarning ? ("warning" as const) : ("error" as const),
          }),
        );
        problems.push(...found);
        if (found.some(({ severity }) => severity === "error")) return false;
      }
      return true;
    });

  const topics = Object.fromEntries(validItems("topics", request.topics, TEAM_TOPIC_RULES));
  const effectiveTopics = { ...existingTopics, ...topics };
  const users = validItems("users", request.users, TEAM_USER_RULES).map(([name, user]) => {
    const allowed = (key: "reads" | "writes") =>
      (user[key] ?? []).filter((topic) => {
        // A refused topic has already been reported.
        if (Object.hasOwn(request.topics, topic) && !Object.hasOwn(effectiveTopics, topic)) return false;
        const problem = topicAccessProblem(topic, ["users", name, key], team, effectiveTopics, around);
        if (problem) problems.push(problem);
        return problem === undefined;
      });
    return [name, { ...user, reads: allowed("reads"), writes: allowed("writes") }] as const;
  });
  return { request: { topics, users: Object.fromEntries(users) }, problems };
}

/** Collects what teams may know about each other's topics from all their requests. */
export function collectSharedTopics(
  requests: ReadonlyMap<string, TeamRequest>,
  teams: readonly Team[],
): Map<string, SharedTopic> {
  const owners = createTeamOwnerLookup(teams);
  const usedBy = new Map<string, string[]>();
  for (const [team, { users }] of requests) {
    for (const [user, { reads = [], writes = [], state }] of Object.entries(users)) {
      if (state === "absent") continue;
      for (const topic of new Set([...reads, ...writes])) {
        if (owners(topic)?.name === team) continue;
        const others = usedBy.get(topic) ?? [];
        others.push(`${team}.${user}`);
        usedBy.set(topic, others);
      }
    }
  }
  return new Map(
    [...requests].flatMap(([team, { topics }]) =>
      Object.entries(topics)
        .filter(([name]) => owners(name)?.name === team)
        .map(([name, { readers = [], writers = [] }]) => [
          name,
          { team, readers, writers, usedBy: usedBy.get(name) ?? [] },
        ]),
    ),
  );
}
