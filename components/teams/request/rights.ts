/** To read or write another team's topic takes both: its owner lists the team, and the team lists the topic. */
import { nearest } from "../../../kafka/values/nearest.ts";
import { ownersOf, type Team } from "./owner.ts";
import { type RequestProblem, refusal } from "./problem.ts";
import type { RequestTopic } from "./request.ts";
import { allows, askOwner, askTeam, type Surroundings } from "./rule.ts";

export const NOT_SHARED = "team-topic-not-shared";
export const UNKNOWN = "user-topic-unknown";
export const RIGHT_RULES: Readonly<Record<string, string>> = {
  [NOT_SHARED]: "To read or write another team's topic takes both: its owner lists the team, the team lists the topic.",
  [UNKNOWN]: "A role names declared topics.",
};

const WORDS = {
  reads: { list: "readers", verb: "read" },
  writes: { list: "writers", verb: "write" },
} as const;

/**
 * Why a user may not have a topic in its list; undefined where it may.
 * @param own the team's topics that stand
 */
export function rightProblem(
  topic: string,
  at: readonly ["users", string, keyof typeof WORDS],
  team: Team,
  own: Readonly<Record<string, RequestTopic>>,
  around: Surroundings,
): RequestProblem | undefined {
  if (Object.hasOwn(own, topic) && own[topic]?.state !== "absent") return undefined;
  const { list, verb } = WORDS[at[2]];
  const shared = around.topics.get(topic);
  if (shared && shared.team !== team.name) {
    if (allows(shared[list], team.name)) return undefined;
    // It waits: who takes a reader out must not stop the changes of all.
    return {
      ...refusal(NOT_SHARED, at, {
        found: `${topic}, which is ${shared.team}'s`,
        expected: `${team.name} among its ${list}`,
        remedy: `have ${shared.team} add ${list}: [${team.name}] to ${topic} (${askTeam(around, shared.team)}); until then the user has no right to it`,
      }),
      severity: "warning",
    };
  }
  if (around.platform.topics.has(topic)) {
    return refusal(NOT_SHARED, at, {
      found: `${topic}, which the platform's owner declares`,
      expected: "a topic of a team",
      remedy: `${askOwner(around)} for a user that may ${verb} it`,
    });
  }
  const owner = around.elsewhere && ownersOf(around.teams)(topic);
  // Its owner decides, where its topics are known.
  if (owner && owner.name !== team.name && around.elsewhere.has(owner.name)) return undefined;
  const [guess] = nearest(topic, [...Object.keys(own), ...around.topics.keys()]);
  return refusal(UNKNOWN, at, {
    found: JSON.stringify(topic),
    expected: "a topic that its owner declares",
    remedy: guess === undefined ? "declare it, or correct the name" : `did you mean ${guess}?`,
  });
}
