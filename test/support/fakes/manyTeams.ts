/** Teams that each request the same number of topics and one user, and in-memory namespaces for them. */
import type { TeamObjectsClient, TeamRequestEvent } from "../../../components/teams/job/objects.ts";
import { catalogueConfigMapName } from "../../../components/teams/request/catalogue.ts";
import { TEAM_REQUEST_DATA_KEY } from "../../../components/teams/request/kubernetesObject.ts";
import { type RequestServerConfig, teamReplyConfigMapName } from "../../../components/teams/request/serving.ts";
import { teamSecretName } from "../../../kafka/access/secrets.ts";
import { team } from "../../unit/components/teams/support.ts";

export const teamNames = (count: number): string[] => Array.from({ length: count }, (_, index) => `team${index}`);

/** Returns the request server's config for a platform with one broker. */
export const singleBrokerPlatform = (
  names: readonly string[],
  namespace = "kafka",
  namespaceOf = (name: string) => name,
): RequestServerConfig => ({
  namespace,
  prefix: "kafka",
  contact: null,
  grace: 0,
  topics: [],
  users: [],
  shared: {},
  loans: [],
  teams: names.map((name) => team(name, { namespaces: [namespaceOf(name)] })),
  asking: names,
  defaults: {
    defaultPartitions: 1,
    replicationFactor: 1,
    minInSyncReplicas: 1,
    retention: 86_400_000,
    compression: "producer",
    config: {},
    retentionBytes: "unlimited",
  },
});

export function teamRequestText(name: string, topics: number, purpose = "first"): string {
  const lines = Array.from({ length: topics }, (_, index) => `  ${name}.t${index}: { purpose: ${purpose} }`);
  return ["topics:", ...lines, `users: { app: { reads: [${name}.t0] } }`, ""].join("\n");
}

type Data = Record<string, string>;

/** Creates in memory the objects that a deployment creates for these teams. Each namespace has its team's name. */
export function namespacesInMemory({ teams, prefix, namespace: own }: RequestServerConfig) {
  const key = (kind: string, name: string, namespace = own) => `${kind} ${namespace}/${name}`;
  const objects = new Map<string, Data>();
  /** The resource versions of the requests, by namespace and name. */
  const requests = new Map(teams.map(({ name }) => [name, new Map<string, number>()]));
  const events: TeamRequestEvent[] = [];
  /** Namespaces that can't be listed. */
  const unread = new Set<string>();
  const changes: string[] = [];
  let version = 0;
  for (const { name } of teams) {
    objects.set(key("configmaps", catalogueConfigMapName(prefix, name)), {});
    objects.set(key("configmaps", teamReplyConfigMapName(prefix), name), {});
    objects.set(key("secrets", teamSecretName(prefix), name), {});
  }
  const api: TeamObjectsClient = {
    list: (namespace) => {
      if (unread.has(namespace)) return Promise.reject(new Error("forbidden"));
      const found = [...(requests.get(namespace) ?? [])].map(([name, at]) => {
        const uid = `${namespace}/${name}`;
        return { name, namespace, uid, resourceVersion: String(at), creationTimestamp: "2026-01-01" };
      });
      return Promise.resolve(found);
    },
    request: (namespace, name) => Promise.resolve(objects.get(key("configmaps", name, namespace))),
    read: (kind, name, namespace) => Promise.resolve(objects.get(key(kind, name, namespace))),
    patch: (kind, name, data, namespace) => {
      const place = key(kind, name, namespace);
      changes.push(place);
      const merged = Object.entries({ ...objects.get(place), ...data }).filter(([, value]) => value !== null);
      objects.set(place, Object.fromEntries(merged) as Data);
      return Promise.resolve();
    },
    event: (event) => {
      events.push(event);
      return Promise.resolve();
    },
  };
  /** @param text the content of the request, or undefined to delete the request */
  const ask = (namespace: string, name: string, text: string | undefined): void => {
    if (text === undefined) {
      requests.get(namespace)?.delete(name);
      objects.delete(key("configmaps", name, namespace));
    } else {
      requests.get(namespace)?.set(name, ++version);
      objects.set(key("configmaps", name, namespace), { [TEAM_REQUEST_DATA_KEY]: text });
    }
  };
  const data = (kind: string, name: string, namespace?: string) => objects.get(key(kind, name, namespace)) ?? {};
  return { api, ask, data, events, unread, changes };
}
