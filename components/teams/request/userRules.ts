/** What a team's users may not be; their rights on topics are in {@link ./rights.ts}. */
import { namesOf, userOf } from "../../../kafka/access/logins.ts";
import { USER_NAME } from "../../../kafka/access/userFile.ts";
import { TRUST_STORE_PASSWORD } from "../../../kafka/security/tls.ts";
import { userName } from "./items.ts";
import { ownsPrefix } from "./owner.ts";
import type { RequestUser } from "./request.ts";
import { askOwner, beginnings, NAME_OUTSIDE, type Row } from "./rule.ts";

const NAME = "a name of a-z A-Z 0-9 _ - with a letter or digit at both ends";

/** A key of the team's Secret begins so that is nobody's password. */
const [TAKEN = ""] = TRUST_STORE_PASSWORD.split(".");

/** Rows on users as a whole; rights on topics follow below. */
export const USER_ROWS: readonly Row<RequestUser>[] = [
  {
    id: "user-name-invalid",
    summary:
      "A user's name is one that can name a Secret and a file too, and that is not the platform's own; so are client ids with limits.",
    check: ({ name, team }) => {
      const whole = userName(team.name, name);
      const isRight =
        /^[a-zA-Z0-9](?:[a-zA-Z0-9_-]*[a-zA-Z0-9])?$/.test(name) && userOf(whole) === whole && name !== TAKEN;
      const isShort = USER_NAME.test(namesOf(whole)[1]);
      if (isRight && isShort) return [];
      const expected = isRight ? `at most ${60 - team.name.length} characters` : `${NAME}, other than 2 and ${TAKEN}`;
      return [{ found: JSON.stringify(name), expected, remedy: "rename it" }];
    },
  },
  {
    id: "team-user-of-stack",
    summary: "A user is declared in one place: by its team, or in the stack file.",
    check: ({ name, team, around }) => {
      const whole = userName(team.name, name);
      if (!around.platform.users.has(whole)) return [];
      const remedy = `${askOwner(around)} to take it out there in the same change, or rename it`;
      return [{ found: `${whole}, declared in the stack file`, expected: "one place", remedy }];
    },
  },
  {
    id: "accounts-without-tokens",
    summary: "Users have ServiceAccounts only where brokers accept their tokens.",
    check: ({ item: { account }, around }) =>
      account === undefined || around.platform.acceptsTokens === true
        ? []
        : [
            {
              key: ["account"],
              found: `${account}, on a platform without such tokens`,
              expected: "a login by password",
              remedy: `leave it out, or ${askOwner(around)} for security.tokens.client`,
            },
          ],
  },
  {
    id: "service-account-twice",
    summary: "A ServiceAccount belongs to one user: brokers see its name and not the user's.",
    check: ({ name, item: { account, state }, request: { users } }) => {
      const all = Object.entries(users).filter(([, one]) => one.account === account && one.state !== "absent");
      const [first = name] = all.map(([other]) => other);
      if (account === undefined || state === "absent" || first === name) return [];
      const remedy = "give one user the topics of both, or each application an account of its own";
      return [{ key: ["account"], found: `${account}, also of ${first}`, expected: "an account of one user", remedy }];
    },
  },
  {
    id: "role-without-topics",
    summary: "A role names topics.",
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
    ...NAME_OUTSIDE,
    check: ({ item: { streams }, team, around, owners }) => {
      if (streams === undefined) return [];
      const begins = `${streams}-`;
      const isOwn = owners(streams)?.name === team.name && ownsPrefix(around.teams, team, begins);
      const taken = [...around.platform.topics].find((topic) => topic.startsWith(begins));
      if (isOwn && taken === undefined) return [];
      const found = `${JSON.stringify(streams)}${taken === undefined ? "" : `, by which it could delete ${taken}`}`;
      return [{ key: ["streams"], found, expected: beginnings(team), remedy: "give it another application.id" }];
    },
  },
];
