/**
 * Checks a user's access to topics. Access to another team's topic needs both sides to agree: the owner lists the team,
 * and the team lists the topic.
 */
import { createNameIndex } from "../../../kafka/values/nameIndex.ts";
import { suggestSimilarWords } from "../../../kafka/values/suggestions.ts";
import { memoize } from "../../shared/memoize.ts";
import { createTeamOwnerLookup, type Team } from "./owner.ts";
import { type RequestProblem, requestProblem } from "./problem.ts";
import type { RequestedTopic } from "./request.ts";
import { contactPlatformOwnerHint, contactTeamHint, includesTeam, type RequestValidationContext } from "./rule.ts";

export const TOPIC_NOT_SHARED_RULE_ID = "team-topic-not-shared";
export const UNKNOWN_TOPIC_RULE_ID = "user-topic-unknown";
export const TEAM_TOPIC_ACCESS_RULES: Readonly<Record<string, string>> = {
  [TOPIC_NOT_SHARED_RULE_ID]:
    "A team can use another team's topic only if both agree. The team must list the topic, and the topic's owner must list the team as a reader or writer.",
  [UNKNOWN_TOPIC_RULE_ID]: "A role must only refer to topics that are declared and not absent.",
};

const indexSharedTopics = memoize((topics: RequestValidationContext["topics"]) => createNameIndex(topics.keys()));
const indexTeamTopics = memoize((topics: object) => createNameIndex(Object.keys(topics)));

const ACCESS_TERMS = {
  reads: { list: "readers", verb: "read" },
  writes: { list: "writers", verb: "write" },
} as const;

/**
 * Returns the reason why a user may not read or write a topic, or undefined if it may.
 * @param teamTopics the team's own valid or existing topics
 */
export function topicAccessProblem(
  topic: string,
  at: readonly ["users", string, keyof typeof ACCESS_TERMS],
  team: Team,
  teamTopics: Readonly<Record<string, RequestedTopic>>,
  context: RequestValidationContext,
): RequestProblem | undefined {
  if (Object.hasOwn(teamTopics, topic) && teamTopics[topic]?.state !== "absent") return undefined;
  const { list, verb } = ACCESS_TERMS[at[2]];
  const shared = context.topics.get(topic);
  if (shared && shared.team !== team.name) {
    if (includesTeam(shared[list], team.name)) return undefined;
    // This is only a warning, because an owner who removes a reader must not block everyone's changes.
    return {
      ...requestProblem(TOPIC_NOT_SHARED_RULE_ID, at, {
        found: `${topic}, which belongs to team ${shared.team}`,
        expected: `${team.name} among its ${list}`,
        remedy: `have ${shared.team} add ${list}: [${team.name}] to ${topic} (${contactTeamHint(context, shared.team)}); until then the user has no access to the topic`,
      }),
      severity: "warning",
    };
  }
  if (context.platform.topics.has(topic)) {
    return requestProblem(TOPIC_NOT_SHARED_RULE_ID, at, {
      found: `${topic}, which the platform's owner declares`,
      expected: "a topic that belongs to a team",
      remedy: `${contactPlatformOwnerHint(context)} for a user that may ${verb} it`,
    });
  }
  if (Object.hasOwn(teamTopics, topic)) {
    return requestProblem(UNKNOWN_TOPIC_RULE_ID, at, {
      found: `${JSON.stringify(topic)}, which has state: absent`,
      expected: "a topic that is not deleted",
      remedy: `remove the topic from ${at[2]}`,
    });
  }
  const owner = context.elsewhere && createTeamOwnerLookup(context.teams)(topic);
  // The owner is a self-service team, so the request server decides, because only it knows that team's topics.
  if (owner && owner.name !== team.name && context.elsewhere.has(owner.name)) return undefined;
  // The context may still list topics that this team has just removed from its request.
  const isOfOtherTeam = (name: string) => context.topics.get(name)?.team !== team.name;
  const candidates = [
    indexTeamTopics(teamTopics).findClosest(topic),
    indexSharedTopics(context.topics).findClosest(topic, isOfOtherTeam),
  ].filter((name) => name !== undefined);
  const [guess] = suggestSimilarWords(topic, candidates);
  return requestProblem(UNKNOWN_TOPIC_RULE_ID, at, {
    found: JSON.stringify(topic),
    expected: "a topic that its owner declares",
    remedy: guess === undefined ? "declare it, or correct the name" : `did you mean ${guess}?`,
  });
}
