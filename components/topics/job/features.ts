/** Finalised features of the cluster: raised to what is declared, never lowered. */
import { FeatureUpgradeTypes, protocolErrors, protocolErrorsCodesById } from "@platformatic/kafka";
import { askVersions, CHANGE_TIMEOUT, type Cluster } from "../../../kafka/client/connection.ts";
import { explainCode, type RetryOptions, retryUntil, TransientError } from "../../../kafka/client/retry.ts";
import { finalisedFeatures, METADATA_VERSION } from "../../../kafka/features.ts";
import type { Outcome } from "./apply.ts";
import type { FeatureChange } from "./plan.ts";

/** Levels of the cluster: what is finalised, and what the broker that was asked could do. */
interface Features {
  readonly finalised: ReadonlyMap<string, number>;
  readonly supported: ReadonlyMap<string, number>;
}

/** Features to raise so that the cluster is where one formatted at the metadata version would be; none without KRaft. */
export function planFeatures(metadataVersion: string, { finalised, supported }: Features): FeatureChange[] {
  if (finalised.size === 0) return [];
  return Object.entries(finalisedFeatures(metadataVersion)).flatMap(([feature, to]) => {
    const from = finalised.get(feature) ?? 0;
    // Of the metadata version the brokers say themselves that they are too old for it.
    const possible = feature === METADATA_VERSION || to <= (supported.get(feature) ?? 0);
    return possible && from < to ? [{ feature, from, to }] : [];
  });
}

/** What must be raised. */
export async function changesOfFeatures(cluster: Cluster, metadataVersion: string): Promise<FeatureChange[]> {
  const answer = await askVersions(cluster);
  return planFeatures(metadataVersion, {
    finalised: new Map(answer.finalizedFeatures?.map(({ name, maxVersionLevel }) => [name, maxVersionLevel])),
    supported: new Map(answer.supportedFeatures?.map(({ name, maxVersion }) => [name, maxVersion])),
  });
}

/**
 * Milliseconds for which the controller may refuse a level that some node does not read: voters tell a new leader late what they read, and
 * sidecars see to controllers that are gone.
 */
const TIMEOUT = 60_000;

/** Sets features in one request, and again for as long as a refusal may pass. @returns refusals that stay; none where all are set */
export async function updateFeatures(
  cluster: Cluster,
  levels: Readonly<Record<string, number>>,
  retry: RetryOptions,
): Promise<readonly string[]> {
  const updates = Object.entries(levels).map(([feature, maxVersionLevel]) => ({
    feature,
    maxVersionLevel,
    upgradeType: FeatureUpgradeTypes.UPGRADE,
  }));
  const end = Date.now() + TIMEOUT;
  let refusals: readonly string[] = [];
  const attempt = async () => {
    refusals = [];
    const answer = await cluster.call("controller", "UpdateFeatures", CHANGE_TIMEOUT, updates, false);
    const errors = [answer, ...answer.results].filter(({ errorCode }) => errorCode !== 0);
    refusals = [...new Set(errors.map(({ errorCode, errorMessage }) => explainCode(errorCode, errorMessage)))];
    const passes = errors.some(({ errorCode }) => {
      const id = protocolErrorsCodesById[errorCode];
      if (id === "INVALID_UPDATE_VERSION") return Date.now() < end;
      return id !== undefined && protocolErrors[id]?.canRetry === true;
    });
    if (passes) throw new TransientError(refusals.join("; "));
  };
  try {
    await retryUntil("the controller to raise features", retry, attempt);
  } catch (error) {
    // Without an answer nobody knows what it has done.
    if (refusals.length === 0) throw error;
  }
  return refusals;
}

/** Raises the features, after all else: what keeps them down keeps no topic and no user waiting. */
export async function raiseFeatures(
  cluster: Cluster,
  changes: readonly FeatureChange[],
  retry: RetryOptions,
): Promise<Outcome> {
  if (changes.length === 0) return { failures: [], raced: false };
  const levels = Object.fromEntries(changes.map(({ feature, to }) => [feature, to]));
  const refusals = await updateFeatures(cluster, levels, retry);
  return { failures: refusals.map((message) => ({ topic: "features", message })), raced: false };
}
