/** What a team's own CI judges its text by, from the settings of a stack. */

import type { SettingsInput } from "../../../components/schema.ts";
import type { Settings } from "../../../components/settings.ts";
import { declared } from "../../../components/teams/request/owner.ts";
import type { SharedTopic } from "../../../components/teams/request/rule.ts";
import { rulesFor, type TeamRules } from "../../../components/teams/request/rulesFile.ts";
import { layersOf } from "../layers.ts";
import { parseLayers } from "../parse.ts";
import { resolve } from "../resolve.ts";
import type { TeamFiles } from "./files.ts";
import { teamLayers } from "./layers.ts";

/** The settings without what teams' files have wrong. No rule of the stack is checked: nothing may be deployed of them. */
export function withoutMistakesOfTeams(stackFile: SettingsInput, read: TeamFiles): Settings {
  const own = parseLayers(layersOf(stackFile));
  const { layers, declared: ofTeams } = teamLayers(own.parsed, read(own.parsed.teams.folder));
  return resolve(parseLayers([...own.layers, ...layers]).parsed, ofTeams);
}

/** @throws Error that names the stack's teams, where this is none of them */
export function teamRules({ teams, topics, users, kafka, security }: Settings, name: string): TeamRules {
  const all = Object.values(teams?.items ?? {});
  const team = all.find((one) => one.name === name);
  if (team === undefined) {
    const known = all.map((one) => one.name).join(", ");
    throw new Error(`found no team ${name}, expected one of ${known === "" ? "teams.items, which is empty" : known}`);
  }
  const ofOthers = Object.entries(users.items).filter(([, user]) => user.team !== undefined);
  const usedBy = (topic: string, owner: string): string[] =>
    ofOthers.flatMap(([user, { team: of, grants }]) =>
      of !== owner && grants.some((grant) => [...grant.topics, ...grant.outputs].includes(topic)) ? [user] : [],
    );
  const shared = new Map(
    all.flatMap((one) =>
      Object.entries(one.topics).map(([topic, { readers = [], writers = [] }]): [string, SharedTopic] => [
        topic,
        { team: one.name, readers, writers, usedBy: usedBy(topic, one.name) },
      ]),
    ),
  );
  const contact = teams?.contact ?? null;
  const around = {
    teams: all.map(declared),
    topics: shared,
    platform: {
      contact,
      topics: new Set(topics.items.flatMap((topic) => (shared.has(topic.name) ? [] : [topic.name]))),
      users: new Set(Object.entries(users.items).flatMap(([user, { team: of }]) => (of === undefined ? [user] : []))),
      acceptsTokens: security.tokens?.client !== undefined,
    },
  };
  const { defaultPartitions: partitions, retention, retentionBytes } = kafka;
  const applied = topics.items
    .filter((topic) => Object.hasOwn(team.topics, topic.name))
    .map(({ name: topic, partitions: count, config, state }) => ({ name: topic, partitions: count, config, state }));
  return rulesFor(name, around, { partitions, retention, retentionBytes, contact }, applied);
}
