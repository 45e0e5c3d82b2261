/** Raises the cluster's finalised feature levels to the declared levels. It never lowers them. */
import { fetchApiVersions, type KafkaClusterClient } from "../../../kafka/client/connection.ts";
import { updateFeatureLevels } from "../../../kafka/client/features.ts";
import type { AdminRequestOutcome } from "../../../kafka/client/outcome.ts";
import type { RetryOptions } from "../../../kafka/client/retry.ts";
import { finalisedFeatureLevels, METADATA_VERSION_FEATURE } from "../../../kafka/features.ts";
import type { FeatureLevelChange } from "./plan.ts";

/** The feature levels that the cluster has finalised, and the highest levels that the responding broker supports. */
interface FeatureLevels {
  readonly finalised: ReadonlyMap<string, number>;
  readonly supported: ReadonlyMap<string, number>;
}

/**
 * Returns the features to raise so that the cluster matches a cluster that was formatted at this metadata version.
 * Without KRaft there are none.
 */
export function planFeatureUpgrades(
  metadataVersion: string,
  { finalised, supported }: FeatureLevels,
): FeatureLevelChange[] {
  if (finalised.size === 0) return [];
  return Object.entries(finalisedFeatureLevels(metadataVersion)).flatMap(([feature, to]) => {
    const from = finalised.get(feature) ?? 0;
    // The metadata version is always attempted, because the brokers report the error themselves if they are too old for
    // it.
    const possible = feature === METADATA_VERSION_FEATURE || to <= (supported.get(feature) ?? 0);
    return possible && from < to ? [{ feature, from, to }] : [];
  });
}

/** Reads the cluster's feature levels and returns the features that must be raised. */
export async function findFeatureUpgrades(
  cluster: KafkaClusterClient,
  metadataVersion: string,
): Promise<FeatureLevelChange[]> {
  const answer = await fetchApiVersions(cluster);
  return planFeatureUpgrades(metadataVersion, {
    finalised: new Map(answer.finalizedFeatures?.map(({ name, maxVersionLevel }) => [name, maxVersionLevel])),
    supported: new Map(answer.supportedFeatures?.map(({ name, maxVersion }) => [name, maxVersion])),
  });
}

/** Raises the features. This runs last, so that a failure here does not hold up any topic or user. */
export async function applyFeatureUpgrades(
  cluster: KafkaClusterClient,
  changes: readonly FeatureLevelChange[],
  retry: RetryOptions,
): Promise<AdminRequestOutcome> {
  if (changes.length === 0) return { failures: [], raced: false };
  const levels = Object.fromEntries(changes.map(({ feature, to }) => [feature, to]));
  const errors = await updateFeatureLevels(cluster, levels, retry);
  return { failures: errors.map((message) => ({ topic: "features", message })), raced: false };
}
