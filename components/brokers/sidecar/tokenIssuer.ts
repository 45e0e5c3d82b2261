/** Who issues tokens: the keys that they are signed with, and what the API server is called in its own. */
import { accessFile, apiRequest, type HttpsRequest, send } from "../../shared/runtime/https.ts";

export interface Issuer {
  /** `iss` of its tokens. */
  readonly name: string;
  readonly keys: () => Promise<string>;
}

/** API servers whose issuer is no URL serve no keys either (pkg/serviceaccount/openidmetadata.go of Kubernetes). */
export class NoIssuer extends Error {}

/** Every ServiceAccount may read it. The address that the issuer's own document names is one that some clusters hide from pods. */
const PATH = "/openid/v1/jwks";
const TIMEOUT = 5_000;
/** A key has a few hundred bytes. */
const LONGEST = 2 ** 20;

/**
 * @param access folder with the pod's token and the API server's authority
 * @param env where Kubernetes says how to reach the API server
 * @throws NoIssuer where the token names none by which a broker could know it
 */
export function openIssuer(access: string, env: NodeJS.ProcessEnv): Issuer {
  const keys = () => {
    // Asked for plain JSON the API server refuses.
    const { url, ...options } = apiRequest(env, access, PATH, { accept: "application/jwk-set+json" });
    return getKeys(url, options);
  };
  return { name: issuerOf(accessFile(access, "token")), keys };
}

/** @throws Error that names the server, where it gives no answer or refuses */
export async function getKeys(url: string, options: Pick<HttpsRequest, "ca" | "headers">): Promise<string> {
  const { code, text } = await send(url, { ...options, timeout: TIMEOUT, longest: LONGEST });
  if (code !== 200) throw new Error(`${url} answered ${code}`);
  return text;
}

/** A URL as it stands in a properties file, and in the command that puts it there. */
const NAME = /^https?:\/\/[\w.:/[\]~%-]+$/;

function issuerOf(token: string): string {
  const [, payload = ""] = token.split(".");
  let name: unknown;
  try {
    ({ iss: name } = JSON.parse(Buffer.from(payload, "base64url").toString("utf8")) as { iss?: unknown });
  } catch {
    // What it is instead is nobody's to read.
  }
  if (typeof name !== "string" || !NAME.test(name))
    throw new NoIssuer(
      `found issuer ${JSON.stringify(name)} in the pod's token, expected a URL, as --service-account-issuer of the API server`,
    );
  return name;
}
