/** Runs the preStop hook as the kubelet does, against shutdown gates that respond, fail to respond, or recover. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { once } from "node:events";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { promisify } from "node:util";
import { stopGateScript } from "../../../../../components/brokers/start/probes.ts";
import { describeOnLinux } from "../../../../support/linuxOnly.ts";

/** Runs the hook against a gate that has one handler for each request, and returns the requests and the outcome. */
async function hook(limit: number, ...gate: ((response: ServerResponse) => unknown)[]) {
  const asked: string[] = [];
  const http = createServer((request, response) => {
    asked.push(`${request.method ?? ""} ${request.url ?? ""}`);
    gate[asked.length - 1]?.(response);
  });
  http.listen(0, "127.0.0.1");
  await once(http, "listening");
  const { port } = http.address() as AddressInfo;
  if (gate.length === 0) http.close();
  const start = Date.now();
  try {
    const failed = await promisify(execFile)("bash", ["-c", stopGateScript(port, limit)]).then(
      () => false,
      () => true,
    );
    return { asked, failed, seconds: Math.floor((Date.now() - start) / 1000) };
  } finally {
    http.close();
    http.closeAllConnections();
  }
}

describeOnLinux("the preStop hook", () => {
  const open = (response: ServerResponse) => response.end("this node may stop\n");

  it("R-BRK-28 exits only after the shutdown gate has opened", async () => {
    const later = (response: ServerResponse) => setTimeout(open, 1_200, response);
    const { seconds, ...answer } = await hook(20, later);
    assert.deepEqual(answer, { asked: ["GET /gate"], failed: false });
    assert.ok(seconds >= 1 && seconds < 15, String(seconds));
  });

  it("R-BRK-28 retries if the sidecar drops the connection or responds with 404", async () => {
    const torn = (response: ServerResponse) => response.destroy();
    const lost = (response: ServerResponse) => response.writeHead(404).end();
    const { seconds, ...answer } = await hook(20, torn, lost, open);
    assert.deepEqual(answer, { asked: Array(3).fill("GET /gate"), failed: false });
    assert.ok(seconds >= 2 && seconds < 15, String(seconds));
  });

  it("fails if the sidecar does not respond in time or is not running", async () => {
    const never = await hook(1, () => undefined);
    assert.deepEqual([never.failed, never.seconds < 15], [true, true]);
    const nobody = await hook(1);
    assert.deepEqual([nobody.failed, nobody.seconds < 15], [true, true]);
  });
});
