/** Which changes of configs let brokers delete records that they keep now, and whose topics those are. */
import type { ConfigChange } from "./configChange.ts";

/** What each topic states that this program made, or has taken over. */
const MARKS = ["cleanup.policy", "compression.type", "min.insync.replicas", "retention.ms"];

/** Whether a change is the sign that somebody else made the topic. */
export const isTakenOver = ({ key, from, to }: ConfigChange): boolean =>
  MARKS.includes(key) && from === null && to !== null;

const KEPT = /^(?:log\.)?retention\.(?:ms|minutes|hours|bytes)$/;
const POLICY = /^(?:log\.)?cleanup\.policy$/;

/** Whether brokers may delete records for it that they keep now. A default is not known here, so it may be the worse one. */
export function takesRecords({ key, from, to }: ConfigChange): boolean {
  if (POLICY.test(key)) {
    if (from === null) return true;
    const former = from.split(",");
    return (to ?? "delete").split(",").some((policy) => !former.includes(policy));
  }
  const amount = (text: string) => (Number(text) < 0 ? Number.POSITIVE_INFINITY : Number(text));
  // No limit at all keeps every record, whatever the default was.
  if (to !== null && Number(to) < 0) return false;
  return KEPT.test(key) && (from === null || to === null || amount(to) < amount(from));
}
