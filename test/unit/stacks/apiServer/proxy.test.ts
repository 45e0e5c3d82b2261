/** Which API servers are reached through a proxy, and that every kind of connection uses the proxy. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer as createHttpServer } from "node:http";
import { createServer } from "node:https";
import { type AddressInfo, connect, createServer as createTcpServer, type Server, type Socket } from "node:net";
import { networkInterfaces } from "node:os";
import { pipeline } from "node:stream";
import { inspect } from "node:util";
import { Watch } from "@kubernetes/client-node";
import { execInContainer } from "../../../../deploy/cluster/podExec.ts";
import { createKubernetesClient } from "../../../../stacks/apiServer/client.ts";
import { proxyExemption, proxyForServer } from "../../../../stacks/apiServer/proxy.ts";
import { describeApiError } from "../../../../stacks/apiServer/retry.ts";
import { createTestCa, serverCertificate } from "../../../support/security/certificates.ts";

const PROXY = "http://proxy.example:3128/";

describe("the proxy for an API server", () => {
  for (const [noProxy, direct, proxied] of [
    ["", ["localhost", "127.0.0.1:6443", "127.8.0.1", "[::1]", "0.0.0.0:6443"], ["api.example", "192.0.2.1"]],
    ["*", ["api.example", "192.0.2.1"], []],
    ["corp.example", ["corp.example", "api.corp.example:6443"], ["megacorp.example"]],
    [".corp.example,*.lab.example", ["a.corp.example", "a.lab.example"], ["corp.example", "lab.example"]],
    [" other , API.example:6443 ,,", ["api.example:6443"], ["api.example"]],
    ["api.example:443", ["api.example"], ["api.example:6443"]],
    ["192.0.2.0/25,2001:db8::/64", ["192.0.2.127", "[2001:db8::5]:6443"], ["192.0.2.128", "[2001:db8:1::5]"]],
    [
      "192.0.2.1:6443,[2001:db8::1]:443,2001:db8::2",
      ["192.0.2.1:6443", "[2001:db8::1]", "[2001:db8::2]"],
      ["192.0.2.1"],
    ],
    ["192.0.2.0/33,.2.1,:443,::/0", [], ["192.0.2.1", "api.example"]],
  ] as const) {
    it(`follows NO_PROXY="${noProxy}"`, () => {
      const isDirect = (host: string) => !proxyForServer(`https://${host}`, { HTTPS_PROXY: PROXY, NO_PROXY: noProxy });
      assert.deepEqual([...direct, ...proxied].filter(isDirect), direct);
    });
  }

  it("reads lower-case variables unless the upper-case ones are set, and assumes HTTP", () => {
    const proxyWith = (env: Record<string, string>) => proxyForServer("https://api.example", env);
    assert.equal(proxyWith({ HTTPS_PROXY: "", https_proxy: "proxy.example:3128" }), PROXY);
    assert.equal(proxyWith({ HTTPS_PROXY: PROXY, https_proxy: "other.example" }), PROXY);
    assert.equal(proxyWith({ HTTPS_PROXY: PROXY, no_proxy: "api.example" }), undefined);
    assert.equal(proxyWith({ HTTP_PROXY: PROXY }), undefined);
  });

  it("ignores a URL with an invalid escape, as kubectl does", () => {
    assert.equal(proxyForServer("https://api.example", { HTTPS_PROXY: "http://me:100%@proxy.example" }), undefined);
  });

  it("lets a SOCKS proxy resolve names", () => {
    const HTTPS_PROXY = "socks5://me:secret@proxy.example:1080";
    assert.equal(proxyForServer("https://api.example", { HTTPS_PROXY }), "socks5h://me:secret@proxy.example:1080");
  });

  it("is not used for this machine's addresses, on which local clusters listen", () => {
    const own = Object.values(networkInterfaces()).flatMap((list = []) =>
      list.filter(({ family }) => family === "IPv4"),
    );
    for (const { address } of own)
      assert.equal(proxyForServer(`https://${address}`, { HTTPS_PROXY: PROXY }), undefined);
  });

  it("can be switched off for one server, keeping the user's exceptions", () => {
    const server = "https://10.244.0.1:6443";
    assert.deepEqual(proxyExemption(server, { https_proxy: PROXY, no_proxy: ".corp" }), {
      NO_PROXY: ".corp,10.244.0.1",
    });
    assert.deepEqual(proxyExemption(server, {}), {});
  });
});

describe("the Kubernetes client behind a proxy", () => {
  /** Names below `localhost` are not exempt. The proxy connects every tunnel to the test's API server. */
  const HOST = "api.localhost";
  const environment = process.env;
  const ca = createTestCa("cluster");
  const portOf = (server: Server): number => (server.address() as AddressInfo).port;
  let [tunnels, paths]: [string[], string[]] = [[], []];
  const api = createServer(serverCertificate(ca, "api", [HOST]), (request, response) => {
    paths.push(request.url?.split("?")[0] ?? "");
    if (request.headers.upgrade) response.writeHead(403).end();
    else if (request.url?.includes("/log")) response.writeHead(200, { "content-type": "text/plain" }).end("started");
    else response.writeHead(200, { "content-type": "application/json" }).end('{"items":[]}\n');
  });
  const proxy = createHttpServer().on("connect", (request, socket) => {
    const login = Buffer.from(request.headers["proxy-authorization"]?.replace("Basic ", "") ?? "", "base64");
    tunnels.push(`${String(login)}@${request.url}`);
    if (String(login).startsWith("stranger:")) {
      socket.end("HTTP/1.1 407 Proxy Authentication Required\r\n\r\n");
      return;
    }
    socket.write("HTTP/1.1 200 OK\r\n\r\n");
    pipeline(socket, connect(portOf(api), "127.0.0.1"), socket, () => undefined);
  });
  /** The server's side of RFC 1928 and RFC 1929, for a client that logs in and asks for a host name. */
  async function serveSocks(socket: Socket): Promise<void> {
    const answer = async (...reply: number[]): Promise<Buffer> => {
      const [request] = (await once(socket, "data")) as [Buffer];
      socket.write(Buffer.from(reply));
      return request;
    };
    await answer(5, 2);
    const login = await answer(1, 0);
    const target = await answer(5, 0, 0, 1, 0, 0, 0, 0, 0, 0);
    const userEnd = 2 + login.readUInt8(1);
    const [user, password, host] = [
      login.subarray(2, userEnd),
      login.subarray(userEnd + 1),
      target.subarray(5, -2),
    ].map(String);
    tunnels.push(`${user}:${password}@${host}:${target.readUInt16BE(target.length - 2)}`);
    pipeline(socket, connect(portOf(api), "127.0.0.1"), socket, () => undefined);
  }
  const socksProxy = createTcpServer((socket) => void serveSocks(socket));
  const proxyUrl = (login: string): string => `http://${login}@127.0.0.1:${portOf(proxy)}`;
  const clientFor = (more: object = {}) => {
    const cluster = { server: `https://${HOST}:${portOf(api)}`, "certificate-authority-data": btoa(ca.cert), ...more };
    const kubeconfig = JSON.stringify({
      clusters: [{ name: "test", cluster }],
      users: [{ name: "test", user: { token: "token" } }],
      contexts: [{ name: "test", context: { cluster: "test", user: "test" } }],
    });
    return createKubernetesClient({ kubeconfig, context: "test" }, { retryMs: 0 });
  };

  before(() => Promise.all([api, proxy, socksProxy].map((server) => once(server.listen(0, "127.0.0.1"), "listening"))));
  beforeEach(() => {
    [tunnels, paths] = [[], []];
    process.env = { ...environment, HTTPS_PROXY: proxyUrl("env:p%40ss"), NO_PROXY: "other.example" };
  });
  afterEach(() => {
    process.env = environment;
  });
  after(() => {
    api.closeAllConnections();
    for (const server of [api, proxy, socksProxy]) server.close();
  });

  it("tunnels requests, logs, watches and exec", async () => {
    const { core, kubeconfig } = clientFor();
    await core.listNamespacedPod({ namespace: "kafka" });
    assert.equal(await core.readNamespacedPodLog({ namespace: "kafka", name: "kafka-0" }), "started");
    await new Promise((resolve) => void new Watch(kubeconfig).watch("/api/v1/nodes", {}, () => undefined, resolve));
    const container = { namespace: "kafka", pod: "kafka-0", container: "kafka" };
    await assert.rejects(execInContainer(kubeconfig, container, ["true"], 10), /403/);
    assert.deepEqual(
      paths.map((path) => path.split("/").at(-1)),
      ["pods", "log", "nodes", "exec"],
    );
    // The first two requests may share a tunnel, but the watch and the exec have their own.
    assert.deepEqual(new Set(tunnels), new Set([`env:p@ss@${HOST}:${portOf(api)}`]));
    assert.ok(tunnels.length >= 3);
  });

  it("reports that the proxy rejects the login, without the password", async () => {
    process.env["HTTPS_PROXY"] = proxyUrl("stranger:hunter2");
    const error = await clientFor()
      .core.listNamespacedPod({ namespace: "kafka" })
      .catch((cause: unknown) => cause);
    assert.match(describeApiError(error), /^Proxy response \(407\)/);
    assert.doesNotMatch(inspect(error, { depth: null }), /hunter2/);
  });

  it("logs in to a SOCKS proxy, reaches port 443 through it, and still verifies the server", async () => {
    process.env["HTTPS_PROXY"] = `socks5://me:p%40ss@127.0.0.1:${portOf(socksProxy)}`;
    const listPods = (host: string) =>
      clientFor({ server: `https://${host}` }).core.listNamespacedPod({ namespace: "kafka" });
    await listPods(HOST);
    assert.deepEqual(tunnels, [`me:p@ss@${HOST}:443`]);
    assert.match(
      describeApiError(await listPods("other.localhost").catch((cause: unknown) => cause)),
      /does not match/,
    );
  });

  it("prefers the kubeconfig's proxy-url", async () => {
    await clientFor({ "proxy-url": proxyUrl("file:secret") }).core.listNamespacedPod({ namespace: "kafka" });
    assert.match(tunnels.join(), /^file:secret@/);
  });
});
