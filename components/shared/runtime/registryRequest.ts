/**
 * Sends requests to a schema registry. A 404 response only counts as "not found" if its body contains one of the
 * registry's error codes. Any other 404 is an error.
 */

import { TransientError } from "../../../kafka/client/retry.ts";
import { getErrorMessage } from "../../../kafka/values/messageText.ts";

const CONTENT_TYPE = "application/vnd.schemaregistry.v1+json";
const TIMEOUT_MS = 60_000;
/** Matches the error codes of Confluent's API for a missing subject, version, schema or subject-level setting. */
const NOT_FOUND_CODE = /^404\d\d$/;

export interface RegistryRequestOptions {
  readonly method?: string;
  /** An object is sent as JSON, and a Buffer is sent unchanged. */
  readonly body?: object | Buffer;
  readonly headers?: Readonly<Record<string, string>>;
  readonly timeout?: number;
}

/**
 * Sends one request to the registry.
 * @returns the response body, or undefined if the registry reports that the resource does not exist
 */
export type RegistryRequester = (path: string, options?: RegistryRequestOptions) => Promise<Buffer | undefined>;

/**
 * Creates a function that sends requests to one registry.
 * @param url the base URL, such as `http://schema-registry:8081`
 * @param key the key that the registry's proxy requires for write requests; defaults to none
 */
export function createRegistryRequester(url: string, key?: string): RegistryRequester {
  const root = url.replace(/\/$/, "");
  return async (path, { method = "GET", body, headers = {}, timeout = TIMEOUT_MS } = {}) => {
    let response: Response;
    let content: Buffer;
    try {
      response = await fetch(root + path, {
        method,
        signal: AbortSignal.timeout(timeout),
        headers: {
          ...(body === undefined ? {} : { "content-type": CONTENT_TYPE }),
          ...(key === undefined ? {} : { authorization: `Bearer ${key}` }),
          ...headers,
        },
        ...(body === undefined ? {} : { body: Buffer.isBuffer(body) ? new Uint8Array(body) : JSON.stringify(body) }),
      });
      content = Buffer.from(await response.arrayBuffer());
    } catch (error) {
      const cause = error instanceof Error && error.cause instanceof Error ? error.cause : error;
      throw new TransientError(`${root}: ${getErrorMessage(cause)}`);
    }
    if (response.ok) return content;
    const { error_code: code, message } = parseErrorBody(content.toString());
    if (response.status === 404 && NOT_FOUND_CODE.test(String(code))) return undefined;
    const text = `${method} ${path}: ${response.status} ${message}`;
    throw response.status >= 500 || response.status === 429 ? new TransientError(text) : new Error(text);
  };
}

function parseErrorBody(text: string): { readonly error_code?: number; readonly message: string } {
  try {
    const { error_code, message, detail } = JSON.parse(text) as {
      error_code?: number;
      message?: string;
      detail?: string;
    };
    return { ...(error_code === undefined ? {} : { error_code }), message: message ?? detail ?? text.slice(0, 500) };
  } catch {
    return { message: text.slice(0, 500) };
  }
}
