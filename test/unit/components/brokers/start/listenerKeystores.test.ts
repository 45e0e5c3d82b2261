/** The init script's wait for the key stores that the sidecar builds from existing Secrets. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { appendFileSync, mkdirSync, writeFileSync } from "node:fs";
import { pollUntil } from "../../../../support/cluster/kube.ts";
import { CLUSTER, initRuns } from "../../../../support/nodes/initRuns.ts";

describe("a node whose listeners use existing Secrets", () => {
  const { paths, at, run } = initRuns();
  const input = { convertedKeystores: at("keystores") };
  const keystore = (name: string) => at("keystores", `outside-${name}.pem`);
  const declare = (...names: string[]) => {
    const lines = names.map((name) => `listener.name.extra_${name}.ssl.keystore.location=${keystore(name)}\n`);
    appendFileSync(at("config/server.properties"), lines.join(""));
  };
  beforeEach(() => {
    mkdirSync(input.convertedKeystores);
    // This run writes the script. It must not wait, because no property refers to a key store yet.
    assert.equal(run({}, input).status, 0);
  });

  /** Runs the script in the background, and kills it afterwards in case it still waits. */
  async function whileStarting(env: object, check: (output: () => string) => Promise<void>): Promise<void> {
    const variables = { PATH: process.env["PATH"], HOSTNAME: "kafka-2", CLUSTER_ID: CLUSTER, ...env };
    const child = spawn("sh", ["init.sh", "echo", "server starts"], { cwd: at(), env: variables });
    let output = "";
    child.stdout.on("data", (chunk) => (output += String(chunk)));
    try {
      await check(() => output);
    } finally {
      child.kill("SIGKILL");
    }
  }
  const untilPrinted = (output: () => string, text: string) =>
    pollUntil(text, 10, () => Promise.resolve(output().includes(text)));

  it("starts when all key stores exist, and refers to the sidecar's log if that takes long", async () => {
    declare("apps", "office");
    writeFileSync(keystore("apps"), "pem");
    // This makes the script poll without pausing.
    mkdirSync(at("bin"), { recursive: true });
    writeFileSync(at("bin", "sleep"), "#!/bin/sh\n", { mode: 0o755 });
    await whileStarting({ PATH: `${at("bin")}:${process.env["PATH"] ?? ""}` }, async (output) => {
      await untilPrinted(output, `waits for a certificate: the sidecar has not written ${keystore("office")}`);
      assert.match(output().trimEnd().split("\n").at(-1) ?? "", /^waits /, "up and status read the last line");
      writeFileSync(keystore("office"), "pem");
      await untilPrinted(output, "server starts");
      assert.equal(output().match(/waits for a certificate/g)?.length, 1);
    });
  }).timeout(40_000);

  it("does not wait in an older pod, whose container restarts with the script of the next pod", async () => {
    declare("office");
    writeFileSync(`${paths.config}/revision`, "next");
    await whileStarting({ REVISION: "older" }, async (output) => {
      await untilPrinted(output, "server starts");
    });
  }).timeout(40_000);
});
