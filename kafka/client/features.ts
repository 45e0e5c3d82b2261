/** Finalises features of a KRaft cluster. */
import { FeatureUpgradeTypes, protocolErrorsCodesById } from "@platformatic/kafka";
import { CHANGE_TIMEOUT, type Cluster } from "./connection.ts";
import { explainCode, isRetriable, type RetryOptions, retryUntil, TransientError } from "./retry.ts";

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
    const passes = errors.some(({ errorCode }) =>
      protocolErrorsCodesById[errorCode] === "INVALID_UPDATE_VERSION" ? Date.now() < end : isRetriable(errorCode),
    );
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
