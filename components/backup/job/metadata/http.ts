/** Sends requests to services that respond in XML, and decides which of their errors are transient. */
import { describeError, TransientError } from "../../../../kafka/client/retry.ts";

const TIMEOUT_MS = 30_000;

/**
 * Sends a request with a timeout.
 * @throws TransientError if there is no response
 */
export async function fetchWithTimeout(
  url: string | Request,
  options: RequestInit = {},
  send: (url: string | Request, options: RequestInit) => Promise<Response> = fetch,
): Promise<Response> {
  try {
    return await send(url, { ...options, signal: AbortSignal.timeout(TIMEOUT_MS) });
  } catch (error) {
    const address = new URL(typeof url === "string" ? url : url.url).host;
    throw new TransientError(`${address} did not respond: ${describeError(error)}`, { cause: error });
  }
}

/**
 * Reads a response's whole body.
 * @throws TransientError if the response is cut off
 */
export async function readResponseBody(response: Response): Promise<Buffer> {
  try {
    return Buffer.from(await response.arrayBuffer());
  } catch (error) {
    throw new TransientError(`${new URL(response.url).host} did not finish its response: ${describeError(error)}`, {
      cause: error,
    });
  }
}

/** Errors that are transient although their HTTP status does not say so. AWS's own clients retry these too. */
const TRANSIENT_ERROR_CODES: ReadonlySet<string> = new Set([
  "RequestTimeout",
  "RequestLimitExceeded",
  "Throttling",
  "ThrottlingException",
  "IDPCommunicationError",
  "InvalidIdentityToken",
]);
/** How many characters to show of a response that does not come from the service itself. */
const EXCERPT_LENGTH = 80;

/** Returns the service's error code, or undefined if something else responded, such as a proxy in front of it. */
export const parseXmlErrorCode = (text: string): string | undefined => /<Code>([^<]+)</.exec(text)?.[1];

/**
 * Builds an error from the service's XML, or else from the response of a proxy in front of it. A proxy's 404 is
 * transient, because the proxy returns it until it knows the service.
 */
export function toAwsServiceError(what: string, status: number, text: string): Error {
  const code = parseXmlErrorCode(text);
  const message = /<Message>([^<]+)</.exec(text)?.[1] ?? "";
  const detail =
    code === undefined ? `unexpected response, possibly from a proxy: ${responseExcerpt(text)}` : `${code} ${message}`;
  const line = `${what}: ${status} ${detail.trimEnd()}`;
  const isTransient =
    status >= 500 || status === 429 || (code === undefined ? status === 404 : TRANSIENT_ERROR_CODES.has(code));
  return isTransient ? new TransientError(line) : new Error(line);
}

/** Returns the start of a response without its markup. */
export const responseExcerpt = (text: string): string => {
  const words = text.replace(/<[^>]*>/g, " ").replace(/\s+/g, " ");
  return JSON.stringify(words.trim().slice(0, EXCERPT_LENGTH));
};
