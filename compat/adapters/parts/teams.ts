/** The released shapes of the component `teamRequests`. */
import { teamRequests as row } from "../../../components/teams/index.ts";
import { requestServerName } from "../../../components/teams/request/serving.ts";
import { selfServiceTeams, type TeamRequestsSettingsView } from "../../../components/teams/settingsView.ts";
import { toPart, toWorkloads } from "./part.ts";
import type { PartResources } from "./types.ts";

const hasSelfServiceTeams = (stack: TeamRequestsSettingsView): boolean => selfServiceTeams(stack).length > 0;
const pods = (stack: TeamRequestsSettingsView) => (hasSelfServiceTeams(stack) ? row.pods() : []);
const part = toPart(row, hasSelfServiceTeams);

export const teamRequests = {
  ...part,
  pods,
  workloads: (stack: TeamRequestsSettingsView) => {
    const name = requestServerName(stack.names.brokers);
    return toWorkloads(pods(stack), {
      replicas: 1,
      containers: [{ path: "agent.resources", resources: stack.agent.resources }],
      names: { accounts: [name], configMaps: [name] },
    });
  },
  resources: (): Promise<PartResources<TeamRequestsSettingsView>> => import("../make/teams.ts"),
};
