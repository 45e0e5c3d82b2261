/** The rules for teams that request topics and users in their own namespaces. */

import { findSaslEndpoint } from "../../kafka/clientEndpoints.ts";
import { formatSettingPath } from "../../kafka/values/settingPath.ts";
import type { ComponentRule } from "../shared/componentContext.ts";
import { ALWAYS_ERROR } from "../shared/rule.ts";
import { selfServiceTeams, type TeamRequestsSettingsView, type TeamSettingsView } from "./settingsView.ts";

const requestsPath = ({ name }: TeamSettingsView): string => formatSettingPath(["teams", "items", name, "requests"]);

export const SELF_SERVICE_RULES: readonly ComponentRule<TeamRequestsSettingsView>[] = [
  {
    id: "team-requests-without-login",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary: "To let teams submit `requests`, the stack must have a security mode with authentication.",
    check: (stack) =>
      findSaslEndpoint(stack)?.used === true
        ? []
        : selfServiceTeams(stack).map((team) => ({
            path: requestsPath(team),
            found: "true, while applications connect without authentication",
            expected: "a security mode with authentication",
            remedy: "set security.mode=scram, or remove requests and give the team a file",
          })),
  },
  {
    id: "team-in-two-places",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "A team must declare its topics and users either with requests in its namespaces or in a team file, but not in both.",
    check: (stack) => {
      const teamsWithUsers = new Set(Object.values(stack.users.items).map(({ team }) => team));
      return selfServiceTeams(stack)
        .filter(({ name, topics }) => Object.keys(topics).length > 0 || teamsWithUsers.has(name))
        .map((team) => ({
          path: requestsPath(team),
          found: `true, while team ${team.name} also has a file`,
          expected: "either requests or a file",
          remedy: `move the file's contents into a ConfigMap of the team, or remove ${requestsPath(team)}`,
        }));
    },
  },
  {
    id: "service-account-of-team",
    severity: ALWAYS_ERROR,
    overridable: false,
    summary:
      "If a team uses `requests`, a user in the stack file must not list a ServiceAccount from that team's namespaces. The team must request such a user itself.",
    check: (stack) => {
      const teamByNamespace = new Map(
        selfServiceTeams(stack).flatMap((team) => team.namespaces.map((namespace) => [namespace, team] as const)),
      );
      return Object.entries(stack.users.items).flatMap(([name, { serviceAccounts = [] }]) =>
        serviceAccounts.flatMap((account) => {
          const team = teamByNamespace.get(account.split("/")[0] ?? "");
          return team === undefined
            ? []
            : [
                {
                  path: formatSettingPath(["users", "items", name, "serviceAccounts"]),
                  found: `${account}, in a namespace of team ${team.name}`,
                  expected: "a ServiceAccount in another namespace",
                  remedy: `have team ${team.name} request the user with this ServiceAccount`,
                },
              ];
        }),
      );
    },
  },
];
