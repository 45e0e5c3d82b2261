/**
 * Change rules for token authentication. To move clients from passwords to tokens or back, the brokers must accept both
 * for at least one deployment.
 */

import type { Settings } from "../../../components/settings.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import { TEAM_REQUEST_LABEL } from "../../../components/teams/request/serving.ts";
import { selfServiceTeams } from "../../../components/teams/settingsView.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { ALWAYS_ERROR, appliedUsers, CHANGE_RULE_DEFAULTS, type ChangeRule } from "./rule.ts";

const TOKEN_KINDS = [
  { of: "client", key: "serviceAccounts" },
  { of: "external", key: "subjects" },
] as const;

/**
 * Warns if token authentication is turned off while self-service teams exist. Such teams declare their users in their
 * own namespaces, so this check cannot see whether those users rely on tokens. The warning asks the operator to look.
 */
function selfServiceWarnings(previous: AppliedSettings, next: Settings): RuleFinding[] {
  const before = previous.security.tokens?.client;
  const teams = selfServiceTeams(previous).map(({ name, namespaces }) => `${name} (${namespaces.join(", ")})`);
  if (!before || next.security.tokens?.client || teams.length === 0) return [];
  const command = `kubectl get configmaps -A -l ${TEAM_REQUEST_LABEL}=${previous.namespace.name} -o yaml | grep account:`;
  return [
    {
      path: "security.tokens.client",
      found: `nothing, applied is ${before.issuer}, with teams that ask in their own namespaces: ${teams.join("; ")}`,
      expected: "none of their users to have an account, which a preview can't see: brokers would reject its pods",
      remedy: `look with \`${command}\`, and have the teams take account out first`,
      severity: "warning",
    },
  ];
}

export const TOKEN_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "tokens-in-use",
    severity: ALWAYS_ERROR,
    summary: "Brokers accept an issuer's tokens until no user has had such clients for one `up`.",
    check: (previous, next) => [
      ...TOKEN_KINDS.flatMap(({ of, key }) => {
        const before = previous.security.tokens?.[of];
        if (!before || next.security.tokens?.[of]) return [];
        const holders = Object.entries(appliedUsers(previous)).filter(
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
      ...selfServiceWarnings(previous, next),
    ],
  },
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "password-before-token",
    severity: ALWAYS_ERROR,
    summary: "A user's password is revoked after its clients could authenticate by tokens for one `up`.",
    check: (previous, next) =>
      Object.entries(next.users.items).flatMap(([name, { state, password }]) => {
        const before = appliedUsers(previous)[name];
        const hadPassword = before?.state === "present" && before.password !== false;
        if (state !== "present" || password !== false || !hadPassword || TOKEN_KINDS.some(({ key }) => before[key]))
          return [];
        const path = formatSettingPath(["users", "items", name, "password"]);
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
