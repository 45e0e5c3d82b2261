/**
 * A fake API server with TLS. As in a pod, its address is provided in environment variables, and the token and the CA
 * certificate in a folder.
 */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { NEW_KEY_OPTIONS } from "../security/certificates.ts";

/** A request that the server has received. */
export interface TlsApiRequest {
  readonly method: string;
  readonly url: string;
  readonly authorization: string | undefined;
  readonly contentType: string | undefined;
  readonly body: string;
}

export interface TlsApi {
  /** Folder with `token`, `ca.crt` and `namespace`. */
  readonly access: string;
  readonly env: Readonly<Record<string, string>>;
  readonly stop: () => Promise<void>;
}

export interface TlsApiResponse {
  readonly status: number;
  readonly body: unknown;
  /** Whether to drop the connection in the middle of the response body. */
  readonly breaksOff?: boolean;
  /** Whether to stay silent after the body, without ending the response. */
  readonly staysOpen?: boolean;
}

/** @param answer returns the response, and is called once for each request */
export async function startTlsApi(answer: (asked: TlsApiRequest) => TlsApiResponse): Promise<TlsApi> {
  const folder = mkdtempSync(join(tmpdir(), "tls-api-"));
  const access = join(folder, "access");
  mkdirSync(access);
  const [key, cert] = ["api.key", "api.crt"].map((name) => join(folder, name)) as [string, string];
  const names = ["-subj", "/CN=api", "-addext", "subjectAltName=IP:127.0.0.1"];
  const files = ["-keyout", key, "-out", cert];
  const made = spawnSync("openssl", ["req", "-x509", "-days", "2", ...NEW_KEY_OPTIONS, ...names, ...files]);
  assert.equal(made.status, 0, String(made.stderr));
  copyFileSync(cert, join(access, "ca.crt"));
  writeFileSync(join(access, "token"), "short-lived\n");
  writeFileSync(join(access, "namespace"), "kafka");
  const server = createServer({ key: readFileSync(key), cert: readFileSync(cert) }, (request, response) => {
    void text(request).then((body) => {
      const { authorization, "content-type": contentType } = request.headers;
      const {
        status,
        body: json,
        breaksOff,
        staysOpen,
      } = answer({
        method: request.method ?? "",
        url: request.url ?? "",
        authorization,
        contentType,
        body,
      });
      if (breaksOff) {
        response.writeHead(status, { "content-length": 1000 }).write("{", () => response.destroy());
        return;
      }
      const payload = typeof json === "string" ? json : JSON.stringify(json);
      response.writeHead(status, { "content-type": "application/json" });
      if (staysOpen) response.write(payload);
      else response.end(payload);
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  return {
    access,
    env: { KUBERNETES_SERVICE_HOST: "127.0.0.1", KUBERNETES_SERVICE_PORT: String(port) },
    stop: async () => {
      server.closeAllConnections();
      await once(server.close(), "close");
      rmSync(folder, { recursive: true });
    },
  };
}
