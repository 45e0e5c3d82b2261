/** Rules for the namespaces in which a user's Secret is created. */
import { usesSasl } from "../../../kafka/security/modes.ts";
import { ALWAYS_ERROR, ALWAYS_WARNING, listNonAbsentUsers, type SettingsRule, userSettingPath } from "../../rule.ts";
import type { Settings, UserSettings } from "../../settings.ts";
import { MAX_LISTED_NAMESPACES, namespacesWithoutTeam, userNamespacesRemedy } from "../secretNamespaces.ts";

/** Whether the user's namespaces get a password or a private key. */
export const receivesCredential = ({ password, certificate }: UserSettings): boolean =>
  password !== false || certificate === true;

export const SECRET_NAMESPACE_RULES: readonly SettingsRule[] = [
  {
    id: "user-namespace-unknown",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "A user's namespaces must be declared as client namespaces.",
    check: (settings) => {
      const known = new Set(Object.keys(settings.clients.namespaces));
      const suggested = namespacesWithoutTeam(settings);
      return listNonAbsentUsers(settings).flatMap(({ name, user }) =>
        user.namespaces
          .filter((namespace) => !known.has(namespace))
          .map((namespace) => ({
            path: userSettingPath(name, "namespaces"),
            found: JSON.stringify(namespace),
            expected:
              suggested.length === 0 || suggested.length > MAX_LISTED_NAMESPACES
                ? "a namespace that is declared in clients.namespaces"
                : suggested.join(" or "),
            remedy: `declare clients.namespaces.${namespace}, or correct the name`,
          })),
      );
    },
  },
  {
    id: "user-without-namespace",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary: "Each user should have at least one namespace in which its Secret is created.",
    check: (settings) =>
      usesSasl(settings)
        ? listNonAbsentUsers(settings)
            .filter(({ user }) => user.namespaces.length === 0 && (receivesCredential(user) || user.serviceAccounts))
            .map(({ name }) => ({
              path: userSettingPath(name, "namespaces"),
              found: "none, so nobody receives the user's Secret",
              expected: "a namespace that is declared in clients.namespaces",
              remedy: "for external clients, declare a namespace such as clients.namespaces.partners: { create: true }",
            }))
        : [],
  },
  {
    id: "login-in-every-namespace",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "A user's Secret should only be created in the namespaces of its applications, rather than in all client namespaces.",
    check: (settings, { running }) => {
      const all = Object.keys(settings.clients.namespaces);
      // A team's users always get their Secret in the team's namespaces, so there is nothing to set for them.
      const everywhere = listNonAbsentUsers(settings).filter(
        ({ user }) => user.team === undefined && user.namespaces.length === all.length && receivesCredential(user),
      );
      const [first] = everywhere;
      if (all.length < 2 || !first) return [];
      // The settings that an early release applied have no `users` section.
      const applied: Partial<Settings> | undefined = running();
      const deployed = applied?.users?.items[first.name]?.namespaces ?? [];
      const isGuarded = namespacesWithoutTeam(settings).filter((name) => deployed.includes(name)).length > 1;
      const override = isGuarded ? "; this deletes a deployed Secret, so also allow address-removed for a day" : "";
      return [
        {
          path: userSettingPath(first.name, "namespaces"),
          found: `all ${all.length} client namespaces${everywhere.length > 1 ? ` (${everywhere.length} users have all of them)` : ""}`,
          expected: "the namespaces of its applications",
          remedy: userNamespacesRemedy(settings, first.name) + override,
        },
      ];
    },
  },
];
