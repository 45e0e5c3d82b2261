/**
 * Chooses the client namespaces that a remedy may suggest for a user's Secret. Team namespaces are avoided, because a
 * team can read every Secret in them.
 */
import { summarizeList } from "../../kafka/values/messageText.ts";
import { userSettingPath } from "../rule.ts";
import type { Settings } from "../settings.ts";
import { memoize } from "../shared/memoize.ts";

type NamespaceSettings = Pick<Settings, "clients" | "teams">;

/** A message lists at most this many namespaces, because it may be repeated for thousands of users. */
export const MAX_LISTED_NAMESPACES = 10;

const teamsByNamespace = memoize(
  ({ items }: NonNullable<Settings["teams"]>) =>
    new Map(
      Object.values(items)
        .toReversed()
        .flatMap(({ name, namespaces }) => namespaces.map((namespace) => [namespace, name] as const)),
    ),
);

/** Returns the name of the team that owns a namespace, if any. */
export function findNamespaceTeam({ teams }: NamespaceSettings, namespace: string): string | undefined {
  return teams && teamsByNamespace(teams).get(namespace);
}

export const namespacesWithoutTeam = memoize((settings: NamespaceSettings): readonly string[] =>
  Object.keys(settings.clients.namespaces).filter((name) => findNamespaceTeam(settings, name) === undefined),
);

/**
 * Returns the remedy for a user's namespaces. If there are several candidates, it lists them all, because only the
 * reader knows where the applications run.
 */
export function userNamespacesRemedy(settings: NamespaceSettings, user: string): string {
  const path = userSettingPath(user, "namespaces");
  const candidates = namespacesWithoutTeam(settings);
  if (candidates.length === 0) {
    return `add the namespace of its applications to clients.namespaces, and list only that namespace in ${path}`;
  }
  if (candidates.length === 1) return `set ${path}=[${candidates.join()}]`;
  return `list in ${path} only the namespaces where its applications run, out of ${summarizeList(candidates, MAX_LISTED_NAMESPACES)}`;
}
