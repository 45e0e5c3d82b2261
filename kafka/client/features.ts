/** Finalises the feature levels of a KRaft cluster. */
import { FeatureUpgradeTypes, protocolErrorsCodesById } from "@platformatic/kafka";
import { ADMIN_OPERATION_TIMEOUT_MS, type KafkaClusterClient } from "./connection.ts";
import {
  describeErrorCode,
  isRetriableErrorCode,
  type RetryOptions,
  retryUntilDeadline,
  TransientError,
} from "./retry.ts";

/**
 * How long to retry while the controller rejects a level that some node does not support. This can be temporary,
 * because voters report their supported levels to a new leader late, and sidecars deal with controllers that are gone.
 */
const UNSUPPORTED_LEVEL_RETRY_MS = 60_000;

/**
 * Sets feature levels in one request, and retries while a rejection may be temporary.
 * @returns the remaining rejections, or an empty list if all levels were set
 */
export async function updateFeatureLevels(
  cluster: KafkaClusterClient,
  levels: Readonly<Record<string, number>>,
  retry: RetryOptions,
): Promise<readonly string[]> {
  const updates = Object.entries(levels).map(([feature, maxVersionLevel]) => ({
    feature,
    maxVersionLevel,
    upgradeType: FeatureUpgradeTypes.UPGRADE,
  }));
  const retryDeadline = Date.now() + UNSUPPORTED_LEVEL_RETRY_MS;
  let rejections: readonly string[] = [];
  const attempt = async () => {
    rejections = [];
    const response = await cluster.call("controller", "UpdateFeatures", ADMIN_OPERATION_TIMEOUT_MS, updates, false);
    const errors = [response, ...response.results].filter(({ errorCode }) => errorCode !== 0);
    rejections = [...new Set(errors.map(({ errorCode, errorMessage }) => describeErrorCode(errorCode, errorMessage)))];
    const isTemporary = errors.some(({ errorCode }) =>
      protocolErrorsCodesById[errorCode] === "INVALID_UPDATE_VERSION"
        ? Date.now() < retryDeadline
        : isRetriableErrorCode(errorCode),
    );
    if (isTemporary) throw new TransientError(rejections.join("; "));
  };
  try {
    await retryUntilDeadline("the controller to raise features", retry, attempt);
  } catch (error) {
    // If there was no response, it is unknown what the controller did.
    if (rejections.length === 0) throw error;
  }
  return rejections;
}
