/**
 * Provides the queries that the pre-deployment checks send to Kubernetes. They go to the cluster of the calling
 * program's Kubernetes provider if there is one, and otherwise to the cluster in the settings.
 */
import { isDeepStrictEqual } from "node:util";
import * as pulumi from "@pulumi/pulumi";
import type { Settings } from "../../components/settings.ts";
import { isUnitTest } from "../../components/shared/testing/pulumiMocks.ts";
import { loadKubeconfigLazily, loadKubernetesClient } from "../apiServer/lazyClient.ts";
import type { ClusterFactsLookup } from "../clusterCheck/facts.ts";
import { readFactsOfCluster } from "../clusterCheck/read/index.ts";
import { findPauseInCluster, type PauseLookup } from "../maintenance/paused.ts";
import type { OccupantLookup } from "../ownership/deployment.ts";
import { readOccupants } from "../ownership/occupants.ts";
import { type ClusterTraitsLookup, findTraitsOfCluster } from "../state/clusterTraits.ts";
import type { ProviderConfig } from "../state/engineCalls.ts";
import { findVolumesInCluster, type VolumeLookup } from "../state/existingVolumes.ts";
import { findOwnersInCluster, type OwnerLookup } from "../state/foreignObjects.ts";
import { type LiveObjectLookup, listLiveObjectsInCluster } from "../state/manualChanges.ts";
import {
  type CertificateSecretLookup,
  listCertificateSecretsInCluster,
} from "../state/usedIdentities/certificateSecrets.ts";

/** The queries that the checks send to the cluster. */
export interface KubernetesClusterLookups {
  /** Finds the volumes that an earlier stack left, and the Secret that stores that stack's generated values. */
  readonly findVolumes: VolumeLookup;
  /** Finds the owners of objects that already exist. */
  readonly findOwners: OwnerLookup;
  /** Finds what runs in the platform's place. */
  readonly findOccupants: OccupantLookup;
  readonly findTraits: ClusterTraitsLookup;
  readonly readFacts: ClusterFactsLookup;
  readonly listLiveObjects: LiveObjectLookup;
  readonly listCertificateSecrets: CertificateSecretLookup;
  readonly findPause: PauseLookup;
}
export type LookupOverrides = {
  readonly [K in keyof KubernetesClusterLookups]?: KubernetesClusterLookups[K] | undefined;
};

/** Lets a test run the checks without a cluster. */
export interface CheckOverrides {
  readonly lookups?: LookupOverrides;
  /**
   * Skips the checks that need a real cluster, such as those of its nodes, storage and certificate Secrets. They are
   * always skipped under Pulumi's mocks in a user's unit test. Defaults to false.
   */
  readonly skipClusterChecks?: boolean;
}

/** A unit test deploys to an empty cluster, and must not reach the cluster of the developer's kubeconfig. */
const EMPTY_CLUSTER: LookupOverrides = {
  findVolumes: () => Promise.resolve({ claims: [] }),
  findOwners: (_, objects) => Promise.resolve(objects.map(() => undefined)),
  findOccupants: () => Promise.resolve(undefined),
  findTraits: () => Promise.resolve({}),
  listLiveObjects: () => Promise.resolve([]),
  findPause: () => Promise.resolve(undefined),
};

/** Whether a provider writes manifests to a folder, and therefore has no cluster. */
export const writesFiles = (provider: ProviderConfig | undefined): boolean =>
  Boolean(provider?.["renderYamlToDirectory"]);

/**
 * Returns the lookups for the cluster of `provider`, or for the cluster in the settings if there is no provider.
 * @param given lookups to use instead of querying the cluster
 */
export function createClusterLookups(
  provider: ProviderConfig | undefined,
  given: LookupOverrides,
): KubernetesClusterLookups {
  const defined = Object.fromEntries(Object.entries(given).filter(([, lookup]) => lookup !== undefined));
  const overrides: LookupOverrides = isUnitTest() ? { ...EMPTY_CLUSTER, ...defined } : given;
  const withProviderCluster = <S>(settings: S): S =>
    provider ? { ...settings, kubernetes: clusterSettings(provider) } : settings;
  return {
    findVolumes:
      overrides.findVolumes ??
      (async (settings, secret) => findVolumesInCluster(withProviderCluster(settings), secret)),
    findOwners:
      overrides.findOwners ??
      (async (settings, objects) => findOwnersInCluster(withProviderCluster(settings), objects)),
    findOccupants:
      overrides.findOccupants ??
      (async (settings, footprint) =>
        writesFiles(provider)
          ? undefined
          : readOccupants(await loadKubernetesClient(withProviderCluster(settings).kubernetes), footprint)),
    findTraits:
      overrides.findTraits ??
      (async (settings) =>
        writesFiles(provider) ? { isRendered: true } : findTraitsOfCluster(withProviderCluster(settings))),
    readFacts:
      overrides.readFacts ?? (async (settings, needs) => readFactsOfCluster(withProviderCluster(settings), needs)),
    listLiveObjects:
      overrides.listLiveObjects ??
      (async (settings) => (writesFiles(provider) ? [] : listLiveObjectsInCluster(withProviderCluster(settings)))),
    listCertificateSecrets:
      overrides.listCertificateSecrets ??
      (async (settings) => listCertificateSecretsInCluster(withProviderCluster(settings))),
    findPause:
      overrides.findPause ??
      (async (settings) => (writesFiles(provider) ? undefined : findPauseInCluster(withProviderCluster(settings)))),
  };
}

/** The provider options that select a cluster. */
const CLUSTER_KEYS = ["kubeconfig", "context", "cluster", "renderYamlToDirectory"];
const clusterKeyValues = (config: ProviderConfig): unknown[] =>
  CLUSTER_KEYS.map((key): unknown => pulumi.runtime.unwrapRpcSecret(config[key]) || null);

/** Whether a preview does not know the provider's cluster yet, although the checks of the deployment will be able to read it. */
export const isClusterUnknown = (provider: ProviderConfig | undefined): boolean =>
  provider !== undefined && !provider["cluster"] && pulumi.containsUnknowns(clusterKeyValues(provider));

/**
 * Returns the kubeconfig and context with which the checks reach a provider's cluster.
 * @throws Error with the reason if the checks cannot reach it
 */
function clusterSettings(config: ProviderConfig): Settings["kubernetes"] {
  if (isClusterUnknown(config)) throw new Error("the provider's cluster is not known before the deployment");
  const values = clusterKeyValues(config);
  // The provider also accepts a kubeconfig as an object, which is how an EKS cluster outputs it.
  const texts = values.map((value) => (value === null || typeof value === "string" ? value : JSON.stringify(value)));
  const [kubeconfig = null, context = null, cluster, folder] = texts;
  if (folder) throw new Error("the provider writes files and has no cluster");
  if (cluster) throw new Error("the provider sets `cluster`; the checks follow only `kubeconfig` and `context`");
  return { kubeconfig, context };
}

/**
 * Whether two provider configurations point to the same API server. Returns false if a configuration is still unknown
 * in a preview. The comparison runs again during the deployment, when the values are known.
 */
export async function isSameCluster(config: ProviderConfig, otherConfig: ProviderConfig): Promise<boolean> {
  const keyValues = [config, otherConfig].map(clusterKeyValues);
  if (keyValues.flat().some(pulumi.isUnknown)) return false;
  if (isDeepStrictEqual(keyValues[0], keyValues[1])) return true;
  if (isUnitTest()) return false;
  const [first, second] = await Promise.all(
    [config, otherConfig].map((config) => serverAddress(config).catch(() => undefined)),
  );
  return first !== undefined && first === second;
}

const serverAddress = async (config: ProviderConfig): Promise<string | undefined> =>
  (await loadKubeconfigLazily(clusterSettings(config))).getCurrentCluster()?.server;
