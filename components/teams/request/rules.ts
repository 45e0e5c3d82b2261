/**
 * What a team may not ask for: the same for a preview, for a program in the cluster and for a team's own CI. Whatever a rule refuses is
 * left out, and the rest of the request stands.
 */
import { ownersOf, type Team } from "./owner.ts";
import { type RequestProblem, refusal } from "./problem.ts";
import type { TeamRequest } from "./request.ts";
import { RIGHT_RULES, rightProblem } from "./rights.ts";
import type { Row, SharedTopic, Surroundings } from "./rule.ts";
import { TOPIC_ROWS } from "./topicRules.ts";
import { USER_ROWS } from "./userRules.ts";

export interface Judgement {
  /** What may be applied. */
  readonly request: TeamRequest;
  readonly problems: readonly RequestProblem[];
}

/** Every rule of requests, with what it demands. */
export const REQUEST_RULES: Readonly<Record<string, string>> = {
  "request-unreadable": "A team's text is plain YAML of at most 256 KiB, without anchors and tags.",
  ...Object.fromEntries([...TOPIC_ROWS, ...USER_ROWS].map(({ id, summary }) => [id, summary])),
  ...RIGHT_RULES,
};

/**
 * Judges what a team asks for. Limits come later ({@link ./limits.ts}), when topics have all their defaults.
 * @param request all that the team asks for
 * @param there topics that the team has: one whose change is refused stays as it was, and so do the rights on it. Default none
 */
export function judge(
  team: Team,
  request: TeamRequest,
  around: Surroundings,
  there: TeamRequest["topics"] = {},
): Judgement {
  const problems: RequestProblem[] = [];
  const owners = ownersOf(around.teams);
  const kept = <T>(map: "topics" | "users", items: Readonly<Record<string, T>>, rows: readonly Row<T>[]) =>
    Object.entries(items).filter(([name, item]) => {
      // What one row refuses is not worth a second reason.
      for (const { id, check } of rows) {
        const found = check({ name, item, team, request, around, owners }).map(({ key = [], isWarning, ...said }) => ({
          ...refusal(id, [map, name, ...key], said),
          severity: isWarning ? ("warning" as const) : ("error" as const),
        }));
        problems.push(...found);
        if (found.some(({ severity }) => severity === "error")) return false;
      }
      return true;
    });

  const topics = Object.fromEntries(kept("topics", request.topics, TOPIC_ROWS));
  const standing = { ...there, ...topics };
  const users = kept("users", request.users, USER_ROWS).map(([name, user]) => {
    const allowed = (key: "reads" | "writes") =>
      (user[key] ?? []).filter((topic) => {
        // A topic that was refused has said why already.
        if (Object.hasOwn(request.topics, topic) && !Object.hasOwn(standing, topic)) return false;
        const problem = rightProblem(topic, ["users", name, key], team, standing, around);
        if (problem) problems.push(problem);
        return problem === undefined;
      });
    return [name, { ...user, reads: allowed("reads"), writes: allowed("writes") }] as const;
  });
  return { request: { topics, users: Object.fromEntries(users) }, problems };
}

/** What teams know of each other's topics, from all that they ask for. */
export function sharedTopics(
  requests: ReadonlyMap<string, TeamRequest>,
  teams: readonly Team[],
): Map<string, SharedTopic> {
  const owners = ownersOf(teams);
  const usedBy = new Map<string, string[]>();
  for (const [team, { users }] of requests) {
    for (const [user, { reads = [], writes = [], state }] of Object.entries(users)) {
      if (state === "absent") continue;
      for (const topic of new Set([...reads, ...writes]))
        if (owners(topic)?.name !== team) usedBy.set(topic, [...(usedBy.get(topic) ?? []), `${team}.${user}`]);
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
