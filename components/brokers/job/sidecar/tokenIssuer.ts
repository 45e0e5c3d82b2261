/** Fetches the signing keys of token issuers, and finds the issuer name that the Kubernetes API server uses. */
import {
  buildApiServerRequest,
  type HttpsRequest,
  readServiceAccountFile,
  sendHttpsRequest,
} from "../../../shared/runtime/https.ts";

export interface TokenIssuer {
  /** The `iss` claim of the issuer's tokens. */
  readonly name: string;
  readonly keys: () => Promise<string>;
}

/**
 * Thrown if the API server's issuer is not a URL. Such a server publishes no keys either (see
 * pkg/serviceaccount/openidmetadata.go in Kubernetes).
 */
export class InvalidIssuerError extends Error {}

/**
 * Every ServiceAccount may read this path. The URL in the issuer's discovery document is not used, because some
 * clusters hide it from pods.
 */
const JWKS_PATH = "/openid/v1/jwks";
const TIMEOUT_MS = 5_000;
/** This is generous, because a key has only a few hundred bytes. */
const MAX_RESPONSE_BYTES = 2 ** 20;

/**
 * Returns the API server as a token issuer.
 * @param access the folder with the pod's token and the API server's CA certificate
 * @param env the environment that contains the API server's address
 * @throws InvalidIssuerError if the token has no issuer that a broker could use
 */
export function kubernetesTokenIssuer(access: string, env: NodeJS.ProcessEnv): TokenIssuer {
  const keys = () => {
    // The API server rejects a request for plain JSON.
    const { url, ...options } = buildApiServerRequest(env, access, JWKS_PATH, { accept: "application/jwk-set+json" });
    return fetchJwks(url, options);
  };
  return { name: readIssuerClaim(readServiceAccountFile(access, "token")), keys };
}

/** @throws Error with the server's address if it does not respond or rejects the request */
export async function fetchJwks(url: string, options: Pick<HttpsRequest, "ca" | "headers">): Promise<string> {
  const { code, text } = await sendHttpsRequest(url, { ...options, timeout: TIMEOUT_MS, longest: MAX_RESPONSE_BYTES });
  if (code !== 200) throw new Error(`${url} answered ${code}`);
  return text;
}

/** Matches a URL that is safe to use in a properties file and in the shell command that writes it there. */
const ISSUER_URL_PATTERN = /^https?:\/\/[\w.:/[\]~%-]+$/;

function readIssuerClaim(token: string): string {
  const [, payload = ""] = token.split(".");
  let name: unknown;
  try {
    ({ iss: name } = JSON.parse(Buffer.from(payload, "base64url").toString("utf8")) as { iss?: unknown });
  } catch {
    // The parse error is dropped, because it could quote part of the token.
  }
  if (typeof name !== "string" || !ISSUER_URL_PATTERN.test(name))
    throw new InvalidIssuerError(
      `found issuer ${JSON.stringify(name)} in the pod's token, expected a URL; check --service-account-issuer of the API server`,
    );
  return name;
}
