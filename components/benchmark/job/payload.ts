/** Values of records: events as applications write them. One repeated letter would compress to nothing, and random bytes not at all. */
import { randomBytes, randomInt } from "node:crypto";

const KINDS = ["page.viewed", "order.placed", "payment.settled", "login.failed", "report.exported"];
/** Enough that a batch holds few twice. */
const VALUES = 997;

const event = (): string =>
  JSON.stringify({
    id: randomBytes(12).toString("hex"),
    type: KINDS[randomInt(KINDS.length)],
    user: randomInt(1_000_000),
    occurredAt: new Date(1_750_000_000_000 + randomInt(2 ** 40)).toISOString(),
    amount: randomInt(100_000) / 100,
    source: { service: "checkout", region: "eu-central-1", instance: randomInt(64) },
  });

/** @param size bytes of each value */
export function values(size: number): Buffer[] {
  return Array.from({ length: VALUES }, () => {
    let text = event();
    while (text.length < size) text += event();
    return Buffer.from(text.slice(0, size));
  });
}
