/** Tests the restart loop with ZooKeeper members, which answer four-letter commands on loopback. */
import assert from "node:assert/strict";
import dns from "node:dns";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { mock } from "node:test";
import { NodeGroupTarget } from "../../../../../components/rollout/job/restart/target.ts";
import { changedSet, SimulatedNodes } from "../../../../support/fakes/restarts/simulatedNodes.ts";

/** @param states the role of each member, or null if it serves no requests */
async function choose(...states: readonly (string | null)[]): Promise<string> {
  const servers = states.map((state) =>
    createServer((socket) => socket.once("data", () => socket.end(state ? `zk_server_state\t${state}\n` : ""))),
  );
  await Promise.all(servers.map((server) => once(server.listen(0, "127.0.0.1"), "listening")));
  const members = servers.map((server, id) => `zookeeper-${id}.invalid:${(server.address() as AddressInfo).port}`);
  // A member's pod is recognised by its host name.
  const lookup = mock.method(dns, "lookup", (_host: string, _options: object, done: (...args: unknown[]) => void) => {
    done(null, [{ address: "127.0.0.1", family: 4 }]);
  });
  try {
    const nodes = new SimulatedNodes([changedSet("zookeeper", states.length)], "zookeeper");
    const group = { role: nodes.role, sets: nodes.sets, members, startTimeout: 0 };
    const target = new NodeGroupTarget(nodes.context(), group, () => Promise.resolve([]));
    const pods = await target.readPods();
    const choice = await target.choose(pods, pods);
    return ("batch" in choice ? choice.batch.map(({ name }) => name) : choice.waiting).join();
  } finally {
    lookup.mock.restore();
    for (const server of servers) server.close();
  }
}

describe("the next ZooKeeper member to restart", () => {
  it("is not the leader", async () => {
    assert.equal(await choose("leader", "follower", "follower"), "zookeeper-2");
    assert.equal(await choose("follower", "follower", "leader"), "zookeeper-1");
  });

  it("R-CRD-12 waits while another member serves no requests, even if its pod is Ready", async () => {
    assert.equal(await choose(null, "leader", "follower"), "zookeeper-0 does not serve requests");
    assert.equal(await choose("follower", "leader", null), "zookeeper-2");
  });
});
