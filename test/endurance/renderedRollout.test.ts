/** Applies the rendered manifests of a stack with two pools with `kubectl apply`, under load. */
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import type { V1Job } from "@kubernetes/client-node";
import { writeManifests } from "../../cli/render/folder.ts";
import type { RenderedManifest } from "../../cli/render/manifests.ts";
import { renderStackManifests } from "../../cli/render/objects.ts";
import { RENDERED_ROLLOUT_LABEL } from "../../components/rollout/names.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { cacheFolder } from "../../local/cache.ts";
import { ensureKubectl } from "../../local/embedded.ts";
import { embeddedClusterPaths } from "../../local/layout.ts";
import type { loadSettings } from "../../stacks/settings/load.ts";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { untilInSync, watchIsr } from "../support/clients/kafkaAdmin.ts";
import { startLoad } from "../support/clients/load.ts";
import { isPodReady, pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { checkOutRelease } from "../support/engine/released.ts";
import { SMALL_STACK_SETTINGS } from "../support/engine/stackUnderTest.ts";
import { loadTestSettings, TODAY } from "../support/settings/load.ts";
import { SELFMONITOR_STAGING } from "../support/settings/selfMonitor.ts";

const NAME = "rendered";
const NAMESPACE = `test-${NAME}`;
const CLUSTER_ID = "MkU3OEVBNTcwNTJENDM2Qk";
const TOPIC = "user.events";
const BROKER_IDS = { "kafka-0": 0, "kafka-1": 1, "kafka-second-0": 10 };
const BROKERS = Object.keys(BROKER_IDS);
const CLIENT = { brokers: BROKERS.map((pod) => `${pod}.kafka-headless.${NAMESPACE}.svc.cluster.local:9092`) };
const SETTINGS = deepMergeSettings(SMALL_STACK_SETTINGS, {
  ...SELFMONITOR_STAGING,
  namespace: { name: NAMESPACE },
  clients: { namespaces: { selfmonitor: null } },
  controllers: { ...SELFMONITOR_STAGING.controllers, mode: "dedicated", replicas: 1 },
  kafka: {
    replicas: 2,
    pools: { second: { firstId: 10, replicas: 1 } },
    replicationFactor: 3,
    minInSyncReplicas: 2,
    heap: "224m",
    resources: { requests: { cpu: "50m", memory: "512Mi" }, limits: { memory: "704Mi" } },
  },
});
const LARGER_HEAP: SettingsInput = { kafka: { heap: "232m" } };

/** Returns the manifests that an earlier release renders from the same settings. */
async function renderWithRelease(commit: string): Promise<RenderedManifest[]> {
  const release = await checkOutRelease(commit);
  const load = <T>(file: string) => import(pathToFileURL(join(release.folder, file)).href) as Promise<T>;
  try {
    const loader = await load<{ loadSettings: typeof loadSettings }>("stacks/settings/load.ts");
    const renderer = await load<{ renderStackManifests: typeof renderStackManifests }>("deploy/render/objects.ts");
    return await renderer.renderStackManifests(loader.loadSettings(SETTINGS, { today: TODAY }).settings, CLUSTER_ID);
  } finally {
    release.remove();
  }
}

describe("rendered manifests with two pools under kubectl apply", function () {
  this.timeout(900_000);
  let platform: PlatformUnderTest;
  let folder: string;
  let program: string;

  async function kubectl(...args: string[]): Promise<string> {
    const place = ["--kubeconfig", embeddedClusterPaths(cacheFolder()).kubeconfig, "--namespace", NAMESPACE];
    return (await promisify(execFile)(program, [...place, ...args], { maxBuffer: 2 ** 26 })).stdout;
  }
  const rolloutLog = () =>
    kubectl("logs", "-l", RENDERED_ROLLOUT_LABEL, "--all-containers", "--prefix", "--ignore-errors", "--tail=-1");

  async function applyManifests(rendered: readonly RenderedManifest[]): Promise<void> {
    writeManifests(folder, rendered, "The stack under test.");
    await kubectl("apply", "--server-side", "-k", folder);
  }

  /** @returns the name of the rollout Job */
  async function apply(change: SettingsInput = {}): Promise<string> {
    const rendered = await renderStackManifests(
      loadTestSettings(deepMergeSettings(SETTINGS, change)).settings,
      CLUSTER_ID,
    );
    await applyManifests(rendered);
    const jobs = rendered.filter(({ kind }) => kind === "Job").map(({ object }) => (object as V1Job).metadata);
    return jobs.find((job) => job?.labels?.[RENDERED_ROLLOUT_LABEL])?.name ?? assert.fail("no rollout Job");
  }

  async function applyAndWait(change?: SettingsInput): Promise<void> {
    const job = await apply(change);
    await kubectl("wait", "--for=condition=complete", "--timeout=600s", `job/${job}`).catch(async (error: unknown) => {
      throw new Error(`Job ${job} has not completed:\n${await rolloutLog()}`, { cause: error });
    });
  }

  async function podUids(): Promise<Record<string, string | undefined>> {
    const pods = [...(await platform.pods.list("kafka")), ...(await platform.pods.list("kafka-controller"))];
    return Object.fromEntries(pods.filter(isPodReady).map(({ metadata }) => [metadata?.name ?? "", metadata?.uid]));
  }

  /** Checks that the operation replaces exactly these pods, one at a time, and that every record arrives once. */
  async function assertReplaces(expected: readonly string[], operation: () => Promise<void>): Promise<void> {
    const before = await podUids();
    const load = await startLoad({ ...CLIENT, topic: TOPIC, ratePerSecond: 100 });
    const isr = watchIsr(CLIENT, TOPIC, Object.values(BROKER_IDS));
    const finished = new AbortController();
    const fewestReady = (async () => {
      let fewest = BROKERS.length;
      while (!finished.signal.aborted) {
        fewest = Math.min(fewest, (await platform.pods.list("kafka")).filter(isPodReady).length);
        await sleep(250);
      }
      return fewest;
    })();
    try {
      await load.more(100);
      await operation();
      await load.more(100);
    } catch (error) {
      await load.stop().catch(() => undefined);
      throw error;
    } finally {
      finished.abort();
      await isr.stop();
    }
    assertIntactDelivery(await load.stop(), 200);
    const after = await podUids();
    assert.deepEqual(Object.keys(after), [...BROKERS, "kafka-controller-0"]);
    assert.deepEqual(
      Object.keys(after).filter((pod) => after[pod] !== before[pod]),
      expected,
    );
    const fewest = expected.length > 0 ? 2 : 3;
    assert.deepEqual({ ready: await fewestReady, inSync: await isr.stop() }, { ready: fewest, inSync: fewest });
  }

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "rendered-"));
    platform = await PlatformUnderTest.open(NAME, {});
    program = await ensureKubectl(cacheFolder(), () => undefined);
  });
  after(async () => {
    rmSync(folder, { recursive: true });
    await platform.close();
  });

  it("start a new cluster", async () => {
    await applyAndWait();
    assert.deepEqual(Object.keys(await podUids()), [...BROKERS, "kafka-controller-0"]);
    await kubectl("wait", "--for=condition=complete", "--timeout=300s", "job", "--all");
    await untilInSync(CLIENT, [TOPIC]);
  });

  it("restart no pod if they replace the manifests of 68ae1e10", async () => {
    const released = await renderWithRelease("68ae1e10");
    const strategy = () => kubectl("get", "statefulset/kafka", "--output", "jsonpath={.spec.updateStrategy.type}");
    await kubectl("delete", "job", "-l", RENDERED_ROLLOUT_LABEL);
    await assertReplaces([], async () => {
      await applyManifests(released);
      assert.equal(await strategy(), "RollingUpdate");
      await applyAndWait();
      assert.equal(await strategy(), "OnDelete");
    });
  });

  it("R-BRK-27 restart one broker at a time for a larger heap", () =>
    assertReplaces(BROKERS, () => applyAndWait(LARGER_HEAP)));

  it("stop no pod if the image cannot be pulled", () =>
    assertReplaces([], async () => {
      const job = await apply({ kafka: { ...LARGER_HEAP.kafka, image: "127.0.0.1:1/apache/kafka:4.3.1-misspelt" } });
      await pollUntil("the first attempt has failed", 180, async () => {
        await sleep(1_000);
        return Number(await kubectl("get", `job/${job}`, "--output", "jsonpath={.status.failed}")) > 0;
      });
      assert.match(await rolloutLog(), /kafka\.image: found "\S+-misspelt"[^]*no node was stopped/);
    }));

  it("restart the brokers again if the first manifests return, and leave only one rollout Job", async () => {
    await assertReplaces(BROKERS, () => applyAndWait());
    const jobs = await kubectl("get", "job", "-l", RENDERED_ROLLOUT_LABEL, "--output", "name");
    assert.equal(jobs.trim().split("\n").length, 1, jobs);
    assert.deepEqual(await platform.pods.list("kafka-image-check"), []);
  });
});
