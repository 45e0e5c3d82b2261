/** Counts the connections and the runs of a credential plugin that the clients of one process need. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { type V1Pod, Watch } from "@kubernetes/client-node";
import { createKubernetesClient, type KubernetesClientOptions } from "../../../../stacks/apiServer/client.ts";
import type { ClusterFactsLookup } from "../../../../stacks/clusterCheck/facts.ts";
import { readFactsOfCluster } from "../../../../stacks/clusterCheck/read/index.ts";
import { findTraitsOfCluster } from "../../../../stacks/state/clusterTraits.ts";
import { findVolumesInCluster } from "../../../../stacks/state/existingVolumes.ts";
import { type Http2Answer, Http2ApiServer } from "../../../support/fakes/http2ApiServer.ts";
import { projectPath } from "../../../support/paths.ts";
import { clientCertificate, createTestCa } from "../../../support/security/certificates.ts";
import { check, PRODUCTION } from "../clusterCheck/support.ts";

const POD: unknown = { metadata: { name: "probe" } };
const OK: Http2Answer = [200, { items: [] }];

describe("the clients of the API server in one process", () => {
  const ca = createTestCa("cluster");
  let api: Http2ApiServer;
  let folder: string;
  beforeEach(async () => {
    api = await new Http2ApiServer(ca).start();
    folder = mkdtempSync(join(tmpdir(), "kafka-platform-reuse-"));
  });
  afterEach(() => {
    api.stop();
    rmSync(folder, { recursive: true });
  });

  /** Retries are off, because they would hide a request that fails on a shared connection. */
  const connect = (kubeconfig = api.kubeconfig(), options: KubernetesClientOptions = {}) =>
    createKubernetesClient({ kubeconfig }, { retryMs: 0, ...options });
  const list = (kubeconfig?: string, options?: KubernetesClientOptions) => connect(kubeconfig, options).core.listNode();
  const createPod = (query: { readonly dryRun?: string } = {}) =>
    connect().core.createNamespacedPod({ namespace: "kafka", body: POD as V1Pod, ...query });
  const usedConnections = (): number[] => api.requests.map(({ connection }) => connection);
  const breakFirstConnection = (failure: Http2Answer): void => {
    api.answer = ({ connection }) => (connection === 0 ? failure : OK);
  };

  /** Returns a user whose plugin prints the tokens `<PROFILE>1`, `<PROFILE>2` and so on. */
  function pluginUser(moreStatus = "", before = ""): object {
    const script = `cd '${folder}'; echo >> runs; ${before} echo '{"status":{"token":"'$PROFILE$(($(wc -l < runs)))'"${moreStatus}}}'`;
    return { exec: { command: "sh", args: ["-c", script] } };
  }
  const countRuns = (): number => (existsSync(join(folder, "runs")) ? readFileSync(join(folder, "runs")).length : 0);
  const usedTokens = () => api.requests.map(({ authorization }) => authorization?.replace("Bearer ", ""));

  it("need one connection and one run of the plugin for concurrent first requests", async () => {
    const kubeconfig = api.kubeconfig(pluginUser());
    await Promise.all(Array.from({ length: 30 }, () => list(kubeconfig)));
    await list(kubeconfig);
    assert.deepEqual([api.requests.length, api.connections.length, countRuns()], [31, 1, 1]);
  });

  it("need one connection and one run of the plugin for the checks of a first preview", async () => {
    const kubernetes = { kubeconfig: api.kubeconfig(pluginUser()), context: null };
    api.answer = ({ line }) => (line.includes("accessreviews") ? [201, { status: { allowed: true } }] : OK);
    const readFacts: ClusterFactsLookup = async (given, needs) => {
      const settings = { ...given, kubernetes };
      await Promise.all([findVolumesInCluster(settings, "identity"), findTraitsOfCluster(settings)]);
      return readFactsOfCluster(settings, needs);
    };
    await check(PRODUCTION, {}, { readFacts });
    assert.ok(api.requests.length > 20, String(api.requests.length));
    assert.deepEqual([api.connections.length, countRuns()], [1, 1]);
  });

  describe("share connections", () => {
    it("only for the same server, and send the token of their own kubeconfig", async () => {
      const other = await new Http2ApiServer(ca).start();
      const file = join(folder, "kubeconfig");
      try {
        for (const [server, token] of [
          [api, "a"],
          [other, "b"],
          [api, "c"],
        ] as const) {
          writeFileSync(file, server.kubeconfig({ token }));
          await list(file);
        }
      } finally {
        other.stop();
      }
      assert.deepEqual([usedTokens(), usedConnections(), other.requests.length], [["a", "c"], [0, 0], 1]);
    });

    it("only until the client certificate is rotated", async () => {
      const [cert, key] = [join(folder, "cert"), join(folder, "key")];
      const { core } = connect(api.kubeconfig({ "client-certificate": cert, "client-key": key }));
      for (const name of ["old", "new"]) {
        const issued = clientCertificate(ca, name, -1, 1);
        writeFileSync(cert, issued.cert);
        writeFileSync(key, issued.key);
        await core.listNode();
        await core.listNode();
      }
      assert.deepEqual(
        api.requests.map(({ client, connection }) => `${String(client)} ${connection}`),
        ["old 0", "old 0", "new 1", "new 1"],
      );
    });

    it("except for a watch", async () => {
      await list();
      api.answer = ({ line }) => (line.includes("watch") ? "stream" : OK);
      const ignore = (): undefined => undefined;
      const watch = await new Watch(connect().kubeconfig).watch("/api/v1/nodes", {}, ignore, ignore);
      await list();
      watch.abort();
      assert.deepEqual(usedConnections(), [0, 1, 0]);
    });

    it("except for a write, which is sent only once", async () => {
      await list();
      breakFirstConnection("reset");
      await createPod();
      api.answer = () => "reset";
      await assert.rejects(createPod());
      assert.deepEqual(usedConnections(), [0, 1, 2]);
    });

    for (const failure of ["reset", "silence"] as const) {
      it(`and repeat a dry run on a new connection after a ${failure}`, async () => {
        await list();
        breakFirstConnection(failure);
        await createPod({ dryRun: "All" });
        await list();
        assert.deepEqual(usedConnections(), [0, 0, 1, 1]);
        assert.match(api.requests[2]?.body ?? "", /"probe"/);
      });
    }

    it("and finish a request that is under way when the server sends GOAWAY", async () => {
      await list();
      api.answer = async ({ connection }) => {
        if (connection === 0) api.connections[0]?.close();
        await sleep(50);
        return OK;
      };
      await list();
      await list();
      assert.deepEqual(usedConnections(), [0, 0, 1]);
    });

    it("and repeat a request only once", async () => {
      await list();
      api.answer = () => "reset";
      await assert.rejects(list());
      assert.deepEqual(usedConnections(), [0, 0, 1]);
    });

    it("and accept the first response of a slow server", async () => {
      await list();
      let resolve: (answer: Http2Answer) => void;
      const repeated = new Promise<Http2Answer>((settle) => (resolve = settle));
      api.answer = ({ connection }) => {
        if (connection === 0) return repeated;
        resolve([200, { items: [{ metadata: { name: "slow" } }] }]);
        return "silence";
      };
      assert.equal((await list()).items[0]?.metadata?.name, "slow");
    });

    for (const [name, failure] of [
      ["a timeout", "silence"],
      ["a 503", [503, {}]],
    ] as const) {
      it(`and leave a connection after ${name}`, async () => {
        await list();
        breakFirstConnection(failure);
        await assert.rejects(list(undefined, { timeoutMs: 500 }));
        await list();
        assert.deepEqual(usedConnections(), [0, 0, 1]);
      });
    }

    it("without keeping the process alive", async () => {
      api.answer = ({ line }) => (line.includes("namespaces") ? "silence" : OK);
      const script = `
        const { createKubernetesClient } = await import("${pathToFileURL(projectPath("stacks/apiServer/client.ts")).href}");
        const connect = (timeoutMs) => createKubernetesClient({ kubeconfig: process.argv[1] }, { retryMs: 0, timeoutMs }).core;
        await connect().listNode();
        // The timeout must abort the repeated request too.
        await connect(4_000).listNamespace().catch(() => undefined);
        await connect().listNode();
        const doneAt = performance.now();
        process.on("exit", () => console.log(performance.now() - doneAt));`;
      const args = ["--input-type=module", "--eval", script, api.kubeconfig()];
      const { stdout } = await promisify(execFile)(process.execPath, args);
      assert.ok(Number.parseFloat(stdout) < 2_000, stdout);
    });
  });

  describe("run the plugin again", () => {
    it("when its token has expired", async () => {
      const expiry = Date.now() + 2_000;
      const kubeconfig = api.kubeconfig(pluginUser(`,"expirationTimestamp":"${new Date(expiry).toISOString()}"`));
      await Promise.all([list(kubeconfig), list(kubeconfig)]);
      await sleep(Math.max(0, expiry + 10 - Date.now()));
      await list(kubeconfig);
      assert.deepEqual(usedTokens(), ["1", "1", "2"]);
    });

    it("once if the API server rejects its token", async () => {
      const { core } = connect(api.kubeconfig(pluginUser()));
      await core.listNode();
      api.answer = ({ authorization }) => (authorization === "Bearer 1" ? [401, {}] : OK);
      await Promise.all([core.listNode(), core.listNode(), core.listNode()]);
      assert.equal(countRuns(), 2);
      api.answer = () => [401, {}];
      await assert.rejects(core.listNode(), { code: 401 });
    });

    it("after it has failed", async () => {
      const kubeconfig = api.kubeconfig(pluginUser("", "test -e login || { echo 'log in first' >&2; exit 1; };"));
      await assert.rejects(list(kubeconfig), /log in first/);
      writeFileSync(join(folder, "login"), "");
      await list(kubeconfig);
      assert.deepEqual(usedTokens(), ["2"]);
    });

    it("for other variables", async () => {
      const kubeconfig = api.kubeconfig(pluginUser());
      for (const PROFILE of ["dev", "prod", "dev"])
        await createKubernetesClient({ kubeconfig, env: { ...process.env, PROFILE } }).core.listNode();
      assert.deepEqual(usedTokens(), ["dev1", "prod2", "dev1"]);
    });
  });
});
