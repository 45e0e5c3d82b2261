/** A failed task recovers without a deployment, while connectors that were halted on purpose stay as they are. */
import assert from "node:assert/strict";
import { Producer, stringSerializers } from "@platformatic/kafka";
import { connectorRestartsName } from "../../components/connect/autoRestart.ts";
import { SWITCHED_OVER_CONNECTOR_KEY } from "../../components/connect/config/connector.ts";
import { CONNECT_APP } from "../../components/connect/connectors.ts";
import { ConnectRestClient } from "../../components/connect/job/rest.ts";
import { cacheFolder } from "../../local/cache.ts";
import { embeddedClusterPaths } from "../../local/layout.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { runCommandInProcess } from "../support/processes/inProcessCommand.ts";
import { type PluginServer, startPluginServer } from "../support/processes/pluginServer.ts";

const TOPIC = "orders";
const RESTARTS_APP = connectorRestartsName(CONNECT_APP);
/** Every sink appends to this file in the worker's pod. The test turns it into a link to {@link LATER_FILE}. */
const FILE = "/tmp/orders.txt";
const LATER_FOLDER = "/tmp/later";
const LATER_FILE = `${LATER_FOLDER}/orders.txt`;
/** The states of each connector and its task, once all have failed and some were halted. */
const FAILED_STATES = {
  "opted-out": "RUNNING FAILED",
  paused: "PAUSED FAILED",
  recovering: "RUNNING FAILED",
  // A failover also stops the connector. Here it is only marked, so that nothing but the mark protects it.
  switched: "RUNNING FAILED",
};

describe("automatic restarts of connectors", function () {
  this.timeout(600_000);
  let platform: PlatformUnderTest;
  let plugins: PluginServer;
  let api: ConnectRestClient;
  let worker: string;

  const inWorker = async (script: string) => {
    const { code, output } = await platform.pods.exec(worker, ["sh", "-c", script]);
    assert.equal(code, 0, output);
    return output;
  };
  const produce = async (value: string) => {
    const { brokers, ...login } = await platform.login("kafka-admin", platform.stack.namespace);
    const producer = new Producer({
      clientId: "restarts",
      bootstrapBrokers: [...brokers],
      serializers: stringSerializers,
      ...login,
    });
    try {
      await producer.send({ messages: [{ topic: TOPIC, value }] });
    } finally {
      await producer.close();
    }
  };
  const readStates = async () =>
    Object.fromEntries(
      [...(await api.connectors())].map(([name, { state, tasks }]) => [
        name,
        [state, ...tasks.map((task) => task.state)].join(" "),
      ]),
    );
  const untilStates = (expected: Readonly<Record<string, string>>, seconds: number) =>
    pollUntil("the connectors have their expected states", seconds, async () => {
      assert.deepEqual(await readStates(), expected);
      return true;
    });
  const readRestartsLog = async () => {
    const [pod] = await platform.pods.list(RESTARTS_APP);
    return platform.pods.core.readNamespacedPodLog({
      namespace: platform.stack.namespace,
      name: pod?.metadata?.name ?? "",
    });
  };
  const assertWorkerWasNotRestarted = async () => {
    const workers = await platform.pods.list(CONNECT_APP);
    assert.deepEqual(
      workers.map(({ metadata, status }) => [metadata?.name, status?.containerStatuses?.[0]?.restartCount]),
      [[worker, 0]],
    );
  };

  before(async () => {
    plugins = await startPluginServer("file");
    const sink = {
      class: "org.apache.kafka.connect.file.FileStreamSinkConnector",
      plugin: "file",
      topics: [TOPIC],
      config: { file: FILE, "value.converter": "org.apache.kafka.connect.storage.StringConverter" },
    };
    platform = await PlatformUnderTest.open("restarts", {
      preset: "none",
      controllers: { mode: "combined" },
      kafka: { replicas: 1 },
      security: { mode: "scram", networkPolicies: true },
      verify: { enabled: false },
      topics: { items: { [TOPIC]: { partitions: 1 } } },
      connect: {
        enabled: true,
        replicas: 1,
        heap: "256m",
        resources: { requests: { cpu: "100m", memory: "640Mi" }, limits: { memory: "1Gi" } },
        config: { "plugin.discovery": "service_load" },
        plugins: { file: { archives: [plugins.archive("file")] } },
        connectors: { "opted-out": sink, paused: sink, recovering: sink, switched: sink },
      },
    });
    await platform.up();
    const [pod] = await platform.pods.untilReady(CONNECT_APP, 1);
    worker = pod?.metadata?.name ?? "";
    const url = `http://${pod?.status?.podIP ?? ""}:8083`;
    api = new ConnectRestClient(url);

    // A task opens its file when it starts, so it fails until the target of the link can be created.
    await inWorker(`rm ${FILE} && ln -s ${LATER_FILE} ${FILE}`);
    const { config } = (await api.connectors()).get("switched") ?? {};
    await api.put("switched", { ...config, [SWITCHED_OVER_CONNECTOR_KEY]: "true" });
    for (const name of Object.keys(FAILED_STATES)) {
      await pollUntil(`the task of ${name} restarts`, 60, async () => {
        const request = { method: "POST", signal: AbortSignal.timeout(10_000) };
        return (await fetch(`${url}/connectors/${name}/restart?includeTasks=true`, request)).ok;
      });
    }
    await untilStates({ ...FAILED_STATES, paused: "RUNNING FAILED" }, 60);
    await api.change("paused", "pause");
    await untilStates(FAILED_STATES, 60);
  });
  after(async () => {
    plugins.stop();
    await platform.close();
  });

  it("can be enabled while connectors are failing, without a worker restart", async () => {
    await platform.up({ connect: { autoRestart: true, connectors: { "opted-out": { autoRestart: false } } } });
    await assertWorkerWasNotRestarted();
    assert.match(await readRestartsLog(), /recovering has failed, .*NoSuchFileException: \/tmp\/orders\.txt/);
  });

  it("recover a failed task once its missing file exists, without a deployment", async () => {
    assert.deepEqual(await readStates(), FAILED_STATES);
    await inWorker(`mkdir ${LATER_FOLDER} && : > ${LATER_FILE}`);
    await produce("while it was down");
    // If the first restart came before the file, the second follows two minutes later.
    await pollUntil("the record is in the file", 180, async () => (await inWorker(`cat ${FILE}`)) !== "");
    await pollUntil("the recovery is logged", 60, async () =>
      /recovering is running again/.test(await readRestartsLog()),
    );
    assert.equal((await inWorker(`cat ${FILE}`)).trim(), "while it was down");
  });

  it("skip a paused connector, a switched-over connector and a connector that has opted out", async () => {
    assert.deepEqual(await readStates(), { ...FAILED_STATES, recovering: "RUNNING RUNNING" });
    assert.doesNotMatch(await readRestartsLog(), /restarted (?!recovering)/);
  });

  it("can be requested from the command line for a connector that has opted out", async () => {
    const { kubeconfig } = embeddedClusterPaths(cacheFolder());
    const flags = ["--connector", "opted-out", "--failed", "--yes", "--kubeconfig", kubeconfig];
    const { status, stderr } = await runCommandInProcess("restart", [platform.stack.configFile, ...flags]);
    assert.deepEqual([status, (await readStates())["opted-out"]], [0, "RUNNING RUNNING"], stderr);
  });

  it("can be disabled without a worker restart", async () => {
    await platform.up();
    await pollUntil("the pod is gone", 20, async () => (await platform.pods.list(RESTARTS_APP)).length === 0);
    await assertWorkerWasNotRestarted();
  });

  it("are stopped by autoRestart: false even if the connectors' Job fails", async () => {
    await platform.up({ connect: { autoRestart: true } });
    await platform.pods.untilReady(RESTARTS_APP, 1);

    const connectors = { recovering: { config: { "errors.retry.timeout": "soon" } } };
    await assert.rejects(platform.up({ connect: { autoRestart: false, connectors } }), /refused: recovering: /);
    await pollUntil("the pod is gone", 20, async () => (await platform.pods.list(RESTARTS_APP)).length === 0);
  });
});
