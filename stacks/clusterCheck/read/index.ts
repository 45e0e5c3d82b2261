/** Reads the facts for all checks from the API server, in parallel. No request changes anything in the cluster. */
import type { Settings } from "../../../components/settings.ts";
import { loadKubernetesClient } from "../../apiServer/lazyClient.ts";
import type { ClusterFacts, SkippedCheck } from "../facts.ts";
import type { ClusterNeeds } from "../needs.ts";
import type { PodReference } from "../podReferences.ts";
import { referenceKey } from "../suppliedObjects.ts";
import { readAdmission } from "./admission.ts";
import { readClaimAdmission } from "./claims.ts";
import { readOtherNodePorts } from "./nodePorts.ts";
import { readNodes } from "./nodes.ts";
import { isClusterAdmin, readPermissions } from "./permissions.ts";
import { type ApiClient, isUnauthorized, mapInParallel, readApiError, withTimeLimit } from "./requests.ts";
import { readRewrittenSets } from "./rollingSets.ts";
import { readRouteFacts } from "./routes.ts";
import { readStorage } from "./storage.ts";
import { readRequestedTieredTopics } from "./tieredTopics.ts";

/** An account with limited rights needs hundreds of access reviews, which would take minutes on a slow API server. */
const TIME_LIMIT_MS = 30_000;

export async function readFactsOfCluster(
  settings: Settings,
  needs: ClusterNeeds,
  timeLimitMs = TIME_LIMIT_MS,
): Promise<ClusterFacts> {
  const unreachable = new AbortController();
  const client = withTimeLimit(await loadKubernetesClient(settings.kubernetes), timeLimitMs, unreachable.signal);
  // If this request fails, the cluster is unreachable, and the remaining requests would only keep the process alive.
  const pendingIsAdmin = isClusterAdmin(client).catch((error: unknown) => {
    unreachable.abort();
    throw error;
  });

  const skipped: SkippedCheck[] = [];
  const skip =
    (check: string) =>
    (error: unknown): undefined => {
      skipped.push({ check, reason: isUnauthorized(error) ? "no permission" : readApiError(error).message });
    };
  const { claimSets, claimTemplates, localPorts, placements, rights, routeHosts, workloads } = needs;
  const home = settings.namespace.name;
  const namespaceNames = needs.namespaces.map(({ name }) => name);
  const pendingNamespaces = Promise.all([readNamespaces(client, namespaceNames), pendingIsAdmin]).then(
    ([exists]) => exists,
  );
  const pendingClaims = pendingNamespaces.then((exists) =>
    claimTemplates.length > 0
      ? readClaimAdmission(client, home, claimTemplates, exists[home] === false, skip)
      : undefined,
  );
  const [
    servedKinds,
    namespaceExists,
    secretExists,
    suppliedObjectExists,
    storage,
    nodes,
    permissions,
    admission,
    claimAdmission,
    otherNodePorts,
    requestedTieredTopics,
    routes,
    rewrittenSets,
  ] = await Promise.all([
    readServedKinds(
      client,
      needs.customKinds.map(({ apiVersion }) => apiVersion),
    ),
    pendingNamespaces,
    readEach(
      needs.listenerSecrets.map(({ name }) => name),
      (name) => hasObject(client, home, { kind: "Secret", name }).catch(skip("Secrets of listeners")),
    ),
    mapInParallel(needs.suppliedObjects, async (object) => {
      const exists = await hasObject(client, home, object).catch(skip(`${object.kind}s of pods`));
      return [referenceKey(object), exists] as const;
    }).then((entries) => Object.fromEntries(entries)),
    claimSets.length > 0
      ? readStorage(client, home, claimSets, pendingClaims).catch(skip("StorageClasses"))
      : undefined,
    // The rules for storage use the nodes only for a warning, so the nodes are optional unless there are placements.
    placements.length + claimSets.length > 0
      ? readNodes(client, settings, placements).catch(placements.length > 0 ? skip("nodes and zones") : () => undefined)
      : undefined,
    pendingIsAdmin.then((isAdmin) =>
      rights.length > 0 && !isAdmin ? readPermissions(client, home, rights).catch(skip("permissions")) : undefined,
    ),
    workloads.length > 0
      ? pendingNamespaces.then((exists) =>
          readAdmission(client, home, needs, exists[home] === false, skip("admission of pods")),
        )
      : undefined,
    pendingClaims,
    localPorts.length > 0 ? readOtherNodePorts(client, home).catch(skip("node ports")) : undefined,
    readRequestedTieredTopics(client, settings, needs.tieredTeams).catch(skip("tiered topics of teams")),
    routeHosts.length > 0 ? readRouteFacts(client, home, routeHosts).catch(skip("hosts of Routes")) : undefined,
    readRewrittenSets(client, home, needs.rollingSets).catch(skip("admission of running StatefulSets")),
  ]);
  return {
    servedKinds,
    namespaceExists,
    secretExists,
    suppliedObjectExists,
    storage,
    nodes,
    permissions,
    admission,
    claimAdmission,
    otherNodePorts,
    requestedTieredTopics,
    routes,
    rewrittenSets,
    skipped,
  };
}

/** Returns the result of `read` for each distinct key, or undefined for a key whose request fails. */
async function readEach<T>(
  keys: readonly string[],
  read: (key: string) => Promise<T>,
): Promise<Record<string, T | undefined>> {
  const readEntry = async (key: string) => [key, await read(key).catch(() => undefined)] as const;
  return Object.fromEntries(await mapInParallel([...new Set(keys)], readEntry));
}

async function hasObject(client: ApiClient, namespace: string, { kind, name }: PodReference): Promise<boolean> {
  const object = { namespace, name };
  const request = kind === "Secret" ? client.readSecretRow(object) : client.core.readNamespacedConfigMap(object);
  return (await request.catch(client.ignoreStatus(404))) !== undefined;
}

const readNamespaces = (
  { core, ignoreStatus }: ApiClient,
  names: readonly string[],
): Promise<Record<string, boolean | undefined>> =>
  readEach(names, async (name) => (await core.readNamespace({ name }).catch(ignoreStatus(404))) !== undefined);

const readServedKinds = (
  { custom, ignoreStatus }: ApiClient,
  apiVersions: readonly string[],
): Promise<ClusterFacts["servedKinds"]> =>
  readEach(apiVersions, async (apiVersion) => {
    const [group = "", version = ""] = apiVersion.split("/");
    const list = await custom.getAPIResources({ group, version }).catch(ignoreStatus(404));
    return (list?.resources ?? []).map(({ kind }) => kind);
  });
