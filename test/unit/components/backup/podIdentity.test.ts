/** Credentials from EKS Pod Identity. Every request goes to a mock on loopback. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { loadS3Credentials, RoleNotAssumedError } from "../../../../components/backup/job/metadata/credentials.ts";
import { isAllowedCredentialsUrl } from "../../../../components/backup/job/metadata/podIdentity.ts";
import { openBackupStore } from "../../../../components/backup/job/variables.ts";
import { TransientError } from "../../../../kafka/client/retry.ts";
import { startFakeS3 } from "../../../support/fakes/fakeS3.ts";

const credentials = (minutesLeft: number): string =>
  JSON.stringify({
    AccessKeyId: "key",
    SecretAccessKey: "hunter2",
    Token: "session",
    Expiration: new Date(Date.now() + minutesLeft * 60_000),
  });

describe("EKS Pod Identity", () => {
  let answers: (readonly [status: number, body: string])[];
  let requests: string[];
  let env: NodeJS.ProcessEnv;
  let folder: string;
  let origin: string;
  const agent = createServer((request, response) => {
    requests.push(`${request.method} ${request.url} ${request.headers.authorization}`);
    const [status, body] = answers.shift() ?? [200, credentials(360)];
    response.writeHead(status, { location: "/elsewhere" }).end(body);
  });
  const writeToken = (token: string) => {
    writeFileSync(join(folder, "token"), token);
  };
  const load = (more: NodeJS.ProcessEnv = {}) => loadS3Credentials(undefined, "eu-central-1", { ...env, ...more });

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "pod-identity-"));
    await once(agent.listen(0, "127.0.0.1"), "listening");
    origin = `http://127.0.0.1:${(agent.address() as AddressInfo).port}`;
    env = {
      AWS_CONTAINER_CREDENTIALS_FULL_URI: `${origin}/v1/credentials`,
      AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE: join(folder, "token"),
    };
  });
  beforeEach(() => {
    [answers, requests] = [[], []];
    writeToken("jwt");
  });
  after(() => {
    agent.closeAllConnections();
    agent.close();
    rmSync(folder, { recursive: true });
  });

  it("exchanges the token file, rather than the token variable, for credentials", async () => {
    const { accessKeyId, secretAccessKey, sessionToken } = await load({ AWS_CONTAINER_AUTHORIZATION_TOKEN: "other" });
    assert.deepEqual([accessKeyId, secretAccessKey, sessionToken], ["key", "hunter2", "session"]);
    assert.deepEqual(requests, ["GET /v1/credentials jwt"]);
  });

  it("has a lower precedence than IRSA", async () => {
    answers = [[403, ""]];
    const irsa = { AWS_ROLE_ARN: "role", AWS_WEB_IDENTITY_TOKEN_FILE: join(folder, "token") };
    await assert.rejects(
      load({ ...irsa, AWS_ENDPOINT_URL_STS: `${origin}/sts` }),
      /could not assume the IAM role role/,
    );
    assert.deepEqual(requests, ["POST /sts undefined"]);
  });

  it("renews credentials that are about to expire, with the current token", async () => {
    answers = [
      [503, ""],
      [200, credentials(4)],
    ];
    const s3 = await startFakeS3("kafka-backups");
    try {
      const retry = () => ({ deadline: Date.now() + 10_000, say: () => undefined });
      const { bucket } = await openBackupStore({ bucket: "kafka-backups", endpoint: s3.endpoint }, retry, env);
      writeToken("rotated");
      await bucket.put("one", "1");
      await bucket.put("two", "2");
      assert.deepEqual(
        requests.map((request) => request.split(" ").at(-1)),
        ["jwt", "jwt", "rotated"],
      );
    } finally {
      s3.close();
    }
  });

  it("reports a refusal with a remedy, and follows no redirect", async () => {
    answers = [
      [400, "AccessDeniedException"],
      [307, ""],
    ];
    await assert.rejects(
      load(),
      (error) => !(error instanceof TransientError) && /400 .*trust policy/.test(String(error)),
    );
    await assert.rejects(load(), /no credentials: 307/);
  });

  it("keeps tokens and keys out of its errors", async () => {
    answers = [[200, credentials(360).slice(0, -1)]];
    await assert.rejects(load(), {
      message: "EKS Pod Identity provides no credentials: found no AccessKeyId in its response",
    });
    answers = [[400, "cannot parse jwt"]];
    await assert.rejects(load(), /400 "cannot parse \(not shown\)"/);
    writeToken("first\nsecond");
    await assert.rejects(load(), /token: expected a token of printable characters on one line$/);
  });

  // The backup before a change does not report a RoleNotAssumedError, because the deployment creates that role later.
  it("reports a missing association as an error that no deployment resolves", async () => {
    await assert.rejects(
      loadS3Credentials(undefined, "eu-central-1", { BACKUP_POD_IDENTITY: "true" }),
      (error) => !(error instanceof RoleNotAssumedError) && /create-pod-identity-association/.test(String(error)),
    );
  });

  it("checks the URL before it sends the token", async () => {
    const url = origin.replace("http:", "ftp:");
    await assert.rejects(load({ AWS_CONTAINER_CREDENTIALS_FULL_URI: url }), /FULL_URI: found ftp:.*expected HTTPS/);
  });

  // This only compares text, and sends nothing.
  it("allows the URLs that the AWS SDKs allow", () => {
    const plain = (hosts: readonly string[]) => hosts.map((host) => `http://${host}/v1/credentials`);
    const allowed = ["https://a.example", ...plain(["127.1.2.3", "[::1]:80", "169.254.170.23", "[fd00:ec2::23]"])];
    const refused = ["no URL", ...plain(["a.example", "127.0.0.1.example", "127.0.0.1@a.example", "192.0.2.1"])];
    assert.deepEqual([...allowed, ...refused].filter(isAllowedCredentialsUrl), allowed);
  });
});
