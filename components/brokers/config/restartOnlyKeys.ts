/** Selects the entries of `kafka.config` that are restart-only (see components/shared/settings/restartOnly.ts). */
import { BROKER_CONFIG_CATALOGUE } from "../../../kafka/catalogue/brokerKeys.ts";

/**
 * Matches the keys that tune a time, a size or a number of threads. Other keys are not restart-only unless they are listed
 * here, because they may enable a feature, load a class or select a protocol on which something else depends.
 */
const TUNING_KEYS = [
  /\.(?:ms|secs|seconds|bytes|size|num|samples|threads|tasks|slots|requests|retries|jitter|percentage)$/,
  /^(?:auto\.leader\.rebalance\.enable|controlled\.shutdown\.enable|metrics\.recording\.level)$/,
];

/** Matches the tuning keys that are not restart-only. */
const EXCLUDED_KEYS = [
  // These decide when records, offsets or transactions are deleted.
  /\.retention\.(?!check\.)|\.expiration\.ms$|^log\.roll\./,
  // Clients fail if their settings exceed these limits.
  /^(?:group|transaction)\.(?:\w+\.)?(?:max|min)\.|^offset\.metadata\./,
  // The largest record of a topic depends on these limits.
  /^(?:socket\.request\.max|queued\.max\.request)\.bytes$/,
  // These decide for how long a login is valid.
  /^(?:sasl|delegation)\.|\.reauth\./,
];

/** A key that Kafka can change at runtime in any release is not restart-only, because it may need no restart at all. */
export const isRestartOnlyBrokerKey = (key: string): boolean =>
  Object.hasOwn(BROKER_CONFIG_CATALOGUE, key) &&
  BROKER_CONFIG_CATALOGUE[key]?.includes("cluster-wide") === false &&
  TUNING_KEYS.some((pattern) => pattern.test(key)) &&
  !EXCLUDED_KEYS.some((pattern) => pattern.test(key));
