/**
 * Chooses the client namespaces that a remedy may suggest for a user's Secret. Team namespaces are avoided, because a
 * team can read every Secret in them.
 */
import { userSettingPath } from "../rule.ts";
import type { Settings } from "../settings.ts";

type NamespaceSettings = Pick<Settings, "clients" | "teams">;

/** Returns the name of the team that owns a namespace, if any. */
export function findNamespaceTeam({ teams }: NamespaceSettings, namespace: string): string | undefined {
  return Object.values(teams?.items ?? {}).find(({ namespaces }) => namespaces.includes(namespace))?.name;
}

export function namespacesWithoutTeam(settings: NamespaceSettings): string[] {
  return Object.keys(settings.clients.namespaces).filter((name) => findNamespaceTeam(settings, name) === undefined);
}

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
  return `list in ${path} only the namespaces where its applications run, out of ${candidates.join(", ")}`;
}
