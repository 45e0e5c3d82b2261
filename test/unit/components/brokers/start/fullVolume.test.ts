/** Tests the start of a node whose volume is full. Kafka would delete records if it started on that volume. */
import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { brokerProperties } from "../../../../../components/brokers/config/serverProperties.ts";
import { kafkaInitScript } from "../../../../../components/brokers/start/startScripts.ts";
import { renderProperties } from "../../../../../kafka/properties.ts";
import { describeOnLinux } from "../../../../support/linuxOnly.ts";
import { nodePathsUnder } from "../../../../support/nodes/nodePaths.ts";
import { INPUT } from "../../../../support/nodes/serverInput.ts";
import { stubVolumeSize } from "../../../../support/nodes/volumeSize.ts";

const GIB = 2 ** 20;

describeOnLinux("init script on a full volume", () => {
  let root: string;
  let script: ChildProcess | undefined;
  const at = (file: string) => join(root, file);
  const log = () => (existsSync(at("log")) ? readFileSync(at("log"), "utf8") : "");
  const reserve = () => (existsSync(at("data/.reserve")) ? statSync(at("data/.reserve")).size / 1024 : undefined);
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), "kafka-room-"));
    const paths = nodePathsUnder(root);
    for (const directory of Object.values(paths) as string[]) mkdirSync(directory);
    writeFileSync(at("config/server.properties"), renderProperties(brokerProperties(INPUT)));
    writeFileSync(at("storage.sh"), "#!/bin/sh\n", { mode: 0o755 });
    const input = { distribution: "apache", nodeIdBase: 0, paths, storageTool: at("storage.sh") } as const;
    writeFileSync(at("init.sh"), kafkaInitScript({ ...input, sizeSetting: "controllers.storage.data" }));
  });
  afterEach(() => {
    script?.kill("SIGKILL");
    rmSync(root, { recursive: true });
  });

  /** Starts a node on a volume of `size` KiB, of which `written` KiB are used. */
  const start = (size: number, written: number): Promise<unknown[]> => {
    const env = {
      PATH: stubVolumeSize(root, size, written),
      HOSTNAME: "kafka-2",
      CLUSTER_ID: "x",
      TERMINATION_LOG: at("why"),
    };
    script = spawn("sh", ["-c", 'exec sh init.sh echo "the server runs" > log 2>&1'], {
      cwd: root,
      env,
      stdio: "ignore",
    });
    return once(script, "exit");
  };
  const waits = async () => {
    while (!log().includes("waits for room") && script?.exitCode === null) await sleep(10);
  };

  it("frees its reserve to start, and if that is used up, waits for free space and logs why", async () => {
    await start(GIB, GIB / 2);
    assert.match(log(), /the server runs/);
    assert.equal(reserve(), Math.floor(GIB / 50));

    await start(GIB, GIB - 20_971);
    assert.match(
      log(),
      /was full, and its reserve of 20 MiB is free now: raise controllers\.storage\.data[^]*the server runs/,
    );
    assert.equal(reserve(), undefined, "made anew where there is plenty alone");

    writeFileSync(at("bin/sleep"), '#!/bin/sh\necho "$1" >> slept\nexec /bin/sleep 0.02\n', { mode: 0o755 });
    const ended = start(GIB, GIB - 5_000);
    await waits();
    assert.match(
      log(),
      /data has 4 MiB free, expected at least 20, [^\n]*delete records[^\n]*Raise controllers\.storage\.data to 1536Mi/,
    );
    stubVolumeSize(root, 0);
    await sleep(100);
    assert.doesNotMatch(log(), /the server runs/, "it is as full as it was known to be");
    stubVolumeSize(root, 2 * GIB, GIB);
    assert.deepEqual(await ended, [0, null]);
    assert.match(log(), /the server runs/);
    assert.match(readFileSync(at("slept"), "utf8"), /^(10\n)+$/);
    assert.equal(reserve(), Math.floor((2 * GIB) / 50));
  });

  it("exits at once without starting the server if its pod is deleted while it waits", async () => {
    const ended = start(GIB, GIB);
    await waits();
    const told = performance.now();
    script?.kill("SIGTERM");
    assert.deepEqual(await ended, [143, null]);
    assert.ok(performance.now() - told < 5_000);
    assert.doesNotMatch(log(), /the server runs/);
  });

  it("starts on a large disk that other files have almost filled, and if the disk usage is unknown", async () => {
    await start(1_000 * GIB, 999 * GIB);
    assert.match(log(), /the server runs/);
    assert.equal(reserve(), undefined);
    // With a size of 0, `df` reports no usage.
    await start(0, 0);
    assert.match(log(), /df did not say how full [^]*the server runs/);
  });
});
