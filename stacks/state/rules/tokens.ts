/**
 * Change rules for token authentication. To move clients from passwords to tokens or back, the brokers must accept both
 * for at least one deployment.
 */

import type { Settings } from "../../../components/settings.ts";
import { formatSettingPath } from "../../../components/shared/settings/path.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import { TEAM_REQUEST_LABEL } from "../../../components/teams/request/serving.ts";
import { selfServiceTeams } from "../../../components/teams/settingsView.ts";
import { certificatePrincipals } from "../../../kafka/access/certificatePrincipals.ts";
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
      message: `Brokers stop accepting tokens from ${before.issuer}. The preview cannot see whether these self-service teams still use tokens: ${teams.join("; ")}.`,
      path: "security.tokens.client",
      found: `no issuer (previously ${before.issuer})`,
      expected: "no team user with an account",
      remedy: `check with \`${command}\`, and ask the teams to remove account from their users first`,
      severity: "warning",
    },
  ];
}

export const TOKEN_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "tokens-in-use",
    severity: ALWAYS_ERROR,
    summary:
      "Before you remove a token issuer, you must remove its ServiceAccounts or subjects from all users and deploy that change. Otherwise brokers would reject tokens that are still in use.",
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
            message: `Brokers would reject tokens from ${before.issuer}, but these users still have ${key}: ${holders.map(([name]) => name).join(", ")}.`,
            path: `security.tokens.${of}`,
            found: `no issuer (previously ${before.issuer})`,
            expected: before.issuer,
            remedy: `keep the issuer and remove the users' ${key} now; remove the issuer in the next deployment`,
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
    summary:
      "Before you revoke a user's password, you must give the user a token or certificate and deploy that change, so that its clients have time to switch.",
    check: (previous, next) =>
      Object.entries(next.users.items).flatMap(([name, user]) => {
        const { state, password } = user;
        const before = appliedUsers(previous)[name];
        const hadPassword = before?.state === "present" && before.password !== false;
        if (state !== "present" || password !== false || !hadPassword) return [];
        if (TOKEN_KINDS.some(({ key }) => before[key]) || certificatePrincipals(name, before).length > 0) return [];
        const replacement = certificatePrincipals(name, user).length > 0 ? "certificates" : "tokens";
        const path = formatSettingPath(["users", "items", name, "password"]);
        return [
          {
            message: `The password of user ${name} would be revoked before its applications could switch to ${replacement}.`,
            path,
            found: `false (previously a password and no ${replacement})`,
            expected: `both the password and ${replacement} for one deployment`,
            remedy: `remove ${path} for now, and set it in the next deployment`,
          },
        ];
      }),
  },
];
