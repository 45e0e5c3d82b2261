/**
 * Credentials are never deleted. A revoked login gets a credential that no password matches instead, because a broker
 * of Kafka 3.9 to 4.3 may drop all credentials when it replays a deletion from a metadata log without a snapshot.
 * (`ScramDelta.apply` discards the whole mechanism if the deletion is the first change that it sees.) After its next
 * start, that broker would reject every client.
 */

/**
 * The SCRAM-SHA-512 iteration count. It is Kafka's minimum, because iterations make authentication more expensive (RFC
 * 5802, KIP-554).
 */
export const SCRAM_ITERATIONS = 4_096;
/** This count marks a locked credential, because the iteration count is all that Kafka reveals about a credential. */
export const DISABLED_SCRAM_ITERATIONS = SCRAM_ITERATIONS + 1;
