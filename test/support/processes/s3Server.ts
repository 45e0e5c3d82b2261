/** A real S3 server on this machine, which checks signatures: versitygw, built from its Go module. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AwsClient } from "aws4fetch";
import { findFreePorts } from "../../../bench/brokers.ts";
import { buildGoBinaries } from "../../../local/build/go.ts";
import { cacheFolder } from "../../../local/cache.ts";
import { pollUntil } from "../cluster/kube.ts";

export interface S3Server {
  readonly endpoint: string;
  readonly bucket: string;
  /** A folder with the access keys, in the layout of a mounted Secret. */
  readonly keys: string;
  /** The same access keys, as the data of a Secret. */
  readonly secret: Readonly<Record<string, string>>;
  put(key: string, body: string): Promise<void>;
  stop(): Promise<void>;
}

const KEYS = { AWS_ACCESS_KEY_ID: "kafka-backup", AWS_SECRET_ACCESS_KEY: "not-a-secret-of-anybody" };

/**
 * @param bucket the bucket to create
 * @param host the address of this machine on which the server listens. Defaults to loopback.
 */
export async function startS3Server(bucket: string, host = "127.0.0.1"): Promise<S3Server> {
  const program = join(await buildGoBinaries(cacheFolder(), "versitygw", console.log), "versitygw");
  const folder = mkdtempSync(join(tmpdir(), "s3-"));
  const [data, side, keys] = ["data", "side", "keys"].map((name) => join(folder, name)) as [string, string, string];
  for (const one of [data, side, keys]) mkdirSync(one);
  for (const [name, value] of Object.entries(KEYS)) writeFileSync(join(keys, name), value);
  const [port = 0] = await findFreePorts(1);
  const access = ["--access", KEYS.AWS_ACCESS_KEY_ID, "--secret", KEYS.AWS_SECRET_ACCESS_KEY];
  // `--sidecar` keeps object metadata in a separate folder, because not every file system has extended attributes.
  const args = [...access, "--port", `${host}:${port}`, "--quiet", "posix", "--sidecar", side, data];
  const server = spawn(program, args, { stdio: ["ignore", "ignore", "inherit"], env: {} });
  const endpoint = `http://${host}:${port}`;
  const client = new AwsClient({
    accessKeyId: KEYS.AWS_ACCESS_KEY_ID,
    secretAccessKey: KEYS.AWS_SECRET_ACCESS_KEY,
    region: "us-east-1",
    service: "s3",
  });
  await pollUntil("the S3 server to make a bucket", 120, async () => {
    const answer = await client.fetch(`${endpoint}/${bucket}`, { method: "PUT" }).catch(() => undefined);
    return answer?.ok ?? false;
  });
  return {
    endpoint,
    bucket,
    keys,
    secret: KEYS,
    put: async (key, body) => {
      const answer = await client.fetch(`${endpoint}/${bucket}/${key}`, { method: "PUT", body });
      if (!answer.ok) throw new Error(await answer.text());
    },
    stop: async () => {
      server.kill();
      await once(server, "exit");
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
