/** Change rules for the names by which volumes, pods and applications find the cluster. */

import { listCertificateDeliveries } from "../../../components/clientCertificates/deliveries.ts";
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
  THEN_OVERRIDE,
} from "./rule.ts";

const VOLUMES_REASON = "PersistentVolumeClaims are named after it, so new pods would start with empty volumes";
const ADDRESS_REASON = "it is part of every node's address, and a StatefulSet cannot change it";
const MOVE_REMEDY =
  "undo the change; to use another name, create a new stack and mirror the data to it (docs/migrate.md)";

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
    message: `The change removes the stack's ConfigMaps or Secrets from namespace ${namespace}, where applications may still mount them.`,
    path,
    found: `without ${namespace} (previously with it)`,
    expected: `${namespace} as well`,
    remedy: `keep ${namespace}, or move its applications first, ${THEN_OVERRIDE}`,
  });
  const namespaces = Object.entries(previous.clients.namespaces)
    // Skip namespaces that the stack created, because the rule `client-namespace-removed` reports those.
    .filter(([name, client]) => client.create !== true && !stays(name))
    .map(([name]) => finding("clients.namespaces", name));
  const accounts = Object.entries(previous.clients.namespaces).flatMap(([name, { serviceAccount: account }]) =>
    account && stays(name) && next.clients.namespaces[name]?.serviceAccount !== account
      ? [
          {
            message: `The change deletes ServiceAccount ${account} in namespace ${name}, and Kubernetes cannot create pods whose account is gone.`,
            path: formatSettingPath(["clients", "namespaces", name, "serviceAccount"]),
            found: formatNewAndAppliedValue(next.clients.namespaces[name]?.serviceAccount, account),
            expected: account,
            remedy: `give the pods another ServiceAccount first, ${THEN_OVERRIDE}`,
          },
        ]
      : [],
  );
  const users = Object.entries(appliedUsers(previous)).flatMap(([name, user]) => {
    const nextUser = next.users.items[name];
    if (nextUser === undefined || [user.state, nextUser.state].includes("absent")) return [];
    const lost = user.namespaces.filter((namespace) => stays(namespace) && !nextUser.namespaces.includes(namespace));
    const path = formatSettingPath(["users", "items", name, "namespaces"]);
    const had = new Set(user.namespaces);
    const wasEverywhere = namespacesWithoutTeam(previous).every((namespace) => had.has(namespace));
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
  const hasPassword = next.users.items[user]?.password !== false;
  const delivery = hasPassword ? undefined : listCertificateDeliveries(next).find((entry) => entry.user === user);
  const secret = delivery?.secret ?? userSecretName(next.names.client, user);
  return {
    ...(isAllowed ? {} : { severity: "warning" }),
    message: `Secret ${secret} is deleted from ${namespace}, a namespace of team ${team}.`,
    path: formatSettingPath(["users", "items", user, "namespaces"]),
    found: `without ${namespace}, so Secret ${secret} is deleted from this namespace of team ${team}`,
    expected: "no application there that uses the Secret",
    remedy: `if an application there uses the Secret, first ask team ${team} to declare its own user for that application`,
  };
}

export const IDENTITY_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "identity-changed",
    severity: ALWAYS_ERROR,
    summary:
      "The namespace, the StatefulSets, the headless Services and the cluster domain must keep their names, because volumes and addresses depend on them.",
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
                why: "the cluster's metadata is stored under that path",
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
    summary:
      "A stack must not take over a namespace that existed before, because destroying the stack would delete the namespace.",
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
          message:
            "The namespace existed before the stack. If the stack takes it over, destroying the stack deletes the namespace with everything in it.",
          path,
          found: formatNewAndAppliedValue(true, false),
          expected: "false",
          remedy: keepAppliedValueRemedy(path, false),
        }));
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "address-removed",
    severity: ALWAYS_ERROR,
    summary:
      "The client Service, its aliases, and the clients' ConfigMap and Secret must not be renamed or removed, because applications refer to them by name.",
    check: (previous, next) => {
      const why = "applications are configured with this name";
      const remedy = "keep the name, and add the new name to names.aliases";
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
          message: `The change removes the Service ${alias}, which applications may still connect to.`,
          path: "names.aliases",
          found: formatNewAndAppliedValue(
            next.names.aliases.length === 0 ? null : next.names.aliases.join(", "),
            alias,
          ),
          expected: `${alias} among the aliases`,
          remedy: `keep the alias, or move its clients first, ${THEN_OVERRIDE}`,
        })),
      ];
    },
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "client-namespace-removed",
    severity: ALWAYS_ERROR,
    summary:
      "Before you remove a client namespace that the stack created, you must deploy it with `create: false`. Otherwise the namespace is deleted with everything in it.",
    check: (previous, next) =>
      Object.entries(previous.clients.namespaces)
        .filter(([name, client]) => client.create === true && name !== previous.namespace.name)
        .filter(([name]) => !Object.hasOwn(next.clients.namespaces, name))
        .map(([name]) => {
          const path = formatSettingPath(["clients", "namespaces", name]);
          return {
            message: `Namespace ${name} is no longer in the stack file, so it would be deleted with everything that applications keep in it.`,
            path,
            found: "no entry (previously a namespace that the stack created)",
            expected: "an entry",
            remedy: `set ${path}.create=false and deploy, which hands the namespace over; then remove the entry, and override address-removed for that deployment`,
          };
        }),
  },
];
