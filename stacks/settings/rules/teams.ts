/**
 * Rules for the teams that the platform's owner declares. No name or namespace may belong to two teams. The teams' own
 * requests are validated in components/teams/request/.
 */
import { enabledComponentTopics } from "../../../components/enabled.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING, type SettingsRule } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import { TEAM_LIMIT_RULES, teamLimitProblems } from "../../../components/teams/request/limits.ts";
import { findTeamConflicts, type TeamOwnershipConflict } from "../../../components/teams/request/owner.ts";
import { ALL_TEAMS } from "../../../components/teams/request/rule.ts";
import { userNamespacesRemedy } from "../../../components/users/secretNamespaces.ts";
import { managedTopicKeyReason } from "../../../kafka/managedKeys.ts";
import { usesSasl } from "../../../kafka/security/modes.ts";

const listTeams = ({ teams }: Settings) => Object.values(teams?.items ?? {});
const teamPath = (name: string, ...rest: string[]): string => formatSettingPath(["teams", "items", name, ...rest]);

const clashFindings = (settings: Settings, kinds: readonly TeamOwnershipConflict["kind"][]): RuleFinding[] =>
  findTeamConflicts(listTeams(settings))
    .filter(({ kind }) => kinds.includes(kind))
    .map(({ kind, team, value, other, otherValue }) => ({
      path: teamPath(team, kind),
      found: `${value}, beside ${otherValue} of team ${other}`,
      expected: "something that one team alone has",
      remedy: `take it out of one of the two, or state other ${kind} for it`,
    }));

/**
 * Builds a rule that reports the topics that take a team over its limits. An excess that the previous deployment
 * already had does not block the update.
 */
const limitRule = (id: keyof typeof TEAM_LIMIT_RULES): SettingsRule => ({
  id,
  severity: ALWAYS_ERROR,
  overridable: true,
  summary: TEAM_LIMIT_RULES[id],
  check: (settings, { running }) =>
    listTeams(settings).flatMap((team) => {
      const teamTopics = ({ topics }: Settings) => topics.items.filter(({ name }) => Object.hasOwn(team.topics, name));
      const applied = running();
      const defaults = { retentionBytes: settings.kafka.retentionBytes, contact: settings.teams?.contact ?? null };
      return teamLimitProblems(team, teamTopics(settings), applied ? teamTopics(applied) : [], defaults)
        .filter(({ rule }) => rule === id)
        .map(({ at: [map = "", ...rest], severity, found, expected, remedy }) => ({
          path: formatSettingPath([map, "items", ...rest]),
          found,
          expected,
          remedy,
          ...(severity === "warning" ? { severity } : {}),
        }));
    }),
});

export const TEAM_SETTINGS_RULES: readonly SettingsRule[] = [
  {
    id: "team-name-invalid",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "A team's name is a DNS label, and not `all`: it begins the names of its users, and names its namespace.",
    check: (settings) =>
      listTeams(settings)
        .filter(({ name }) => name === ALL_TEAMS || !/^[a-z0-9](?:[-a-z0-9]{0,39}[a-z0-9])?$/.test(name))
        .map(({ name }) => ({
          path: teamPath(name),
          found: JSON.stringify(name),
          expected: "1 to 41 of a-z 0-9 - with a letter or digit at both ends, other than all",
          remedy: "rename it, and state its older names under prefixes and namespaces",
        })),
  },
  {
    id: "team-prefix-overlap",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "No name belongs to two teams, nor to a team and the platform; `.` and `_` count as the same, as in Kafka's metrics.",
    check: (settings) => [
      ...clashFindings(settings, ["prefixes", "names"]),
      ...listTeams(settings).flatMap(({ name, prefixes }) =>
        prefixes.flatMap((prefix) => {
          const platformTopic = enabledComponentTopics(settings).find((topic) => topic.name.startsWith(prefix));
          const path = teamPath(name, "prefixes");
          const found = `${prefix}, beside the platform's topic ${platformTopic?.name ?? ""}`;
          return platformTopic
            ? [{ path, found, expected: "another beginning", remedy: `state one such as team-${name}.` }]
            : [];
        }),
      ),
    ],
  },
  {
    id: "team-namespace-twice",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "A namespace belongs to one team, and never the platform's own: its logins are there.",
    check: (settings) => [
      ...clashFindings(settings, ["namespaces"]),
      ...listTeams(settings)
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
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "Teams are allowed topic configs that the platform doesn't set itself.",
    check: (settings) =>
      listTeams(settings).flatMap(({ name, configs }) =>
        configs.flatMap((key) => {
          const reason = managedTopicKeyReason(key);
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
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "Teams need a security mode with authentication, and topics that are declared; else everybody may do everything.",
    check: (settings) => {
      const found = !usesSasl(settings)
        ? "teams with security.mode plaintext"
        : settings.kafka.autoCreateTopics
          ? "teams with kafka.autoCreateTopics"
          : undefined;
      if (found === undefined || settings.teams === undefined) return [];
      const remedy = usesSasl(settings) ? "set kafka.autoCreateTopics=false" : "set security.mode=scram";
      return [{ path: "teams.items", found, expected: "logins, and topics that are declared", remedy }];
    },
  },
  {
    id: "team-gets-login",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "A user of the stack file states its namespaces where a team's is among the client namespaces: else the team gets its password.",
    check: (settings, { parsed }) =>
      listTeams(settings).flatMap((team) => {
        const shared = team.namespaces.find((namespace) => Object.hasOwn(parsed.clients.namespaces, namespace));
        const users = Object.entries(parsed.users.items).filter(([, user]) => user.namespaces === undefined);
        if (shared === undefined) return [];
        return users.map(([user]) => ({
          path: formatSettingPath(["users", "items", user, "namespaces"]),
          found: `all client namespaces, and so ${shared} of team ${team.name}`,
          expected: "the namespaces of its applications",
          remedy: userNamespacesRemedy(settings, user),
        }));
      }),
  },
];
