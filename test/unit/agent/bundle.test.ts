import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { bundleAgent, bundleSidecar, type ProgramBundle } from "../../../agent/bundle.ts";
import { loadAgentCommands } from "../../../agent/cli.ts";
import { packSelfExtracting } from "../../../agent/pack.ts";

describe("agent bundle", () => {
  let bundle: ProgramBundle;
  before(async () => {
    bundle = await bundleAgent();
  });

  it("is packed to less than 55% of a ConfigMap's size limit", () => {
    const bytes = Buffer.byteLength(packSelfExtracting(bundle.code));
    assert.ok(bytes < 0.55 * 2 ** 20, `${bytes} bytes`);
  });

  it("is reproducible, and its digest is the SHA-256 of its code", async () => {
    assert.deepEqual(await bundleAgent(), bundle);
    assert.equal(bundle.digest, createHash("sha256").update(bundle.code).digest("hex"));
  });

  it("contains no paths of the machine that built it", () => {
    assert.ok(!bundle.code.includes(process.cwd()));
    assert.ok(!bundle.code.includes("node_modules/"));
  });

  it("does not contain the legacy flags", () => {
    assert.ok(bundle.code.includes("--client-config"));
    assert.ok(!bundle.code.includes("--end-compaction"));
  });

  it("runs from an empty folder, without packages, and has the commands of all components", async () => {
    const roles = await loadAgentCommands();
    assert.ok(roles.some(({ name }) => name === "reconcile"));
    const folder = mkdtempSync(join(tmpdir(), "bundle-"));
    try {
      writeFileSync(join(folder, "agent.mjs"), packSelfExtracting(bundle.code));
      const node = (...args: string[]) =>
        execFileSync(process.execPath, ["agent.mjs", ...args], {
          cwd: folder,
          env: { TMPDIR: folder },
          encoding: "utf8",
        });
      const help = node("--help");
      for (const { name } of roles) assert.match(help, new RegExp(`^ {2}${name} `, "m"));
      // This command loads the Kafka client library and exits with the exit code of its error.
      writeFileSync(join(folder, "client.properties"), "");
      assert.throws(() => node("reconcile", '{"topics":"."}', "--brokers", "127.0.0.1:1"), { status: 64 });
    } finally {
      rmSync(folder, { recursive: true });
    }
  });
});

describe("sidecar bundle", () => {
  it("is small and has no client library, because every Kafka pod keeps it in memory", async () => {
    const { code } = await bundleSidecar();
    // The only hard limit is the 1 MiB of a ConfigMap. This one leaves room for our own code, and fails if a library is
    // bundled by accident.
    assert.ok(Buffer.byteLength(code) < 60_000, `${Buffer.byteLength(code)} bytes`);
  });
});
