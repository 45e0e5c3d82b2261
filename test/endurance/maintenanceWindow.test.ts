/**
 * Checks on three brokers that a restart waits for its maintenance window and delays nothing else. The stack and its pending
 * change come from release 0.6.0. The tests build on each other.
 */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { AppsV1Api, PatchStrategy, setHeaderOptions, type V1ConfigMap } from "@kubernetes/client-node";
import { WEEKDAYS } from "../../components/maintenance/windows.ts";
import { PAUSE_CONFIG_MAP_NAME, PAUSE_REASON_KEY } from "../../components/repair/names.ts";
import { restartJobName } from "../../components/rollout/names.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { RefusedByRuleError, ResourceFailedError } from "../../deploy/index.ts";
import { listUnconfirmedLosses } from "../../deploy/plan/notices.ts";
import { topicNames } from "../support/clients/kafkaAdmin.ts";
import { loadRoles } from "../support/clients/load.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { listRestartsInLog, trackStoppedPods } from "../support/cluster/restarts.ts";
import { BROKER_PODS, LOAD_TOPIC, runUnderLoad, THREE_BROKERS } from "../support/cluster/threeBrokers.ts";
import { checkOutRelease } from "../support/engine/released.ts";

const RELEASE = "b945fad7";
const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;

/** Returns a window that opens at the full minute before the time, and stays open for a day. */
function windowAt(time: number): SettingsInput {
  const start = new Date(time);
  const from = start.toISOString().slice(11, 16);
  const days = WEEKDAYS.filter((_, day) => day === start.getUTCDay());
  return { maintenance: { timeZone: "UTC", windows: [{ days, from, to: from }] } };
}
const CLOSED = windowAt(Date.now() + 3 * DAY);
/** Each user needs its own object, because `rotate` cannot edit a YAML alias. */
const user = () => ({ roles: loadRoles(LOAD_TOPIC) });
const isRefusedBy = (expected: string) => (error: unknown) =>
  error instanceof RefusedByRuleError && error.problems.some(({ rule }) => rule === expected);

describe("maintenance windows", function () {
  this.timeout(1_800_000);
  let platform: PlatformUnderTest;
  let listStopped: () => Promise<string[]>;

  before(async () => {
    platform = await PlatformUnderTest.open("window", { ...THREE_BROKERS, ...CLOSED });
    platform.keep({
      kafka: { storage: { class: "gp3", data: "2Gi" } },
      security: { mode: "scram" },
      users: { items: { app: user(), partner: user(), billing: user() } },
    });
    const release = await checkOutRelease(RELEASE);
    try {
      await platform.up({}, {}, release.deploy);
      platform.keep({ kafka: { heap: "256m", storage: { data: "3Gi" } } });
      assert.match((await platform.up({}, {}, release.deploy)).pending?.join() ?? "", /kafka\.storage\.data/);
    } finally {
      release.remove();
    }
    listStopped = await trackStoppedPods(platform.pods);
  });
  after(() => platform.close());

  const login = (name: string) => platform.login(`kafka-client-${name}`);
  async function describeBroker(name: string): Promise<string> {
    const [kafka] = (await platform.pods.get(name)).spec?.containers ?? [];
    // The first heap is that of the storage formatter.
    const heap = kafka?.command?.findLast((argument) => argument.startsWith("KAFKA_HEAP_OPTS="));
    return `${/-Xmx\w+/.exec(heap ?? "")?.[0]} ${kafka?.resources?.limits?.["memory"]}`;
  }
  async function replacePod(name: string, remove: () => Promise<void>): Promise<void> {
    const uid = (await platform.pods.get(name)).metadata?.uid;
    await remove();
    await pollUntil(`${name} is another pod`, 300, async () =>
      (await platform.pods.list("kafka")).some(({ metadata }) => metadata?.name === name && metadata.uid !== uid),
    );
    await platform.pods.untilReady("kafka", 3, 300);
  }
  /** The local cluster has no driver that expands volumes, so this function reports the size that each claim requests. */
  async function completeExpansions(size: string): Promise<void> {
    const { core } = platform.pods;
    for (const pod of BROKER_PODS) {
      const claim = { name: `data-${pod}`, namespace: platform.stack.namespace };
      await pollUntil(`${claim.name} requests ${size}`, 180, async () => {
        const { spec } = await core.readNamespacedPersistentVolumeClaim(claim);
        return spec?.resources?.requests?.["storage"] === size;
      });
      const body = [{ op: "replace", path: "/status/capacity/storage", value: size }];
      await core.patchNamespacedPersistentVolumeClaimStatus({ ...claim, body });
    }
  }

  it("keep a heap of 0.6.0 waiting, and announce and expand the volumes that waited with it", async () => {
    const plan = await platform.preview();
    assert.match(plan.warnings.map(({ text }) => text).join("\n"), /\[pending-change-deployed\] kafka\.storage\.data/);
    const [{ pending = [] }] = await Promise.all([
      platform.up({}, { plan, dataLoss: "allow" }),
      completeExpansions("3Gi"),
    ]);
    assert.match(
      pending.join("\n"),
      /^waiting for the maintenance window on .*\(UTC\)\n.*\n {2}kafka\.heap: .*"256m"$/,
    );
    const again = await platform.preview();
    assert.deepEqual([again.isUpToDate, again.pending, await listStopped()], [true, pending, []]);
  });

  it("let a user be locked and a password be rotated while the heap waits", async () => {
    const [partner, oldLogin] = [await login("partner"), await login("billing")];
    assert.deepEqual(await topicNames(partner), [LOAD_TOPIC]);
    platform.keep({ users: { items: { partner: { state: "locked" } } } });
    platform.configure();
    const rotation = await platform.stack.run("rotate", "user/billing", "--yes");
    assert.equal(rotation.code, 0, rotation.output);
    platform.keep({ users: { items: { billing: { credential: { generation: 2, keepPrevious: true } } } } });

    const newLogin = await login("billing");
    assert.notEqual(newLogin.sasl?.password, oldLogin.sasl?.password);
    assert.deepEqual(await topicNames(newLogin), [LOAD_TOPIC]);
    assert.deepEqual(await topicNames(partner).catch(() => []), []);
    assert.match((await platform.stack.status()).pending?.lines.join() ?? "", /kafka\.heap/);
    assert.deepEqual(await listStopped(), []);
  });

  it("bring a killed broker back with its old heap", async () => {
    await replacePod("kafka-1", () => platform.pods.kill("kafka-1"));
    assert.equal(await describeBroker("kafka-1"), "-Xmx224m 704Mi");
  });

  it("keep a manual fix that the stack file has too, even with a refresh", async () => {
    const { kubeconfig, namespace } = platform.stack;
    const apps = kubeconfig.makeApiClient(AppsV1Api);
    const containers = [{ name: "kafka", resources: { limits: { memory: "800Mi" } } }];
    await apps.patchNamespacedStatefulSet(
      { namespace, name: "kafka", fieldManager: "kubectl-set", body: { spec: { template: { spec: { containers } } } } },
      setHeaderOptions("Content-Type", PatchStrategy.StrategicMergePatch),
    );
    await replacePod("kafka-2", () => platform.pods.remove("kafka-2"));
    listStopped = await trackStoppedPods(platform.pods);

    platform.keep({ kafka: { resources: { limits: { memory: "800Mi" } } } });
    const { pending = [], warnings } = await platform.up({}, { refresh: true });
    assert.doesNotMatch([...pending, ...warnings.map(({ text }) => text)].join("\n"), /800Mi|--outdated/);
    const { spec } = await apps.readNamespacedStatefulSet({ namespace, name: "kafka" });
    assert.equal(spec?.template.spec?.containers[0]?.resources?.limits?.["memory"], "800Mi");
    assert.deepEqual(await listStopped(), []);
  });

  it("hold the restart again after a preflight has failed in a window", async () => {
    // The registry is a closed port on loopback.
    const broken = { kafka: { image: "127.0.0.1:1/apache/kafak:4.3.2" } };
    await assert.rejects(
      platform.up({ ...broken, ...windowAt(Date.now()) }),
      (error) => error instanceof ResourceFailedError && error.message.includes("kafka.image: found"),
    );
    assert.match((await platform.up(broken)).pending?.join("\n") ?? "", /kafak/);
    assert.deepEqual(await listStopped(), []);
  });

  it("restart each broker once when the window opens, with the approval that was given before", async () => {
    const opensAt = (Math.floor(Date.now() / MINUTE) + 3) * MINUTE;
    platform.keep(windowAt(opensAt));
    const { fingerprint: approved = "" } = await platform.preview();
    assert.notEqual((await platform.up({}, { approved })).pending, undefined);
    assert.deepEqual(await listStopped(), []);

    await sleep(Math.max(0, opensAt - Date.now()));
    await runUnderLoad(platform, { client: await login("app") }, async () => {
      assert.equal((await platform.up({}, { approved })).outputs["pending"], undefined);
    });
    const { log } = await platform.pods.jobLog(restartJobName("brokers"));
    assert.deepEqual([listRestartsInLog(log).sort(), await listStopped()], [BROKER_PODS, BROKER_PODS]);
    for (const name of BROKER_PODS) assert.equal(await describeBroker(name), "-Xmx256m 800Mi");
  });

  it("ask for a loss of data when it begins to wait, and refuse to let a new topic wait with it", async () => {
    const lowered = { kafka: { config: { "offsets.retention.minutes": 20_160 } } };
    platform.keep(CLOSED);
    platform.configure(lowered);
    assert.equal((await platform.stack.run("up", "--yes")).code, 8);
    const confirmed = await platform.stack.run("up", "--yes", "--allow-data-loss");
    assert.equal(confirmed.code, 0, confirmed.output);
    const atOnce = await platform.preview(lowered, { now: true });
    assert.deepEqual([atOnce.pending, atOnce.platformPlans?.[0]?.losses.length], [undefined, 1]);
    assert.deepEqual(listUnconfirmedLosses(atOnce), []);
    await assert.rejects(
      platform.up({ ...lowered, topics: { items: { refunds: {} } } }),
      isRefusedBy("restart-outside-window"),
    );
  });

  it("refuse an unattended deployment of a paused stack", async () => {
    const body: unknown = { metadata: { name: PAUSE_CONFIG_MAP_NAME }, data: { [PAUSE_REASON_KEY]: "a test" } };
    await platform.pods.core.createNamespacedConfigMap({
      namespace: platform.stack.namespace,
      body: body as V1ConfigMap,
    });
    const unattended = { unattended: true, deletionProtection: true };
    await assert.rejects(platform.up(unattended, { dataLoss: "allow" }), isRefusedBy("paused"));
  });
});
