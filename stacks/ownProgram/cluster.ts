/** The cluster of a platform: the one that its settings name, or that of the Kubernetes provider that the program gave it. */
import { isDeepStrictEqual } from "node:util";
import * as pulumi from "@pulumi/pulumi";
import type { Settings } from "../../components/settings.ts";
import { lazyKubeconfig } from "../apiServer/lazyClient.ts";
import type { ProviderConfig } from "../lastUp/engineCalls.ts";
import { type ListLiveObjects, liveObjectsInCluster } from "../lastUp/manualChanges.ts";
import { type Find, findInCluster } from "../lastUp/othersObjects.ts";
import { type FindResources, resourcesInCluster } from "../lastUp/rules/gatewayApi.ts";
import { brokersInCluster, type FindBrokers } from "../lastUp/runningPlatform.ts";
import { type Look, lookInCluster } from "../lastUp/volumesLook.ts";

/** What the checks ask the cluster. */
export interface Lookups {
  readonly look: Look;
  readonly find: Find;
  readonly findBrokers: FindBrokers;
  readonly findResources: FindResources;
  readonly listLiveObjects: ListLiveObjects;
}
export type OwnLookups = { readonly [K in keyof Lookups]?: Lookups[K] | undefined };

/** @param own what answers in place of the cluster */
export function lookupsBy(provider: ProviderConfig | undefined, own: OwnLookups): Lookups {
  const there = <S>(settings: S): S => (provider ? { ...settings, kubernetes: clusterOf(provider) } : settings);
  return {
    look: own.look ?? (async (settings, secret) => lookInCluster(there(settings), secret)),
    find: own.find ?? (async (settings, objects) => findInCluster(there(settings), objects)),
    findBrokers: own.findBrokers ?? (async (settings) => brokersInCluster(there(settings))),
    findResources: own.findResources ?? (async (settings) => resourcesInCluster(there(settings))),
    listLiveObjects:
      own.listLiveObjects ??
      (async (settings) => (provider?.["renderYamlToDirectory"] ? [] : liveObjectsInCluster(there(settings)))),
  };
}

/** The keys by which a provider chooses its cluster. */
const CHOOSING = ["kubeconfig", "context", "cluster", "renderYamlToDirectory"];
const chosen = (config: ProviderConfig): unknown[] =>
  CHOOSING.map((key): unknown => pulumi.runtime.unwrapRpcSecret(config[key]) || null);

/**
 * How the checks reach the cluster of a provider.
 * @throws Error that says why they can't
 */
function clusterOf(config: ProviderConfig): Settings["kubernetes"] {
  const values = chosen(config);
  if (values.some(pulumi.isUnknown)) throw new Error("the provider's cluster is not known before the up");
  const [kubeconfig = null, context = null, cluster, folder] = values as (string | null)[];
  if (folder) throw new Error("the provider writes files and has no cluster");
  if (cluster) throw new Error("the provider sets `cluster`; the checks follow only `kubeconfig` and `context`");
  return { kubeconfig, context };
}

/** By the address of the API server. A cluster that a preview does not know yet counts as another one: the `up` compares again. */
export async function isSameCluster(one: ProviderConfig, other: ProviderConfig): Promise<boolean> {
  const both = [one, other].map(chosen);
  if (both.flat().some(pulumi.isUnknown)) return false;
  if (isDeepStrictEqual(both[0], both[1])) return true;
  const [first, second] = await Promise.all([one, other].map((config) => serverOf(config).catch(() => undefined)));
  return first !== undefined && first === second;
}

const serverOf = async (config: ProviderConfig): Promise<string | undefined> =>
  (await lazyKubeconfig(clusterOf(config))).getCurrentCluster()?.server;
