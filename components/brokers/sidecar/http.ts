/** HTTP as far as the sidecar needs it: questions without a body. Node's own module would take another 10 MB beside every broker. */
import { connect, createServer, type Server, type Socket } from "node:net";
import type { Address } from "./protocol/requests.ts";

export interface Answer {
  readonly status: number;
  readonly text: string;
}

type Handler = (path: string) => Answer | Promise<Answer>;

/** Bytes of a question; what is longer is none for here. */
const LONGEST = 16_384;
/** Milliseconds that whoever has connected has to ask. */
const TO_ASK = 10_000;
const END = "\r\n\r\n";
const WORDS: Readonly<Record<number, string>> = { 200: "OK", 404: "Not Found", 503: "Service Unavailable" };

/** Answers each question by its path, and closes the connection. Not listening yet. */
export const answering = (answer: Handler): Server =>
  createServer((socket) => {
    let asked = "";
    const read = (chunk: Buffer) => {
      asked += chunk.toString("latin1");
      if (asked.length > LONGEST) socket.destroy();
      if (!asked.includes(END)) return;
      socket.off("data", read);
      socket.setTimeout(0);
      const [, path = ""] = /^[A-Z]+ (\S+) HTTP\/1\.[01]\r\n/.exec(asked) ?? [];
      respond(socket, answer, path).catch(() => socket.destroy());
    };
    socket.on("data", read);
    socket.setTimeout(TO_ASK, () => socket.destroy());
    // Whoever has heard enough hangs up.
    socket.on("error", () => socket.destroy());
  });

async function respond(socket: Socket, answer: Handler, path: string): Promise<void> {
  const { status, text } = await answer(path);
  const head = [
    `HTTP/1.1 ${status} ${WORDS[status] ?? ""}`,
    "Content-Type: text/plain; charset=utf-8",
    `Content-Length: ${Buffer.byteLength(text)}`,
    "Connection: close",
  ];
  socket.end(`${head.join("\r\n")}${END}${text}`);
}

/** What is answered to a GET; rejects where no whole answer comes in time. */
export function get({ host, port, lookup }: Address, path: string, timeout: number): Promise<string> {
  return new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    const socket = connect({ host, port, lookup });
    // From the first step on: a machine that is gone lets nobody connect.
    const timer = setTimeout(() => socket.destroy(new Error(`no answer within ${timeout} ms`)), timeout);
    socket.on("connect", () => socket.write(`GET ${path} HTTP/1.0${END}`));
    socket.on("data", (chunk) => chunks.push(chunk));
    socket.on("error", reject);
    socket.on("close", () => {
      clearTimeout(timer);
      const answer = Buffer.concat(chunks).toString("utf8");
      const start = answer.indexOf(END);
      if (start < 0) reject(new Error("closed without an answer"));
      else resolve(answer.slice(start + END.length));
    });
  });
}
