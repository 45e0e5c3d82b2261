/** The client of the API server that commands and the Pulumi program share. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { createKubernetesClient } from "../../../../stacks/apiServer/client.ts";
import { loadKubernetesClient } from "../../../../stacks/apiServer/lazyClient.ts";

describe("the client of the API server", () => {
  const kubeconfigOf = (port: number) =>
    JSON.stringify({
      clusters: [{ name: "c", cluster: { server: `http://127.0.0.1:${port}`, "insecure-skip-tls-verify": true } }],
      users: [{ name: "u", user: { token: "not-for-messages" } }],
      contexts: [{ name: "x", context: { cluster: "c", user: "u" } }],
      "current-context": "x",
    });

  it("times out a request that gets no response, and retries it within the retry period", async () => {
    let isSilent = true;
    const server = createServer((_, response) => {
      if (!isSilent) response.writeHead(200, { "content-type": "application/json" }).end('{"metadata":{"name":"a"}}');
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    const access = { kubeconfig: kubeconfigOf((server.address() as AddressInfo).port) };
    try {
      const read = (retryMs: number, say?: () => void) =>
        createKubernetesClient(access, { timeoutMs: 300, retryMs, say }).core.readNamespace({ name: "a" });
      await assert.rejects(read(0), /no answer within 0\.3 s/);
      assert.equal((await read(50_000, () => (isSilent = false))).metadata?.name, "a");
    } finally {
      server.closeAllConnections();
      server.close();
    }
  });

  it("waits for a busy API server in the program, although the program soon gives up on an unavailable one", async () => {
    const failures = [503, 429];
    const server = createServer((_, response) => {
      const headers = { "content-type": "application/json", "retry-after": "2" };
      response.writeHead(failures.shift() ?? 200, headers).end('{"metadata":{"name":"a"}}');
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    try {
      const kubeconfig = kubeconfigOf((server.address() as AddressInfo).port);
      const { core } = await loadKubernetesClient({ kubeconfig, context: null });
      await assert.rejects(core.readNamespace({ name: "a" }), { code: 503 });
      assert.equal((await core.readNamespace({ name: "a" })).metadata?.name, "a");
    } finally {
      server.closeAllConnections();
      server.close();
    }
  });

  for (const [title, headers, requests] of [
    ["accepts at once that the API server does not serve an API group", { "Audit-Id": "1" }, 1],
    ["retries the same plain 404 if it comes from a proxy", {}, 2],
  ] as const) {
    it(title, async () => {
      let received = 0;
      const server = createServer((_, response) => {
        received += 1;
        if (received > 1) response.writeHead(403).end();
        else response.writeHead(404, { "content-type": "text/plain", ...headers }).end("404 page not found\n");
      });
      await once(server.listen(0, "127.0.0.1"), "listening");
      try {
        const { custom } = createKubernetesClient({ kubeconfig: kubeconfigOf((server.address() as AddressInfo).port) });
        await assert.rejects(custom.getAPIResources({ group: "example.com", version: "v1" }));
        assert.equal(received, requests);
      } finally {
        server.closeAllConnections();
        server.close();
      }
    });
  }

  it("returns no items for an empty metadata-only list, which the API server sends as null", async () => {
    const server = createServer((_, response) => {
      response.writeHead(200, { "content-type": "application/json" }).end('{"items":null}');
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
    try {
      const { metadata } = createKubernetesClient({ kubeconfig: kubeconfigOf((server.address() as AddressInfo).port) });
      assert.deepEqual((await metadata.listNamespacedSecret({ namespace: "a" })).items, []);
    } finally {
      server.closeAllConnections();
      server.close();
    }
  });

  it("doesn't quote a kubeconfig that was given as text", () => {
    const message = "No context y in the kubeconfig: found x.";
    assert.throws(() => createKubernetesClient({ kubeconfig: kubeconfigOf(1), context: "y" }), { message });
  });
});
