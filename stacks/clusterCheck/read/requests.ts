/** Helps to send the checks' requests, and to tell a missing right from a refusal. */
import { forEachConcurrently } from "../../../kafka/client/parallel.ts";
import { getErrorMessage } from "../../../kafka/values/messageText.ts";
import type { loadKubernetesClient } from "../../apiServer/lazyClient.ts";

export type ApiClient = Awaited<ReturnType<typeof loadKubernetesClient>>;

/** A workload needs two dry runs at a time, and one connection carries up to 100 requests. */
const MAX_PARALLEL_REQUESTS = 32;

/**
 * Returns a client that sends no more requests once the time is up or `signal` is aborted. Requests that are under way
 * may still finish.
 */
export function withTimeLimit(client: ApiClient, timeLimitMs: number, signal: AbortSignal): ApiClient {
  const deadline = Date.now() + timeLimitMs;
  const reject = (): Promise<never> => Promise.reject(new Error("the API server is too slow"));
  const limit = <Api extends object>(api: Api): Api =>
    new Proxy(api, { get: (_, name) => (Date.now() < deadline && !signal.aborted ? api[name as keyof Api] : reject) });
  return { ...client, core: limit(client.core), custom: limit(client.custom) };
}

/** Like `Promise.all` over `map`, with a limit on the number of calls at a time. */
export async function mapInParallel<T, R>(items: readonly T[], call: (item: T) => Promise<R>): Promise<R[]> {
  const results: R[] = [];
  await forEachConcurrently(items.entries(), MAX_PARALLEL_REQUESTS, async ([index, item]) => {
    results[index] = await call(item);
  });
  return results;
}

/** Returns the HTTP status of a failed request, which is undefined if there was no answer, and the server's message. */
export function readApiError(error: unknown): { readonly status: number | undefined; readonly message: string } {
  const { code, body } = error as { code?: unknown; body?: unknown };
  if (typeof code !== "number") return { status: undefined, message: getErrorMessage(error) };
  try {
    const { message } = (typeof body === "string" ? JSON.parse(body) : body) as { message?: string };
    return { status: code, message: message ?? `status ${code}` };
  } catch {
    // A proxy in front of the API server does not answer with a Status object.
    return { status: code, message: `status ${code}` };
  }
}

/** Whether the authorizer rejected a request. Admission also answers 403, but in other words. */
export function isUnauthorized(error: unknown): boolean {
  const { status, message } = readApiError(error);
  return status === 403 && /cannot \w+ resource|^status 403$/.test(message);
}
