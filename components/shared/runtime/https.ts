/**
 * Sends HTTPS requests from a pod, including all requests to the API server. It does not import the Kafka client, so
 * the sidecar can use it.
 */
import { readFileSync } from "node:fs";
import type { RequestOptions } from "node:https";
import { join } from "node:path";

/** Asks the API server for a list whose objects have nothing but their metadata. */
export const METADATA_ONLY_ACCEPT = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1";

export interface HttpsRequest extends Pick<RequestOptions, "method" | "ca"> {
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | undefined;
  /** The request fails after this many milliseconds without any data. */
  readonly timeout: number;
  /** The request fails if the response has more characters than this. By default there is no limit. */
  readonly longest?: number;
}

/**
 * Sends one HTTPS request.
 * @returns the response, even if it has an error status
 * @throws Error if no complete response arrives
 */
export async function sendHttpsRequest(
  url: string,
  requestOptions: HttpsRequest,
): Promise<{ code: number; text: string }> {
  const { body, longest = Infinity, ...options } = requestOptions;
  // Import node:https only when a request is sent, because the module would otherwise take about 10 MB of memory in
  // every broker's sidecar.
  const { request } = await import("node:https");
  return new Promise((resolve, reject) => {
    const call = request(url, options, (response) => {
      let text = "";
      response.setEncoding("utf8");
      response.on("data", (chunk: string) => {
        text += chunk;
        if (text.length > longest) response.destroy(new Error(`${url} returned more than ${longest} bytes`));
      });
      response.on("error", reject);
      response.on("end", () => {
        resolve({ code: response.statusCode ?? 0, text });
      });
    });
    call.on("timeout", () =>
      call.destroy(new Error(`${url} did not respond within ${requestOptions.timeout / 1000} s`)),
    );
    call.on("error", reject);
    call.end(body);
  });
}

/**
 * Reads one file of the pod's API credentials.
 * @param tokenDir the folder with the pod's token, its namespace and the API server's CA certificate
 */
export const readServiceAccountFile = (tokenDir: string, file: "token" | "namespace" | "ca.crt"): string =>
  readFileSync(join(tokenDir, file), "utf8").trim();

/**
 * Returns the URL, CA certificate and headers for a request to the API server. It reads the token every time, because
 * the kubelet renews it.
 */
export function buildApiServerRequest(
  env: NodeJS.ProcessEnv,
  tokenDir: string,
  path: string,
  headers: Record<string, string>,
) {
  const { KUBERNETES_SERVICE_HOST: host = "kubernetes.default.svc", KUBERNETES_SERVICE_PORT: port = "443" } = env;
  return {
    url: `https://${host.includes(":") ? `[${host}]` : host}:${port}${path}`,
    ca: readServiceAccountFile(tokenDir, "ca.crt"),
    headers: { authorization: `Bearer ${readServiceAccountFile(tokenDir, "token")}`, ...headers },
  };
}
