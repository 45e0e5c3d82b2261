/** A minimal Kubernetes API client for pods. It uses the pod's token and defaults to the pod's namespace. */

import { TransientError } from "../../../kafka/client/retry.ts";
import { API_TOKEN_DIR } from "../../../kafka/paths.ts";
import { type ApiWatchOptions, METADATA_EVENTS_ACCEPT, streamWatchEvents, watchQuery } from "./apiWatch.ts";
import { buildApiServerRequest, METADATA_ONLY_ACCEPT, readServiceAccountFile, sendHttpsRequest } from "./https.ts";

/** A reference to one object, or to all objects of a kind. */
export interface ApiObjectRef {
  /** Defaults to the pod's namespace. */
  readonly namespace?: string;
  /** The API group and version as they appear in a path, such as `api/v1` or `apis/cert-manager.io/v1`. */
  readonly api: string;
  readonly plural: string;
  /** Omit the name to refer to all objects of the kind. */
  readonly name?: string;
  readonly subresource?: string;
  /** Query parameters, such as `{ labelSelector: "app=kafka" }`. */
  readonly query?: Readonly<Record<string, string>>;
  /** Whether to fetch only metadata such as names and labels, which keeps the response small even for large objects. */
  readonly metadataOnly?: boolean;
  /** Whether a PATCH is a server-side apply. By default it is a merge patch. */
  readonly isApply?: boolean;
}

export interface ApiServerResponse<T> {
  readonly code: number;
  readonly body: T & { readonly message?: string };
}

export interface ApiServerClient {
  readonly namespace: string;
  /**
   * Sends one request.
   * @returns the response, even if it has an error status
   * @throws TransientError if there is no response, or if it is not JSON
   */
  readonly send: <T>(
    method: keyof typeof CONTENT_TYPE_BY_METHOD,
    ref: ApiObjectRef,
    body?: unknown,
  ) => Promise<ApiServerResponse<T>>;
  /** Watches the objects of a kind through one connection. See {@link streamWatchEvents}. */
  readonly watch?: (ref: ApiObjectRef, options: ApiWatchOptions) => Promise<void>;
}

export const API_REQUEST_TIMEOUT_MS = 10_000;
/** An API server that has just started rejects valid requests until it has loaded the roles and the ServiceAccounts. */
const STARTUP_MS = 30_000;
/** The content type of the request body for each HTTP method. */
const CONTENT_TYPE_BY_METHOD = {
  GET: undefined,
  PATCH: "application/merge-patch+json",
  POST: "application/json",
  DELETE: "application/json",
} as const;

/**
 * Creates a client that authenticates with the pod's token.
 * @param env the environment in which Kubernetes provides the API server's address
 * @throws Error if the pod has no token
 */
export function createInClusterApiClient(env: NodeJS.ProcessEnv, tokenDir = API_TOKEN_DIR): ApiServerClient {
  const namespace = readServiceAccountFile(tokenDir, "namespace");
  let unreachableAt = Number.NEGATIVE_INFINITY;
  const sendApiRequest = async <T>(
    method: keyof typeof CONTENT_TYPE_BY_METHOD,
    ref: ApiObjectRef,
    body?: unknown,
  ): Promise<ApiServerResponse<T>> => {
    const contentType = ref.isApply ? "application/apply-patch+yaml" : CONTENT_TYPE_BY_METHOD[method];
    const payload = body === undefined ? undefined : JSON.stringify(body);
    const { url, ...options } = buildApiServerRequest(env, tokenDir, objectPath(ref, namespace), {
      accept: ref.metadataOnly === true ? METADATA_ONLY_ACCEPT : "application/json",
      ...(contentType === undefined ? {} : { "content-type": contentType }),
      // Set the content length explicitly, because Node.js omits it for a DELETE. Without it the API server would
      // ignore the request body, including any preconditions.
      ...(payload === undefined ? {} : { "content-length": String(Buffer.byteLength(payload)) }),
    });
    const { code, text } = await sendHttpsRequest(url, {
      ...options,
      method,
      body: payload,
      timeout: API_REQUEST_TIMEOUT_MS,
    }).catch((error: unknown) => {
      unreachableAt = Date.now();
      throw new TransientError(`the API server: ${(error as Error).message}`);
    });
    if ([401, 403].includes(code) && Date.now() - unreachableAt < STARTUP_MS)
      throw new TransientError(`the API server answered ${code} shortly after it was unreachable`);
    try {
      const parsed = JSON.parse(text) as ApiServerResponse<T>["body"] & { readonly items?: unknown };
      // In a metadata-only response, the items of an empty list are null.
      return { code, body: ref.metadataOnly === true && parsed.items === null ? { ...parsed, items: [] } : parsed };
    } catch {
      throw new TransientError(`the API server answered ${code} without JSON`);
    }
  };
  const watch = async (ref: ApiObjectRef, options: ApiWatchOptions): Promise<void> => {
    const path = objectPath({ ...ref, query: { ...ref.query, ...watchQuery(options) } }, namespace);
    const { url, ...request } = buildApiServerRequest(env, tokenDir, path, { accept: METADATA_EVENTS_ACCEPT });
    await streamWatchEvents(url, request, options);
  };
  return { namespace, send: sendApiRequest, watch };
}

function objectPath({ api, namespace, plural, name, subresource, query }: ApiObjectRef, podNamespace: string): string {
  const parts = [
    api,
    "namespaces",
    namespace ?? podNamespace,
    plural,
    name === undefined ? name : encodeURIComponent(name),
    subresource,
  ];
  return `/${parts.filter((part) => part !== undefined).join("/")}${query ? `?${new URLSearchParams(query).toString()}` : ""}`;
}

/**
 * Returns the body of a successful response.
 * @param subject describes the object for error messages, such as `claim data-kafka-0`
 * @throws TransientError if a retry may help, and otherwise an Error with the API server's message
 */
export function responseBodyOrThrow<T>({ code, body }: ApiServerResponse<T>, subject: string): T {
  if (code < 300) return body;
  const message = `${subject}: the API server answered ${code} ${body.message ?? ""}`.trimEnd();
  throw code === 429 || code >= 500 || code === 409 ? new TransientError(message) : new Error(message);
}

/** Like {@link responseBodyOrThrow}, but returns undefined if the object does not exist. */
export const bodyOrUndefined = <T>(response: ApiServerResponse<T>, subject: string): T | undefined =>
  response.code === 404 ? undefined : responseBodyOrThrow(response, subject);
