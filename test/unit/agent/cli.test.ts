import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runAgentCli } from "../../../agent/cli.ts";
import { certificateRestartCommand } from "../../../components/rollout/job/index.ts";
import { lastLinesWithinBytes, writeTerminationMessage } from "../../../components/shared/runtime/exit.ts";
import { reconcileCommand } from "../../../components/topics/job/index.ts";
import { verifyCommand } from "../../../components/verify/job/index.ts";
import { agentArgv } from "../../support/agent/commandInputs.ts";

/** Runs the command line in this process and returns its output. */
async function agent(args: readonly string[], env: NodeJS.ProcessEnv = {}) {
  let stdout = "";
  let stderr = "";
  const out = { write: (text: string) => (stdout += text) };
  const err = { write: (text: string) => (stderr += text) };
  const code = await runAgentCli(args, env, { out, err });
  return { code, stdout, stderr };
}

/** Returns a local port that nothing listens on. */
async function closedPort(): Promise<number> {
  const server = createServer();
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const address = server.address();
  await new Promise((resolve) => server.close(resolve));
  return typeof address === "object" && address ? address.port : 0;
}

const RECONCILE = agentArgv(reconcileCommand.withInput({ topics: "/nowhere" }));
const VERIFY = agentArgv(verifyCommand.withInput({ spec: "/nowhere" }));

describe("agent command line", () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "agent-"));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });
  const file = (name: string, text: string) => {
    writeFileSync(join(folder, name), text);
    return join(folder, name);
  };

  it("lists its commands in the help, and each command lists its exit codes", async () => {
    const top = await agent(["--help"]);
    assert.equal(top.code, 0);
    for (const role of ["reconcile", "verify", "renew"]) {
      assert.match(top.stdout, new RegExp(`^ {2}${role} `, "m"));
      const help = await agent([role, "--help"]);
      assert.equal(help.code, 0);
      for (const code of ["0  ", "1  ", "2  ", "3  ", "64 "])
        assert.match(help.stdout, new RegExp(`^ {2}${code} ?\\w`, "m"));
    }
  });

  for (const [problem, args, message] of [
    ["an unknown role", ["reconsile"], /unknown command 'reconsile'.*\n.*Did you mean reconcile/],
    ["an unknown option", [...RECONCILE, "--brokers", "k:1", "--chekc"], /unknown option '--chekc'/],
    ["a missing --brokers option", RECONCILE, /'--brokers <list>' not specified/],
    ["a broker without a port", [...RECONCILE, "--brokers", "kafka"], /found broker "kafka", expected host:port/],
    ["an invalid timeout", [...RECONCILE, "--brokers", "k:1", "--timeout", "soon"], /such as 300s/],
    ["a record count of 0", [...VERIFY, "--brokers", "k:1", "--records", "0"], /integer of at least 1/],
    ["a missing JSON input", ["renew", "--brokers", "k:1"], /missing required argument 'input'/],
    ["a truncated JSON input", ["renew", '{"sets":[', "--brokers", "k:1"], /expected a JSON object/],
    ["a JSON input that is not an object", ["renew", "null", "--brokers", "k:1"], /expected a JSON object/],
    ["a folder that does not exist", [...RECONCILE, "--brokers", "k:1"], /ENOENT.*nowhere/],
    ["a spec file that does not exist", [...VERIFY, "--brokers", "k:1"], /ENOENT.*nowhere/],
  ] as const) {
    it(`exits with 64 for ${problem}`, async () => {
      const { code, stdout, stderr } = await agent(args);
      assert.equal(code, 64);
      assert.match(stdout + stderr, message);
    });
  }

  it("exits with 64 for an unsupported security protocol, and reports which one it found", async () => {
    const config = file("client.properties", "security.protocol=KERBEROS\n");
    const topics = mkdtempSync(join(folder, "topics-"));
    const args = [...agentArgv(reconcileCommand.withInput({ topics })), "--brokers", "k:1", "--client-config", config];
    const { code, stdout } = await agent(args);
    assert.equal(code, 64);
    assert.match(stdout, /client.properties: found security.protocol=KERBEROS, expected PLAINTEXT or SSL or/);
  });

  it("fails if a command needs the API server and the pod has no token", async () => {
    const { code, stdout } = await agent(
      agentArgv(certificateRestartCommand.withInput({ sets: [], grace: 0, settle: 0 })),
      {
        KAFKA_BROKERS: "k:1",
      },
    );
    assert.equal(code, 1);
    assert.match(stdout, /^failed: ENOENT: .*\/api\/namespace/);
  });

  it("gives up at its timeout, and writes the error as JSON and to the termination log", async () => {
    const topics = mkdtempSync(join(folder, "topics-"));
    const termination = file("termination", "");
    const brokers = `127.0.0.1:${await closedPort()}`;
    const args = [
      ...agentArgv(reconcileCommand.withInput({ topics })),
      "--timeout",
      "1s",
      "--json",
      "--termination-log",
      termination,
    ];
    const { code, stdout } = await agent(args, { KAFKA_BROKERS: brokers });
    assert.equal(code, 1);
    const { outcome, message } = JSON.parse(stdout) as Record<string, string>;
    assert.equal(outcome, "failed");
    assert.match(message ?? "", new RegExp(`^brokers at ${brokers}: gave up after \\d s: connect ECONNREFUSED`));
    assert.equal(readFileSync(termination, "utf8"), `failed: ${message}\n`);
  });
});

describe("termination message", () => {
  it("keeps the last whole lines that fit", () => {
    assert.equal(lastLinesWithinBytes(["one", "two", "three"], 10), "two\nthree\n");
    assert.equal(lastLinesWithinBytes(["é".repeat(10)], 5), "éé");
    assert.equal(lastLinesWithinBytes([], 10), "");
  });

  it("is skipped without an error if the termination log does not exist", () => {
    assert.doesNotThrow(() => {
      writeTerminationMessage("/nowhere/termination-log", ["failed"]);
    });
  });
});
