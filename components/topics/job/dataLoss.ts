/**
 * Detects config changes that let the brokers delete records they currently keep, and topics that somebody else
 * created.
 */
import type { ConfigChange } from "./configChange.ts";

/** The configs that are set on every topic that this program has created or adopted. */
const MANAGED_TOPIC_KEYS = ["cleanup.policy", "compression.type", "min.insync.replicas", "retention.ms"];

/**
 * Returns whether a change shows that somebody else created the topic, because it adds a config that every managed
 * topic has.
 */
export const suggestsPreexistingTopic = ({ key, from, to }: ConfigChange): boolean =>
  MANAGED_TOPIC_KEYS.includes(key) && from === null && to !== null;

const RETENTION_KEY_PATTERN = /^(?:log\.)?retention\.(?:ms|minutes|hours|bytes)$/;
const CLEANUP_POLICY_PATTERN = /^(?:log\.)?cleanup\.policy$/;

/**
 * Returns whether a change may let the brokers delete records they currently keep. Defaults are unknown here, so the
 * worst case is assumed.
 */
export function mayDeleteRecords({ key, from, to }: ConfigChange): boolean {
  if (CLEANUP_POLICY_PATTERN.test(key)) {
    if (from === null) return true;
    const previous = from.split(",");
    return (to ?? "delete").split(",").some((policy) => !previous.includes(policy));
  }
  const amount = (text: string) => (Number(text) < 0 ? Number.POSITIVE_INFINITY : Number(text));
  // An unlimited value keeps every record, whatever the default was.
  if (to !== null && Number(to) < 0) return false;
  return RETENTION_KEY_PATTERN.test(key) && (from === null || to === null || amount(to) < amount(from));
}
