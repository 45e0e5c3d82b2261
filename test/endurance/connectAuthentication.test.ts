/** Running workers begin to require a login for their REST API, and the platform keeps working with them. */
import assert from "node:assert/strict";
import { restLoginSecretName } from "../../components/connect/config/restLogin.ts";
import { CONNECT_REST_PORT } from "../../components/connect/config/workers.ts";
import { CONNECT_APP } from "../../components/connect/connectors.ts";
import { cacheFolder } from "../../local/cache.ts";
import { embeddedClusterPaths } from "../../local/layout.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { runCommandInProcess } from "../support/processes/inProcessCommand.ts";
import { type PluginServer, startPluginServer } from "../support/processes/pluginServer.ts";

const SINK = {
  class: "org.apache.kafka.connect.file.FileStreamSinkConnector",
  plugin: "file",
  topics: ["orders"],
  config: { file: "/tmp/orders.txt", "tasks.max": "2" },
};

describe("authentication for the REST API of Kafka Connect", function () {
  this.timeout(900_000);
  let platform: PlatformUnderTest;
  let plugins: PluginServer;
  /** The addresses of the workers' pods. */
  let workers: string[];
  let login: { readonly username: string; readonly password: string };

  const request = (worker: string, method: string, path: string, password?: string, body?: unknown) =>
    fetch(`http://${worker}:${CONNECT_REST_PORT}${path}`, {
      method,
      signal: AbortSignal.timeout(30_000),
      headers: {
        "content-type": "application/json",
        ...(password !== undefined && { authorization: `Basic ${btoa(`${login.username}:${password}`)}` }),
      },
      ...(body !== undefined && { body: JSON.stringify(body) }),
    });
  const read = async <T>(worker: string, path: string): Promise<T> =>
    (await (await request(worker, "GET", path, login.password)).json()) as T;

  before(async () => {
    plugins = await startPluginServer("file");
    platform = await PlatformUnderTest.open("rest-login", {
      preset: "none",
      controllers: { mode: "combined" },
      kafka: { replicas: 1 },
      security: { mode: "scram" },
      topics: { items: { orders: { partitions: 2 } } },
      connect: {
        enabled: true,
        replicas: 2,
        heap: "256m",
        resources: { requests: { cpu: "100m", memory: "640Mi" }, limits: { memory: "1Gi" } },
        config: { "plugin.discovery": "service_load" },
        plugins: { file: { archives: [plugins.archive("file")] } },
        connectors: { earlier: SINK },
      },
    });
    await platform.up();
    await platform.up({ connect: { authentication: true, connectors: { later: SINK } } });
    workers = (await platform.pods.untilReady(CONNECT_APP, 2)).map(({ status }) => status?.podIP ?? "");
    const secret = { name: restLoginSecretName(CONNECT_APP), namespace: platform.stack.namespace };
    const { data = {} } = await platform.pods.core.readNamespacedSecret(secret);
    login = { username: atob(data["username"] ?? ""), password: atob(data["password"] ?? "") };
  });
  after(async () => {
    plugins.stop();
    await platform.close();
  });

  it("rejects a request without a password or with a wrong password", async () => {
    for (const worker of workers) {
      for (const path of ["/connectors", "/admin/loggers"]) {
        const statuses: number[] = [];
        for (const password of [undefined, "", `${login.password}x`, login.password])
          statuses.push((await request(worker, "GET", path, password)).status);
        assert.deepEqual(statuses, [401, 401, 401, 200], `${worker}${path}`);
      }
    }
  });

  it("keeps the earlier connector running, and lets the Job create another", async () => {
    for (const name of ["earlier", "later"]) {
      await pollUntil(`the tasks of ${name} run on the new workers`, 90, async () => {
        const path = `/connectors/${name}/status`;
        const { tasks } = await read<{ tasks: { state: string; worker_id: string }[] }>(workers[0] ?? "", path);
        const states = tasks.map((task) => [task.state, workers.includes(task.worker_id.replace(/:\d+$/, ""))]);
        assert.deepEqual(states, [
          ["RUNNING", true],
          ["RUNNING", true],
        ]);
        return true;
      });
    }
  });

  it("passes `verify`, and lets `restart` restart a connector", async () => {
    assert.match(await platform.stack.command("verify"), /^ok .*, 2 connectors$/m);
    const { kubeconfig } = embeddedClusterPaths(cacheFolder());
    const flags = ["--connector", "later", "--yes", "--kubeconfig", kubeconfig];
    const { status, stderr } = await runCommandInProcess("restart", [platform.stack.configFile, ...flags]);
    assert.equal(status, 0, stderr);
  });

  it("accepts a change through the worker that is not the leader", async () => {
    // Without forwarding, the leader answers that it has no such connector, and the other worker that it is not the leader.
    const [leader = "", follower = ""] = await pollUntil("one worker is the leader", 60, async () => {
      const ask = (worker: string) => request(worker, "DELETE", "/connectors/none?forward=false", login.password);
      const statuses = (await Promise.all(workers.map(ask))).map(({ status }) => status);
      assert.deepEqual(
        statuses.toSorted((a, b) => a - b),
        [404, 409],
      );
      return statuses[0] === 404 ? workers : workers.toReversed();
    });
    // The workers share the two connectors, so the follower must also send new task configs to the leader.
    for (const name of ["earlier", "later"]) {
      const path = `/connectors/${name}`;
      // Each change causes a rebalance, during which the workers may answer with status 409.
      await pollUntil(`the change to ${name} is accepted`, 60, async () => {
        const { config } = await read<{ config?: object }>(follower, path);
        if (config === undefined) return false;
        return (await request(follower, "PUT", `${path}/config`, login.password, { ...config, "tasks.max": "1" })).ok;
      });
      await pollUntil(`${name} has one task`, 60, async () => {
        assert.equal((await read<{ tasks: unknown[] }>(leader, path)).tasks.length, 1);
        return true;
      });
    }
  });

  it("passes the probes without a restart, and keeps the password out of specs, ConfigMaps, logs and outputs", async () => {
    const { core } = platform.pods;
    const { namespace } = platform.stack;
    const ready = await platform.pods.untilReady(CONNECT_APP, 2);
    assert.deepEqual(
      ready.map(({ status }) => status?.containerStatuses?.[0]?.restartCount),
      [0, 0],
    );
    const logs = ready.map(({ metadata }) => core.readNamespacedPodLog({ namespace, name: metadata?.name ?? "" }));
    const visible = JSON.stringify([
      await Promise.all(logs),
      await core.listNamespacedPod({ namespace }),
      await core.listNamespacedConfigMap({ namespace }),
      platform.outputs,
      platform.events,
    ]);
    assert.equal(login.password.length, 32);
    for (const text of [login.password, btoa(`${login.username}:${login.password}`)])
      assert.ok(!visible.includes(text));
  });
});
