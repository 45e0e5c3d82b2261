/**
 * Generates record values that resemble application events. A repeated letter would compress to almost nothing, and
 * random bytes would not compress at all.
 */
import { randomBytes, randomInt } from "node:crypto";

const EVENT_TYPES = ["page.viewed", "order.placed", "payment.settled", "login.failed", "report.exported"];
/** The pool is large enough that a batch contains few duplicates. */
const POOL_SIZE = 997;

const randomEvent = (): string =>
  JSON.stringify({
    id: randomBytes(12).toString("hex"),
    type: EVENT_TYPES[randomInt(EVENT_TYPES.length)],
    user: randomInt(1_000_000),
    occurredAt: new Date(1_750_000_000_000 + randomInt(2 ** 40)).toISOString(),
    amount: randomInt(100_000) / 100,
    source: { service: "checkout", region: "eu-central-1", instance: randomInt(64) },
  });

/** @param size the size of each value, in bytes */
export function generateRecordValues(size: number): Buffer[] {
  return Array.from({ length: POOL_SIZE }, () => {
    let text = randomEvent();
    while (text.length < size) text += randomEvent();
    return Buffer.from(text.slice(0, size));
  });
}
