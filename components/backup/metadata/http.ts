/** Requests to services that answer in XML, and which of their errors pass by themselves. */
import { explain, TransientError } from "../../../kafka/client/retry.ts";

const TIMEOUT = 30_000;

/** @throws TransientError where there is no answer */
export async function reach(
  url: string | Request,
  options: RequestInit = {},
  send: (url: string | Request, options: RequestInit) => Promise<Response> = fetch,
): Promise<Response> {
  try {
    return await send(url, { ...options, signal: AbortSignal.timeout(TIMEOUT) });
  } catch (error) {
    const address = new URL(typeof url === "string" ? url : url.url).host;
    throw new TransientError(`${address} gives no answer: ${explain(error)}`, { cause: error });
  }
}

/** @throws TransientError where the answer breaks off */
export async function contentOf(answer: Response): Promise<Buffer> {
  try {
    return Buffer.from(await answer.arrayBuffer());
  } catch (error) {
    throw new TransientError(`${new URL(answer.url).host} does not end its answer: ${explain(error)}`, {
      cause: error,
    });
  }
}

/** Errors that pass by themselves though their status does not say so; AWS's own clients repeat these too. */
const PASSING: ReadonlySet<string> = new Set([
  "RequestTimeout",
  "RequestLimitExceeded",
  "Throttling",
  "ThrottlingException",
  "IDPCommunicationError",
  "InvalidIdentityToken",
]);
/** How much is shown of an answer that is not the service's own. */
const EXCERPT = 80;

/** The service's own code for what went wrong; undefined where something else has answered, such as a proxy before it. */
export const codeOf = (text: string): string | undefined => /<Code>([^<]+)</.exec(text)?.[1];

/** What the service says in its XML, else what something before it says. That is 404 while the service is not known there yet. */
export function failure(what: string, status: number, text: string): Error {
  const code = codeOf(text);
  const message = /<Message>([^<]+)</.exec(text)?.[1] ?? "";
  const said = code === undefined ? `not from the service itself: ${excerpt(text)}` : `${code} ${message}`;
  const line = `${what}: ${status} ${said.trimEnd()}`;
  const passes = status >= 500 || status === 429 || (code === undefined ? status === 404 : PASSING.has(code));
  return passes ? new TransientError(line) : new Error(line);
}

/** The beginning of an answer, without its markup. */
export const excerpt = (text: string): string => {
  const words = text.replace(/<[^>]*>/g, " ").replace(/\s+/g, " ");
  return JSON.stringify(words.trim().slice(0, EXCERPT));
};
