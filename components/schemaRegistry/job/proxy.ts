/**
 * What stands in front of each schema registry: it has Confluent's API at the root path, whichever registry is behind it, and where
 * applications may not register schemas only those who know the platform's key can change something.
 */

import { createHash, timingSafeEqual } from "node:crypto";
import {
  createServer,
  type IncomingHttpHeaders,
  type IncomingMessage,
  type OutgoingHttpHeaders,
  request,
  type Server,
  type ServerResponse,
} from "node:http";
import { buffer } from "node:stream/consumers";
import { messageOf } from "../../../kafka/values/words.ts";

export interface ProxyOptions {
  /** Where the registry answers, such as `http://127.0.0.1:8082`. */
  readonly upstream: URL;
  /** Path below which it has Confluent's API; empty for its root. */
  readonly prefix: string;
  /** What the platform's own requests show; undefined where everybody may register. */
  readonly key: (() => string) | undefined;
}

/** Apicurio's own API beside Confluent's, and what redirects to it. */
const OWN_PATHS = /^\/apis(?:[/?]|$)/;
const REGISTER = /^\/subjects\/[^/?]+\/versions(?=\?|$)/;
/** Asked by POST, as a schema is too long for a path: whether it is there, and whether it would fit; the last is of Apicurio's clients. */
const QUESTIONS =
  /^\/(?:subjects\/[^/?]+|compatibility\/subjects\/[^/?]+\/versions(?:\/[^/?]+)?|apis\/registry\/v3\/search\/(?:artifacts|versions))(?:\?|$)/;
/** What the registry says where it does not have a subject or schema; any other 404 is of something else on the way. */
const ABSENT = /"error_code"\s*:\s*404\d\d\b/;
const CONTENT_TYPE = "application/vnd.schemaregistry.v1+json";

/** Not listening yet. */
export function registryProxy({ upstream, prefix, key }: ProxyOptions): Server {
  const behind = (path: string): string => {
    if (prefix === "" || OWN_PATHS.test(path)) return path;
    return prefix + (path === "/" ? "/subjects" : path);
  };
  const { hostname, port } = upstream;
  const open = ({ method }: IncomingMessage, path: string, headers: OutgoingHttpHeaders) =>
    request({ hostname, port, method, path: behind(path), headers });
  const pass = (from: IncomingMessage, to: ServerResponse, path: string): void => {
    // The registry has no use for a login, and the key is none of its business.
    const onward = open(from, path, without(from.headers, "authorization"));
    onward.on("response", (answer) => {
      to.writeHead(answer.statusCode ?? 502, answer.headers);
      answer.pipe(to);
    });
    onward.on("error", (error) => {
      if (to.headersSent) to.destroy();
      else refuse(to, 502, 50002, `The schema registry does not answer: ${error.message}`);
    });
    to.on("close", () => onward.destroy());
    from.pipe(onward);
  };

  /** Clients register what they write by default: to somebody who may not, a schema that is there has been registered. */
  const find = async (from: IncomingMessage, to: ServerResponse, path: string): Promise<void> => {
    const body = await buffer(from);
    // The body goes whole, and the answer is to be read here.
    const headers = without(from.headers, "authorization", "transfer-encoding", "accept-encoding");
    const onward = open(from, path.replace(/\/versions(?=\?|$)/, ""), { ...headers, "content-length": body.length });
    const answer = await new Promise<IncomingMessage>((resolve, reject) => {
      onward.on("response", resolve).on("error", reject).end(body);
    });
    const text = (await buffer(answer)).toString("utf8");
    if (answer.statusCode === 200) {
      const { id } = JSON.parse(text) as { id: number };
      to.writeHead(200, { "content-type": CONTENT_TYPE }).end(JSON.stringify({ id }));
    } else if (answer.statusCode === 404 && ABSENT.test(text)) {
      refuse(to, 403, 40301, `This schema is not registered, and ${ONLY_THE_STACK}`);
    } else {
      to.writeHead(answer.statusCode ?? 502, { "content-type": CONTENT_TYPE }).end(text);
    }
  };

  return createServer((from, to) => {
    const path = from.url ?? "/";
    if (key === undefined || reads(from.method, path) || shows(from, key())) {
      pass(from, to, path);
    } else if (from.method === "POST" && REGISTER.test(path)) {
      find(from, to, path).catch((error: unknown) => {
        const why = messageOf(error);
        refuse(to, 502, 50002, `The schema registry does not answer: ${why}`);
      });
    } else {
      from.resume();
      refuse(to, 403, 40301, ONLY_THE_STACK.replace(/^o/, "O"));
    }
  });
}

const ONLY_THE_STACK =
  "only the stack file of the platform changes schemas here: schemaRegistry.schemas, or schemaRegistry.applicationsRegister to let applications do so";

const without = (headers: IncomingHttpHeaders, ...names: readonly string[]): OutgoingHttpHeaders =>
  Object.fromEntries(Object.entries(headers).filter(([name]) => !names.includes(name)));

const reads = (method: string | undefined, path: string): boolean =>
  ["GET", "HEAD", "OPTIONS"].includes(method ?? "") || (method === "POST" && QUESTIONS.test(path));

const digest = (text: string): Buffer => createHash("sha256").update(text).digest();

const shows = ({ headers }: IncomingMessage, key: string): boolean =>
  timingSafeEqual(digest(headers.authorization ?? ""), digest(`Bearer ${key}`));

function refuse(to: ServerResponse, status: number, code: number, message: string): void {
  to.writeHead(status, { "content-type": CONTENT_TYPE }).end(JSON.stringify({ error_code: code, message }));
}
