/**
 * Tests a combined node that stops after the quorum was lost because the other nodes stopped. Covers the sidecar's
 * decision and the shell script that acts on it.
 */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { SidecarClusterReader } from "../../../../../components/brokers/job/sidecar/clusterView.ts";
import type { QuorumStatus } from "../../../../../components/brokers/job/sidecar/protocol/quorumRequests.ts";
import { createShutdownGateServer, type SidecarState } from "../../../../../components/brokers/job/sidecar/server.ts";
import { isQuorumGone } from "../../../../../components/brokers/job/sidecar/shutdown.ts";
import { renderShellTemplate } from "../../../../../components/shared/shellTemplate.ts";
import { peerStates, runningPeer } from "../../../../support/fakes/peers.ts";
import { describeOnLinux } from "../../../../support/linuxOnly.ts";
import { projectPath } from "../../../../support/paths.ts";

describe("a combined node that stops last", () => {
  describe("has a sidecar that", () => {
    const address = { host: "localhost", port: 1 };
    const voters = new Map([0, 1, 2].map((id) => [id, address]));
    /** Returns the decision and the second at which it is made. By default, the server closes its port after 300 s. */
    const verdict = async (at: (second: number) => Partial<SidecarClusterReader>) => {
      let clock = 0;
      const now = () => at(clock / 1000);
      const gone = await isQuorumGone(
        {
          node: { id: 0, broker: address, controller: address, kraft: true, voters },
          serving: () => now().serving?.() ?? Promise.resolve(clock < 300_000),
          quorum: () => now().quorum?.() ?? Promise.resolve(undefined),
          peers: (hosts) => now().peers?.(hosts) ?? Promise.resolve(peerStates()),
        },
        () => clock,
        (milliseconds) => Promise.resolve((clock += milliseconds)),
      );
      return [gone, clock / 1000];
    };
    const answering = (stopping: boolean) => ({
      peers: () => Promise.resolve(peerStates(runningPeer(1, { stopping }))),
    });

    it("R-BRK-28 reports the quorum as gone after 30 s without a leader, if no other voter keeps running", async () => {
      assert.deepEqual(await verdict(() => ({})), [true, 30]);
      assert.deepEqual(await verdict(() => answering(true)), [true, 30]);
      const led = { quorum: () => Promise.resolve({} as QuorumStatus) };
      assert.deepEqual(await verdict((second) => (second <= 100 ? led : {})), [true, 130]);
    });

    it("R-BRK-28 keeps waiting if another voter's pod has come back", async () => {
      assert.deepEqual(await verdict((second) => (second >= 20 ? answering(false) : {})), [false, 300]);
    });

    it("R-BRK-28 does not report the quorum as gone once the server has closed its port to flush its logs", async () => {
      assert.deepEqual(await verdict((second) => ({ serving: () => Promise.resolve(second < 29) })), [false, 29]);
    });
  });

  describeOnLinux("has a process 1 that", () => {
    const SHELL = projectPath("components/brokers/start/shell");
    const THREE = "process.roles=broker,controller\ncontroller.quorum.voters=0@a:1,1@b:1,2@c:1\n";
    /** A server that keeps running after SIGTERM, as a stuck broker does, and exits on SIGQUIT. */
    const SERVER = `process.on("SIGTERM", () => console.log("TERM")).on("SIGQUIT", () => process.exit(7));
      console.log(process.pid); setTimeout(() => {}, 60_000);`;

    /** Returns the container's exit status, and whether the server was its first process. */
    async function stopped(properties: string, isGone: boolean) {
      const folder = mkdtempSync(join(tmpdir(), "kafka-combined-"));
      const sidecar = createShutdownGateServer(() => ({ isQuorumGone: () => Promise.resolve(isGone) }) as SidecarState);
      await once(sidecar.listen(0, "127.0.0.1"), "listening");
      try {
        writeFileSync(join(folder, "properties"), properties);
        const text = renderShellTemplate("combined", { GATE_PORT: (sidecar.address() as AddressInfo).port }, {}, SHELL);
        const script = `set -eu\nproperties=properties\n${text}\nexec "$@"`;
        const shell = spawn("sh", ["-c", script, "sh", process.execPath, "-e", SERVER], { cwd: folder });
        const ended = once(shell, "exit");
        const isFirst = Number(String(await once(shell.stdout, "data"))) === shell.pid;
        const told = once(shell.stdout, "data");
        shell.kill("SIGTERM");
        await told;
        if (!isGone || isFirst) shell.kill("SIGQUIT");
        return { status: (await ended)[0] as unknown, isFirst };
      } finally {
        sidecar.close();
        rmSync(folder, { recursive: true });
      }
    }

    it("R-BRK-28 kills the server if the sidecar reports that the quorum is gone", async () => {
      assert.deepEqual(await stopped(THREE, true), { status: 137, isFirst: false });
    });

    it("otherwise forwards signals and exits with the server's exit code", async () => {
      assert.deepEqual(await stopped(THREE, false), { status: 7, isFirst: false });
    });

    it("is the server itself if the node is only a broker, or is the only voter", async () => {
      for (const properties of [THREE.replace(",controller", ""), THREE.replace(",1@b:1,2@c:1", "")])
        assert.deepEqual(await stopped(properties, true), { status: 7, isFirst: true });
    });
  });
}).timeout(60_000);
