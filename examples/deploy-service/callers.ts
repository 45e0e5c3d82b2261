/** Authenticates requests. People are identified by the login proxy, and pipelines by their token. */
import { createHash, timingSafeEqual } from "node:crypto";
import type { IncomingMessage } from "node:http";
import type { DeployServiceConfig } from "./config.ts";
import { type AuthenticatedUser, HttpRequestError } from "./proposal.ts";

const digest = (text: string): Buffer => createHash("sha256").update(text).digest();
/** Compares in constant time. The values are hashed first so that they have the same length. */
const matchesSecret = (candidate: string, secret: string): boolean =>
  timingSafeEqual(digest(candidate), digest(secret));

const readAuthorization = ({ headers }: IncomingMessage, scheme: string): string =>
  new RegExp(`^${scheme} (.+)$`, "i").exec(headers.authorization ?? "")?.[1] ?? "";

/**
 * Anyone can send X-Forwarded headers, so they are trusted only with the password that oauth2-proxy adds
 * (`--basic-auth-password`).
 */
export function authenticateUser(
  request: IncomingMessage,
  { proxySecret, approvers }: DeployServiceConfig,
): AuthenticatedUser {
  const basicCredentials = Buffer.from(readAuthorization(request, "Basic"), "base64").toString();
  const { "x-forwarded-email": names = [], "x-forwarded-groups": groups = [] } = request.headersDistinct;
  const [name] = names;
  // The password follows the last colon, because the user name can contain colons.
  if (!matchesSecret(basicCredentials.slice(basicCredentials.lastIndexOf(":") + 1), proxySecret) || !name)
    throw new HttpRequestError(401, "This request did not come through the login proxy.");
  // A proxy may fold repeated headers into one line. That name would match no author, and so allow self-approval.
  if (names.length > 1 || name.includes(","))
    throw new HttpRequestError(
      401,
      "X-Forwarded-Email: found several addresses, expected one. The login proxy must remove the header that the client sends.",
    );
  return { name, mayApprove: groups.flatMap((line) => line.split(",")).includes(approvers) };
}

export function requirePipelineToken(request: IncomingMessage, { ciToken }: DeployServiceConfig): void {
  if (ciToken === undefined || !matchesSecret(readAuthorization(request, "Bearer"), ciToken))
    throw new HttpRequestError(401, "Expected the header Authorization: Bearer <CI_TOKEN>.");
}

/**
 * Prevents cross-site request forgery. Browsers also send the proxy's cookie with other sites' forms, but never with
 * this origin.
 */
export function requireSameOrigin({ headers }: IncomingMessage, { url }: DeployServiceConfig): void {
  if (headers.origin !== url)
    throw new HttpRequestError(403, `Forms are accepted only from pages at ${url} (PUBLIC_URL).`);
}
