/**
 * A minimal HTTP server and client for requests without a body. Node's `http` module would use another 10 MB in every
 * Kafka pod.
 */
import { connect, createServer, type Server, type Socket } from "node:net";
import type { NodeAddress } from "./protocol/requests.ts";

export interface SidecarHttpResponse {
  readonly status: number;
  readonly text: string;
}

type Handler = (path: string) => SidecarHttpResponse | Promise<SidecarHttpResponse>;

/** Longer requests cannot be meant for the sidecar. */
const MAX_REQUEST_BYTES = 16_384;
/** The time that a client has to send its request after connecting. */
const REQUEST_TIMEOUT_MS = 10_000;
const HEADER_END = "\r\n\r\n";
const STATUS_TEXTS: Readonly<Record<number, string>> = { 200: "OK", 404: "Not Found", 503: "Service Unavailable" };

/**
 * Creates a server that responds to each request by path and then closes the connection. The caller must call `listen`.
 */
export const createMinimalHttpServer = (handler: Handler): Server =>
  createServer((socket) => {
    let request = "";
    const read = (chunk: Buffer) => {
      request += chunk.toString("latin1");
      if (request.length > MAX_REQUEST_BYTES) socket.destroy();
      if (!request.includes(HEADER_END)) return;
      socket.off("data", read);
      socket.setTimeout(0);
      const [, path = ""] = /^[A-Z]+ (\S+) HTTP\/1\.[01]\r\n/.exec(request) ?? [];
      respond(socket, handler, path).catch(() => socket.destroy());
    };
    socket.on("data", read);
    socket.setTimeout(REQUEST_TIMEOUT_MS, () => socket.destroy());
    // A client may disconnect before the response is complete.
    socket.on("error", () => socket.destroy());
  });

async function respond(socket: Socket, handler: Handler, path: string): Promise<void> {
  const { status, text } = await handler(path);
  const head = [
    `HTTP/1.1 ${status} ${STATUS_TEXTS[status] ?? ""}`,
    "Content-Type: text/plain; charset=utf-8",
    `Content-Length: ${Buffer.byteLength(text)}`,
    "Connection: close",
  ];
  socket.end(`${head.join("\r\n")}${HEADER_END}${text}`);
}

/** Sends a GET request and returns the body. Rejects if the full response does not arrive in time. */
export function sidecarHttpGet({ host, port, lookup }: NodeAddress, path: string, timeout: number): Promise<string> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    const socket = connect({ host, port, lookup });
    // The timeout includes connecting, because connecting to a dead machine hangs.
    const timer = setTimeout(() => socket.destroy(new Error(`no answer within ${timeout} ms`)), timeout);
    socket.on("connect", () => socket.write(`GET ${path} HTTP/1.0${HEADER_END}`));
    socket.on("data", (chunk: Buffer) => chunks.push(chunk));
    socket.on("error", reject);
    socket.on("close", () => {
      clearTimeout(timer);
      const response = Buffer.concat(chunks).toString("utf8");
      const start = response.indexOf(HEADER_END);
      if (start < 0) reject(new Error("closed without an answer"));
      else resolve(response.slice(start + HEADER_END.length));
    });
  });
}
