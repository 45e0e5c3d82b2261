/** Runs `deploy balance` on pods under load. A run is paused, killed, interrupted by a deployment, and completed. */
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync, statfsSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import type { BalanceReport } from "../../components/balance/job/balance.ts";
import { type BalanceJobLocation, runBalanceJob } from "../../deploy/cluster/balance.ts";
import { currentDiskGuardProducerRate } from "../../kafka/admin/guardQuotas.ts";
import { readClientQuotas } from "../../kafka/admin/quotaRequests.ts";
import { createKafkaClusterClient } from "../../kafka/client/connection.ts";
import { cacheFolder } from "../../local/cache.ts";
import { embeddedClusterPaths } from "../../local/layout.ts";
import { PROJECT_ROOT } from "../../stacks/projectFolder.ts";
import { startBulkWriter } from "../support/clients/bulkWriter.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { brokerSettings, topicFacts, withAdmin } from "../support/clients/kafkaAdmin.ts";
import { type RunningLoad, startLoad } from "../support/clients/load.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { loadTestSettings } from "../support/settings/load.ts";

const MIB = 2 ** 20;
const PARTITIONS = 60;
const RATE = "follower.replication.throttled.rate";
const UNLIMITED = "9223372036854775807";

describe("rebalancing two unevenly loaded brokers while a client writes", function () {
  this.timeout(600_000);
  let platform: PlatformUnderTest;
  let target: BalanceJobLocation;
  let load: RunningLoad;
  const lines: string[] = [];

  const folder = mkdtempSync(join(tmpdir(), "balance-"));
  const file = join(folder, "Pulumi.dev.yaml");

  const command = async (...flags: string[]) => {
    const args = [
      "deploy/command.mjs",
      "deploy",
      "balance",
      file,
      "--kubeconfig",
      embeddedClusterPaths(cacheFolder()).kubeconfig,
    ];
    const child = spawn(process.execPath, [...args, ...flags], {
      cwd: PROJECT_ROOT,
      stdio: ["ignore", "pipe", "pipe"],
    });
    const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "exit")]);
    lines.push(stdout, stderr);
    return { code: child.exitCode, stdout, stderr };
  };
  /** Starts a balancing run, and waits until it has begun to move replicas. */
  const copying = async () => {
    const from = lines.length;
    const ended = runBalanceJob(target, "move");
    ended.catch(() => undefined);
    await pollUntil("a copy begins", 120, () =>
      Promise.resolve(lines.slice(from).some((line) => line.startsWith("~ "))),
    );
    return { ended };
  };
  const assertUnthrottled = async () => {
    assert.deepEqual((await topicFacts(platform.client, ["bulk"]))["bulk"]?.config, {});
    // Some Kafka releases omit this config if it is not set.
    const { [RATE]: rate = UNLIMITED } = await brokerSettings(platform.client, 1, [RATE]);
    assert.equal(rate, UNLIMITED);
  };

  before(async () => {
    platform = await PlatformUnderTest.open("balance", {
      kafka: { replicas: 2, rebalance: { throttle: "1Mi", onScaleUp: "leave" } },
      controllers: {
        mode: "dedicated",
        replicas: 1,
        heap: "128m",
        resources: { requests: { cpu: "50m", memory: "400Mi" }, limits: { memory: "640Mi" } },
        storage: { data: "1Gi" },
      },
    });
    await platform.up();
    const { settings } = loadTestSettings({ namespace: { name: platform.stack.namespace } });
    target = {
      access: { kubeconfig: embeddedClusterPaths(cacheFolder()).kubeconfig },
      settings,
      say: (line) => lines.push(line),
    };
    writeFileSync(file, `config:\n  kafka-platform:namespace: { name: ${platform.stack.namespace} }\n`);
    const assignments = Array.from({ length: PARTITIONS }, (_, partition) => ({ partition, brokers: [0] }));
    await withAdmin(platform.client, (admin) =>
      admin.createTopics({ topics: ["bulk"], partitions: -1, replicas: -1, assignments }),
    );
    await startBulkWriter(platform.client, "bulk", PARTITIONS, PARTITIONS * 4 * MIB).done;
    await withAdmin(platform.client, (admin) =>
      admin.createTopics({ topics: ["live"], partitions: -1, replicas: -1, assignments: assignments.slice(0, 4) }),
    );
    load = await startLoad({ ...platform.client, topic: "live", ratePerSecond: 40 });
  });
  afterEach(function () {
    if (this.currentTest?.state === "failed") console.log(lines.splice(0).join("\n"));
  });
  after(async () => {
    rmSync(folder, { recursive: true });
    await platform.close();
  });

  it("only shows the plan without --yes, and the disk guard takes no action on a shared disk", async () => {
    const unconfirmed = await command();
    assert.equal(unconfirmed.code, 2);
    assert.match(unconfirmed.stdout, /^broker +disk[^]* partitions to move: /);
    const { code, stdout } = await command("--dry-run", "--json");
    const { plan } = JSON.parse(stdout) as BalanceReport;
    assert.equal(code, 4);
    assert.ok(plan && plan.bytes > 60 * MIB && plan.bytes < 1.1 * plan.leastBytes);
    const [guard] = await platform.pods.untilReady("kafka-disk-guard", 1);
    const log = await platform.pods.core.readNamespacedPodLog({
      name: guard?.metadata?.name ?? "",
      namespace: platform.stack.namespace,
    });
    assert.match(log, /watching the volumes of brokers 0, 1\n$/);
    const cluster = createKafkaClusterClient({ brokers: platform.client.brokers, security: { protocol: "PLAINTEXT" } });
    const quotas = await readClientQuotas(cluster).finally(() => cluster.close());
    assert.equal(currentDiskGuardProducerRate(quotas), undefined);
    // The volumes share this machine's disk. If that is nearly full or fills quickly, the guard rightly has its markers.
    const { bavail, bsize } = statfsSync(cacheFolder());
    if (bavail * bsize > 40 * 1024 * MIB) assert.deepEqual(quotas, []);
  });

  it("can be paused, and leaves no replication throttle behind", async () => {
    const { ended } = await copying();
    assert.equal((await command("--pause")).code, 0);
    assert.equal((await ended).outcome, "paused");
    await assertUnthrottled();
    assert.equal((await runBalanceJob(target, "plan")).outcome, "planned");
  });

  it("tells you to run the same command again if its process is killed", async () => {
    const { ended } = await copying();
    const pods = await platform.pods.list("kafka-agent");
    const mover = pods.findLast(
      ({ metadata, status }) => metadata?.name?.startsWith("kafka-balance-") && status?.phase === "Running",
    );
    await platform.pods.killProcess(mover?.metadata?.name ?? "");
    await assert.rejects(ended, /run the same command again to continue/);
  });

  it("pauses when a deployment starts, and the deployment succeeds", async () => {
    // The low throttle keeps the run busy until the next deployment begins. That deployment raises the throttle again.
    await platform.up({ kafka: { rebalance: { throttle: "100Ki" } } });
    const { ended } = await copying();
    await platform.up({ kafka: { rebalance: { throttle: "20Mi" } } });
    const { outcome, reason } = await ended;
    assert.equal(outcome, "paused");
    // The deployment's Job may already have released the Lease when the rebalance notices the loss.
    assert.match(reason ?? "", /^(?:Job kafka-(?:preflight|settle)-\S+|another Job) has taken over Lease/);
  });

  it("evens out the disk usage without losing records, and has nothing to do in a second run", async () => {
    const { outcome, plan } = JSON.parse((await command("--yes", "--json")).stdout) as BalanceReport;
    assert.equal(outcome, "done");
    const [first = 0, second = 0] = plan?.after.map(({ disk }) => disk) ?? [];
    assert.ok(Math.abs(first - second) < 0.11 * (first + second), `${first} and ${second}`);
    assert.equal((await command("--dry-run")).code, 0);
    await assertUnthrottled();
    await load.more(50);
    assertIntactDelivery(await load.stop(), 200);
  });
});
