/** A bucket by the S3 API: the four requests that backups and archives need. */
import { createHash } from "node:crypto";
import { AwsClient } from "aws4fetch";
import { type RetryOptions, retryUntil, TransientError } from "../../../kafka/client/retry.ts";
import { codeOf, contentOf, excerpt, failure, reach } from "./http.ts";
import { awsHost, type Keys } from "./login.ts";

export interface BucketOptions {
  readonly bucket: string;
  readonly region: string;
  /** URL of the S3 API; undefined for AWS. */
  readonly endpoint?: string | undefined;
}

export interface Found {
  readonly key: string;
  /** Bytes. */
  readonly size: number;
}

export interface Bucket {
  /** How messages call it. */
  readonly name: string;
  /** The object is there whole, or not at all. Once this returns the service has shown that it is there. */
  put(key: string, content: string | Buffer): Promise<void>;
  /** Undefined where there is no such object. */
  get(key: string): Promise<string | undefined>;
  read(key: string): Promise<Buffer | undefined>;
  /** Keys that begin so, in their order. */
  list(prefix: string): Promise<string[]>;
  /** The same a page at a time, with sizes. @param after leaves out keys up to this one */
  find(prefix: string, after?: string): AsyncGenerator<Found>;
  remove(key: string): Promise<void>;
}

/** AWS wants the bucket in the host, which its certificate covers for names without dots alone; others want it in the path. */
function addressOf({ bucket, region, endpoint }: BucketOptions): string {
  if (endpoint !== undefined) return `${endpoint.replace(/\/+$/, "")}/${bucket}`;
  const host = awsHost("s3", region);
  return bucket.includes(".") ? `https://${host}/${bucket}` : `https://${bucket}.${host}`;
}

interface Reply {
  readonly content: Buffer;
  /** Empty where the answer has none. */
  readonly tag: string;
}

const digest = (algorithm: "md5" | "sha256", body: Buffer | undefined, encoding: "hex" | "base64"): string =>
  createHash(algorithm)
    .update(body ?? "")
    .digest(encoding);

/** AWS lends keys for an hour. */
const RENEW_MS = 1_800_000;

/**
 * @param retry how long a request is tried again, asked for each one
 * @param renew gives keys anew, for work that takes longer than these hold
 */
export function openBucket(
  options: BucketOptions,
  keys: Keys,
  retry: () => RetryOptions,
  renew: () => Promise<Keys> = () => Promise.resolve(keys),
): Bucket {
  const clientOf = (own: Keys) => new AwsClient({ ...own, region: options.region, service: "s3", retries: 0 });
  let [client, since] = [clientOf(keys), Date.now()];
  const address = addressOf(options);
  /** One request. Undefined where the service itself says that there is no such object. */
  const send = async (method: string, path: string, what: string, body?: Buffer): Promise<Reply | undefined> => {
    if (Date.now() - since > RENEW_MS) [client, since] = [clientOf(await renew()), Date.now()];
    const request = await client.sign(`${address}${path}`, {
      method,
      headers: {
        // The service compares what arrives with the digest that was signed.
        "x-amz-content-sha256": digest("sha256", body, "hex"),
        // Buckets with Object Lock take no object without it.
        ...(body === undefined ? {} : { "content-md5": digest("md5", body, "base64") }),
      },
      ...(body === undefined ? {} : { body }),
    });
    const answer = await reach(request);
    const content = await contentOf(answer);
    // Such as the page of a login.
    if (answer.ok && answer.headers.get("content-type")?.startsWith("text/html"))
      throw new TransientError(`${what}: found the page ${excerpt(String(content))}, expected an answer of S3`);
    if (answer.ok) return { content, tag: answer.headers.get("etag") ?? "" };
    const text = String(content);
    const code = codeOf(text);
    if (answer.status === 404 && code !== undefined && code !== "NoSuchBucket") return undefined;
    throw failure(what, answer.status, text);
  };
  const ask = <T>(what: string, attempt: (what: string) => Promise<T>) =>
    retryUntil(what, retry(), () => attempt(what));
  const pathOf = (key: string): string => `/${key.split("/").map(encodeURIComponent).join("/")}`;
  const name = `s3://${options.bucket}`;
  const read = (key: string) =>
    ask(`reading ${name}/${key}`, async (what) => (await send("GET", pathOf(key), what))?.content);
  async function* find(prefix: string, start?: string): AsyncGenerator<Found> {
    let after: string | undefined;
    do {
      const query = new URLSearchParams({
        "list-type": "2",
        prefix,
        ...(start === undefined ? {} : { "start-after": start }),
        ...(after ? { "continuation-token": after } : {}),
      });
      // A plus sign is a blank to some services and a plus to others.
      const path = `/?${query.toString().replaceAll("+", "%20")}`;
      const text = await ask(`listing ${name}/${prefix}`, async (what) => {
        const found = String((await send("GET", path, what))?.content ?? "");
        if (/<ListBucketResult[\s>]/.test(found)) return found;
        throw new TransientError(`${what}: found ${excerpt(found)}, expected a listing of S3`);
      });
      for (const [, object = ""] of text.matchAll(/<Contents>(.*?)<\/Contents>/gs)) {
        const [key = "", size = "0"] = ["Key", "Size"].map((tag) => new RegExp(`<${tag}>([^<]*)<`).exec(object)?.[1]);
        yield { key: unescape(key), size: Number(size) };
      }
      after = /<NextContinuationToken>([^<]+)</.exec(text)?.[1];
      if (after !== undefined) after = unescape(after);
      else if (/<IsTruncated>true</.test(text))
        throw new Error(
          `listing ${name}/${prefix}: the service does not say where it goes on, as ListObjectsV2 has it`,
        );
    } while (after !== undefined);
  }
  return {
    name,
    put: (key, content) =>
      ask(`writing ${name}/${key}`, async (what) => {
        const body = typeof content === "string" ? Buffer.from(content) : content;
        const path = pathOf(key);
        const { tag = "" } = (await send("PUT", path, what, body)) ?? {};
        // Mostly the tag is the content's digest; where the service encrypts by a key of its own, only the object tells.
        if (tag.includes(digest("md5", body, "hex"))) return;
        if (!(await send("GET", path, what))?.content.equals(body))
          throw new TransientError(`${what}: the answer was that it is done, but the object is not there`);
      }),
    get: async (key) => (await read(key))?.toString(),
    read,
    remove: (key) =>
      ask(`deleting ${name}/${key}`, async (what) => {
        await send("DELETE", pathOf(key), what);
      }),
    find,
    list: async (prefix) => {
      const keys: string[] = [];
      for await (const { key } of find(prefix)) keys.push(key);
      return keys;
    },
  };
}

const ENTITIES: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" };

const unescape = (text: string): string =>
  text.replace(/&(?:#(\d+)|#x([0-9a-f]+)|(\w+));/gi, (all, decimal?: string, hex?: string, name?: string) => {
    if (name !== undefined) return ENTITIES[name] ?? all;
    return String.fromCodePoint(decimal === undefined ? Number.parseInt(hex ?? "", 16) : Number(decimal));
  });
