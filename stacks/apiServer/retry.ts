/** Retries of requests to the API server, so that they outlast a restart of it or of a proxy in front of it, as kubectl's do. */

import { setTimeout as sleep } from "node:timers/promises";
import { ApiException } from "@kubernetes/client-node";
import { messageOf } from "../../kafka/values/words.ts";

/** Milliseconds: pauses between attempts, doubled from the first to the longest. */
const [FIRST, LONGEST] = [200, 5_000];
/** A certificate does not get better by asking again. */
const CERTIFICATE = /CERT|ERR_TLS|UNABLE_TO_VERIFY/;

export interface Retries {
  /** How long a failed request is repeated. Default 10 s: somebody waits to hear that the API server is down. */
  readonly retryMs?: number;
  /** Told once of what goes wrong meanwhile. */
  readonly say?: ((problem: string) => void) | undefined;
}

/**
 * @param request is repeated: it reads, or does no harm the second time
 * @throws the last error
 */
export async function retried<T>(request: () => Promise<T>, { retryMs = 10_000, say }: Retries = {}): Promise<T> {
  const until = Date.now() + retryMs;
  for (let round = 0; ; round += 1) {
    try {
      return await request();
    } catch (error) {
      const pause = Math.max(Math.min(FIRST * 2 ** Math.min(round, 8), LONGEST), retryAfter(error));
      if (!isTransient(error) || Date.now() + pause > until) throw error;
      if (round === 1) say?.(problemOf(error));
      await sleep(pause);
    }
  }
}

/** A request has reached its time limit. */
export class NoAnswerError extends Error {}

/** For `catch`: these HTTP status codes give undefined, any other failure is thrown on. */
export const ignoring =
  (...codes: readonly number[]) =>
  (error: unknown): undefined => {
    if (!(error instanceof ApiException && codes.includes(error.code))) throw error;
  };

/** What went wrong, in a few words. */
export function problemOf(error: unknown): string {
  if (error instanceof ApiException) {
    const [, said = ""] = /"message":"((?:[^"\\]|\\.)*)"/.exec(String(error.body)) ?? [];
    return `the API server answers ${error.code} ${said.replaceAll("\\", "")}`.trimEnd();
  }
  const { cause } = error as { cause?: unknown };
  const inner = cause instanceof Error ? cause : error;
  return messageOf(inner);
}

function isTransient(error: unknown): boolean {
  if (error instanceof NoAnswerError) return true;
  if (error instanceof ApiException) {
    // A proxy that does not know the API server yet answers 404 without the API's own Status.
    const isForeign = error.code === 404 && !JSON.stringify(error.body).includes("Status");
    return error.code === 429 || error.code >= 500 || isForeign;
  }
  const { code } = (error as { cause?: { code?: unknown } }).cause ?? {};
  return typeof code === "string" && !CERTIFICATE.test(code);
}

function retryAfter(error: unknown): number {
  const { headers } = error as { headers?: Readonly<Record<string, string>> };
  return 1_000 * (Number(headers?.["retry-after"]) || 0);
}
