/**
 * Gets credentials from the EKS Pod Identity Agent, which serves the container credentials endpoint of the AWS SDKs on
 * each Kubernetes node.
 */
import { readFileSync } from "node:fs";
import { TransientError } from "../../../../kafka/client/retry.ts";
import { REDACTED_PLACEHOLDER } from "../../../../kafka/values/redaction.ts";
import { fetchWithTimeout, readResponseBody, responseExcerpt } from "./http.ts";

export interface TemporaryCredentials {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken: string;
  /** In milliseconds since the epoch. */
  readonly expiresAt: number;
}

/** Besides 127.0.0.0/8, the AWS SDKs send a token without TLS only to these hosts: loopback, and the agents of ECS and EKS. */
const PLAIN_HTTP_HOSTS = ["localhost", "[::1]", "169.254.170.2", "169.254.170.23", "[fd00:ec2::23]"];

export function isAllowedCredentialsUrl(text: string): boolean {
  const { protocol, hostname = "" } = URL.parse(text) ?? {};
  const isLocal = PLAIN_HTTP_HOSTS.includes(hostname) || /^127(\.\d+){3}$/.test(hostname);
  return protocol === "https:" || (protocol === "http:" && isLocal);
}

/** @throws Error that never includes the token or the credentials */
export async function fetchPodIdentityCredentials(url: string, env: NodeJS.ProcessEnv): Promise<TemporaryCredentials> {
  if (!isAllowedCredentialsUrl(url)) {
    throw new Error(
      `AWS_CONTAINER_CREDENTIALS_FULL_URI: found ${url}, expected HTTPS, loopback or the address of the EKS Pod Identity Agent; ` +
        "remove the variable from additions, because EKS sets it",
    );
  }
  const token = readToken(env);
  const headers: Record<string, string> = token === "" ? {} : { authorization: token };
  // A redirect is not followed, because its target has not been checked.
  const response = await fetchWithTimeout(url, { headers, redirect: "manual" });
  const text = String(await readResponseBody(response));
  if (response.ok) return parseCredentials(text);
  const reason = responseExcerpt(token === "" ? text : text.replaceAll(token, REDACTED_PLACEHOLDER));
  const problem = `EKS Pod Identity provides no credentials: ${response.status} ${reason}`;
  if (response.status >= 500 || response.status === 429) throw new TransientError(problem);
  throw new Error(
    `${problem}; check the Pod Identity association of this pod's ServiceAccount, and the role's trust policy`,
  );
}

/** The file is read for each request, because the kubelet replaces the token before it expires. */
function readToken(env: NodeJS.ProcessEnv): string {
  const { AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE: file, AWS_CONTAINER_AUTHORIZATION_TOKEN: value = "" } = env;
  const token = (file ? readFileSync(file, "utf8") : value).trim();
  // `fetch` would quote an invalid header in its error.
  if (/[^ -~]/.test(token))
    throw new Error(
      `${file || "AWS_CONTAINER_AUTHORIZATION_TOKEN"}: expected a token of printable characters on one line`,
    );
  return token;
}

function parseCredentials(text: string): TemporaryCredentials {
  const answer = parseJsonObject(text);
  const field = (name: string): string => {
    const value = answer?.[name];
    if (typeof value === "string" && value !== "") return value;
    throw new TransientError(`EKS Pod Identity provides no credentials: found no ${name} in its response`);
  };
  return {
    accessKeyId: field("AccessKeyId"),
    secretAccessKey: field("SecretAccessKey"),
    sessionToken: field("Token"),
    expiresAt: Date.parse(field("Expiration")),
  };
}

/** Drops the parser's message, because it quotes the text. */
function parseJsonObject(text: string): Readonly<Record<string, unknown>> | null {
  try {
    return JSON.parse(text) as Readonly<Record<string, unknown>> | null;
  } catch {
    return null;
  }
}
