/**
 * Builds a team's rules file from the stack's settings. The team's own CI uses the rules file to check its requests.
 */

import type { SettingsInput } from "../../../components/schema.ts";
import type { Settings } from "../../../components/settings.ts";
import { pickTeamFields } from "../../../components/teams/request/owner.ts";
import type { SharedTopic } from "../../../components/teams/request/rule.ts";
import { buildTeamRulesFile, type TeamRulesFile } from "../../../components/teams/request/rulesFile.ts";
import { parseKafkaBoolean, TIERED_STORAGE_KEYS } from "../../../kafka/tieredStorage.ts";
import { buildSettingsLayers } from "../layers.ts";
import { parseSettingsLayers } from "../parse.ts";
import { resolveSettings } from "../resolve.ts";
import type { TeamFileReader } from "./files.ts";
import { buildTeamLayers } from "./layers.ts";

/**
 * Resolves the settings without the invalid parts of the teams' files. No settings rule is run, so the result must
 * never be deployed.
 */
export function resolveIgnoringTeamErrors(stackFile: SettingsInput, read: TeamFileReader): Settings {
  const base = parseSettingsLayers(buildSettingsLayers(stackFile));
  const { layers, declared: teamDeclarations } = buildTeamLayers(base.parsed, read(base.parsed.teams.folder));
  return resolveSettings(parseSettingsLayers([...base.layers, ...layers]).parsed, teamDeclarations);
}

/** @throws Error that lists the stack's teams if none has this name */
export function buildTeamRules({ teams, topics, users, kafka, security }: Settings, name: string): TeamRulesFile {
  const allTeams = Object.values(teams?.items ?? {});
  const team = allTeams.find((candidate) => candidate.name === name);
  if (team === undefined) {
    const known = allTeams.map((candidate) => candidate.name).join(", ");
    throw new Error(`found no team ${name}, expected one of ${known === "" ? "teams.items, which is empty" : known}`);
  }
  const teamUsers = Object.entries(users.items).filter(([, user]) => user.team !== undefined);
  const usesByTopic = Map.groupBy(
    teamUsers.flatMap(([user, { team: userTeam, grants }]) =>
      [...new Set(grants.flatMap((grant) => [...grant.topics, ...grant.outputs]))].map((topic) => ({
        topic,
        user,
        userTeam,
      })),
    ),
    ({ topic }) => topic,
  );
  const usedBy = (topic: string, owner: string): string[] =>
    (usesByTopic.get(topic) ?? []).filter(({ userTeam }) => userTeam !== owner).map(({ user }) => user);
  const shared = new Map(
    allTeams.flatMap((candidate) =>
      Object.entries(candidate.topics).map(([topic, { readers = [], writers = [] }]): [string, SharedTopic] => [
        topic,
        { team: candidate.name, readers, writers, usedBy: usedBy(topic, candidate.name) },
      ]),
    ),
  );
  const contact = teams?.contact ?? null;
  const context = {
    teams: allTeams.map(pickTeamFields),
    topics: shared,
    platform: {
      contact,
      topics: new Set(topics.items.flatMap((topic) => (shared.has(topic.name) ? [] : [topic.name]))),
      users: new Set(
        Object.entries(users.items).flatMap(([user, { team: userTeam }]) => (userTeam === undefined ? [user] : [])),
      ),
      acceptsTokens: security.tokens?.client !== undefined,
      hasTieredStorage: parseKafkaBoolean(kafka.config[TIERED_STORAGE_KEYS.system]),
    },
  };
  const { defaultPartitions: partitions, retention, retentionBytes } = kafka;
  const applied = topics.items
    .filter((topic) => Object.hasOwn(team.topics, topic.name))
    .map(({ name: topic, partitions: count, config, state }) => ({ name: topic, partitions: count, config, state }));
  return buildTeamRulesFile(name, context, { partitions, retention, retentionBytes, contact }, applied);
}
