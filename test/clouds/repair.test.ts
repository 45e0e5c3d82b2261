/** Runs the repair's program on this machine, with its own account, against the objects of a production stack. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { KubeConfig, type V1ConfigMap, type V1CronJob } from "@kubernetes/client-node";
import { REPAIR_NAME } from "../../components/repair/names.ts";
import { API_TOKEN_DIR } from "../../kafka/paths.ts";
import { CloudStack } from "../support/clouds/cloudStack.ts";
import { type ImitatedCloud, sharedCloud } from "../support/clouds/imitatedCloud.ts";

const MAX_CPU_SECONDS = 2;

describe("the repair of a production preset", function () {
  this.timeout(600_000);
  const folder = mkdtempSync(join(tmpdir(), "repair-"));
  let cloud: ImitatedCloud;
  let stack: CloudStack;
  let core: string;

  /** Runs the CronJob's command in a mount namespace that has the token where a pod has it. */
  async function runRepair(): Promise<string> {
    const { spec } = await cloud.api.get<V1CronJob>(
      `/apis/batch/v1/namespaces/${stack.namespace}/cronjobs/${REPAIR_NAME}`,
    );
    const { containers = [], volumes = [] } = spec.jobTemplate.spec?.template.spec ?? {};
    const { data } = await cloud.api.get<V1ConfigMap>(`${core}/configmaps/${volumes[0]?.configMap?.name}`);
    const request = await cloud.api.send("POST", `${core}/serviceaccounts/${REPAIR_NAME}/token`, { spec: {} });
    const kubeconfig = new KubeConfig();
    kubeconfig.loadFromFile(cloud.kubeconfigPath("admin"));
    const { server = "", caData = "" } = kubeconfig.getCurrentCluster() ?? {};
    const files = {
      "agent.mjs": data?.["agent.mjs"] ?? "",
      token: (JSON.parse(request) as { status: { token: string } }).status.token,
      namespace: stack.namespace,
      "ca.crt": atob(caData),
    };
    for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
    const { hostname, port } = new URL(server);
    const env = {
      ...process.env,
      KUBERNETES_SERVICE_HOST: hostname,
      KUBERNETES_SERVICE_PORT: port,
      KAFKA_BROKERS: "kafka:9092",
    };
    const script = `mount -t tmpfs none /run && mkdir -p ${API_TOKEN_DIR} && mount --bind "$0" ${API_TOKEN_DIR} && exec "$@"`;
    const command = [process.execPath, join(folder, "agent.mjs"), ...(containers[0]?.command ?? []).slice(2)];
    const run = promisify(execFile)("unshare", ["--mount", "sh", "-c", script, folder, ...command], { env });
    return (await run.catch((error: unknown) => error as { stdout: string })).stdout;
  }

  before(async () => {
    cloud = await sharedCloud("plain");
    stack = await CloudStack.open(cloud, "repair", {
      preset: "selfmonitor",
      environment: "prod",
      monitoring: { operator: false },
    });
    core = `/api/v1/namespaces/${stack.namespace}`;
    await stack.up();
  });
  after(async () => {
    await cloud.deleteNamespace("selfmonitor");
    await stack.remove();
    rmSync(folder, { recursive: true });
  });

  it(`changes nothing after a deployment, and needs less than ${MAX_CPU_SECONDS} s of CPU time`, async () => {
    const log = await runRepair();
    console.log(`      ${log.trim()}`);
    const [, seconds] = /^Checked \d+ objects in (\S+) s of CPU time\.\n$/.exec(log) ?? assert.fail(log);
    assert.ok(Number(seconds) < MAX_CPU_SECONDS, log);
  });

  it("creates all Services, Deployments and network policies as Pulumi had applied them", async () => {
    const selector = `?labelSelector=${encodeURIComponent("app.kubernetes.io/part-of=kafka-platform,!kafka-platform/image-check")}`;
    const collections = [
      `${core}/services`,
      ...["apps/v1", "networking.k8s.io/v1"].map(
        (api, index) => `/apis/${api}/namespaces/${stack.namespace}/${["deployments", "networkpolicies"][index]}`,
      ),
    ];
    for (const collection of collections) await cloud.api.delete(collection + selector);
    assert.match(await runRepair(), /^(\S+ \S+ was missing, and was created again\.\n){10,}Checked/);
    const { steps } = await stack.preview({ refresh: true });
    const changes = steps.filter(
      ({ op, objectName = "" }) => op !== "refresh" && !objectName.startsWith("kafka-image-check"),
    );
    assert.deepEqual(changes, []);
  });
});
