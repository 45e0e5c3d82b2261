/**
 * Rules for users. Names must be valid logins, roles must grant something, and permissions must be no wider than
 * intended.
 */

import { baseUsername, passwordRotationUsernames } from "../../../kafka/access/logins.ts";
import { ANONYMOUS_USER, PLATFORM_USERS } from "../../../kafka/access/platformUsers.ts";
import { findInapplicableGrantKeys, streamsInternalPrefix } from "../../../kafka/access/roles.ts";
import { userSecretName } from "../../../kafka/access/secrets.ts";
import { ANY_CLIENT_ID, USER_NAME_PATTERN } from "../../../kafka/access/userFile.ts";
import { metadataVersionLevel } from "../../../kafka/features.ts";
import { usesSasl } from "../../../kafka/security/modes.ts";
import { formatRotationState } from "../../../kafka/security/rotation.ts";
import { createNameIndex } from "../../../kafka/values/nameIndex.ts";
import { findKafkaVersionInfo } from "../../../kafka/versions.ts";
import {
  ALWAYS_ERROR,
  ALWAYS_WARNING,
  findDuplicateGroups,
  listNonAbsentTopics,
  listNonAbsentUsers,
  listUsers,
  listUsersWithAnonymous,
  type NamedUser,
  type SettingsRule,
  userSettingPath,
} from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import { formatSettingPath } from "../../shared/settings/path.ts";
import type { RuleFinding } from "../../shared/settings/problem.ts";
import { DNS_SUBDOMAIN_PATTERN } from "../../shared/settings/values.ts";
import { SECRET_NAMESPACE_RULES } from "./secretNamespaces.ts";

/** The first metadata version that enables `share.version`. */
const SHARE_GROUPS_METADATA_VERSION = "4.2-IV0";

const RESERVED_USER_NAMES: readonly string[] = [...Object.values(PLATFORM_USERS), ANONYMOUS_USER];

const NAME_FORMAT = "1 to 63 characters from a-z A-Z 0-9 . _ - with a letter or digit at both ends";
const SECOND_LOGIN_SUFFIX = passwordRotationUsernames("")[1];

function nameProblem(name: string): string | undefined {
  if (!USER_NAME_PATTERN.test(name)) return NAME_FORMAT;
  if (!USER_NAME_PATTERN.test(passwordRotationUsernames(name)[1])) {
    return `at most ${63 - SECOND_LOGIN_SUFFIX.length} characters, because a password rotation uses the username ${JSON.stringify(`<name>${SECOND_LOGIN_SUFFIX}`)}`;
  }
  if (!DNS_SUBDOMAIN_PATTERN.test(userSecretName("", name).slice(1)))
    return "a name with a letter or digit on both sides of each dot";
  if (RESERVED_USER_NAMES.includes(baseUsername(name))) return "a name that the platform does not use itself";
  return baseUsername(name) === name
    ? undefined
    : `a name that does not end with ${SECOND_LOGIN_SUFFIX}, which is reserved for password rotation`;
}

function userNameFindings({ name }: NamedUser): RuleFinding[] {
  const expected = nameProblem(name);
  if (expected === undefined) return [];
  const remedy =
    name === ANONYMOUS_USER
      ? "rename it, or, for clients of a listener with authentication: none, move its roles to users.anonymous"
      : "rename it";
  return [{ path: formatSettingPath(["users", "items", name]), found: JSON.stringify(name), expected, remedy }];
}

const clientIdFindings = ({ name, user }: NamedUser): RuleFinding[] =>
  Object.keys(user.quotas)
    .filter((client) => client !== ANY_CLIENT_ID && !USER_NAME_PATTERN.test(client))
    .map((client) => ({
      path: userSettingPath(name, "quotas", "clientIds", client),
      found: JSON.stringify(client),
      expected: NAME_FORMAT,
      remedy: "rename it",
    }));

/** Returns the topics that a user's roles name, each with its settings path. */
function roleTopics({ name, user }: NamedUser): { topic: string; at: string }[] {
  return user.grants.flatMap(({ topics, outputs }, index) =>
    [...topics.map((topic) => ({ topic, key: "topics" })), ...outputs.map((topic) => ({ topic, key: "outputs" }))].map(
      ({ topic, key }) => ({ topic, at: userSettingPath(name, "roles", index, key) }),
    ),
  );
}

/**
 * Indexes items by every prefix of their names that ends in a dash, which is the form that
 * {@link streamsInternalPrefix} returns.
 */
function indexByDashPrefix<T>(items: readonly T[], getName: (item: T) => string): Map<string, T[]> {
  const all = items.flatMap((item) =>
    [...getName(item).matchAll(/-/g)].map(({ index }) => ({
      beginning: getName(item).slice(0, index + 1),
      thing: item,
    })),
  );
  const groups = [...Map.groupBy(all, ({ beginning }) => beginning)];
  return new Map(groups.map(([beginning, group]) => [beginning, group.map(({ thing: item }) => item)]));
}

function unknownTopicFindings(settings: Settings): RuleFinding[] {
  const names = createNameIndex(listNonAbsentTopics(settings).map(({ name }) => name));
  const deleted = new Set(settings.topics.items.filter(({ state }) => state === "absent").map(({ name }) => name));
  return listUsersWithAnonymous(settings)
    .flatMap((namedUser) => {
      const lent = new Set(namedUser.user.lent?.map(({ name }) => name));
      return roleTopics(namedUser).filter(({ topic }) => !lent.has(topic));
    })
    .filter(({ topic }) => !names.has(topic))
    .map(({ topic, at }) => {
      if (deleted.has(topic))
        return {
          path: at,
          found: `${JSON.stringify(topic)}, which has state: absent`,
          expected: "a topic that is not deleted",
          remedy: "remove the topic from this role, and remove the role if it has no other topics",
        };
      const similar = names.findClosest(topic);
      return {
        path: at,
        found: JSON.stringify(topic),
        expected:
          similar === undefined
            ? "a topic that is declared in topics.items"
            : `a topic that is declared in topics.items, such as ${similar}`,
        remedy: /.\*$/.test(topic)
          ? `remove it, and add prefixes: [${topic.replace(/\*+$/, "")}] to the role`
          : "correct the name, or declare the topic",
      };
    });
}

export const KAFKA_USER_RULES: readonly SettingsRule[] = [
  {
    id: "platform-passwords-without-previous",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "To rotate the platform's passwords, you must set a generation above 1, because generation 1 has no previous passwords.",
    check: ({ security: { platformPasswords } }) =>
      platformPasswords.generation > 1 || platformPasswords.rotation === "done"
        ? []
        : [
            {
              path: "security.platformPasswords",
              found: formatRotationState(platformPasswords),
              expected: "rotation done, or generation 2",
              remedy: "set security.platformPasswords.generation=2 to replace the passwords",
            },
          ],
  },
  {
    id: "user-name-invalid",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "A user name must be valid as part of a Secret's name or a file name, and must not be reserved by the platform. The same applies to a client id that has a quota.",
    check: (settings) => [
      ...listUsers(settings).flatMap((user) => [...userNameFindings(user), ...clientIdFindings(user)]),
      ...(settings.users.anonymous ? clientIdFindings({ name: ANONYMOUS_USER, user: settings.users.anonymous }) : []),
    ],
  },
  {
    id: "user-name-collision",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "Two users must not have names that result in the same Secret name.",
    check: (settings) =>
      findDuplicateGroups(listUsers(settings), ({ name }) => userSecretName(settings.names.client, name)).map(
        (group) => ({
          path: userSettingPath(group[1]?.name ?? ""),
          found: group.map(({ name }) => name).join(" and "),
          expected: "names that differ by more than case and _",
          remedy: "rename one of them",
        }),
      ),
  },
  {
    id: "users-without-login",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "A stack with users should use a security mode with authentication. Otherwise ACLs do not apply, and every client may do everything.",
    check: (settings) =>
      !usesSasl(settings) && listUsers(settings).length > 0
        ? [
            {
              path: "users.items",
              found: `${listUsers(settings).length} with security.mode plaintext`,
              expected: "security.mode scram or scram-tls",
              remedy: "set security.mode=scram",
            },
          ]
        : [],
  },
  {
    id: "logins-without-users",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "A stack with authentication should declare users, because otherwise only the platform itself can connect.",
    check: (settings) =>
      // Self-service teams create their own users.
      usesSasl(settings) &&
      listUsers(settings).length === 0 &&
      settings.users.anonymous === undefined &&
      !Object.values(settings.teams?.items ?? {}).some(({ requests }) => requests)
        ? [
            {
              path: "users.items",
              found: `none, with security.mode ${settings.security.mode}`,
              expected: "a user for each application",
              remedy: "declare them in users.items, each with its roles and topics",
            },
          ]
        : [],
  },
  {
    id: "user-topic-unknown",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary: "A role must only refer to topics that are declared and not absent.",
    check: unknownTopicFindings,
  },
  {
    id: "role-without-topics",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "A role must list at least one topic or prefix.",
    check: (settings) =>
      listUsersWithAnonymous(settings).flatMap(({ name, user }) =>
        user.grants.flatMap(({ role, topics, prefixes }, index) =>
          topics.length + prefixes.length > 0
            ? []
            : [
                {
                  path: userSettingPath(name, "roles", index),
                  found: `${role} without topics`,
                  expected: "topics or prefixes",
                  remedy: "list the topics that the role applies to, or remove the role",
                },
              ],
        ),
      ),
  },
  {
    id: "share-groups-release",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "For the role `queueConsumer`, both the Kafka release and the metadata version must be 4.2 or newer, because the role uses share groups.",
    check: (settings) => {
      const { version, metadataVersion } = settings.kafka;
      const needed = metadataVersionLevel(SHARE_GROUPS_METADATA_VERSION) ?? 0;
      const isOld = findKafkaVersionInfo(version)?.shareGroups === false;
      if (!isOld && (metadataVersionLevel(metadataVersion) ?? needed) >= needed) return [];
      const details = isOld
        ? {
            found: `queueConsumer, with Kafka ${version}`,
            expected: "Kafka 4.2 or newer",
            remedy: "change the role to consumer, or upgrade first",
          }
        : {
            // This is only a warning, because the metadata version is raised later in an upgrade.
            severity: "warning" as const,
            found: `queueConsumer, with kafka.metadataVersion ${metadataVersion}`,
            expected: `${SHARE_GROUPS_METADATA_VERSION} or newer`,
            remedy: `set kafka.metadataVersion=${SHARE_GROUPS_METADATA_VERSION} once every broker runs ${version}`,
          };
      return listUsersWithAnonymous(settings).flatMap(({ name, user }) =>
        user.grants.flatMap(({ role }, index) =>
          role === "queueConsumer" ? [{ path: userSettingPath(name, "roles", index, "role"), ...details }] : [],
        ),
      );
    },
  },
  {
    id: "role-key-needless",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "A role must not have settings that do not apply to it, because they suggest permissions that the role does not grant.",
    check: (settings) =>
      listUsersWithAnonymous(settings).flatMap(({ name, user }) =>
        user.grants.flatMap((grant, index) =>
          findInapplicableGrantKeys(grant).map(({ key, roles }) => ({
            path: userSettingPath(name, "roles", index, key),
            found: `${JSON.stringify(grant[key])} for a ${grant.role}`,
            expected: `no value, because it only applies to a ${roles.join(" or ")}`,
            remedy: `remove it, or add a ${roles[0] ?? ""} role with this setting`,
          })),
        ),
      ),
  },
  {
    id: "application-id-over-topics",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "A stream processor can write to and delete every topic that starts with `<applicationId>-`. Declared topics and other users' application ids must therefore not start with that prefix.",
    check: (settings) => {
      const applications = listUsersWithAnonymous(settings).flatMap(({ name, user }) =>
        user.grants.flatMap(({ applicationId }, index) =>
          applicationId === null ? [] : [{ name, index, applicationId }],
        ),
      );
      const topics = indexByDashPrefix(listNonAbsentTopics(settings), ({ name }) => name);
      const others = indexByDashPrefix(applications, ({ applicationId }) => streamsInternalPrefix(applicationId));
      return applications.flatMap(({ name, index, applicationId }) => {
        const prefix = streamsInternalPrefix(applicationId);
        const topic = topics.get(prefix)?.[0];
        const other = others.get(prefix)?.find((application) => application.name !== name);
        const found = topic
          ? `the topic ${topic.name}`
          : other && `the application ${other.applicationId} of ${other.name}`;
        return found === undefined
          ? []
          : [
              {
                path: userSettingPath(name, "roles", index, "applicationId"),
                found: `${JSON.stringify(applicationId)}, and ${found}`,
                expected: `no topic and no other user's application that begins with ${prefix}`,
                remedy: "give the application another application.id",
              },
            ];
      });
    },
  },
  ...SECRET_NAMESPACE_RULES,
  {
    id: "credential-without-previous",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "If you set `keepPrevious`, the generation must be above 1, because generation 1 has no previous password.",
    check: (settings) =>
      listNonAbsentUsers(settings)
        .filter(({ user: { credential } }) => credential.keepPrevious && credential.generation === 1)
        .map(({ name }) => ({
          path: userSettingPath(name, "credential", "keepPrevious"),
          found: "true with generation 1",
          expected: "false, or generation 2",
          remedy: `set ${userSettingPath(name, "credential", "generation")}=2 to replace the password`,
        })),
  },
];
