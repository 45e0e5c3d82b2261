/** Users: names that can be logged in with, roles that give something, and rights that are no wider than was meant. */

import { namesOf, userOf } from "../../../kafka/access/logins.ts";
import { ANONYMOUS, PLATFORM_USERS } from "../../../kafka/access/platformUsers.ts";
import { internalPrefix, needless } from "../../../kafka/access/roles.ts";
import { secretName } from "../../../kafka/access/secrets.ts";
import { ANY_CLIENT, USER_NAME } from "../../../kafka/access/userFile.ts";
import { metadataLevel } from "../../../kafka/features.ts";
import { logsIn } from "../../../kafka/security/modes.ts";
import { rotationText } from "../../../kafka/security/rotation.ts";
import { groupBy } from "../../../kafka/values/lists.ts";
import { nearest } from "../../../kafka/values/nearest.ts";
import { versionFacts } from "../../../kafka/versions.ts";
import {
  alike,
  ERROR,
  type NamedUser,
  presentTopics,
  presentUsers,
  type Rule,
  userPath,
  usersOf,
  WARNING,
} from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import type { Finding } from "../../shared/settings/problem.ts";
import { SUBDOMAIN } from "../../shared/settings/values.ts";
import { SECRET_NAMESPACE_RULES } from "./secretNamespaces.ts";

/** With it `share.version` is on. */
const SHARE_GROUPS_FROM = "4.2-IV0";

const RESERVED: readonly string[] = [...Object.values(PLATFORM_USERS), ANONYMOUS];

const NAME_FORM = "1 to 63 of a-z A-Z 0-9 . _ - with a letter or digit at both ends";
const SECOND = namesOf("")[1];

function nameProblem(name: string): string | undefined {
  if (!USER_NAME.test(name)) return NAME_FORM;
  if (!USER_NAME.test(namesOf(name)[1])) {
    return `at most ${63 - SECOND.length} characters, as its second password comes under ${JSON.stringify(`<name>${SECOND}`)}`;
  }
  if (!SUBDOMAIN.test(secretName("", name).slice(1))) return "a name with a letter or digit on both sides of each dot";
  if (RESERVED.includes(userOf(name))) return "a name that the platform does not use itself";
  return userOf(name) === name ? undefined : `a name without ${SECOND} at its end, which marks a user's second one`;
}

/** Names of topics that roles give, with where they stand. */
function topicsOf({ name, user }: NamedUser): { topic: string; at: string }[] {
  return user.grants.flatMap(({ topics, outputs }, index) =>
    [...topics.map((topic) => ({ topic, key: "topics" })), ...outputs.map((topic) => ({ topic, key: "outputs" }))].map(
      ({ topic, key }) => ({ topic, at: userPath(name, "roles", index, key) }),
    ),
  );
}

/** Things by every beginning of their names that ends in a dash, as {@link internalPrefix} does. */
function byBeginning<T>(things: readonly T[], nameOf: (thing: T) => string): Map<string, T[]> {
  const all = things.flatMap((thing) =>
    [...nameOf(thing).matchAll(/-/g)].map(({ index }) => ({ beginning: nameOf(thing).slice(0, index + 1), thing })),
  );
  const groups = [...groupBy(all, ({ beginning }) => beginning)];
  return new Map(groups.map(([beginning, group]) => [beginning, group.map(({ thing }) => thing)]));
}

function unknownTopics(settings: Settings): Finding[] {
  const known = presentTopics(settings).map(({ name }) => name);
  const names = new Set(known);
  return presentUsers(settings)
    .flatMap((one) => {
      const lent = new Set(one.user.lent?.map(({ name }) => name));
      return topicsOf(one).filter(({ topic }) => !lent.has(topic));
    })
    .filter(({ topic }) => !names.has(topic))
    .map(({ topic, at }) => {
      const [similar] = nearest(topic, known);
      return {
        path: at,
        found: JSON.stringify(topic),
        expected: similar === undefined ? "a topic of topics.items" : `a topic of topics.items, such as ${similar}`,
        remedy: /.\*$/.test(topic)
          ? `take it out, and write prefixes: [${topic.replace(/\*+$/, "")}] beside it`
          : "correct the name, or declare the topic",
      };
    });
}

export const USER_RULES: readonly Rule[] = [
  {
    id: "platform-passwords-without-previous",
    severity: ERROR,
    overridable: false,
    summary: "Only a generation above 1 of the platform's passwords has a predecessor to replace.",
    check: ({ security: { platformPasswords } }) =>
      platformPasswords.generation > 1 || platformPasswords.rotation === "done"
        ? []
        : [
            {
              path: "security.platformPasswords",
              found: rotationText(platformPasswords),
              expected: "rotation done, or generation 2",
              remedy: "set security.platformPasswords.generation=2 to replace the passwords",
            },
          ],
  },
  {
    id: "user-name-invalid",
    severity: ERROR,
    overridable: false,
    summary:
      "User names, and client ids with quotas, are valid in names of Secrets and files, and aren't reserved by the platform.",
    check: (settings) =>
      usersOf(settings).flatMap(({ name, user: { quotas } }) => {
        const problem = (at: string, found: string, expected: string | undefined) =>
          expected === undefined ? [] : [{ path: at, found: JSON.stringify(found), expected, remedy: "rename it" }];
        const clients = Object.keys(quotas).filter((client) => client !== ANY_CLIENT && !USER_NAME.test(client));
        return [
          ...problem(userPath(name), name, nameProblem(name)),
          ...clients.flatMap((client) => problem(userPath(name, "quotas", "clientIds", client), client, NAME_FORM)),
        ];
      }),
  },
  {
    id: "user-name-collision",
    severity: ERROR,
    overridable: false,
    summary: "No two users share the name of their Secret.",
    check: (settings) =>
      alike(usersOf(settings), ({ name }) => secretName(settings.names.client, name)).map((group) => ({
        path: userPath(group[1]?.name ?? ""),
        found: group.map(({ name }) => name).join(" and "),
        expected: "names that differ by more than case and _",
        remedy: "rename one of them",
      })),
  },
  {
    id: "users-without-login",
    severity: WARNING,
    overridable: true,
    summary: "Users need a security mode with authentication; without it everybody may do everything.",
    check: (settings) =>
      !logsIn(settings) && usersOf(settings).length > 0
        ? [
            {
              path: "users.items",
              found: `${usersOf(settings).length} with security.mode plaintext`,
              expected: "security.mode scram or scram-tls",
              remedy: "set security.mode=scram",
            },
          ]
        : [],
  },
  {
    id: "logins-without-users",
    severity: WARNING,
    overridable: true,
    summary: "With authentication there are users: without any, only the platform itself can connect.",
    check: (settings) =>
      // Teams that ask in their namespaces bring theirs.
      logsIn(settings) &&
      usersOf(settings).length === 0 &&
      !Object.values(settings.teams?.items ?? {}).some(({ requests }) => requests)
        ? [
            {
              path: "users.items",
              found: `none, with security.mode ${settings.security.mode}`,
              expected: "a user for each application",
              remedy: "declare them, each with its roles and topics",
            },
          ]
        : [],
  },
  {
    id: "user-topic-unknown",
    severity: ERROR,
    overridable: true,
    summary: "A role names declared topics.",
    check: unknownTopics,
  },
  {
    id: "role-without-topics",
    severity: ERROR,
    overridable: false,
    summary: "A role names topics.",
    check: (settings) =>
      presentUsers(settings).flatMap(({ name, user }) =>
        user.grants.flatMap(({ role, topics, prefixes }, index) =>
          topics.length + prefixes.length > 0
            ? []
            : [
                {
                  path: userPath(name, "roles", index),
                  found: `${role} of nothing`,
                  expected: "topics or prefixes",
                  remedy: "state the topics that it is for",
                },
              ],
        ),
      ),
  },
  {
    id: "share-groups-release",
    severity: ERROR,
    overridable: true,
    summary: "Share groups, in which a `queueConsumer` reads, need Kafka 4.2 or newer, and its metadata version.",
    check: (settings) => {
      const { version, metadataVersion } = settings.kafka;
      const needed = metadataLevel(SHARE_GROUPS_FROM) ?? 0;
      const isOld = versionFacts(version)?.shareGroups === false;
      if (!isOld && (metadataLevel(metadataVersion) ?? needed) >= needed) return [];
      const said = isOld
        ? {
            found: `queueConsumer, with Kafka ${version}`,
            expected: "Kafka 4.2 or newer",
            remedy: "set role=consumer, or upgrade first",
          }
        : {
            // On the way of an upgrade it is only a matter of time.
            severity: "warning" as const,
            found: `queueConsumer, with kafka.metadataVersion ${metadataVersion}`,
            expected: `${SHARE_GROUPS_FROM} or newer: brokers refuse share groups before`,
            remedy: `set kafka.metadataVersion=${SHARE_GROUPS_FROM} once every broker runs ${version}`,
          };
      return presentUsers(settings).flatMap(({ name, user }) =>
        user.grants.flatMap(({ role }, index) =>
          role === "queueConsumer" ? [{ path: userPath(name, "roles", index, "role"), ...said }] : [],
        ),
      );
    },
  },
  {
    id: "role-key-needless",
    severity: ERROR,
    overridable: false,
    summary: "A role has no settings that it ignores: they would suggest ACLs that it doesn't grant.",
    check: (settings) =>
      presentUsers(settings).flatMap(({ name, user }) =>
        user.grants.flatMap((grant, index) =>
          needless(grant).map(({ key, roles }) => ({
            path: userPath(name, "roles", index, key),
            found: `${JSON.stringify(grant[key])} for a ${grant.role}`,
            expected: `none: it is for a ${roles.join(" or ")}`,
            remedy: `leave it out, or add a role ${roles[0] ?? ""} that has it`,
          })),
        ),
      ),
  },
  {
    id: "application-id-over-topics",
    severity: ERROR,
    overridable: true,
    summary:
      "No declared topic and no other user's application id starts with a stream processor's prefix: it may write to and delete these topics.",
    check: (settings) => {
      const applications = presentUsers(settings).flatMap(({ name, user }) =>
        user.grants.flatMap(({ applicationId }, index) =>
          applicationId === null ? [] : [{ name, index, applicationId }],
        ),
      );
      const topics = byBeginning(presentTopics(settings), ({ name }) => name);
      const others = byBeginning(applications, ({ applicationId }) => internalPrefix(applicationId));
      return applications.flatMap(({ name, index, applicationId }) => {
        const begins = internalPrefix(applicationId);
        const topic = topics.get(begins)?.[0];
        const other = others.get(begins)?.find((one) => one.name !== name);
        const found = topic
          ? `the topic ${topic.name}`
          : other && `the application ${other.applicationId} of ${other.name}`;
        return found === undefined
          ? []
          : [
              {
                path: userPath(name, "roles", index, "applicationId"),
                found: `${JSON.stringify(applicationId)}, and ${found}`,
                expected: `no topic and no other user's application that begins with ${begins}`,
                remedy: "give the application another application.id",
              },
            ];
      });
    },
  },
  ...SECRET_NAMESPACE_RULES,
  {
    id: "credential-without-previous",
    severity: ERROR,
    overridable: false,
    summary: "keepPrevious needs a generation above 1.",
    check: (settings) =>
      presentUsers(settings)
        .filter(({ user: { credential } }) => credential.keepPrevious && credential.generation === 1)
        .map(({ name }) => ({
          path: userPath(name, "credential", "keepPrevious"),
          found: "true with generation 1",
          expected: "false, or generation 2",
          remedy: `set ${userPath(name, "credential", "generation")}=2 to replace the password`,
        })),
  },
];
