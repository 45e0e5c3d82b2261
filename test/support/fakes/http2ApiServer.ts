/** A fake API server that speaks HTTP/2 like a real one, and records its connections and requests. */
import { once } from "node:events";
import { createSecureServer, type Http2ServerRequest, type Http2ServerResponse, type Http2Session } from "node:http2";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import type { TLSSocket } from "node:tls";
import { type SignedCertificate, serverCertificate, type TestCa } from "../security/certificates.ts";

export interface RecordedRequest {
  /** The method and the path, with its query. */
  readonly line: string;
  readonly body: string;
  readonly authorization: string | undefined;
  /** The common name in the client's certificate. */
  readonly client: unknown;
  /** The number of the request's connection, starting at 0. */
  readonly connection: number;
}

/** `reset` destroys the connection, `silence` never answers, and `stream` sends a response that does not end. */
export type Http2Answer = "reset" | "silence" | "stream" | readonly [status: number, body: object];

const certificates = new WeakMap<TestCa, SignedCertificate>();

export class Http2ApiServer {
  readonly requests: RecordedRequest[] = [];
  readonly connections: Http2Session[] = [];
  answer: (request: RecordedRequest) => Http2Answer | Promise<Http2Answer> = () => [200, { items: [] }];
  readonly #ca: TestCa;
  readonly #server: ReturnType<typeof createSecureServer>;

  constructor(ca: TestCa) {
    this.#ca = ca;
    const certificate = certificates.get(ca) ?? serverCertificate(ca, "api", ["127.0.0.1"]);
    certificates.set(ca, certificate);
    const tls = { ...certificate, ca: ca.cert, requestCert: true, rejectUnauthorized: false };
    this.#server = createSecureServer(tls, (request, response) => void this.#serve(request, response));
    this.#server.on("session", (session) => this.connections.push(session));
  }

  async start(): Promise<this> {
    await once(this.#server.listen(0, "127.0.0.1"), "listening");
    return this;
  }

  stop(): void {
    for (const session of this.connections) session.destroy();
    this.#server.close();
  }

  /** Returns the text of a kubeconfig for this server. */
  kubeconfig(user: object = { token: "token" }): string {
    const server = `https://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
    return JSON.stringify({
      clusters: [{ name: "test", cluster: { server, "certificate-authority-data": btoa(this.#ca.cert) } }],
      users: [{ name: "test", user }],
      contexts: [{ name: "test", context: { cluster: "test", user: "test" } }],
      "current-context": "test",
    });
  }

  async #serve(request: Http2ServerRequest, response: Http2ServerResponse): Promise<void> {
    const { session } = request.stream;
    const { subject } = (request.socket as TLSSocket).getPeerCertificate() as { subject?: { CN?: unknown } };
    const recorded = {
      line: `${request.method} ${request.url}`,
      authorization: request.headers.authorization,
      client: subject?.CN,
      connection: this.connections.findIndex((candidate) => candidate === session),
      body: await text(request).catch(() => ""),
    };
    this.requests.push(recorded);
    const answer = await this.answer(recorded);
    if (answer === "reset") session?.destroy();
    else if (answer === "stream") response.writeHead(200, { "content-type": "application/json" }).write("\n");
    else if (answer !== "silence")
      response.writeHead(answer[0], { "content-type": "application/json" }).end(JSON.stringify(answer[1]));
  }
}
