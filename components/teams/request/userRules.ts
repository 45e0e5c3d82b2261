/**
 * Rules that validate the users in a team's request. Their access to topics is checked in
 * components/teams/request/topicAccess.ts.
 */

import { baseUsername, passwordRotationUsernames } from "../../../kafka/access/logins.ts";
import { USER_NAME_PATTERN } from "../../../kafka/access/userFile.ts";
import { TRUST_STORE_PASSWORD_KEY } from "../../../kafka/security/tls.ts";
import { memoize } from "../../shared/memoize.ts";
import { teamUserName } from "./items.ts";
import { teamOwnsPrefix } from "./owner.ts";
import type { RequestedUser } from "./request.ts";
import {
  contactPlatformOwnerHint,
  describeAllowedTeamNames,
  NAME_OUTSIDE_TEAM_RULE,
  type RequestedTopicOrUserRule,
} from "./rule.ts";

const NAME_FORMAT = "a name of a-z A-Z 0-9 _ - with a letter or digit at both ends";

/** This name is reserved, because the trust store's password key in the team's Secret starts with it. */
const [RESERVED_NAME = ""] = TRUST_STORE_PASSWORD_KEY.split(".");

const groupUsersByAccount = memoize((users: Readonly<Record<string, RequestedUser>>) =>
  Map.groupBy(
    Object.keys(users).filter((name) => users[name]?.state !== "absent"),
    (name) => users[name]?.account,
  ),
);

/** Maps each beginning that ends in a dash to the first topic that has it. */
const indexByDashPrefix = memoize(
  (topics: ReadonlySet<string>) =>
    new Map(
      [...topics]
        .reverse()
        .flatMap((topic) => [...topic.matchAll(/-/g)].map(({ index }) => [topic.slice(0, index + 1), topic] as const)),
    ),
);

/** The rules for a user as a whole. Its access to topics is checked afterwards. */
export const TEAM_USER_RULES: readonly RequestedTopicOrUserRule<RequestedUser>[] = [
  {
    id: "user-name-invalid",
    summary:
      "User names, and client ids with limits, must be valid in the names of Secrets and files, and must not be reserved by the platform.",
    check: ({ name, team }) => {
      const fullName = teamUserName(team.name, name);
      const isValid =
        /^[a-zA-Z0-9](?:[a-zA-Z0-9_-]*[a-zA-Z0-9])?$/.test(name) &&
        baseUsername(fullName) === fullName &&
        name !== RESERVED_NAME;
      const isShort = USER_NAME_PATTERN.test(passwordRotationUsernames(fullName)[1]);
      if (isValid && isShort) return [];
      const expected = isValid
        ? `at most ${60 - team.name.length} characters`
        : `${NAME_FORMAT}, other than 2 and ${RESERVED_NAME}`;
      return [{ found: JSON.stringify(name), expected, remedy: "rename it" }];
    },
  },
  {
    id: "team-user-of-stack",
    summary: "A user must be declared in only one place: by its team, or in the stack file.",
    check: ({ name, team, around }) => {
      const fullName = teamUserName(team.name, name);
      if (!around.platform.users.has(fullName)) return [];
      const remedy = `${contactPlatformOwnerHint(around)} to remove it from the stack file in the same change, or rename it`;
      return [{ found: `${fullName}, declared in the stack file`, expected: "only one declaration", remedy }];
    },
  },
  {
    id: "accounts-without-tokens",
    summary: "A user may only have a ServiceAccount if the brokers accept ServiceAccount tokens.",
    check: ({ item: { account }, around }) =>
      account === undefined || around.platform.acceptsTokens === true
        ? []
        : [
            {
              key: ["account"],
              found: `${account}, but the platform does not accept ServiceAccount tokens`,
              expected: "password authentication",
              remedy: `remove it, or ${contactPlatformOwnerHint(around)} for security.tokens.client`,
            },
          ],
  },
  {
    id: "service-account-twice",
    summary:
      "A ServiceAccount must belong to only one user, because brokers see the account's name and not the user's.",
    check: ({ name, item: { account, state }, request: { users } }) => {
      const [first = name] = groupUsersByAccount(users).get(account) ?? [];
      if (account === undefined || state === "absent" || first === name) return [];
      const remedy = "give one user the topics of both, or give each application its own ServiceAccount";
      return [
        {
          key: ["account"],
          found: `${account}, which is also used by ${first}`,
          expected: "an account that no other user has",
          remedy,
        },
      ];
    },
  },
  {
    id: "role-without-topics",
    summary: "A role must list at least one topic.",
    check: ({ item: { streams, reads = [] } }) =>
      streams !== undefined && reads.length === 0
        ? [
            {
              key: ["streams"],
              found: "an application that reads nothing",
              expected: "topics in reads",
              remedy: "add reads",
            },
          ]
        : [],
  },
  {
    ...NAME_OUTSIDE_TEAM_RULE,
    check: ({ item: { streams }, team, around, owners }) => {
      if (streams === undefined) return [];
      const internalPrefix = `${streams}-`;
      const isOwn = owners(streams)?.name === team.name && teamOwnsPrefix(around.teams, team, internalPrefix);
      const taken = indexByDashPrefix(around.platform.topics).get(internalPrefix);
      if (isOwn && taken === undefined) return [];
      const found = `${JSON.stringify(streams)}${taken === undefined ? "" : `, which would allow it to delete ${taken}`}`;
      return [
        { key: ["streams"], found, expected: describeAllowedTeamNames(team), remedy: "give it another application.id" },
      ];
    },
  },
];
