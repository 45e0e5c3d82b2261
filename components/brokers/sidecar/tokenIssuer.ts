/** Who issues tokens: the keys that they are signed with, and what the API server is called in its own. */
import { readFileSync } from "node:fs";
import type { RequestOptions } from "node:https";
import { join } from "node:path";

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
  const read = (file: string) => readFileSync(join(access, file), "utf8").trim();
  const { KUBERNETES_SERVICE_HOST: host = "kubernetes.default.svc", KUBERNETES_SERVICE_PORT: port = "443" } = env;
  const url = `https://${host.includes(":") ? `[${host}]` : host}:${port}${PATH}`;
  const keys = () =>
    getKeys(url, {
      ca: read("ca.crt"),
      // The token anew each time, as the kubelet renews it. Asked for plain JSON the API server refuses.
      headers: { authorization: `Bearer ${read("token")}`, accept: "application/jwk-set+json" },
    });
  return { name: issuerOf(read("token")), keys };
}

/** @throws Error that names the server, where it gives no answer or refuses */
export async function getKeys(url: string, options: Pick<RequestOptions, "ca" | "headers">): Promise<string> {
  // Loaded where tokens are in use alone: it takes some 10 MB beside every broker.
  const { get } = await import("node:https");
  return new Promise((resolve, reject) => {
    const call = get(url, { timeout: TIMEOUT, ...options }, (answer) => {
      let text = "";
      answer.setEncoding("utf8");
      answer.on("data", (part: string) => {
        text += part;
        if (text.length > LONGEST) answer.destroy(new Error(`${url} answered more than ${LONGEST} bytes`));
      });
      answer.on("error", reject);
      answer.on("end", () => {
        if (answer.statusCode === 200) resolve(text);
        else reject(new Error(`${url} answered ${answer.statusCode ?? 0}`));
      });
    });
    call.on("timeout", () => call.destroy(new Error(`${url} gave no answer within ${TIMEOUT / 1000} s`)));
    call.on("error", reject);
  });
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
