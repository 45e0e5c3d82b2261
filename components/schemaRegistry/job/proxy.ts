/**
 * The proxy in front of each schema registry. It serves Confluent's API at the root path, whichever registry is behind
 * it. If applications may not register schemas, it only allows changes from callers that present the platform's key.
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
import { getErrorMessage } from "../../../kafka/values/messageText.ts";
import { findProtobufDescriptor } from "./descriptorComment.ts";

export interface RegistryProxyOptions {
  /** The registry's URL, such as `http://127.0.0.1:8082`. */
  readonly upstream: URL;
  /** The path under which the registry serves Confluent's API, or an empty string for the root. */
  readonly prefix: string;
  /** Returns the key that the platform's own requests present. It is undefined if everyone may register schemas. */
  readonly key: (() => string) | undefined;
}

/** Matches Apicurio's native API, which is served next to Confluent's, and the paths that redirect to it. */
const APICURIO_PATHS = /^\/apis(?:[/?]|$)/;
const REGISTER_PATH = /^\/subjects\/[^/?]+\/versions(?=\?|$)/;
/**
 * Matches the read-only requests that use POST because a schema is too long for a path: schema lookups, compatibility
 * checks, and the searches of Apicurio's clients.
 */
const READ_ONLY_POST_PATHS =
  /^\/(?:subjects\/[^/?]+|compatibility\/subjects\/[^/?]+\/versions(?:\/[^/?]+)?|apis\/registry\/v3\/search\/(?:artifacts|versions))(?:\?|$)/;
/**
 * Matches the registry's response for an unknown subject or schema. Any other 404 comes from something else along the
 * way.
 */
const NOT_FOUND_BODY = /"error_code"\s*:\s*404\d\d\b/;
/** Matches the requests for one schema, to which a client can add `format=serialized`. */
const SCHEMA_PATHS = /^\/(?:schemas\/ids\/\d+|subjects\/[^/?]+\/versions\/[^/?]+)\?/;
const CONTENT_TYPE = "application/vnd.schemaregistry.v1+json";

/** Returns the proxy server, which is not listening yet. */
export function createRegistryProxy({ upstream, prefix, key }: RegistryProxyOptions): Server {
  const upstreamPath = (path: string): string => {
    if (prefix === "" || APICURIO_PATHS.test(path)) return path;
    return prefix + (path === "/" ? "/subjects" : path);
  };
  const { hostname, port } = upstream;
  const openUpstream = ({ method }: IncomingMessage, path: string, headers: OutgoingHttpHeaders) =>
    request({ hostname, port, method, path: upstreamPath(path), headers });
  const forward = (incoming: IncomingMessage, outgoing: ServerResponse, path: string): void => {
    // Drop the authorization header, because the registry needs no credentials and should not see the key.
    const upstreamRequest = openUpstream(incoming, path, omitHeaders(incoming.headers, "authorization"));
    upstreamRequest.on("response", (response) => {
      outgoing.writeHead(response.statusCode ?? 502, response.headers);
      response.pipe(outgoing);
    });
    upstreamRequest.on("error", (error) => {
      if (outgoing.headersSent) outgoing.destroy();
      else sendError(outgoing, 502, 50002, `The schema registry does not answer: ${error.message}`);
    });
    outgoing.on("close", () => upstreamRequest.destroy());
    incoming.pipe(upstreamRequest);
  };

  /**
   * Answers a registration with a lookup. Clients register their schemas by default, so a client that may not register
   * still gets a success if the schema already exists.
   */
  const lookUpInsteadOfRegister = async (
    incoming: IncomingMessage,
    outgoing: ServerResponse,
    path: string,
  ): Promise<void> => {
    const body = await buffer(incoming);
    // Drop the encoding headers, because the body is sent in one piece and the response is parsed here.
    const headers = omitHeaders(incoming.headers, "authorization", "transfer-encoding", "accept-encoding");
    const lookUp = async (content: Buffer) => {
      const lookupPath = path.replace(/\/versions(?=\?|$)/, "");
      const upstreamRequest = openUpstream(incoming, lookupPath, { ...headers, "content-length": content.length });
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        upstreamRequest.on("response", resolve).on("error", reject).end(content);
      });
      return { response, text: (await buffer(response)).toString("utf8") };
    };
    const exact = await lookUp(body);
    const plainBody = exact.response.statusCode === 404 ? withoutJavaStringTypes(body) : undefined;
    const { response, text } = plainBody === undefined ? exact : await lookUp(plainBody);
    if (response.statusCode === 200) {
      const { id } = JSON.parse(text) as { id: number };
      outgoing.writeHead(200, { "content-type": CONTENT_TYPE }).end(JSON.stringify({ id }));
    } else if (response.statusCode === 404 && NOT_FOUND_BODY.test(text)) {
      sendError(outgoing, 403, 40301, `This schema is not registered, and ${READ_ONLY_MESSAGE}. ${SERIALIZER_ADVICE}`);
    } else {
      outgoing.writeHead(response.statusCode ?? 502, { "content-type": CONTENT_TYPE }).end(text);
    }
  };

  /** Answers with the descriptor that is stored with a Protobuf schema, because Apicurio cannot serialize schemas. */
  const sendDescriptor = async (incoming: IncomingMessage, outgoing: ServerResponse, path: string): Promise<void> => {
    const [resource, query] = [path.slice(0, path.indexOf("?")), new URLSearchParams(path.slice(path.indexOf("?")))];
    query.delete("format");
    // The other headers are kept, because they can select the group that contains the subject.
    const headers = omitHeaders(
      incoming.headers,
      "authorization",
      "accept-encoding",
      "content-length",
      "transfer-encoding",
    );
    const response = await new Promise<IncomingMessage>((resolve, reject) => {
      openUpstream(incoming, `${resource}?${query.toString()}`, headers)
        .on("response", resolve)
        .on("error", reject)
        .end();
    });
    const text = (await buffer(response)).toString("utf8");
    const found =
      response.statusCode === 200 ? (JSON.parse(text) as { schema: string; schemaType?: string }) : undefined;
    const descriptor = found?.schemaType === "PROTOBUF" ? findProtobufDescriptor(found.schema) : undefined;
    if (descriptor === undefined) forward(incoming, outgoing, path);
    else
      outgoing.writeHead(200, { "content-type": CONTENT_TYPE }).end(JSON.stringify({ ...found, schema: descriptor }));
  };

  return createServer((incoming, outgoing) => {
    const path = incoming.url ?? "/";
    const sendFailure = (error: unknown): void => {
      sendError(outgoing, 502, 50002, `The schema registry does not answer: ${getErrorMessage(error)}`);
    };
    // Only Apicurio has a prefix.
    if (prefix !== "" && incoming.method === "GET" && asksForDescriptor(path)) {
      sendDescriptor(incoming, outgoing, path).catch(sendFailure);
    } else if (key === undefined || isReadOnly(incoming.method, path) || presentsKey(incoming, key())) {
      forward(incoming, outgoing, path);
    } else if (incoming.method === "POST" && REGISTER_PATH.test(path)) {
      lookUpInsteadOfRegister(incoming, outgoing, path).catch(sendFailure);
    } else {
      incoming.resume();
      sendError(outgoing, 403, 40301, READ_ONLY_MESSAGE.replace(/^o/, "O"));
    }
  });
}

const READ_ONLY_MESSAGE =
  "schemas can only be changed in the platform's stack file: add the schema to schemaRegistry.schemas, or set schemaRegistry.applicationsRegister=true to let applications register schemas";

const SERIALIZER_ADVICE =
  "If the stack file already has the schema, give the serializer auto.register.schemas=false and use.latest.version=true";

/**
 * Returns a request without the attribute that Avro's code generator adds to each string and map for `stringType=String`,
 * or undefined if it has none. The attribute only selects a Java class, so the records have the same bytes without it.
 */
function withoutJavaStringTypes(body: Buffer): Buffer | undefined {
  const text = body.toString("utf8");
  const plain = text.replaceAll(String.raw`,\"avro.java.string\":\"String\"`, "");
  return plain === text ? undefined : Buffer.from(plain);
}

const omitHeaders = (headers: IncomingHttpHeaders, ...names: readonly string[]): OutgoingHttpHeaders =>
  Object.fromEntries(Object.entries(headers).filter(([name]) => !names.includes(name)));

const isReadOnly = (method: string | undefined, path: string): boolean =>
  ["GET", "HEAD", "OPTIONS"].includes(method ?? "") || (method === "POST" && READ_ONLY_POST_PATHS.test(path));

const asksForDescriptor = (path: string): boolean =>
  SCHEMA_PATHS.test(path) && /[?&]format=serialized(?:&|$)/.test(path);

const digest = (text: string): Buffer => createHash("sha256").update(text).digest();

const presentsKey = ({ headers }: IncomingMessage, key: string): boolean =>
  timingSafeEqual(digest(headers.authorization ?? ""), digest(`Bearer ${key}`));

function sendError(outgoing: ServerResponse, status: number, code: number, message: string): void {
  outgoing.writeHead(status, { "content-type": CONTENT_TYPE }).end(JSON.stringify({ error_code: code, message }));
}
