/** Requests to a schema registry. That something is not there counts only where the registry itself says so. */

import { TransientError } from "../../../kafka/client/retry.ts";
import { messageOf } from "../../../kafka/values/words.ts";

const CONTENT_TYPE = "application/vnd.schemaregistry.v1+json";
const TIMEOUT_MS = 60_000;
/** Codes of Confluent's API for what a registry does not have: a subject, a version, a schema, a level of a subject's own. */
const ABSENT = /^404\d\d$/;

export interface Asked {
  readonly method?: string;
  /** Sent as JSON, or as they are. */
  readonly body?: object | Buffer;
  readonly headers?: Readonly<Record<string, string>>;
  readonly timeout?: number;
}

/** @returns undefined for what the registry says it does not have */
export type Ask = (path: string, asked?: Asked) => Promise<Buffer | undefined>;

/**
 * @param url such as `http://schema-registry:8081`
 * @param key what the registry's proxy asks of whoever changes something; default: nothing
 */
export function asker(url: string, key?: string): Ask {
  const root = url.replace(/\/$/, "");
  return async (path, { method = "GET", body, headers = {}, timeout = TIMEOUT_MS } = {}) => {
    let answer: Response;
    let content: Buffer;
    try {
      answer = await fetch(root + path, {
        method,
        signal: AbortSignal.timeout(timeout),
        headers: {
          ...(body === undefined ? {} : { "content-type": CONTENT_TYPE }),
          ...(key === undefined ? {} : { authorization: `Bearer ${key}` }),
          ...headers,
        },
        ...(body === undefined ? {} : { body: Buffer.isBuffer(body) ? new Uint8Array(body) : JSON.stringify(body) }),
      });
      content = Buffer.from(await answer.arrayBuffer());
    } catch (error) {
      const cause = error instanceof Error && error.cause instanceof Error ? error.cause : error;
      throw new TransientError(`${root}: ${messageOf(cause)}`);
    }
    if (answer.ok) return content;
    const { error_code: code, message } = problemOf(content.toString());
    if (answer.status === 404 && ABSENT.test(String(code))) return undefined;
    const text = `${method} ${path}: ${answer.status} ${message}`;
    throw answer.status >= 500 || answer.status === 429 ? new TransientError(text) : new Error(text);
  };
}

function problemOf(text: string): { readonly error_code?: number; readonly message: string } {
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
