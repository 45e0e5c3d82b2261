/** Names that data, pods and applications are found by. */

import type { Settings } from "../../../components/settings.ts";
import { formatPath } from "../../../components/shared/settings/path.ts";
import type { Finding } from "../../../components/shared/settings/problem.ts";
import { namespacesWithoutTeam, teamOfNamespace } from "../../../components/users/secretNamespaces.ts";
import { secretName } from "../../../kafka/access/secrets.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import {
  CHANGE,
  type ChangeRule,
  changed,
  ERROR,
  type Fixed,
  insteadOf,
  isDedicated,
  isZookeeper,
  keep,
  usersOf,
} from "./rule.ts";

const VOLUMES = "PersistentVolumeClaims are named after it, so new pods would start with empty volumes";
const ADDRESS = "it is part of every node's address, and Kubernetes lets no StatefulSet change it";
const MOVE = "undo it; a cluster under another name is a new stack, to which data is mirrored";

const names = (key: string, why: string): Fixed => ({ path: ["names", key], why, remedy: MOVE });

/** ConfigMaps and Secrets that applications mount and accounts that they run under, in namespaces that they would go from. */
function loginsTakenAway(previous: AppliedSettings, next: Settings): Finding[] {
  const stays = (namespace: string) => Object.hasOwn(next.clients.namespaces, namespace);
  const finding = (path: string, namespace: string) => ({
    path,
    found: `without ${namespace}, applied is with it`,
    expected: `${namespace} as well: applications there mount what the stack has put there`,
    remedy: "move them away first; then allow this rule until a date",
  });
  const namespaces = Object.entries(previous.clients.namespaces)
    // One that the stack has made is another rule's.
    .filter(([name, client]) => client.create !== true && !stays(name))
    .map(([name]) => finding("clients.namespaces", name));
  const accounts = Object.entries(previous.clients.namespaces).flatMap(([name, { serviceAccount: account }]) =>
    account && stays(name) && next.clients.namespaces[name]?.serviceAccount !== account
      ? [
          {
            path: formatPath(["clients", "namespaces", name, "serviceAccount"]),
            found: insteadOf(next.clients.namespaces[name]?.serviceAccount, account),
            expected: `${account}: Kubernetes makes no pod whose account is gone`,
            remedy: "give the pods there another account first; then allow this rule until a date",
          },
        ]
      : [],
  );
  const users = Object.entries(usersOf(previous)).flatMap(([name, user]) => {
    const now = next.users.items[name];
    if (now === undefined || [user.state, now.state].includes("absent")) return [];
    const lost = user.namespaces.filter((namespace) => stays(namespace) && !now.namespaces.includes(namespace));
    const path = formatPath(["users", "items", name, "namespaces"]);
    const wasEverywhere = namespacesWithoutTeam(previous).every((namespace) => user.namespaces.includes(namespace));
    return lost.map((namespace) => {
      const team = teamOfNamespace(next, namespace);
      const isLeak = team !== undefined && user.team === undefined && wasEverywhere;
      return isLeak ? takenFromTeam(next, name, namespace, team) : finding(path, namespace);
    });
  });
  return [...namespaces, ...accounts, ...users];
}

/**
 * By default a user's Secret is created in every client namespace, including those of teams. The rule `team-gets-login` asks to correct
 * that, so the correction is announced in the plan and not refused.
 */
function takenFromTeam(next: Settings, user: string, namespace: string, team: string): Finding {
  // An override hides the warnings of its rule, but prints its errors as warnings. The deletion must be printed in both cases.
  const isAllowed = next.allowUnsafe.some(({ rule }) => rule === "address-removed");
  return {
    ...(isAllowed ? {} : { severity: "warning" }),
    path: formatPath(["users", "items", user, "namespaces"]),
    found: `without ${namespace}, so Secret ${secretName(next.names.client, user)} is deleted from this namespace of team ${team}`,
    expected: "that no application there uses the Secret",
    remedy: `if an application does, ask team ${team} to declare its own user for that application first`,
  };
}

export const IDENTITY_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE,
    id: "identity-changed",
    severity: ERROR,
    summary:
      "Namespace, StatefulSets, headless Services and the cluster's domain keep their names: volumes and addresses depend on them.",
    check: (previous, next) =>
      changed(previous, next, [
        { path: ["namespace", "name"], why: "PersistentVolumeClaims can't move to another namespace", remedy: MOVE },
        { path: ["namespace", "clusterDomain"], why: "it is part of every node's address", remedy: MOVE },
        names("brokers", VOLUMES),
        names("headless", ADDRESS),
        ...(isDedicated(previous) ? [names("controllers", VOLUMES), names("controllersHeadless", ADDRESS)] : []),
        ...(isZookeeper(previous) ? [names("zookeeper", VOLUMES)] : []),
        ...(isZookeeper(previous) && isZookeeper(next)
          ? [
              {
                path: ["zookeeper", "chroot"],
                why: "the cluster's metadata is there",
                remedy: keep("zookeeper.chroot", previous.zookeeper.chroot),
              },
            ]
          : []),
      ]),
  },
  {
    ...CHANGE,
    id: "namespace-taken-over",
    severity: ERROR,
    summary: "A namespace that existed before stays unmanaged: a stack deletes what it created, and others may use it.",
    check: (previous, next) => {
      const clients = Object.entries(next.clients.namespaces).map(([name, client]) => ({
        path: formatPath(["clients", "namespaces", name, "create"]),
        adopted: Object.hasOwn(previous.clients.namespaces, name) && !previous.clients.namespaces[name]?.create,
        made: client.create === true && name !== previous.namespace.name,
      }));
      const own = { path: "namespace.create", adopted: !previous.namespace.create, made: next.namespace.create };
      return [own, ...clients]
        .filter(({ adopted, made }) => adopted && made)
        .map(({ path }) => ({
          path,
          found: "true, applied is false",
          expected: "false: the namespace was there before the stack, and would now go with it",
          remedy: keep(path, false),
        }));
    },
  },
  {
    ...CHANGE,
    id: "address-removed",
    severity: ERROR,
    summary: "What applications reference stays: the client Service, its aliases, the clients' ConfigMap and Secret.",
    check: (previous, next) => {
      const why = "applications are configured with this name";
      const remedy = "keep the name; a further one is added by names.aliases";
      const gone = previous.names.aliases.filter((alias) => !next.names.aliases.includes(alias));
      return [
        ...changed(previous, next, [
          { path: ["names", "bootstrap"], why, remedy },
          { path: ["names", "client"], why, remedy: "keep the name" },
        ]),
        ...(isZookeeper(previous) && isZookeeper(next)
          ? changed(previous, next, [{ path: ["names", "zookeeperClient"], why, remedy: "keep the name" }])
          : []),
        ...loginsTakenAway(previous, next),
        ...gone.map((alias) => ({
          path: "names.aliases",
          found: insteadOf(next.names.aliases.length === 0 ? null : next.names.aliases.join(", "), alias),
          expected: `${alias} among them: ${why}`,
          remedy: "move its clients away first; then allow this rule until a date",
        })),
      ];
    },
  },
  {
    ...CHANGE,
    id: "client-namespace-removed",
    severity: ERROR,
    summary: "A client namespace that the stack created isn't removed: everything in it would be deleted.",
    check: (previous, next) =>
      Object.entries(previous.clients.namespaces)
        .filter(([name, client]) => client.create === true && name !== previous.namespace.name)
        .filter(([name]) => !Object.hasOwn(next.clients.namespaces, name))
        .map(([name]) => {
          const path = formatPath(["clients", "namespaces", name]);
          return {
            path,
            found: "nothing, applied is a namespace that the stack has made",
            expected: "an entry: the namespace would go, with all that applications keep in it",
            remedy: `set ${path}.create=false first, which hands the namespace over; leave it out in the next up, with address-removed allowed for a day`,
          };
        }),
  },
];
