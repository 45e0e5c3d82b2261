/** Finalised features of the cluster: raised to what is declared, never lowered. */
import { askVersions, type Cluster } from "../../../kafka/client/connection.ts";
import { updateFeatures } from "../../../kafka/client/features.ts";
import type { Outcome } from "../../../kafka/client/outcome.ts";
import type { RetryOptions } from "../../../kafka/client/retry.ts";
import { finalisedFeatures, METADATA_VERSION } from "../../../kafka/features.ts";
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
