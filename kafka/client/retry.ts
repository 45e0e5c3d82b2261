/** Retries operations. It decides which errors are transient, how long to wait, and what to print while waiting. */

import { setTimeout as sleep } from "node:timers/promises";
import {
  AuthenticationError,
  GenericError,
  protocolErrors,
  protocolErrorsCodesById,
  TimeoutError,
  UserError,
} from "@platformatic/kafka";
import { getErrorMessage } from "../values/messageText.ts";

/** The first delay between attempts and the cap at which doubling stops, in milliseconds. */
interface BackoffSettings {
  readonly first: number;
  readonly longest: number;
}
const DEFAULT_BACKOFF: BackoffSettings = { first: 200, longest: 4_000 };
const PROGRESS_INTERVAL_MS = 5_000;

/** Specifies how long to keep retrying and where to report progress. */
export interface RetryOptions {
  /** The time after which the last error is thrown, in milliseconds since the epoch. */
  readonly deadline: number;
  readonly say: (line: string) => void;
}

/**
 * Runs `attempt` until it succeeds, fails permanently or reaches the deadline. It reports every few seconds what it is
 * waiting for.
 * @param goal describes what it is waiting for, such as `an answer of kafka:9092`
 */
export async function retryUntilDeadline<T>(
  goal: string,
  retry: RetryOptions,
  attempt: () => Promise<T>,
  backoff = DEFAULT_BACKOFF,
): Promise<T> {
  const start = Date.now();
  let lastReportTime = start - PROGRESS_INTERVAL_MS + 1_000;
  for (let round = 0; ; round += 1) {
    try {
      return await attempt();
    } catch (error) {
      const delay = backoffDelayMs(round, backoff);
      if (!isTransientError(error)) throw error;
      if (Date.now() + delay > retry.deadline) {
        if (error instanceof TransientError) throw error;
        throw new TransientError(
          `${goal}: gave up after ${Math.round((Date.now() - start) / 1000)} s: ${describeError(error)}`,
        );
      }
      if (Date.now() - lastReportTime > PROGRESS_INTERVAL_MS) {
        lastReportTime = Date.now();
        retry.say(`waiting for ${goal} (${Math.round((lastReportTime - start) / 1000)} s): ${describeError(error)}`);
      }
      await sleep(delay);
    }
  }
}

/**
 * Returns the delay before the next attempt. It doubles each round and varies by ±50%, so that agents do not all retry
 * at once.
 */
export function backoffDelayMs(round: number, backoff = DEFAULT_BACKOFF, random: () => number = Math.random): number {
  return Math.min(backoff.first * 2 ** Math.min(round, 16), backoff.longest) * (0.5 + random());
}

/** An error that a retry may resolve. */
export class TransientError extends Error {}

/**
 * Returns true for errors from a broker that is starting, moving or busy, and false for bad credentials, certificates
 * or requests.
 */
export function isTransientError(error: unknown): boolean {
  if (error instanceof TransientError) return true;
  const chain = flattenCauses(error);
  if (chain.some((cause) => cause instanceof AuthenticationError || isUsageError(cause) || isCertificateError(cause)))
    return false;
  return chain.some(
    (cause) =>
      cause instanceof TimeoutError ||
      (GenericError.isGenericError(cause) && "canRetry" in cause && cause.canRetry === true),
  );
}

/** Returns whether Kafka marks a protocol error code as retriable. */
export const isRetriableErrorCode = (code: number): boolean =>
  protocolErrors[protocolErrorsCodesById[code] ?? ""]?.canRetry === true;

/** Returns the root cause of an error as one line, such as the broker's or the socket's own message. */
export function describeError(error: unknown): string {
  const causes = flattenCauses(error).filter(
    (cause) => !(cause instanceof AggregateError) && cause.cause === undefined,
  );
  const messages = (causes.length > 0 ? causes : [error]).map((cause) => getErrorMessage(cause));
  return [...new Set(messages)].join("; ");
}

/** Formats a protocol error code as one line, with the broker's message or else Kafka's generic message. */
export function describeErrorCode(code: number, message: string | null | undefined): string {
  const id = protocolErrorsCodesById[code];
  const text = message ? message : id && protocolErrors[id]?.message;
  return [id ?? `error ${code}`, text].filter((part) => part !== undefined && part !== "").join(": ");
}

/**
 * Throws unless a Kafka error code is 0.
 * @throws TransientError if the error is retriable, and otherwise Error
 */
export function assertNoKafkaError(code: number, subject: string, message?: string | null): void {
  if (code === 0) return;
  const line = `${subject}: ${describeErrorCode(code, message)}`;
  throw isRetriableErrorCode(code) ? new TransientError(line) : new Error(line);
}

function flattenCauses(error: unknown): Error[] {
  if (!(error instanceof Error)) return [];
  const inner: unknown[] = error instanceof AggregateError ? error.errors : [];
  return [error, ...inner.flatMap(flattenCauses), ...flattenCauses(error.cause)];
}

/**
 * Excludes connection resets, because the library also reports a UserError when a stopping broker cuts off a TLS
 * handshake.
 */
const isUsageError = (error: Error): boolean =>
  error instanceof UserError && (error.cause as NodeJS.ErrnoException | undefined)?.code !== "ECONNRESET";

function isCertificateError(error: Error): boolean {
  return "code" in error && typeof error.code === "string" && /CERT|ERR_TLS|UNABLE_TO_VERIFY/.test(error.code);
}
