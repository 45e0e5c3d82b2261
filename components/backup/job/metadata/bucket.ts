/** A small S3 client with the four requests that backups and archives need. */
import { createHash } from "node:crypto";
import { AwsClient } from "aws4fetch";
import { type RetryOptions, retryUntilDeadline, TransientError } from "../../../../kafka/client/retry.ts";
import { awsServiceHost, type S3Credentials } from "./credentials.ts";
import { fetchWithTimeout, parseXmlErrorCode, readResponseBody, responseExcerpt, toAwsServiceError } from "./http.ts";

export interface S3BucketOptions {
  readonly bucket: string;
  readonly region: string;
  /** The URL of the S3 API, or undefined for AWS. */
  readonly endpoint?: string | undefined;
}

export interface S3ObjectSummary {
  readonly key: string;
  /** The size in bytes. */
  readonly size: number;
}

export interface S3BucketClient {
  /** The bucket's name as it appears in messages. */
  readonly name: string;
  /** Writes an object atomically. When this returns, the service has proven that the object is stored. */
  put(key: string, content: string | Buffer): Promise<void>;
  /** Returns an object's text, or undefined if the object does not exist. */
  get(key: string): Promise<string | undefined>;
  read(key: string): Promise<Buffer | undefined>;
  /** Returns the keys that start with the prefix, in key order. */
  list(prefix: string): Promise<string[]>;
  /**
   * Yields the keys that start with the prefix and their sizes, fetching one page at a time.
   * @param after skips all keys up to and including this key
   */
  find(prefix: string, after?: string): AsyncGenerator<S3ObjectSummary>;
  remove(key: string): Promise<void>;
}

/**
 * Returns the bucket's URL. AWS expects the bucket in the host name, but its certificate only covers names without
 * dots. Other providers expect the bucket in the path.
 */
function bucketUrl({ bucket, region, endpoint }: S3BucketOptions): string {
  if (endpoint !== undefined) return `${endpoint.replace(/\/+$/, "")}/${bucket}`;
  const host = awsServiceHost("s3", region);
  return bucket.includes(".") ? `https://${host}/${bucket}` : `https://${bucket}.${host}`;
}

interface S3Response {
  readonly content: Buffer;
  /** The ETag, or an empty string if the response has none. */
  readonly tag: string;
}

const digest = (algorithm: "md5" | "sha256", body: Buffer | undefined, encoding: "hex" | "base64"): string =>
  createHash(algorithm)
    .update(body ?? "")
    .digest(encoding);

/** Temporary AWS credentials last one hour, so they are renewed after half of that time. */
const CREDENTIAL_RENEWAL_MS = 1_800_000;
/** The Pod Identity Agent caches credentials, so they may expire sooner than that. */
const EXPIRY_MARGIN_MS = 300_000;

const renewalTime = ({ expiresAt }: S3Credentials): number =>
  Math.min(Date.now() + CREDENTIAL_RENEWAL_MS, expiresAt ? expiresAt - EXPIRY_MARGIN_MS : Infinity);

/**
 * Returns a client for a bucket.
 * @param retry called for each request, to get how long the request may be retried
 * @param renew returns fresh credentials, for work that outlasts the first ones
 */
export function openS3Bucket(
  options: S3BucketOptions,
  keys: S3Credentials,
  retry: () => RetryOptions,
  renew: () => Promise<S3Credentials> = () => Promise.resolve(keys),
): S3BucketClient {
  const createClient = (credentials: S3Credentials) =>
    new AwsClient({ ...credentials, region: options.region, service: "s3", retries: 0 });
  let [client, renewAt] = [createClient(keys), renewalTime(keys)];
  const address = bucketUrl(options);
  /** Sends one request. Returns undefined if S3 itself reports that the object does not exist. */
  const send = async (method: string, path: string, what: string, body?: Buffer): Promise<S3Response | undefined> => {
    if (Date.now() > renewAt) {
      const renewed = await renew();
      [client, renewAt] = [createClient(renewed), renewalTime(renewed)];
    }
    const request = await client.sign(`${address}${path}`, {
      method,
      headers: {
        // The service checks the body that it receives against this signed digest.
        "x-amz-content-sha256": digest("sha256", body, "hex"),
        // Buckets with Object Lock reject objects without this header.
        ...(body === undefined ? {} : { "content-md5": digest("md5", body, "base64") }),
      },
      ...(body === undefined ? {} : { body }),
    });
    const response = await fetchWithTimeout(request);
    const content = await readResponseBody(response);
    // An HTML response comes from something other than S3, such as a login page.
    if (response.ok && response.headers.get("content-type")?.startsWith("text/html"))
      throw new TransientError(`${what}: found the page ${responseExcerpt(String(content))}, expected an S3 response`);
    if (response.ok) return { content, tag: response.headers.get("etag") ?? "" };
    const text = String(content);
    const code = parseXmlErrorCode(text);
    if (response.status === 404 && code !== undefined && code !== "NoSuchBucket") return undefined;
    throw toAwsServiceError(what, response.status, text);
  };
  const withRetry = <T>(what: string, attempt: (what: string) => Promise<T>) =>
    retryUntilDeadline(what, retry(), () => attempt(what));
  const objectPath = (key: string): string => `/${key.split("/").map(encodeURIComponent).join("/")}`;
  const name = `s3://${options.bucket}`;
  const read = (key: string) =>
    withRetry(`reading ${name}/${key}`, async (what) => (await send("GET", objectPath(key), what))?.content);
  async function* find(prefix: string, start?: string): AsyncGenerator<S3ObjectSummary> {
    let continuationToken: string | undefined;
    do {
      const query = new URLSearchParams({
        "list-type": "2",
        prefix,
        ...(start === undefined ? {} : { "start-after": start }),
        ...(continuationToken ? { "continuation-token": continuationToken } : {}),
      });
      // Some services read a plus sign as a space and others as a plus, so encode spaces explicitly.
      const path = `/?${query.toString().replaceAll("+", "%20")}`;
      const text = await withRetry(`listing ${name}/${prefix}`, async (what) => {
        const found = String((await send("GET", path, what))?.content ?? "");
        if (/<ListBucketResult[\s>]/.test(found)) return found;
        throw new TransientError(`${what}: found ${responseExcerpt(found)}, expected an S3 listing`);
      });
      for (const [, object = ""] of text.matchAll(/<Contents>(.*?)<\/Contents>/gs)) {
        const [key = "", size = "0"] = ["Key", "Size"].map((tag) => new RegExp(`<${tag}>([^<]*)<`).exec(object)?.[1]);
        yield { key: unescapeXml(key), size: Number(size) };
      }
      continuationToken = /<NextContinuationToken>([^<]+)</.exec(text)?.[1];
      if (continuationToken !== undefined) continuationToken = unescapeXml(continuationToken);
      else if (/<IsTruncated>true</.test(text))
        throw new Error(
          `listing ${name}/${prefix}: the response is truncated, but lacks the continuation token of ListObjectsV2`,
        );
    } while (continuationToken !== undefined);
  }
  return {
    name,
    put: (key, content) =>
      withRetry(`writing ${name}/${key}`, async (what) => {
        const body = typeof content === "string" ? Buffer.from(content) : content;
        const path = objectPath(key);
        const { tag = "" } = (await send("PUT", path, what, body)) ?? {};
        // The ETag is usually the body's MD5. It is not with SSE-KMS, so in that case read the object back and compare
        // it.
        if (tag.includes(digest("md5", body, "hex"))) return;
        if (!(await send("GET", path, what))?.content.equals(body))
          throw new TransientError(`${what}: the server reported success, but the object does not exist`);
      }),
    get: async (key) => (await read(key))?.toString(),
    read,
    remove: (key) =>
      withRetry(`deleting ${name}/${key}`, async (what) => {
        await send("DELETE", objectPath(key), what);
      }),
    find,
    list: async (prefix) => {
      const keys: string[] = [];
      for await (const { key } of find(prefix)) keys.push(key);
      return keys;
    },
  };
}

const XML_ENTITIES: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" };

const unescapeXml = (text: string): string =>
  text.replace(/&(?:#(\d+)|#x([0-9a-f]+)|(\w+));/gi, (all, decimal?: string, hex?: string, name?: string) => {
    if (name !== undefined) return XML_ENTITIES[name] ?? all;
    return String.fromCodePoint(decimal === undefined ? Number.parseInt(hex ?? "", 16) : Number(decimal));
  });
