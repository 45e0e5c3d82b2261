/** Tests a pod that is terminated while its init script is still preparing the node. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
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

describeOnLinux("init script that receives SIGTERM", () => {
  let root: string;
  beforeEach(() => {
    root = mkdtempSync(join(tmpdir(), "kafka-init-"));
  });
  afterEach(() => {
    rmSync(root, { recursive: true });
  });

  // The kernel delivers a signal to process 1 of a container only if that process has a handler for it. Without a
  // handler, the server would start anyway and run until the pod's termination grace period is over.
  it("handles the signal, as process 1 must, and exits without starting the server", async () => {
    const at = (file: string) => join(root, file);
    const paths = nodePathsUnder(root);
    for (const directory of Object.values(paths) as string[]) mkdirSync(directory);
    writeFileSync(at("config/server.properties"), renderProperties(brokerProperties(INPUT)));
    writeFileSync(at("storage.sh"), "#!/bin/sh\ntrue > formatting\nsleep 0.3\n", { mode: 0o755 });
    const storageTool = at("storage.sh");
    writeFileSync(at("init.sh"), kafkaInitScript({ distribution: "apache", nodeIdBase: 0, paths, storageTool }));
    const env = { PATH: stubVolumeSize(root), HOSTNAME: "kafka-2", CLUSTER_ID: "x", TERMINATION_LOG: at("why") };
    const script = spawn("sh", ["init.sh", "touch", "server"], { cwd: root, env, stdio: "ignore" });
    const ended = once(script, "exit");
    while (!existsSync(at("formatting")) && script.exitCode === null) await sleep(10);
    script.kill("SIGTERM");
    assert.deepEqual(await ended, [143, null]);
    assert.equal(existsSync(at("server")), false);
  });
});
