/** Provides the options of a producer whose transactions work with all brokers. */

const ADD_PARTITIONS_TO_TXN = 24;

/**
 * The `apiVersions` of a transactional producer. It always sends version 3 of AddPartitionsToTxn, because later versions
 * are only for use between brokers (KIP-890). The library would pick the newest version. Brokers with a
 * `transaction.version` below 2, as after upgrading only the binaries, reject that as unsupported, and other brokers
 * require permissions that no client has.
 */
export const TRANSACTION_API_VERSIONS = { [ADD_PARTITIONS_TO_TXN]: 3 };
