/**
 * Finds the request servers of other platforms in the same namespace, which earlier releases allowed. A request's label
 * specifies only the platform's namespace, so two servers that read the same team namespace both apply its requests.
 */
import type { CoreV1Api, V1ConfigMap } from "@kubernetes/client-node";
import type { Settings } from "../../components/settings.ts";
import { formatLabelSelector, platformPodSelector } from "../../components/shared/labels.ts";
import { formatSettingPath } from "../../components/shared/settings/path.ts";
import type { SettingsProblem } from "../../components/shared/settings/problem.ts";
import {
  REQUEST_SERVER_APP,
  REQUEST_SERVER_CONFIG_FILE,
  type RequestServerConfig,
  requestServerName,
} from "../../components/teams/request/serving.ts";
import { selfServiceTeams } from "../../components/teams/settingsView.ts";
import { summarizeList } from "../../kafka/values/messageText.ts";

export interface RequestServer {
  readonly name: string;
  /** The namespaces from which the server reads requests. */
  readonly teamNamespaces: readonly string[];
}

/** Reads each server's configuration, which is in a ConfigMap with the server's name. */
export async function readRequestServers(core: CoreV1Api, namespace: string): Promise<RequestServer[]> {
  const labelSelector = formatLabelSelector(platformPodSelector({ app: REQUEST_SERVER_APP }));
  const { items } = await core.listNamespacedConfigMap({ namespace, labelSelector });
  return items.map(toRequestServer);
}

function toRequestServer({ metadata, data }: V1ConfigMap): RequestServer {
  const text = data?.[REQUEST_SERVER_CONFIG_FILE] ?? "{}";
  const { teams = [], asking = [] } = JSON.parse(text) as Partial<RequestServerConfig>;
  const served = teams.filter(({ name }) => asking.includes(name));
  return { name: metadata?.name ?? "", teamNamespaces: served.flatMap(({ namespaces }) => namespaces) };
}

export function findSharedTeamWarnings(settings: Settings, servers: readonly RequestServer[]): SettingsProblem[] {
  const others = servers.filter(({ name }) => name !== requestServerName(settings.names.brokers));
  return selfServiceTeams(settings).flatMap((team) =>
    others.flatMap(({ name, teamNamespaces }): SettingsProblem[] => {
      const shared = team.namespaces.filter((namespace) => teamNamespaces.includes(namespace));
      if (shared.length === 0) return [];
      const path = formatSettingPath(["teams", "items", team.name, "requests"]);
      return [
        {
          rule: "team-served-twice",
          severity: "warning",
          message: `Two platforms in namespace ${settings.namespace.name} apply the requests of team ${team.name}, so each request creates or deletes topics and users in both Kafka clusters.`,
          path,
          found: `true, and Deployment ${name} of another platform also reads the requests in namespace ${summarizeList(shared)}`,
          expected: "one platform in a namespace for each team's requests",
          remedy: `give the team different namespaces in the two stacks, or set ${path}=false in one of them`,
        },
      ];
    }),
  );
}
