/** The scripts with which a worker requires a login, and the client that sends it. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { workerAuthenticationParts } from "../../../../components/connect/authentication.ts";
import { restLoginFolder } from "../../../../components/connect/config/restLogin.ts";
import { CONNECT_REST_PORT } from "../../../../components/connect/config/workers.ts";
import { statusCommands } from "../../../../components/connect/job/reasonCommands.ts";
import { ConnectRestClient } from "../../../../components/connect/job/rest.ts";
import { TransientError } from "../../../../kafka/client/retry.ts";

const WORKERS = "kafka-connect";
/** Its Base64 form is longer than one line of the `base64` program. */
const PASSWORD = "0123456789".repeat(8);
const LOGIN = { username: "kafka-rest", password: PASSWORD };
const ALTERNATE = { "alternate-username": "kafka-rest.2", "alternate-password": "the-other-password" };
const parts = workerAuthenticationParts(WORKERS, {}, { security: { mode: "scram", betweenNodes: "scram" } });

describe("the login for the workers' REST API", () => {
  let root: string;
  let worker: Server;
  /** The `username:password` that the fake worker accepts, or undefined if it accepts every request. */
  let accepted: string | undefined;

  const port = (): number => (worker.address() as AddressInfo).port;
  /** Moves the pod's paths below the test's folder. */
  const here = (text: string): string =>
    text.replace(/(?<![\w-])\/run\//g, (folder) => `${root}${folder}`).replace(`/${CONNECT_REST_PORT}`, `/${port()}`);
  const secretFolder = (): string => here(restLoginFolder(WORKERS));
  const credentialsFile = (): string => here("/run/kafka-connect-rest/credentials.properties");
  const writeSecret = (data: Readonly<Record<string, string>>): void => {
    for (const [key, value] of Object.entries(data)) writeFileSync(join(secretFolder(), key), value);
  };
  const run = (command: readonly string[]) =>
    new Promise<{ failed: boolean; output: string }>((resolve) => {
      const [program = "", ...args] = command.map(here);
      const env = {
        HOME: root,
        PATH: process.env["PATH"] ?? "",
        TERMINATION_LOG: join(root, "termination"),
      };
      execFile(program, args, { env }, (error, stdout, stderr) => {
        resolve({ failed: error !== null, output: `${stdout}${stderr}`.trim() });
      });
    });
  const start = () => run([...parts.command, "echo", "the worker runs"]);
  const probe = () => run((parts.probe("/health").exec as { command: string[] }).command);

  beforeEach(async () => {
    root = mkdtempSync(join(tmpdir(), "rest-login-"));
    accepted = `kafka-rest:${PASSWORD}`;
    worker = createServer(({ headers }, response) => {
      if (accepted === undefined || headers.authorization === `Basic ${btoa(accepted)}`) response.end("[]");
      else response.writeHead(401).end("User cannot access the resource.");
    });
    await once(worker.listen(0, "127.0.0.1"), "listening");
    for (const { mountPath } of parts.mounts) mkdirSync(here(mountPath as string), { recursive: true });
  });
  afterEach(() => {
    worker.close();
    worker.closeAllConnections();
    rmSync(root, { recursive: true });
  });

  describe("a worker's start script", () => {
    it("accepts both logins of a rotation, and only the current login once the container restarts without the other", async () => {
      writeSecret({ ...LOGIN, ...ALTERNATE });
      assert.deepEqual(await start(), { failed: false, output: "the worker runs" });
      assert.equal(
        readFileSync(credentialsFile(), "utf8"),
        `kafka-rest.2=the-other-password\nkafka-rest=${PASSWORD}\n`,
      );

      for (const key of Object.keys(ALTERNATE)) rmSync(join(secretFolder(), key));
      await start();
      assert.equal(readFileSync(credentialsFile(), "utf8"), `kafka-rest=${PASSWORD}\n`);
    });

    for (const [what, data, key] of [
      ["an empty Secret", {}, "username"],
      ["an empty password", { ...LOGIN, password: "" }, "password"],
      ["the placeholders of a rendered Secret", { username: "REDACTED", password: "REDACTED" }, "password"],
      ["a password that ends in a line break", { ...LOGIN, password: `${PASSWORD}\n` }, "password"],
      ["a username that would start a comment", { ...LOGIN, username: "#me" }, "username"],
      ["a second login without a password", { ...LOGIN, "alternate-username": "other" }, "alternate-password"],
      [
        "two logins with one name",
        { ...LOGIN, ...ALTERNATE, "alternate-username": "kafka-rest" },
        "alternate-username",
      ],
    ] as const) {
      it(`does not start the worker with ${what}`, async () => {
        writeSecret(data);
        const { failed, output } = await start();
        assert.ok(failed);
        assert.doesNotMatch(output, new RegExp(`the worker runs|${PASSWORD}`));
        const message = readFileSync(join(root, "termination"), "utf8");
        assert.ok(message.startsWith(`refused: Secret kafka-connect-rest-login, key ${key}: `), message);
      });
    }
  });

  describe("a worker's probe", () => {
    beforeEach(async () => {
      writeSecret(LOGIN);
      await start();
    });

    it("keeps the login with which the worker has started", async () => {
      writeSecret({ password: "a-password-of-the-next-start" });
      assert.deepEqual(await probe(), { failed: false, output: "" });
    });

    it("fails if the worker rejects the login", async () => {
      accepted = "somebody:else";
      const output = "GET /health with the login: found the status '401', expected 200";
      assert.deepEqual(await probe(), { failed: true, output });
    });

    it("fails if the worker needs no login", async () => {
      accepted = undefined;
      const output = "GET /health without a login: found the status '200', expected 401";
      assert.deepEqual(await probe(), { failed: true, output });
    });
  });

  describe("the agent's client", () => {
    const client = () => new ConnectRestClient(`http://127.0.0.1:${port()}`, secretFolder());

    it("retries a rejected login, and follows a rotation without a restart", async () => {
      const api = client();
      const isRetried = (text: RegExp) => (error: unknown) =>
        error instanceof TransientError && text.test(error.message) && !error.message.includes(PASSWORD);
      await assert.rejects(api.classes(), isRetried(/401 the workers require a login/));
      writeSecret(LOGIN);
      assert.deepEqual(await api.classes(), []);

      accepted = "kafka-rest.2:next";
      await assert.rejects(api.classes(), isRetried(/401 the workers reject the login/));
      writeSecret({ username: "kafka-rest.2", password: "next" });
      await api.put("orders", {});
    });

    it("prints commands that log in only if the workers require it", () => {
      const url = "http://kafka-connect.shop.svc.cluster.local:8083";
      assert.match(
        statusCommands({ url, hasLogin: true }, "a"),
        /-K <\(kubectl -n shop get secret kafka-connect-rest-login /,
      );
      assert.doesNotMatch(statusCommands({ url, hasLogin: false }, "a"), /secret/);
    });
  });
});
