/**
 * Retries requests to the API server, so that they survive a restart of the server or of a proxy in front of it, as
 * kubectl's requests do.
 */

import { setTimeout as sleep } from "node:timers/promises";
import { ApiException } from "@kubernetes/client-node";
import { getErrorMessage } from "../../kafka/values/messageText.ts";

/** The pause between attempts doubles from the first value up to the longest. */
const [FIRST_PAUSE_MS, LONGEST_PAUSE_MS] = [200, 5_000];
/** Certificate errors are not retried, because they don't go away. */
const CERTIFICATE_ERROR = /CERT|ERR_TLS|UNABLE_TO_VERIFY/;

export interface ApiRetryOptions {
  /**
   * How long a failed request is retried. The default is only 10 s, because a user is waiting to learn that the API
   * server is down.
   */
  readonly retryMs?: number;
  /** How long a request is retried that the API server answers with status 429. Defaults to `retryMs`. */
  readonly busyRetryMs?: number;
  /** Called once with the reason if a request keeps failing. */
  readonly say?: ((problem: string) => void) | undefined;
}

/**
 * Sends a request, and retries it after transient failures.
 * @param request must be safe to repeat
 * @throws the error of the last attempt
 */
export async function retryApiRequest<T>(
  request: () => Promise<T>,
  { retryMs = 10_000, busyRetryMs = retryMs, say }: ApiRetryOptions = {},
): Promise<T> {
  const start = Date.now();
  let availableAt = start;
  for (let attempt = 0; ; attempt += 1) {
    try {
      return await request();
    } catch (error) {
      const pause = Math.max(
        Math.min(FIRST_PAUSE_MS * 2 ** Math.min(attempt, 8), LONGEST_PAUSE_MS),
        retryAfterMs(error),
      );
      const isBusy = error instanceof ApiException && error.code === 429;
      const deadline = isBusy ? start + busyRetryMs : availableAt + retryMs;
      if (!(isBusy || isApiUnavailable(error)) || Date.now() + pause > deadline) throw error;
      if (attempt === 1) say?.(describeApiError(error));
      // Requests that were rejected together would otherwise return together, and be rejected again.
      await sleep(isBusy ? pause * (1 + Math.random() / 2) : pause);
      if (isBusy) availableAt = Date.now();
    }
  }
}

/** Thrown when a request times out. */
export class ApiTimeoutError extends Error {}

/** Returns a `catch` handler that turns these HTTP status codes into undefined and rethrows every other error. */
export const ignoreStatus =
  (...codes: readonly number[]) =>
  (error: unknown): undefined => {
    if (!(error instanceof ApiException && codes.includes(error.code))) throw error;
  };

/** Describes a failed request in a few words. */
export function describeApiError(error: unknown): string {
  if (error instanceof ApiException) {
    const [, message = ""] = /"message":"((?:[^"\\]|\\.)*)"/.exec(String(error.body)) ?? [];
    return `the API server answers ${error.code} ${message.replaceAll("\\", "")}`.trimEnd();
  }
  // `fetch` wraps the reason once, or twice if a proxy refuses the tunnel.
  const { cause } = error as { cause?: unknown };
  if (!(cause instanceof Error)) return getErrorMessage(error);
  return getErrorMessage(cause instanceof DOMException && cause.cause instanceof Error ? cause.cause : cause);
}

/** Whether a request has failed because the API server is down or out of reach, and not because of the client's login. */
export function isApiUnavailable(error: unknown): boolean {
  if (error instanceof ApiTimeoutError) return true;
  if (error instanceof ApiException) return error.code >= 500 || isNotFoundFromProxy(error);
  const { code } = (error as { cause?: { code?: unknown } }).cause ?? {};
  return typeof code === "string" && !CERTIFICATE_ERROR.test(code);
}

/**
 * A proxy that has not discovered the API server yet returns 404 without a Kubernetes Status object. The API server
 * answers the same for an API group that it does not serve, but it adds the header Audit-Id to each of its responses.
 */
const isNotFoundFromProxy = ({ code, body, headers }: ApiException<unknown>): boolean =>
  code === 404 && headers["audit-id"] === undefined && !JSON.stringify(body).includes("Status");

function retryAfterMs(error: unknown): number {
  const { headers } = error as { headers?: Readonly<Record<string, string>> };
  return 1_000 * (Number(headers?.["retry-after"]) || 0);
}
