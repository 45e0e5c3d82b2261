/** What the program that answers teams is told of the stack: pure. */
import { generations, loginOf } from "../../kafka/access/logins.ts";
import { tokenNames } from "../../kafka/security/tokens.ts";
import { askingTeams, type TeamsStack } from "./part.ts";
import { declared } from "./request/owner.ts";
import type { SharedTopic } from "./request/rule.ts";
import type { ServedPlatform } from "./request/serving.ts";

/** Of the brokers' configuration, what decides about defaults of topics. */
const OF_TOPICS = ["log.roll.ms", "log.roll.hours"];

export function servedPlatform(stack: TeamsStack): ServedPlatform {
  const { kafka, names, namespace, teams, topics, users } = stack;
  const all = Object.values(teams?.items ?? {});
  const usedBy = (topic: string, owner: string): string[] =>
    Object.entries(users.items).flatMap(([user, { team, grants }]) =>
      team !== undefined && team !== owner && grants.some((one) => [...one.topics, ...one.outputs].includes(topic))
        ? [user]
        : [],
    );
  const shared = all.flatMap((team) =>
    Object.entries(team.topics).map(([topic, { readers = [], writers = [] }]): [string, SharedTopic] => [
      topic,
      {
        team: team.name,
        readers,
        writers,
        usedBy: readers.length + writers.length > 0 ? usedBy(topic, team.name) : [],
      },
    ]),
  );
  const ofTeams = new Set(shared.map(([topic]) => topic));
  const { defaultPartitions, replicationFactor, minInSyncReplicas, retention, retentionBytes, compression } = kafka;
  const config = Object.fromEntries(Object.entries(kafka.config).filter(([key]) => OF_TOPICS.includes(key)));
  return {
    namespace: namespace.name,
    prefix: names.brokers,
    teams: all.map(declared),
    asking: askingTeams(stack).map(({ name }) => name),
    contact: teams?.contact ?? null,
    grace: teams?.grace ?? 0,
    topics: topics.items.map(({ name }) => name).filter((name) => !ofTeams.has(name)),
    users: Object.entries(users.items).flatMap(([name, { team }]) => (team === undefined ? [name] : [])),
    ...(stack.security.tokens?.client ? { acceptsTokens: true } : {}),
    shared: Object.fromEntries(shared),
    loans: Object.entries(users.items).flatMap(([user, { team, lent, credential, state, serviceAccounts }]) =>
      team === undefined || lent === undefined || state === "absent"
        ? []
        : [
            {
              user,
              team,
              acls: lent,
              logins: [...generations(credential).map((one) => loginOf(user, one)), ...tokenNames({ serviceAccounts })],
            },
          ],
    ),
    defaults: {
      defaultPartitions,
      replicationFactor,
      minInSyncReplicas,
      retention,
      retentionBytes,
      compression,
      config,
    },
  };
}
