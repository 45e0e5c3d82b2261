/**
 * Rules for the teams that the platform's owner declares. No name or namespace may belong to two teams. The teams' own
 * requests are validated in components/teams/request/.
 */

import { enabledComponentTopics } from "../../../components/enabled.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING, type SettingsRule } from "../../../components/rule.ts";
import type { Settings } from "../../../components/settings.ts";
import { memoize } from "../../../components/shared/memoize.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import { TEAM_LIMIT_RULES, teamLimitProblems } from "../../../components/teams/request/limits.ts";
import { findTeamConflicts, type TeamOwnershipConflict } from "../../../components/teams/request/owner.ts";
import { ALL_TEAMS } from "../../../components/teams/request/rule.ts";
import { userNamespacesRemedy } from "../../../components/users/secretNamespaces.ts";
import { managedTopicKeyReason } from "../../../kafka/managedKeys.ts";
import { usesSasl } from "../../../kafka/security/modes.ts";
import { summarizeList } from "../../../kafka/values/messageText.ts";

const listTeams = ({ teams }: Settings) => Object.values(teams?.items ?? {});
const teamPath = (name: string, ...rest: string[]): string => formatSettingPath(["teams", "items", name, ...rest]);

const componentTopics = memoize(enabledComponentTopics);

const clashFindings = (settings: Settings, kinds: readonly TeamOwnershipConflict["kind"][]): RuleFinding[] =>
  findTeamConflicts(listTeams(settings))
    .filter(({ kind }) => kinds.includes(kind))
    .map(({ kind, team, value, other, otherValue }) => ({
      path: teamPath(team, kind),
      found: `${value}, which overlaps with ${otherValue} of team ${other}`,
      expected: "a value that belongs to only one team",
      remedy: `remove it from one of the two teams, or give that team other ${kind}`,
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
  check: (settings, { running }) => {
    const teams = listTeams(settings);
    if (teams.length === 0) return [];
    const owners = new Map(
      teams.flatMap(({ name, topics }) => Object.keys(topics).map((topic) => [topic, name] as const)),
    );
    const groupByTeam = (stack?: Settings) => Map.groupBy(stack?.topics.items ?? [], ({ name }) => owners.get(name));
    const [declared, applied] = [groupByTeam(settings), groupByTeam(running())];
    return teams.flatMap((team) => {
      const defaults = { retentionBytes: settings.kafka.retentionBytes, contact: settings.teams?.contact ?? null };
      return teamLimitProblems(team, declared.get(team.name) ?? [], applied.get(team.name) ?? [], defaults)
        .filter(({ rule }) => rule === id)
        .map(({ at: [map = "", ...rest], severity, found, expected, remedy }) => ({
          path: formatSettingPath([map, "items", ...rest]),
          found,
          expected,
          remedy,
          ...(severity === "warning" ? { severity } : {}),
        }));
    });
  },
});

export const TEAM_SETTINGS_RULES: readonly SettingsRule[] = [
  {
    id: "team-name-invalid",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "A team's name must be a DNS label other than `all`, because the name is also used for the team's namespace and as the prefix of its users.",
    check: (settings) =>
      listTeams(settings)
        .filter(({ name }) => name === ALL_TEAMS || !/^[a-z0-9](?:[-a-z0-9]{0,39}[a-z0-9])?$/.test(name))
        .map(({ name }) => ({
          path: teamPath(name),
          found: JSON.stringify(name),
          expected: "1 to 41 characters from a-z 0-9 - with a letter or digit at both ends, other than all",
          remedy: "rename the team, and list its old names under prefixes and namespaces",
        })),
  },
  {
    id: "team-prefix-overlap",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "A topic name or prefix must not belong to two teams, or to both a team and the platform. `.` and `_` count as the same character, as they do in Kafka's metrics.",
    check: (settings) => [
      ...clashFindings(settings, ["prefixes", "names"]),
      ...listTeams(settings).flatMap(({ name, prefixes }) =>
        prefixes.flatMap((prefix) => {
          const platformTopic = componentTopics(settings).find((topic) => topic.name.startsWith(prefix));
          const path = teamPath(name, "prefixes");
          const found = `${prefix}, which matches the platform's topic ${platformTopic?.name ?? ""}`;
          return platformTopic
            ? [{ path, found, expected: "another prefix", remedy: `use a prefix such as "team-${name}."` }]
            : [];
        }),
      ),
    ],
  },
  {
    id: "team-namespace-twice",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "A namespace must belong to only one team, and must not be the platform's namespace, because a team can read the Secrets there.",
    check: (settings) => [
      ...clashFindings(settings, ["namespaces"]),
      ...listTeams(settings)
        .filter(({ namespaces }) => namespaces.includes(settings.namespace.name))
        .map(({ name }) => ({
          path: teamPath(name, "namespaces"),
          found: `${settings.namespace.name}, the platform's own`,
          expected: "a namespace of the team",
          remedy: `set ${teamPath(name, "namespaces")} to the namespaces of the team's applications`,
        })),
    ],
  },
  {
    id: "team-config-owned",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "A team's `configs` must not list topic configs that the platform manages itself.",
    check: (settings) =>
      listTeams(settings).flatMap(({ name, configs }) =>
        configs.flatMap((key) => {
          const reason = managedTopicKeyReason(key);
          const path = teamPath(name, "configs");
          return reason === undefined
            ? []
            : [
                {
                  path,
                  found: key,
                  expected: `another key, because ${reason}`,
                  remedy: "remove it",
                },
              ];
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
      "A stack with teams should use authentication, and should not create topics automatically. Otherwise clients can bypass the teams' names and limits.",
    check: (settings) => {
      const found = !usesSasl(settings)
        ? "teams with security.mode plaintext"
        : settings.kafka.autoCreateTopics
          ? "teams with kafka.autoCreateTopics"
          : undefined;
      if (found === undefined || settings.teams === undefined) return [];
      const remedy = usesSasl(settings) ? "set kafka.autoCreateTopics=false" : "set security.mode=scram";
      return [{ path: "teams.items", found, expected: "authentication, and no automatically created topics", remedy }];
    },
  },
  {
    id: "team-gets-login",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "If a team's namespace is also a client namespace, each user in the stack file should set `namespaces`. Otherwise the team receives that user's password or private key.",
    check: (settings, { parsed }) => {
      const shared = listTeams(settings).flatMap(({ name, namespaces }) => {
        const namespace = namespaces.find((candidate) => Object.hasOwn(parsed.clients.namespaces, candidate));
        return namespace === undefined ? [] : `${namespace} of team ${name}`;
      });
      if (shared.length === 0) return [];
      const found = `all client namespaces, including ${summarizeList(shared)}`;
      return Object.entries(parsed.users.items)
        .filter(([, user]) => user.namespaces === undefined)
        .map(([user]) => ({
          path: formatSettingPath(["users", "items", user, "namespaces"]),
          found,
          expected: "the namespaces of its applications",
          remedy: userNamespacesRemedy(settings, user),
        }));
    },
  },
];
