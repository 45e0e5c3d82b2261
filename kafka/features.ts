/**
 * Describes the features of a KRaft cluster (KIP-584). Their levels are finalised for the whole cluster and decide
 * which record formats and protocols its nodes may use. kafka/catalogue/generate.ts checks them against Kafka's jars.
 */
import { KAFKA_VERSION_LINES, requireKafkaVersionInfo } from "./versions.ts";

/** The feature that sets the format of cluster metadata. The levels of the other features depend on it. */
export const METADATA_VERSION_FEATURE = "metadata.version";

/** The production-ready levels of `metadata.version`, oldest first. */
export const METADATA_VERSION_LEVELS: Readonly<Record<string, number>> = Object.fromEntries(
  KAFKA_VERSION_LINES.flatMap((line) => Object.entries(requireKafkaVersionInfo(`${line}.0`).metadataLevels)),
);

/**
 * The other features, each with the metadata version from which Kafka enables it. `kraft.version` is not listed,
 * because it makes the set of voters dynamic, which is a separate step (KAFKA-21426).
 */
const DEPENDENT_FEATURES: readonly (readonly [feature: string, level: number, from: string])[] = [
  ["group.version", 1, "4.0-IV0"], // KIP-848
  ["transaction.version", 2, "4.0-IV2"], // KIP-890
  ["eligible.leader.replicas.version", 1, "4.1-IV0"], // KIP-966
  ["share.version", 1, "4.2-IV0"], // KIP-932
  ["streams.version", 1, "4.2-IV1"], // KIP-1071
  ["share.version", 2, "4.4-IV0"], // KIP-1191
];

/** Returns the numeric level of a metadata version such as `4.3-IV0`, or undefined if the version is unknown. */
export function metadataVersionLevel(metadataVersion: string): number | undefined {
  return Object.hasOwn(METADATA_VERSION_LEVELS, metadataVersion) ? METADATA_VERSION_LEVELS[metadataVersion] : undefined;
}

/**
 * Returns the feature levels of a cluster that was formatted with a metadata version.
 * @throws RangeError for an unknown metadata version
 */
export function finalisedFeatureLevels(metadataVersion: string): Record<string, number> {
  const level = metadataVersionLevel(metadataVersion);
  if (level === undefined) {
    const known = Object.keys(METADATA_VERSION_LEVELS).join(", ");
    throw new RangeError(`found metadata version ${JSON.stringify(metadataVersion)}, expected one of ${known}`);
  }
  const enabled = DEPENDENT_FEATURES.filter(([, , from]) => (metadataVersionLevel(from) ?? 0) <= level);
  return {
    [METADATA_VERSION_FEATURE]: level,
    ...Object.fromEntries(enabled.map(([feature, featureLevel]) => [feature, featureLevel])),
  };
}

/** Formats a feature level as a name such as `4.3-IV0` for the metadata version, and as a number for other features. */
export function formatFeatureLevel(feature: string, level: number): string {
  const name = Object.entries(METADATA_VERSION_LEVELS).find(([, featureLevel]) => featureLevel === level)?.[0];
  return feature === METADATA_VERSION_FEATURE && name !== undefined ? name : String(level);
}

/**
 * Returns the metadata version that a release formats new storage with by default.
 * @throws RangeError for an unknown version
 */
export const defaultMetadataVersion = (version: string): string => requireKafkaVersionInfo(version).metadataVersion;
