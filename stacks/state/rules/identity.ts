/** Change rules for the names by which volumes, pods and applications find the cluster. */

import type { Settings } from "../../../components/settings.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import { findNamespaceTeam, namespacesWithoutTeam } from "../../../components/users/secretNamespaces.ts";
import { userSecretName } from "../../../kafka/access/secrets.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import {
  ALWAYS_ERROR,
  appliedUsers,
  CHANGE_RULE_DEFAULTS,
  type ChangeRule,
  formatNewAndAppliedValue,
  hasDedicatedControllers,
  hasZooKeeperEnsemble,
  type ImmutableSetting,
  immutableSettingFindings,
  keepAppliedValueRemedy,
} from "./rule.ts";

const VOLUMES_REASON = "PersistentVolumeClaims are named after it, so new pods would start with empty volumes";
const ADDRESS_REASON = "it is part of every node's address, and Kubernetes lets no StatefulSet change it";
const MOVE_REMEDY = "undo it; a cluster under another name is a new stack, to which data is mirrored";

const immutableName = (key: string, why: string): ImmutableSetting => ({
  path: ["names", key],
  why,
  remedy: MOVE_REMEDY,
});

/**
 * Finds the ConfigMaps, Secrets and ServiceAccounts that applications use and that the change would remove from their
 * namespaces.
 */
function removedClientObjects(previous: AppliedSettings, next: Settings): RuleFinding[] {
  const stays = (namespace: string) => Object.hasOwn(next.clients.namespaces, namespace);
  const finding = (path: string, namespace: string) => ({
    path,
    found: `without ${namespace}, applied is with it`,
    expected: `${namespace} as well: applications there mount what the stack has put there`,
    remedy: "move them away first; then allow this rule until a date",
  });
  const namespaces = Object.entries(previous.clients.namespaces)
    // Skip namespaces that the stack created, because the rule `client-namespace-removed` reports those.
    .filter(([name, client]) => client.create !== true && !stays(name))
    .map(([name]) => finding("clients.namespaces", name));
  const accounts = Object.entries(previous.clients.namespaces).flatMap(([name, { serviceAccount: account }]) =>
    account && stays(name) && next.clients.namespaces[name]?.serviceAccount !== account
      ? [
          {
            path: formatSettingPath(["clients", "namespaces", name, "serviceAccount"]),
            found: formatNewAndAppliedValue(next.clients.namespaces[name]?.serviceAccount, account),
            expected: `${account}: Kubernetes makes no pod whose account is gone`,
            remedy: "give the pods there another account first; then allow this rule until a date",
          },
        ]
      : [],
  );
  const users = Object.entries(appliedUsers(previous)).flatMap(([name, user]) => {
    const nextUser = next.users.items[name];
    if (nextUser === undefined || [user.state, nextUser.state].includes("absent")) return [];
    const lost = user.namespaces.filter((namespace) => stays(namespace) && !nextUser.namespaces.includes(namespace));
    const path = formatSettingPath(["users", "items", name, "namespaces"]);
    const wasEverywhere = namespacesWithoutTeam(previous).every((namespace) => user.namespaces.includes(namespace));
    return lost.map((namespace) => {
      const team = findNamespaceTeam(next, namespace);
      const isLeak = team !== undefined && user.team === undefined && wasEverywhere;
      return isLeak ? teamSecretRemoval(next, name, namespace, team) : finding(path, namespace);
    });
  });
  return [...namespaces, ...accounts, ...users];
}

/**
 * Returns the finding for removing a user's Secret from a team's namespace. The removal does not block the deployment,
 * because the rule `team-gets-login` asks for exactly this change. That rule applies because a user's Secret is by
 * default created in every client namespace, including the namespaces of teams.
 */
function teamSecretRemoval(next: Settings, user: string, namespace: string, team: string): RuleFinding {
  // Make sure that the finding is always printed as a warning. If `allowUnsafe` lists the rule, the rule's warnings are
  // hidden and its errors become warnings, so in that case the finding must stay an error.
  const isAllowed = next.allowUnsafe.some(({ rule }) => rule === "address-removed");
  return {
    ...(isAllowed ? {} : { severity: "warning" }),
    path: formatSettingPath(["users", "items", user, "namespaces"]),
    found: `without ${namespace}, so Secret ${userSecretName(next.names.client, user)} is deleted from this namespace of team ${team}`,
    expected: "that no application there uses the Secret",
    remedy: `if an application does, ask team ${team} to declare its own user for that application first`,
  };
}

export const IDENTITY_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "identity-changed",
    severity: ALWAYS_ERROR,
    summary:
      "Namespace, StatefulSets, headless Services and the cluster's domain keep their names: volumes and addresses depend on them.",
    check: (previous, next) =>
      immutableSettingFindings(previous, next, [
        {
          path: ["namespace", "name"],
          why: "PersistentVolumeClaims can't move to another namespace",
          remedy: MOVE_REMEDY,
        },
        { path: ["namespace", "clusterDomain"], why: "it is part of every node's address", remedy: MOVE_REMEDY },
        immutableName("brokers", VOLUMES_REASON),
        immutableName("headless", ADDRESS_REASON),
        ...(hasDedicatedControllers(previous)
          ? [immutableName("controllers", VOLUMES_REASON), immutableName("controllersHeadless", ADDRESS_REASON)]
          : []),
        ...(hasZooKeeperEnsemble(previous) ? [immutableName("zookeeper", VOLUMES_REASON)] : []),
        ...(hasZooKeeperEnsemble(previous) && hasZooKeeperEnsemble(next)
          ? [
              {
                path: ["zookeeper", "chroot"],
                why: "the cluster's metadata is there",
                remedy: keepAppliedValueRemedy("zookeeper.chroot", previous.zookeeper.chroot),
              },
            ]
          : []),
      ]),
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "namespace-taken-over",
    severity: ALWAYS_ERROR,
    summary: "A namespace that existed before stays unmanaged: a stack deletes what it created, and others may use it.",
    check: (previous, next) => {
      const clients = Object.entries(next.clients.namespaces).map(([name, client]) => ({
        path: formatSettingPath(["clients", "namespaces", name, "create"]),
        adopted: Object.hasOwn(previous.clients.namespaces, name) && !previous.clients.namespaces[name]?.create,
        made: client.create === true && name !== previous.namespace.name,
      }));
      const platformNamespace = {
        path: "namespace.create",
        adopted: !previous.namespace.create,
        made: next.namespace.create,
      };
      return [platformNamespace, ...clients]
        .filter(({ adopted, made }) => adopted && made)
        .map(({ path }) => ({
          path,
          found: "true, applied is false",
          expected: "false: the namespace was there before the stack, and would now go with it",
          remedy: keepAppliedValueRemedy(path, false),
        }));
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "address-removed",
    severity: ALWAYS_ERROR,
    summary: "What applications reference stays: the client Service, its aliases, the clients' ConfigMap and Secret.",
    check: (previous, next) => {
      const why = "applications are configured with this name";
      const remedy = "keep the name; a further one is added by names.aliases";
      const removedAliases = previous.names.aliases.filter((alias) => !next.names.aliases.includes(alias));
      return [
        ...immutableSettingFindings(previous, next, [
          { path: ["names", "bootstrap"], why, remedy },
          { path: ["names", "client"], why, remedy: "keep the name" },
        ]),
        ...(hasZooKeeperEnsemble(previous) && hasZooKeeperEnsemble(next)
          ? immutableSettingFindings(previous, next, [
              { path: ["names", "zookeeperClient"], why, remedy: "keep the name" },
            ])
          : []),
        ...removedClientObjects(previous, next),
        ...removedAliases.map((alias) => ({
          path: "names.aliases",
          found: formatNewAndAppliedValue(
            next.names.aliases.length === 0 ? null : next.names.aliases.join(", "),
            alias,
          ),
          expected: `${alias} among them: ${why}`,
          remedy: "move its clients away first; then allow this rule until a date",
        })),
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "client-namespace-removed",
    severity: ALWAYS_ERROR,
    summary: "A client namespace that the stack created isn't removed: everything in it would be deleted.",
    check: (previous, next) =>
      Object.entries(previous.clients.namespaces)
        .filter(([name, client]) => client.create === true && name !== previous.namespace.name)
        .filter(([name]) => !Object.hasOwn(next.clients.namespaces, name))
        .map(([name]) => {
          const path = formatSettingPath(["clients", "namespaces", name]);
          return {
            path,
            found: "nothing, applied is a namespace that the stack has made",
            expected: "an entry: the namespace would go, with all that applications keep in it",
            remedy: `set ${path}.create=false first, which hands the namespace over; leave it out in the next up, with address-removed allowed for a day`,
          };
        }),
  },
];
