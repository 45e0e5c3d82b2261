/** Logins by tokens: clients change over while both ways are open, in either direction. */

import type { Settings } from "../../../components/settings.ts";
import { formatPath } from "../../../components/shared/settings/path.ts";
import type { Finding } from "../../../components/shared/settings/problem.ts";
import { askingTeams } from "../../../components/teams/part.ts";
import { REQUEST_LABEL } from "../../../components/teams/request/serving.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { CHANGE, type ChangeRule, ERROR, usersOf } from "./rule.ts";

const KINDS = [
  { of: "client", key: "serviceAccounts" },
  { of: "external", key: "subjects" },
] as const;

/** Users of teams that ask in their namespaces are in no settings: whoever may look there has to. */
function askingElsewhere(previous: AppliedSettings, next: Settings): Finding[] {
  const before = previous.security.tokens?.client;
  const teams = askingTeams(previous).map(({ name, namespaces }) => `${name} (${namespaces.join(", ")})`);
  if (!before || next.security.tokens?.client || teams.length === 0) return [];
  const look = `kubectl get configmaps -A -l ${REQUEST_LABEL}=${previous.namespace.name} -o yaml | grep account:`;
  return [
    {
      path: "security.tokens.client",
      found: `nothing, applied is ${before.issuer}, with teams that ask in their own namespaces: ${teams.join("; ")}`,
      expected: "none of their users to have an account, which a preview can't see: brokers would reject its pods",
      remedy: `look with \`${look}\`, and have the teams take account out first`,
      severity: "warning",
    },
  ];
}

export const TOKEN_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE,
    id: "tokens-in-use",
    severity: ERROR,
    summary: "Brokers accept an issuer's tokens until no user has had such clients for one `up`.",
    check: (previous, next) => [
      ...KINDS.flatMap(({ of, key }) => {
        const before = previous.security.tokens?.[of];
        if (!before || next.security.tokens?.[of]) return [];
        const holders = Object.entries(usersOf(previous)).filter(
          ([, user]) => user.state !== "absent" && (user[key] ?? []).length > 0,
        );
        if (holders.length === 0) return [];
        return [
          {
            path: `security.tokens.${of}`,
            found: `nothing, applied is ${before.issuer}, with ${key} of ${holders.map(([name]) => name).join(", ")}`,
            expected: "it to stay while applications may use it: each broker would reject them from its restart on",
            remedy: `keep it and take ${key} out now; take it out in the next up`,
          },
        ];
      }),
      ...askingElsewhere(previous, next),
    ],
  },
  {
    ...CHANGE,
    id: "password-before-token",
    severity: ERROR,
    summary: "A user's password is revoked after its clients could authenticate by tokens for one `up`.",
    check: (previous, next) =>
      Object.entries(next.users.items).flatMap(([name, { state, password }]) => {
        const before = usersOf(previous)[name];
        const had = before?.state === "present" && before.password !== false;
        if (state !== "present" || password !== false || !had || KINDS.some(({ key }) => before[key])) return [];
        const path = formatPath(["users", "items", name, "password"]);
        return [
          {
            path,
            found: "false, applied is a password, and no tokens",
            expected: "both to be valid for one up, in which applications change over",
            remedy: `leave ${path} out now, and set it in the next up`,
          },
        ];
      }),
  },
];
