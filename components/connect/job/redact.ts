/**
 * Decides which messages of workers and plugins may be printed. Connect resolves references before a plugin sees its
 * config, and a plugin may quote any part of any value in any message. Secrets cannot be removed from such a text, so
 * it is withheld unless it equals a message that Kafka builds without a value.
 */

/** Matches whatever Kafka's ConfigTransformer takes for a reference. */
const REFERENCE = /\$\{[^}]*:[^}]*\}/;

/** Whether any setting refers to a secret. */
export const hasSecretReferences = (config: Readonly<Record<string, string>>): boolean =>
  Object.values(config).some((value) => REFERENCE.test(value));

export const WITHHELD_MESSAGE = "the message may contain a secret";

/** Whether the reason for rejecting a setting is the one that Kafka's ConfigDef gives for a missing key. */
export const isMissingKeyMessage = (reason: string, key: string): boolean =>
  reason === `Missing required configuration "${key}" which has no default value.`;

/** Whether a response's message is one of the fixed texts of Connect's HerderRequestHandler and DistributedHerder. */
export const isFixedWorkerMessage = (message: string, connector: string): boolean =>
  [
    "",
    "Request timed out",
    "Request interrupted",
    "Cannot complete request because of a conflicting operation (e.g. worker rebalance)",
    "Cannot complete request momentarily due to no known leader URL, likely because a rebalance was underway.",
    "Cannot complete request momentarily due to stale configuration (typically caused by a concurrent config change)",
    `Connector ${connector} already exists`,
    `Connectors must be in the STOPPED state before their offsets can be modified. This can be done for the specified connector by issuing a 'PUT' request to the '/connectors/${connector}/stop' endpoint`,
  ].includes(message);
