/** Which client namespaces a remedy may suggest for a user's Secret. A team can read every Secret in its namespaces. */
import { userPath } from "../rule.ts";
import type { Settings } from "../settings.ts";

type Namespaces = Pick<Settings, "clients" | "teams">;

/** The name of the team that owns a namespace, if any. */
export function teamOfNamespace({ teams }: Namespaces, namespace: string): string | undefined {
  return Object.values(teams?.items ?? {}).find(({ namespaces }) => namespaces.includes(namespace))?.name;
}

export function namespacesWithoutTeam(settings: Namespaces): string[] {
  return Object.keys(settings.clients.namespaces).filter((name) => teamOfNamespace(settings, name) === undefined);
}

/** Among several namespaces only the reader knows where the user's applications run, so the remedy lists them and chooses none. */
export function namespacesRemedy(settings: Namespaces, user: string): string {
  const path = userPath(user, "namespaces");
  const candidates = namespacesWithoutTeam(settings);
  if (candidates.length === 0) {
    return `add the namespace of its applications to clients.namespaces, and list only that namespace in ${path}`;
  }
  if (candidates.length === 1) return `set ${path}=[${candidates.join()}]`;
  return `list in ${path} only the namespaces where its applications run, out of ${candidates.join(", ")}`;
}
