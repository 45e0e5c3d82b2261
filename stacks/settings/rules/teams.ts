/** Teams, as the platform's owner declares them: no name and no namespace is for two. What teams ask for is judged by kafka/teams/. */
import { partTopics } from "../../../components/parts.ts";
import { ERROR, type Rule, WARNING } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import { formatPath } from "../../../components/shared/settings/path.ts";
import type { Finding } from "../../../components/shared/settings/problem.ts";
import { LIMIT_RULES, limitProblems } from "../../../components/teams/request/limits.ts";
import { type Clash, clashes } from "../../../components/teams/request/owner.ts";
import { ALL } from "../../../components/teams/request/rule.ts";
import { namespacesRemedy } from "../../../components/users/secretNamespaces.ts";
import { ownedTopicKey } from "../../../kafka/ownedKeys.ts";
import { logsIn } from "../../../kafka/security/modes.ts";

const teamsOf = ({ teams }: Settings) => Object.values(teams?.items ?? {});
const teamPath = (name: string, ...rest: string[]): string => formatPath(["teams", "items", name, ...rest]);

const clashFindings = (settings: Settings, kinds: readonly Clash["kind"][]): Finding[] =>
  clashes(teamsOf(settings))
    .filter(({ kind }) => kinds.includes(kind))
    .map(({ kind, team, value, other, otherValue }) => ({
      path: teamPath(team, kind),
      found: `${value}, beside ${otherValue} of team ${other}`,
      expected: "something that one team alone has",
      remedy: `take it out of one of the two, or state other ${kind} for it`,
    }));

/** What takes teams over their limits, as far as the last `up` did not have it already. */
const limitRule = (id: keyof typeof LIMIT_RULES): Rule => ({
  id,
  severity: ERROR,
  overridable: true,
  summary: LIMIT_RULES[id],
  check: (settings, { running }) =>
    teamsOf(settings).flatMap((team) => {
      const own = ({ topics }: Settings) => topics.items.filter(({ name }) => Object.hasOwn(team.topics, name));
      const applied = running();
      const defaults = { retentionBytes: settings.kafka.retentionBytes, contact: settings.teams?.contact ?? null };
      return limitProblems(team, own(settings), applied ? own(applied) : [], defaults)
        .filter(({ rule }) => rule === id)
        .map(({ at: [map = "", ...rest], severity, found, expected, remedy }) => ({
          path: formatPath([map, "items", ...rest]),
          found,
          expected,
          remedy,
          ...(severity === "warning" ? { severity } : {}),
        }));
    }),
});

export const TEAM_RULES: readonly Rule[] = [
  {
    id: "team-name-invalid",
    severity: ERROR,
    overridable: false,
    summary: "A team's name is a DNS label, and not `all`: it begins the names of its users, and names its namespace.",
    check: (settings) =>
      teamsOf(settings)
        .filter(({ name }) => name === ALL || !/^[a-z0-9](?:[-a-z0-9]{0,39}[a-z0-9])?$/.test(name))
        .map(({ name }) => ({
          path: teamPath(name),
          found: JSON.stringify(name),
          expected: "1 to 41 of a-z 0-9 - with a letter or digit at both ends, other than all",
          remedy: "rename it, and state its older names under prefixes and namespaces",
        })),
  },
  {
    id: "team-prefix-overlap",
    severity: ERROR,
    overridable: false,
    summary:
      "No name belongs to two teams, nor to a team and the platform; `.` and `_` count as the same, as in Kafka's metrics.",
    check: (settings) => [
      ...clashFindings(settings, ["prefixes", "names"]),
      ...teamsOf(settings).flatMap(({ name, prefixes }) =>
        prefixes.flatMap((prefix) => {
          const own = partTopics(settings).find((topic) => topic.name.startsWith(prefix));
          const path = teamPath(name, "prefixes");
          const found = `${prefix}, beside the platform's topic ${own?.name ?? ""}`;
          return own ? [{ path, found, expected: "another beginning", remedy: `state one such as team-${name}.` }] : [];
        }),
      ),
    ],
  },
  {
    id: "team-namespace-twice",
    severity: ERROR,
    overridable: false,
    summary: "A namespace belongs to one team, and never the platform's own: its logins are there.",
    check: (settings) => [
      ...clashFindings(settings, ["namespaces"]),
      ...teamsOf(settings)
        .filter(({ namespaces }) => namespaces.includes(settings.namespace.name))
        .map(({ name }) => ({
          path: teamPath(name, "namespaces"),
          found: `${settings.namespace.name}, the platform's own`,
          expected: "a namespace of the team",
          remedy: `set ${teamPath(name, "namespaces")} to where its applications run`,
        })),
    ],
  },
  {
    id: "team-config-owned",
    severity: ERROR,
    overridable: false,
    summary: "Teams are allowed topic configs that the platform doesn't set itself.",
    check: (settings) =>
      teamsOf(settings).flatMap(({ name, configs }) =>
        configs.flatMap((key) => {
          const reason = ownedTopicKey(key);
          const path = teamPath(name, "configs");
          return reason === undefined
            ? []
            : [{ path, found: key, expected: `another one: ${reason}`, remedy: "take it out" }];
        }),
      ),
  },
  limitRule("team-over-limit"),
  limitRule("team-topic-unbounded"),
  {
    id: "teams-without-login",
    severity: WARNING,
    overridable: true,
    summary:
      "Teams need a security mode with authentication, and topics that are declared; else everybody may do everything.",
    check: (settings) => {
      const found = !logsIn(settings)
        ? "teams with security.mode plaintext"
        : settings.kafka.autoCreateTopics
          ? "teams with kafka.autoCreateTopics"
          : undefined;
      if (found === undefined || settings.teams === undefined) return [];
      const remedy = logsIn(settings) ? "set kafka.autoCreateTopics=false" : "set security.mode=scram";
      return [{ path: "teams.items", found, expected: "logins, and topics that are declared", remedy }];
    },
  },
  {
    id: "team-gets-login",
    severity: WARNING,
    overridable: true,
    summary:
      "A user of the stack file states its namespaces where a team's is among the client namespaces: else the team gets its password.",
    check: (settings, { parsed }) =>
      teamsOf(settings).flatMap((team) => {
        const shared = team.namespaces.find((namespace) => Object.hasOwn(parsed.clients.namespaces, namespace));
        const users = Object.entries(parsed.users.items).filter(([, user]) => user.namespaces === undefined);
        if (shared === undefined) return [];
        return users.map(([user]) => ({
          path: formatPath(["users", "items", user, "namespaces"]),
          found: `all client namespaces, and so ${shared} of team ${team.name}`,
          expected: "the namespaces of its applications",
          remedy: namespacesRemedy(settings, user),
        }));
      }),
  },
];
