/** A small S3 server on loopback with one in-memory bucket. It validates requests, but does not verify signatures. */
import { createHash } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";

export interface FakeS3 {
  readonly endpoint: string;
  readonly objects: Map<string, string>;
  /** `METHOD key` of each request. */
  readonly calls: string[];
  /** Returns an error status with which to reject a request, or undefined to serve the request. */
  refuse: (call: string) => number | undefined;
  /** Returns the response of a proxy in front of S3, or undefined to pass the request on. */
  inFront: (call: string) => { readonly status: number; readonly body: string } | undefined;
  /** Whether to simulate KMS encryption, with which an object's ETag is not the MD5 of its content. */
  encrypts: boolean;
  /** The bucket's region. Requests that are signed for another region are rejected. Undefined accepts any region. */
  region: string | undefined;
  close(): void;
}

/** The number of keys on one page of a listing. */
const PAGE = 3;

/** @param host the address of this machine on which the server listens */
export async function startFakeS3(bucket: string, host = "127.0.0.1"): Promise<FakeS3> {
  const objects = new Map<string, string>();
  const calls: string[] = [];
  const server = createServer((request, response) => {
    const end = (status: number, body = "", headers = {}) => {
      response.writeHead(status, headers).end(body);
    };
    void text(request).then((body) => {
      const { pathname, searchParams } = new URL(request.url ?? "", "http://s3");
      const [, found, ...rest] = pathname.split("/").map(decodeURIComponent);
      const [method = "", key] = [request.method, rest.join("/")];
      calls.push(`${method} ${key}`);
      const other = fake.inFront(`${method} ${key}`);
      if (other) {
        end(other.status, other.body, { "content-type": other.body.startsWith("<html") ? "text/html" : "text/plain" });
        return;
      }
      const refused = fake.refuse(`${method} ${key}`);
      if (refused !== undefined) {
        end(refused, "<Error><Code>AccessDenied</Code><Message>not for you</Message></Error>");
        return;
      }
      const digest = createHash("sha256").update(body).digest("hex");
      const isSigned = request.headers.authorization?.startsWith("AWS4-HMAC-SHA256 Credential=key/") ?? false;
      const [, region] = /Credential=[^/]+\/\d+\/([^/]+)\//.exec(request.headers.authorization ?? "") ?? [];
      if (fake.region !== undefined && region !== fake.region) {
        end(400, `<Error><Code>AuthorizationHeaderMalformed</Code><Message>expecting ${fake.region}</Message></Error>`);
        return;
      }
      if (!isSigned || request.headers["x-amz-content-sha256"] !== digest)
        end(403, "<Error><Code>BadRequest</Code></Error>");
      else if (found !== bucket) end(404, "<Error><Code>NoSuchBucket</Code></Error>");
      else if (key === "") end(200, page(objects, searchParams));
      else if (method === "PUT") {
        const md5 = createHash("md5").update(body);
        // Buckets with Object Lock require this header.
        if (request.headers["content-md5"] !== md5.copy().digest("base64")) {
          end(400, "<Error><Code>InvalidRequest</Code><Message>Content-MD5 is required</Message></Error>");
          return;
        }
        objects.set(key, body);
        end(200, "", { etag: `"${fake.encrypts ? "of another kind" : md5.digest("hex")}"` });
      } else if (method === "DELETE") end(204, objects.delete(key) ? "" : "");
      else if (objects.has(key)) end(200, objects.get(key));
      else end(404, "<Error><Code>NoSuchKey</Code></Error>");
    });
  });
  server.listen(0, host);
  await once(server, "listening");
  const fake: FakeS3 = {
    endpoint: `http://${host}:${(server.address() as AddressInfo).port}`,
    objects,
    calls,
    refuse: () => undefined,
    inFront: () => undefined,
    encrypts: false,
    region: undefined,
    close: () => {
      server.closeAllConnections();
      server.close();
    },
  };
  return fake;
}

function page(objects: ReadonlyMap<string, string>, query: URLSearchParams): string {
  const from = Number(query.get("continuation-token") ?? 0);
  const keys = [...objects.keys()].filter((key) => key.startsWith(query.get("prefix") ?? "")).sort();
  const shown = keys
    .slice(from, from + PAGE)
    .map((key) => `<Contents><Key>${key.replaceAll("&", "&amp;")}</Key></Contents>`);
  const next = from + PAGE < keys.length ? `<NextContinuationToken>${from + PAGE}</NextContinuationToken>` : "";
  return `<ListBucketResult>${shown.join("")}${next}</ListBucketResult>`;
}
