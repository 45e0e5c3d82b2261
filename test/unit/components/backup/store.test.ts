import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { mock } from "node:test";
import { runAgentCli } from "../../../../agent/cli.ts";
import { openS3Bucket } from "../../../../components/backup/job/metadata/bucket.ts";
import { loadS3Credentials } from "../../../../components/backup/job/metadata/credentials.ts";
import {
  createBackupId,
  isBackupId,
  type MetadataSnapshot,
  PREVIOUS_CLUSTER_SUFFIX,
  parseBackupIdTime,
} from "../../../../components/backup/job/metadata/format.ts";
import { printBackupList } from "../../../../components/backup/job/metadata/inspect.ts";
import {
  type BackupStore,
  listBackupIds,
  pruneOldBackups,
  readBackup,
  writeBackup,
} from "../../../../components/backup/job/metadata/store.ts";
import { type FakeS3, startFakeS3 } from "../../../support/fakes/fakeS3.ts";

const DAY = 24 * 3_600_000;
const SNAPSHOT: MetadataSnapshot = {
  topics: [{ name: "user.events", id: null, partitions: 3, replicationFactor: 3, config: { "retention.ms": "1000" } }],
  rights: [{ principal: "User:orders", acls: ['allow Read on topic "user.events" from "*"'] }],
  limits: [{ entity: { user: null }, quotas: { producer_byte_rate: 1000.5 } }],
  users: [{ name: "orders", mechanisms: ["SCRAM-SHA-512"] }],
  groups: [{ name: "g — ü", offsets: { "user.events": { "0": { offset: 12, note: "n" } } } }],
};

describe("the backup store", () => {
  let s3: FakeS3;
  let store: BackupStore;
  const retry = { deadline: 0, say: () => undefined };
  const about = (id: string) => ({
    id,
    taken: new Date(parseBackupIdTime(id)).toISOString(),
    reason: "hand" as const,
    cluster: "c",
  });
  const make = async (daysAgo: number) =>
    (await writeBackup(store, SNAPSHOT, about(createBackupId(new Date(Date.now() - daysAgo * DAY))))).id;

  beforeEach(async () => {
    s3 = await startFakeS3("kafka-backups");
    const place = { bucket: "kafka-backups", region: "eu-central-1", endpoint: s3.endpoint };
    const keys = { accessKeyId: "key", secretAccessKey: "secret" };
    store = { prefix: "one & only/", bucket: openS3Bucket(place, keys, () => retry) };
  });
  afterEach(() => {
    s3.close();
  });

  it("reads back what was written", async () => {
    const id = await make(0);
    assert.ok(isBackupId(id));
    assert.deepEqual((await readBackup(store, id)).snapshot, SNAPSHOT);
    assert.equal(s3.calls.at(-7)?.split("/").at(-1), "manifest.json");
  });

  it("does not list a backup whose upload failed at any request", async () => {
    const whole = await make(1);
    const all = s3.calls.length;
    for (let request = 1; request <= all; request += 1) {
      const end = s3.calls.length + request;
      s3.refuse = () => (s3.calls.length >= end ? 403 : undefined);
      await assert.rejects(make(0), /403 AccessDenied not for you/);
      s3.refuse = () => undefined;
      assert.deepEqual(await listBackupIds(store), [whole]);
    }
  });

  for (const fault of ["damaged", "missing"])
    it(`does not list a backup if a file is ${fault} after its upload was confirmed`, async () => {
      const { bucket } = store;
      const put = async (key: string, content: string | Buffer): Promise<void> => {
        await bucket.put(key, content);
        if (!key.endsWith("/groups.jsonl")) return;
        if (fault === "damaged") s3.objects.set(key, "{}\n");
        else s3.objects.delete(key);
      };
      store = { ...store, bucket: { ...bucket, put } };
      await assert.rejects(make(0), new RegExp(`groups\\.jsonl is ${fault}`));
      assert.deepEqual(await listBackupIds(store), []);
    });

  it("marks the last backup of a previous cluster in the list, even if the cluster.id is the same", async () => {
    const id = (day: number) => `2026-01-0${day}T00-00-00Z-0000`;
    const topic = (name: string, uuid: string) => ({ name, id: uuid, partitions: 1, replicationFactor: 1, config: {} });
    const lives = [[], ["a1"], ["a1", "b1"], ["b1"], [], ["a2"], ["a2", "b2"]];
    for (const [day, ids] of lives.entries()) {
      const topics = ids.map((uuid) => topic(uuid.slice(0, 1), uuid));
      await writeBackup(store, { ...SNAPSHOT, topics }, about(id(day + 1)));
    }
    const lines: string[] = [];
    const line = (said: string) => lines.push(said);
    await printBackupList(store, {
      line,
      error: line,
      progress: line,
      document: () => undefined,
      terminationMessage: [],
    });
    assert.equal(lines.length, lives.length, "some are missing");
    const former = lines.filter((one) => one.endsWith(PREVIOUS_CLUSTER_SUFFIX)).map((one) => one.split("  ")[0]);
    assert.deepEqual(former, [id(4)]);
  });

  it("reports which file is damaged or missing", async () => {
    const id = await make(0);
    s3.objects.set(`one & only/${id}/groups.jsonl`, "{}\n");
    await assert.rejects(readBackup(store, id), /groups\.jsonl is damaged/);
    s3.objects.delete(`one & only/${id}/groups.jsonl`);
    await assert.rejects(readBackup(store, id), /groups\.jsonl is missing/);
  });

  it("rejects a backup with a newer format version", async () => {
    const id = await make(0);
    const key = `one & only/${id}/manifest.json`;
    s3.objects.set(key, (s3.objects.get(key) ?? "").replace('"version": 1', '"version": 2'));
    await assert.rejects(readBackup(store, id), /found version 2 of the format, expected at most 1/);
  });

  it("deletes expired backups except for the newest seven, and the files of interrupted runs", async () => {
    const ids: string[] = [];
    for (const days of [90, 80, 70, 60, 5, 4, 3, 2, 1]) ids.unshift(await make(days));
    const leftover = `one & only/${createBackupId(new Date(Date.now() - 2 * DAY))}/topics.jsonl`;
    const running = `one & only/${createBackupId(new Date())}/topics.jsonl`;
    s3.objects.set(leftover, "").set(running, "").set("one & only/notes.txt", "mine");
    assert.deepEqual(await pruneOldBackups(store, 30 * DAY, Date.now()), ids.slice(7));
    assert.deepEqual(await listBackupIds(store), ids.slice(0, 7));
    assert.deepEqual(
      [s3.objects.has(leftover), s3.objects.has(running), s3.objects.has("one & only/notes.txt")],
      [false, true, true],
    );
  });

  it("does not list a partly deleted backup", async () => {
    for (const days of [90, 7, 6, 5, 4, 3, 2, 1]) await make(days);
    let deleted = 0;
    s3.refuse = (call) => (call.startsWith("DELETE") && (deleted += 1) > 1 ? 403 : undefined);
    await assert.rejects(pruneOldBackups(store, 30 * DAY, Date.now()), /403/);
    assert.equal((await listBackupIds(store)).length, 7);
  });

  it("retries if S3 responds with 503", async () => {
    let busy = 2;
    s3.refuse = () => ((busy -= 1) >= 0 ? 503 : undefined);
    const patient = { deadline: Date.now() + 10_000, say: () => undefined };
    const place = { bucket: "kafka-backups", region: "x", endpoint: s3.endpoint };
    const bucket = openS3Bucket(place, { accessKeyId: "key", secretAccessKey: "s" }, () => patient);
    await bucket.put("a", "text");
    assert.equal(await bucket.get("a"), "text");
    assert.equal(await bucket.get("b"), undefined);
  });

  describe("behind a proxy that responds instead of S3", () => {
    const place = () => ({ bucket: "kafka-backups", region: "x", endpoint: s3.endpoint });
    const open = (ms: number) =>
      openS3Bucket(place(), { accessKeyId: "key", secretAccessKey: "s" }, () => ({
        deadline: Date.now() + ms,
        say: () => undefined,
      }));
    const ANSWERS = [
      { status: 404, body: "404 page not found" },
      { status: 200, body: "<html><title>Sign in</title></html>" },
      { status: 200, body: "" },
    ];
    for (const answer of ANSWERS) {
      const what = `${answer.status} ${JSON.stringify(answer.body)}`;
      it(`does not treat the response ${what} as a success`, async () => {
        s3.objects.set("a", "old");
        s3.inFront = () => answer;
        const bucket = open(0);
        await assert.rejects(bucket.put("b", "text"), /writing s3:\/\/kafka-backups\/b: /);
        await assert.rejects(bucket.list(""), /listing s3:\/\/kafka-backups\/: /);
        if (answer.body !== "") await assert.rejects(bucket.get("a"), /reading .*: .*"(404 page not found|Sign in)"/);
        if (answer.body !== "") await assert.rejects(bucket.remove("a"), /deleting s3:\/\/kafka-backups\/a: /);
        assert.deepEqual([...s3.objects], [["a", "old"]]);
      });

      it(`retries after the response ${what} until S3 is back`, async () => {
        s3.objects.set("a", "old");
        let left = 0;
        s3.inFront = () => ((left -= 1) >= 0 ? answer : undefined);
        const bucket = open(10_000);
        left = 1;
        await bucket.put("b", "text");
        left = 1;
        assert.deepEqual(await bucket.list(""), ["a", "b"]);
        assert.equal(s3.objects.get("b"), "text");
      });
    }
  });

  it("verifies a write by reading it back only if the ETag is not a checksum, as in an encrypting bucket", async () => {
    await store.bucket.put("plain", "text");
    s3.encrypts = true;
    await store.bucket.put("encrypted", "text");
    assert.deepEqual(s3.calls, ["PUT plain", "PUT encrypted", "GET encrypted"]);
    const id = await make(0);
    assert.deepEqual((await readBackup(store, id)).snapshot, SNAPSHOT);
  });

  it("rejects a truncated listing without a continuation token", async () => {
    const body = "<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>";
    s3.inFront = () => ({ status: 200, body });
    await assert.rejects(store.bucket.list(""), /lacks the continuation token/);
  });

  it("retries after a RequestTimeout error", async () => {
    let late = 1;
    const body = "<Error><Code>RequestTimeout</Code><Message>too slow</Message></Error>";
    s3.inFront = () => ((late -= 1) >= 0 ? { status: 400, body } : undefined);
    const place = { bucket: "kafka-backups", region: "x", endpoint: s3.endpoint };
    const patient = { deadline: Date.now() + 10_000, say: () => undefined };
    await openS3Bucket(place, { accessKeyId: "key", secretAccessKey: "s" }, () => patient).put("a", "text");
  });

  it("renews temporary AWS credentials before they expire", async () => {
    const place = { bucket: "kafka-backups", region: "x", endpoint: s3.endpoint };
    const old = { accessKeyId: "old", secretAccessKey: "s" };
    const renew = () => Promise.resolve({ accessKeyId: "key", secretAccessKey: "s" });
    const bucket = openS3Bucket(place, old, () => retry, renew);
    await assert.rejects(bucket.put("a", "text"), /403/);
    mock.timers.enable({ apis: ["Date"], now: Date.now() + 40 * 60_000 });
    try {
      await bucket.put("a", "text");
    } finally {
      mock.timers.reset();
    }
  });

  it("reports that the bucket does not exist", async () => {
    const place = { bucket: "other", region: "x", endpoint: s3.endpoint };
    const bucket = openS3Bucket(place, { accessKeyId: "key", secretAccessKey: "s" }, () => retry);
    await assert.rejects(bucket.get("a"), /reading s3:\/\/other\/a: 404 NoSuchBucket/);
  });
});

describe("S3 credentials", () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "keys-"));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  it("sign requests for the region in BACKUP_REGION", async () => {
    writeFileSync(join(folder, "AWS_ACCESS_KEY_ID"), "key");
    writeFileSync(join(folder, "AWS_SECRET_ACCESS_KEY"), "secret");
    const s3 = await startFakeS3("kafka-backups");
    s3.region = "fr-par";
    const sink = { write: () => true };
    const env = { BACKUP_BUCKET: "kafka-backups", BACKUP_ENDPOINT: s3.endpoint, BACKUP_KEYS: folder };
    const list = (more: NodeJS.ProcessEnv) =>
      runAgentCli(["backup-list", "--brokers", "k:1"], { ...env, ...more }, { out: sink, err: sink });
    try {
      assert.equal(await list({ BACKUP_REGION: "fr-par" }), 0);
      assert.notEqual(await list({}), 0);
    } finally {
      s3.close();
    }
  });

  it("are read from a mounted Secret, and a missing key is reported", async () => {
    writeFileSync(join(folder, "AWS_ACCESS_KEY_ID"), "id\n");
    await assert.rejects(loadS3Credentials(folder, "x", {}), /has no AWS_SECRET_ACCESS_KEY/);
    writeFileSync(join(folder, "AWS_SECRET_ACCESS_KEY"), "secret");
    assert.deepEqual(await loadS3Credentials(folder, "x", {}), { accessKeyId: "id", secretAccessKey: "secret" });
  });

  it("are rejected if the session token exists but cannot be read", async () => {
    const secret = mkdtempSync(join(folder, "unreadable-"));
    for (const key of ["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY"]) writeFileSync(join(secret, key), "value");
    mkdirSync(join(secret, "AWS_SESSION_TOKEN"));
    await assert.rejects(loadS3Credentials(secret, "x", {}), /EISDIR/);
  });

  describe("for the IAM role of the ServiceAccount", () => {
    const LENT =
      "<A><AccessKeyId>key</AccessKeyId><SecretAccessKey>secret</SecretAccessKey><SessionToken>token</SessionToken></A>";
    let answers: { readonly status: number; readonly body: string }[];
    let asked: string[];
    let env: NodeJS.ProcessEnv;
    let server: Server;
    beforeEach(async () => {
      [answers, asked] = [[], []];
      server = createServer((request, response) => {
        void text(request).then((body) => {
          asked.push(body);
          const { status, body: answer } = answers.shift() ?? { status: 200, body: LENT };
          response.writeHead(status).end(answer);
        });
      });
      await new Promise<void>((ready) => server.listen(0, "127.0.0.1", ready));
      writeFileSync(join(folder, "token"), "jwt");
      env = {
        AWS_ROLE_ARN: "arn:aws:iam::1:role/backup",
        AWS_WEB_IDENTITY_TOKEN_FILE: join(folder, "token"),
        AWS_ENDPOINT_URL_STS: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
      };
    });
    afterEach(() => {
      server.closeAllConnections();
      server.close();
    });

    it("are requested from STS with the pod's token", async () => {
      const keys = await loadS3Credentials(undefined, "eu-central-1", env);
      assert.deepEqual(keys, { accessKeyId: "key", secretAccessKey: "secret", sessionToken: "token" });
      assert.match(asked.join(""), /Action=AssumeRoleWithWebIdentity&.*WebIdentityToken=jwt/);
      await assert.rejects(
        loadS3Credentials(undefined, "x", {}),
        /this pod has no AWS credentials.*check backup\.oidcProvider/,
      );
    });

    it("are requested again while STS is busy or does not accept the token yet", async () => {
      answers = [
        { status: 503, body: "" },
        { status: 400, body: "<Error><Code>InvalidIdentityToken</Code><Message>no key yet</Message></Error>" },
        { status: 200, body: "<html>" },
      ];
      const s3 = await startFakeS3("kafka-backups");
      const sink = { write: () => true };
      try {
        const args = ["--brokers", "k:1", "--bucket", "kafka-backups", "--endpoint", s3.endpoint];
        assert.equal(await runAgentCli(["backup-list", ...args], env, { out: sink, err: sink }), 0);
        assert.equal(asked.length, 4);
      } finally {
        s3.close();
      }
    });
  });
});
