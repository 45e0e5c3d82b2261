/** The released shapes of the component `teamRequests`. */
import { teamRequests as row } from "../../../components/teams/index.ts";
import { requestServerName } from "../../../components/teams/request/serving.ts";
import { selfServiceTeams, type TeamRequestsSettingsView } from "../../../components/teams/settingsView.ts";
import { toLegacyComponent, toLegacyComponentWorkloads } from "./part.ts";
import type { LegacyComponentFactory } from "./types.ts";

const hasSelfServiceTeams = (stack: TeamRequestsSettingsView): boolean => selfServiceTeams(stack).length > 0;
const pods = (stack: TeamRequestsSettingsView) => (hasSelfServiceTeams(stack) ? row.pods() : []);
const part = toLegacyComponent(row, hasSelfServiceTeams);

export const teamRequests = {
  ...part,
  pods,
  workloads: (stack: TeamRequestsSettingsView) => {
    const name = requestServerName(stack.names.brokers);
    return toLegacyComponentWorkloads(pods(stack), {
      replicas: 1,
      containers: [{ path: "agent.resources", resources: stack.agent.resources }],
      names: { accounts: [name], configMaps: [name] },
    });
  },
  resources: (): Promise<LegacyComponentFactory<TeamRequestsSettingsView>> => import("../make/teams.ts"),
};
