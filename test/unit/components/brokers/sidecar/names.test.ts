/**
 * Tests how peers are found while a whole stack is deleted. The Service that provides the pods' DNS names is deleted
 * before the pods have stopped.
 */
import assert from "node:assert/strict";
import dns from "node:dns";
import { once } from "node:events";
import { type AddressInfo, createServer, type Server } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import {
  createSidecarClusterReader,
  type SidecarClusterReader,
} from "../../../../../components/brokers/job/sidecar/clusterView.ts";
import { createSafeShutdownGate } from "../../../../../components/brokers/job/sidecar/gate.ts";
import { createMinimalHttpServer } from "../../../../../components/brokers/job/sidecar/http.ts";
import { runningPeer } from "../../../../support/fakes/peers.ts";
import { quorumServer } from "../../../../support/fakes/quorumServer.ts";
import { describeOnLinux } from "../../../../support/linuxOnly.ts";

const hostOf = (id: number) => `controller-${id - 100}.headless.kafka.svc.test`;
const ADDRESSES: Readonly<Record<string, string>> = { [hostOf(101)]: "127.0.0.2", [hostOf(102)]: "127.0.0.3" };
const HOSTS = new Map([101, 102].map((id) => [id, hostOf(id)]));

// Only Linux answers on loopback addresses other than 127.0.0.1.
describeOnLinux("the sidecar's DNS lookups", () => {
  const usual = dns.lookup;
  let servers: Server[] = [];
  /** The names that resolve, with their addresses. A lookup of any other name fails. */
  let names: Readonly<Record<string, string>>;
  /** The error code of a failed lookup. */
  let code: string;
  let port: number;

  const lookup = (host: string, _: unknown, done: (error: Error | null, found?: dns.LookupAddress[]) => void) => {
    const address = host.startsWith("127.") ? host : names[host.replace(/\.$/, "")];
    if (address === undefined) done(Object.assign(new Error(`${code} ${host}`), { code }));
    else done(null, [{ address, family: 4 }]);
  };

  beforeEach(async () => {
    names = ADDRESSES;
    code = "ENOTFOUND";
    dns.lookup = lookup as unknown as typeof dns.lookup;
    port = 0;
    servers = [];
    for (const [index, address] of Object.values(ADDRESSES).entries()) {
      const state = runningPeer(101 + index, { stopping: true });
      const server = createMinimalHttpServer(() => ({ status: 200, text: JSON.stringify(state) })).listen(
        port,
        address,
      );
      await once(server, "listening");
      ({ port } = server.address() as AddressInfo);
      servers.push(server);
    }
    const refusing = createServer((socket) => socket.once("data", () => socket.destroy()));
    servers.push(refusing.listen(port, "127.0.0.1"));
    await once(refusing, "listening");
  });
  afterEach(() => {
    dns.lookup = usual;
    for (const server of servers) server.close();
  });

  /** Returns the cluster reader of a controller whose server accepts connections but is not the leader. */
  const controller = (change: Partial<Parameters<typeof createSidecarClusterReader>[0]> = {}) => {
    const own = { host: "127.0.0.1", port };
    const voters = new Map([[100, own], ...[...HOSTS].map(([id, host]) => [id, { host, port: 1 }] as const)]);
    return createSidecarClusterReader(
      { id: 100, kraft: true, broker: undefined, controller: own, voters, ...change },
      port,
    );
  };
  const looks = async (clusterView: SidecarClusterReader, times: number) => {
    for (let look = 0; look < times; look += 1) await clusterView.quorum();
  };
  const asked = async (clusterView: SidecarClusterReader) => [...(await clusterView.peers(HOSTS)).keys()];

  it("fall back to the peers' last known addresses if no peer's name exists any more", async () => {
    const clusterView = controller();
    await looks(clusterView, 2);
    names = {};
    await asked(clusterView);
    assert.deepEqual(await asked(clusterView), [101, 102]);
  });

  it("do not fall back to known addresses while another peer's name resolves, or if DNS is unavailable", async () => {
    const clusterView = controller();
    await looks(clusterView, 2);
    names = { [hostOf(101)]: "127.0.0.2" };
    await asked(clusterView);
    assert.deepEqual(
      await asked(clusterView),
      [101],
      "the other one's pod is away, and its address may be another pod's",
    );
    names = {};
    code = "EAI_AGAIN";
    await asked(clusterView);
    assert.deepEqual(await asked(clusterView), []);
  });

  it("use absolute names, because the DNS server of a search domain may be unreachable", async () => {
    const asked: string[] = [];
    dns.lookup = ((host: string, ...rest: [unknown, Parameters<typeof lookup>[2]]) => {
      asked.push(host);
      lookup(host, ...rest);
    }) as unknown as typeof dns.lookup;
    const clusterView = controller();
    await looks(clusterView, 1);
    await clusterView.peers(HOSTS);
    assert.deepEqual(
      [...new Set(asked.filter((host) => !host.startsWith("127.")))],
      [101, 102].map((id) => `${hostOf(id)}.`),
    );
  });

  it("do not delay a shutdown of all nodes if the DNS records disappear first", async () => {
    const clusterView = controller();
    await looks(clusterView, 2);
    names = {};
    const started = Date.now();
    const gate = createSafeShutdownGate(clusterView, { budget: 60_000, log: () => undefined, pause: () => sleep(10) });
    assert.equal(await gate.enter(), "all controllers are stopping, and no broker is left");
    assert.ok(Date.now() - started < 5_000);
  });

  it("determine the possible voters while there is no leader, and leave out pods that do not exist", async () => {
    const voters = new Map([100, 101, 102, 103].map((id) => [id, { host: hostOf(id), port: 1 }] as const));
    const clusterView = controller({ voters, dynamic: { listener: "CONTROLLER", bootstrap: [100, 101, 102] } });
    const members = async () => {
      const { all, active } = await clusterView.members();
      return [[...all], [...active]];
    };
    const both = [101, 102];
    assert.deepEqual(await members(), [both, both]);
    names = {};
    code = "EAI_AGAIN";
    assert.deepEqual((await members())[0], [101, 102, 103], "the DNS server may be ill");
  });

  it("are not needed by the only controller to see that it leads", async () => {
    names = {};
    const leader = await quorumServer(() => 100);
    servers.push(leader);
    const own = { host: "127.0.0.1", port: (leader.address() as AddressInfo).port };
    const clusterView = controller({
      controller: own,
      voters: new Map([[100, { host: hostOf(100), port: 1 }]]),
    });
    assert.equal((await clusterView.quorum())?.leader, 100);
  });
});
