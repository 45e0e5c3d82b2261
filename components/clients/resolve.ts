/** Adds recommended client properties to those that the stack specifies. */
import type { ParsedSettings } from "../schema.ts";

/**
 * The recommended request timeout. An unresponsive host blocks a client for this long, and Kafka's default is 30 s. It
 * exceeds the 9 s after which a silent broker is fenced, so that a write that waits for such a broker is not resent.
 */
const REQUEST_TIMEOUT_MS = 10_000;
const DEFAULT_LINGER_MS = 5;

/**
 * Adds the request timeout unless the stack sets it. Kafka's default remains if another property requires a longer
 * timeout.
 */
export function resolveClientSettings({
  producer,
  consumer,
  ...others
}: ParsedSettings["clients"]): ParsedSettings["clients"] {
  const timeout = { "request.timeout.ms": String(REQUEST_TIMEOUT_MS) };
  // Without idempotence, a late response causes a duplicate write.
  const isIdempotent = producer["enable.idempotence"] !== "false";
  // A producer does not start if one attempt may take longer than the whole delivery.
  const timeForAttempts = Number(producer["delivery.timeout.ms"]) - Number(producer["linger.ms"] ?? DEFAULT_LINGER_MS);
  const fitsDelivery = timeForAttempts > 0 && timeForAttempts < REQUEST_TIMEOUT_MS;
  const producerTimeout = fitsDelivery ? { "request.timeout.ms": String(timeForAttempts) } : timeout;
  // A broker without new records delays its response by `fetch.max.wait.ms`.
  const answersInTime = Number(consumer["fetch.max.wait.ms"] ?? 0) < REQUEST_TIMEOUT_MS;
  return {
    ...others,
    producer: { ...(isIdempotent ? producerTimeout : {}), ...producer },
    consumer: { ...(answersInTime ? timeout : {}), ...consumer },
  };
}
