/** Who sends a request: a person, by the proxy that has logged them in, or a pipeline, by its token. */
import { createHash, timingSafeEqual } from "node:crypto";
import type { IncomingMessage } from "node:http";
import type { Config } from "./config.ts";
import { Refusal } from "./proposal.ts";

export interface Person {
  readonly name: string;
  readonly mayApprove: boolean;
}

const digest = (text: string): Buffer => createHash("sha256").update(text).digest();
/** In constant time; digests have one length. */
const isSecret = (given: string, secret: string): boolean => timingSafeEqual(digest(given), digest(secret));

const credentials = ({ headers }: IncomingMessage, scheme: string): string =>
  new RegExp(`^${scheme} (.+)$`, "i").exec(headers.authorization ?? "")?.[1] ?? "";

/** Anybody can send X-Forwarded headers. They count only beside the password that oauth2-proxy adds (`--basic-auth-password`). */
export function personOf(request: IncomingMessage, { proxySecret, approvers }: Config): Person {
  const login = Buffer.from(credentials(request, "Basic"), "base64").toString();
  const { "x-forwarded-email": names = [], "x-forwarded-groups": groups = [] } = request.headersDistinct;
  const [name] = names;
  // The user's name before it may have colons.
  if (!isSecret(login.slice(login.lastIndexOf(":") + 1), proxySecret) || !name || names.length > 1)
    throw new Refusal(401, "This request has not come through the login proxy.");
  return { name, mayApprove: groups.flatMap((line) => line.split(",")).includes(approvers) };
}

export function requirePipeline(request: IncomingMessage, { ciToken }: Config): void {
  if (ciToken === undefined || !isSecret(credentials(request, "Bearer"), ciToken))
    throw new Refusal(401, "Expected the header Authorization: Bearer <CI_TOKEN>.");
}

/** The browser sends the proxy's cookie with the forms of other sites too, but never this origin. */
export function requireOwnPage({ headers }: IncomingMessage, { url }: Config): void {
  if (headers.origin !== url) throw new Refusal(403, `Forms are accepted only from pages at ${url} (PUBLIC_URL).`);
}
