/** HTTPS requests from a pod, and the one way to reach the API server. Without the Kafka client, so that the sidecar can use it. */
import { readFileSync } from "node:fs";
import type { RequestOptions } from "node:https";
import { join } from "node:path";

export interface HttpsRequest extends Pick<RequestOptions, "method" | "ca"> {
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | undefined;
  /** Milliseconds without a byte after which the request fails. */
  readonly timeout: number;
  /** Characters of the answer after which it fails. Default no limit. */
  readonly longest?: number;
}

/**
 * @returns whatever the server answered, refusals too
 * @throws Error where it gives no whole answer
 */
export async function send(url: string, asked: HttpsRequest): Promise<{ code: number; text: string }> {
  const { body, longest = Infinity, ...options } = asked;
  // Loaded on first use: it takes some 10 MB beside every broker.
  const { request } = await import("node:https");
  return new Promise((resolve, reject) => {
    const call = request(url, options, (answer) => {
      let text = "";
      answer.setEncoding("utf8");
      answer.on("data", (part: string) => {
        text += part;
        if (text.length > longest) answer.destroy(new Error(`${url} answered more than ${longest} bytes`));
      });
      answer.on("error", reject);
      answer.on("end", () => {
        resolve({ code: answer.statusCode ?? 0, text });
      });
    });
    call.on("timeout", () => call.destroy(new Error(`${url} gave no answer within ${asked.timeout / 1000} s`)));
    call.on("error", reject);
    call.end(body);
  });
}

/** @param access folder with the pod's token, its namespace and the API server's CA */
export const accessFile = (access: string, file: "token" | "namespace" | "ca.crt"): string =>
  readFileSync(join(access, file), "utf8").trim();

/** URL, CA and headers of one request to the API server. The token is read anew each time, as the kubelet renews it. */
export function apiRequest(env: NodeJS.ProcessEnv, access: string, path: string, headers: Record<string, string>) {
  const { KUBERNETES_SERVICE_HOST: host = "kubernetes.default.svc", KUBERNETES_SERVICE_PORT: port = "443" } = env;
  return {
    url: `https://${host.includes(":") ? `[${host}]` : host}:${port}${path}`,
    ca: accessFile(access, "ca.crt"),
    headers: { authorization: `Bearer ${accessFile(access, "token")}`, ...headers },
  };
}
