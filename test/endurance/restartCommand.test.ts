/** Restarts three combined Kafka nodes under load through the command line, after `kubectl rollout restart`. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { copyFileSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { AppsV1Api } from "@kubernetes/client-node";
import { cacheFolder } from "../../local/cache.ts";
import { ensurePulumiEngine } from "../../local/index.ts";
import { embeddedClusterPaths } from "../../local/layout.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { untilInSync, watchIsr } from "../support/clients/kafkaAdmin.ts";
import { startLoad } from "../support/clients/load.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { STACK_PASSPHRASE } from "../support/engine/stackUnderTest.ts";

const STACK = "test-restart";
/** The command reads stack files only from the project's folder. */
const FILE = join(PROJECT_ROOT, `Pulumi.${STACK}.yaml`);
const TOPIC = "orders";

describe("the restart command", function () {
  this.timeout(600_000);
  let platform: PlatformUnderTest;
  let env: NodeJS.ProcessEnv;
  let isr: ReturnType<typeof watchIsr> | undefined;

  function start(flags: string) {
    const args = ["deploy/command.mjs", "restart", STACK, ...flags.split(" ")];
    const child = spawn(process.execPath, args, { cwd: PROJECT_ROOT, env, stdio: ["ignore", "pipe", "pipe"] });
    const output = { stdout: "", stderr: "" };
    for (const stream of ["stdout", "stderr"] as const)
      child[stream].on("data", (chunk: Buffer) => {
        output[stream] += chunk.toString();
      });
    const closed = once(child, "close");
    const exitsWith = async (code: number) => {
      await closed;
      assert.equal(child.exitCode, code, `${flags}: ${output.stdout}${output.stderr}`);
      return output;
    };
    return { child, output, exitsWith };
  }
  const uids = async () => (await platform.pods.list("kafka")).map(({ metadata }) => metadata?.uid ?? "");

  before(async () => {
    platform = await PlatformUnderTest.open(STACK, {
      preset: "none",
      controllers: { mode: "combined" },
      kafka: { replicas: 3 },
      security: { mode: "plaintext" },
      verify: { enabled: false },
      topics: { items: { [TOPIC]: { partitions: 3 } } },
    });
    await platform.up();
    await untilInSync(platform.client, [TOPIC]);
    copyFileSync(platform.stack.configFile, FILE);
    env = {
      ...process.env,
      ...(await ensurePulumiEngine({ progress: () => undefined })).env,
      KUBECONFIG: embeddedClusterPaths(cacheFolder()).kubeconfig,
      PULUMI_BACKEND_URL: `file://${join(dirname(platform.stack.configFile), "backend")}`,
      PULUMI_CONFIG_PASSPHRASE: STACK_PASSPHRASE,
    };
  });
  // A failed test leaves its watch running, which would keep the process alive.
  afterEach(() => isr?.stop());
  after(async () => {
    rmSync(FILE, { force: true });
    await platform.close();
  });

  it("lists the pods that `kubectl rollout restart` has left outdated, and needs a confirmation", async () => {
    const before = await uids();
    const apps = platform.stack.kubeconfig.makeApiClient(AppsV1Api);
    const place = { namespace: platform.stack.namespace, name: "kafka" };
    const body = await apps.readNamespacedStatefulSet(place);
    const metadata = body.spec?.template.metadata;
    assert.ok(metadata);
    metadata.annotations = { ...metadata.annotations, "kubectl.kubernetes.io/restartedAt": new Date().toISOString() };
    await apps.replaceNamespacedStatefulSet({ ...place, body });
    await pollUntil("the StatefulSet has a new revision", 30, async () => {
      const { status } = await apps.readNamespacedStatefulSet(place);
      return status?.updateRevision !== body.status?.updateRevision;
    });
    const { stdout, stderr } = await start("--outdated").exitsWith(2);
    assert.equal(stdout.match(/^kafka-\d +broker +outdated +Ready$/gm)?.length, 3, stdout);
    assert.match(stderr, /To confirm, add --yes/);
    assert.deepEqual(await uids(), before);
  });

  it("restarts them one at a time without a lost record, and continues after Ctrl-C", async () => {
    const before = await uids();
    const load = await startLoad({ ...platform.client, topic: TOPIC });
    isr = watchIsr(platform.client, TOPIC);
    const first = start("--outdated --yes");
    await pollUntil("the first pod restarts", 90, () =>
      Promise.resolve(first.child.exitCode !== null || first.output.stdout.includes("Restarting kafka-")),
    );
    first.child.kill("SIGINT");
    assert.match((await first.exitsWith(130)).stderr, /To stop the restart, run: kubectl .*delete job/);

    const { stdout, stderr } = await start("--outdated --json").exitsWith(0);
    assert.match(stderr, /is already restarting .* Following its log/);
    const { restarted } = JSON.parse(stdout) as { restarted: string[] };
    assert.deepEqual(restarted.sort(), ["kafka-0", "kafka-1", "kafka-2"]);
    assert.deepEqual(
      (await uids()).filter((uid) => before.includes(uid)),
      [],
    );
    await load.more(300);
    assert.equal(await isr.stop(), 2, "in-sync replicas");
    assertIntactDelivery(await load.stop(), 300);
    assert.match((await start("--outdated --yes").exitsWith(0)).stdout, /No pod is outdated/);
  });
});
