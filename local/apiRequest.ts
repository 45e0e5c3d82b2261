/** Sends requests to the API server of a local cluster without the Kubernetes client library, which is slow to load. */
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { text } from "node:stream/consumers";
import { LocalSetupError } from "./errors.ts";

/** The address of an API server, and either a token or a client certificate. */
export interface ApiAccess {
  readonly server: string;
  readonly ca: Buffer;
  readonly credentials: { readonly token: string } | { readonly cert: Buffer; readonly key: Buffer };
}

export interface ApiRequest {
  readonly method?: "GET" | "POST" | "PATCH" | "DELETE";
  /** A PATCH sends the body as a server-side apply. */
  readonly body?: object | undefined;
  readonly timeoutMs?: number;
  /** Whether status 404 counts as a success. */
  readonly mayBeMissing?: boolean;
}

/** The query of a server-side apply that takes over the fields of other managers. */
export const FORCED_APPLY_QUERY = "fieldManager=kafka-platform-local&force=true";

/** The timeout is generous because the API server responds slowly while the machine is also building or running tests. */
const DEFAULT_TIMEOUT_MS = 30_000;

/**
 * Sends one request, and returns the response body.
 * @throws Error if there is no response, or if its status is not 2xx
 */
export async function sendApiRequest(
  { server, ca, credentials }: ApiAccess,
  path: string,
  { method = "GET", body, timeoutMs = DEFAULT_TIMEOUT_MS, mayBeMissing = false }: ApiRequest = {},
): Promise<string> {
  const signal = AbortSignal.timeout(timeoutMs);
  const options = {
    method,
    ca,
    ...("key" in credentials && credentials),
    headers: {
      "content-type": method === "PATCH" ? "application/apply-patch+yaml" : "application/json",
      ...("token" in credentials && { authorization: `Bearer ${credentials.token}` }),
    },
    signal,
    agent: false,
  };
  const explainTimeout = (error: unknown): never => {
    throw signal.aborted
      ? new LocalSetupError(`${method} ${path} got no response within ${timeoutMs / 1000} s`)
      : error;
  };
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request(new URL(path, server), options, resolve)
      .on("error", reject)
      .end(body && JSON.stringify(body));
  }).catch(explainTimeout);
  const responseBody = await text(response).catch(explainTimeout);
  const status = response.statusCode ?? 0;
  if ((status >= 200 && status < 300) || (status === 404 && mayBeMissing)) return responseBody;
  throw new LocalSetupError(`${method} ${path} returned ${status}: ${responseBody.slice(0, 500)}`);
}
