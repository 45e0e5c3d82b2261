/** What clients are recommended beside the properties that a stack states. */
import type { ParsedSettings } from "../schema.ts";

/**
 * Milliseconds that Kafka's own clients wait for an answer: that long a host that falls silent holds them up, and 30 s are Kafka's
 * default. Above the 9 s after which a silent broker is fenced, so that a write which waits for that one is not sent again.
 */
const REQUEST_TIMEOUT = 10_000;

/** Stated values win, and where what else is stated asks for a longer time, Kafka's default stays. */
export function resolveClients({
  producer,
  consumer,
  ...others
}: ParsedSettings["clients"]): ParsedSettings["clients"] {
  const timeout = { "request.timeout.ms": String(REQUEST_TIMEOUT) };
  // Without idempotence a write whose answer is late comes twice.
  const isIdempotent = producer["enable.idempotence"] !== "false";
  // A broker that has no new records answers that late.
  const answersInTime = Number(consumer["fetch.max.wait.ms"] ?? 0) < REQUEST_TIMEOUT;
  return {
    ...others,
    producer: { ...(isIdempotent ? timeout : {}), ...producer },
    consumer: { ...(answersInTime ? timeout : {}), ...consumer },
  };
}
