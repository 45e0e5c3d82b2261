/** Tests what a deployment applies outside the maintenance windows, and what it leaves for the next window. */
import assert from "node:assert/strict";
import { describePodSets } from "../../../../components/podTemplates.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import type { Settings } from "../../../../components/settings.ts";
import { SettingsError } from "../../../../components/shared/settings/problem.ts";
import { planLosses } from "../../../../stacks/approvals/plannedLosses.ts";
import { type HeldDeployment, holdRestarts } from "../../../../stacks/maintenance/hold.ts";
import { findPauseProblems } from "../../../../stacks/maintenance/paused.ts";
import { NOW_ENV, WHILE_PAUSED_ENV } from "../../../../stacks/maintenance/switches.ts";
import { deepMergeSettings } from "../../../../stacks/settings/merge.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { createRolloutRecord } from "../../../../stacks/state/interrupted.ts";
import { readRolledOutTemplates } from "../../../../stacks/state/livePods/sets.ts";
import type { LiveKubernetesObject } from "../../../../stacks/state/manualEdits/objects.ts";
import { planPodWork } from "../../../../stacks/state/podWork.ts";
import type { PreviousUpdate } from "../../../../stacks/state/read.ts";
import { podTemplateDigests } from "../../../../stacks/state/restartPlan.ts";
import { begun, deployed, settings } from "../../../support/settings/deployments.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const [CLOSED, OPEN] = [new Date("2026-11-21T12:00Z"), new Date("2026-11-24T01:30Z")];
const BASE = {
  preset: "none",
  maintenance: { timeZone: "Europe/Berlin", windows: [{ days: ["Tue"], from: "02:00", to: "04:00" }] },
  kafka: { replicas: 3, heap: "256m", storage: { data: "10Gi" } },
  topics: { items: { orders: { partitions: 3 } } },
} satisfies SettingsInput;
const HEAP = { kafka: { heap: "288m" } };
const TOPIC = { topics: { items: { refunds: { partitions: 3 } } } };
const stack = (...changes: SettingsInput[]): SettingsInput =>
  changes.reduce<SettingsInput>((all, change) => deepMergeSettings(all, change), BASE);

/** The engine sorts the keys of what it stores. */
const stored = (previous: PreviousUpdate): PreviousUpdate => ({
  ...previous,
  applied: Object.fromEntries(Object.entries(previous.applied ?? {}).sort(([a], [b]) => (a < b ? -1 : 1))),
});

function after(previous: PreviousUpdate, next: Settings): PreviousUpdate {
  const record = createRolloutRecord(next, previous);
  const applied = flattenAppliedSettings(next);
  return stored({ record, stepsFinished: record.number, applied, podTemplates: podTemplateDigests(next) });
}

const hold = (previous: PreviousUpdate, input: SettingsInput, now = CLOSED, live: LiveKubernetesObject[] = []) =>
  holdRestarts(previous, loadTestSettings(input), {
    now,
    used: undefined,
    listLiveObjects: () => Promise.resolve(live),
  });

async function held(...args: Parameters<typeof hold>): Promise<HeldDeployment> {
  const result = await hold(...args);
  assert.ok(result, "nothing was held");
  return result;
}

const assertRefused = (deployment: Promise<unknown>, rule: string, text = /./): Promise<void> =>
  assert.rejects(deployment, (error) => {
    assert.ok(error instanceof SettingsError, String(error));
    assert.ok(
      error.problems.some((problem) => problem.rule === rule),
      error.message,
    );
    assert.match(error.message, text);
    return true;
  });

async function withVariable(name: string, test: () => Promise<void>): Promise<void> {
  process.env[name] = "true";
  await test().finally(() => Reflect.deleteProperty(process.env, name));
}

const topicNames = ({ topics }: Settings): string[] => topics.items.map(({ name }) => name).sort();

/** Returns the brokers' StatefulSet with the template of `wanted`, and pods of which `restarted` have that template. */
function brokers(wanted: SettingsInput, restarted: number): LiveKubernetesObject[] {
  const template = (input: SettingsInput) =>
    describePodSets(settings(input)).find(({ name }) => name === "kafka")?.template as { metadata: { labels: object } };
  const pods = [0, 1, 2].map((ordinal) => {
    const input = ordinal < restarted ? wanted : BASE;
    const { metadata, ...rest } = template(input);
    const labels = { ...metadata.labels, "controller-revision-hash": settings(input).kafka.heap };
    return { kind: "Pod", ...rest, metadata: { ...metadata, labels, name: `kafka-${ordinal}` } };
  });
  const updatedReplicas = wanted === BASE ? 3 : restarted;
  const set = {
    kind: "StatefulSet",
    metadata: { name: "kafka", generation: 1 },
    spec: { replicas: 3, template: template(wanted) },
    status: { observedGeneration: 1, replicas: 3, readyReplicas: 2, updatedReplicas },
  };
  return [set, ...pods];
}

describe("a deployment outside the maintenance windows", function () {
  this.timeout(20_000);
  const running = stored(deployed(BASE));

  it("applies a new topic, holds a new heap, and reports the same until the window opens", async () => {
    const first = await held(running, stack(HEAP, TOPIC, { repair: { enabled: true } }));
    const { kafka, repair } = first.settings;
    assert.deepEqual([kafka.heap, repair.enabled, topicNames(first.settings)], ["256m", true, ["orders", "refunds"]]);
    assert.deepEqual(podTemplateDigests(first.settings), running.podTemplates);
    assert.equal(first.pending[0], "waiting for the maintenance window on Tue 2026-11-24 02:00 (Europe/Berlin)");
    assert.ok(first.pending.includes('  kafka.heap: "256m" → "288m"'), first.pending.join("\n"));
    const input = stack(HEAP, TOPIC, { repair: { enabled: true } });
    const second = await held(after(running, first.settings), input, new Date("2026-11-24T00:59Z"));
    assert.deepEqual(second.pending, first.pending);
    assert.deepEqual(flattenAppliedSettings(second.settings), flattenAppliedSettings(first.settings));
  });

  it("is not held if it is the first, restarts nothing, has no windows, or runs in a window or with --now", async () => {
    assert.equal(await hold({}, stack(HEAP)), undefined);
    assert.equal(await hold(running, stack(TOPIC)), undefined);
    assert.equal(await hold(running, stack(HEAP, { maintenance: { windows: [] } })), undefined);
    assert.equal(await hold(running, stack(HEAP), OPEN), undefined);
    await withVariable(NOW_ENV, async () => {
      assert.equal(await hold(running, stack(HEAP)), undefined);
    });
  });

  it("keeps to its plan if the window opens after the preview", async () => {
    const context = { now: OPEN, keepsWaiting: true, used: undefined, listLiveObjects: () => Promise.resolve([]) };
    assert.equal((await holdRestarts(running, loadTestSettings(stack(HEAP)), context))?.settings.kafka.heap, "256m");
  });

  it("holds a topic that needs a broker that waits", async () => {
    const wide = { kafka: { replicas: 4 }, topics: { items: { wide: { partitions: 1, replicationFactor: 4 } } } };
    const { settings: mixed, pending } = await held(running, stack(HEAP, wide));
    assert.deepEqual(topicNames(mixed), ["orders"]);
    assert.match(pending.join("\n"), /other settings that wait:[^]*topics\.items\.wide/);
  });

  it("refuses at once what the window would refuse", async () => {
    await assertRefused(hold(running, stack(HEAP, { kafka: { storage: { data: "5Gi" } } })), "volume-shrunk");
    const lowered = (until: string) =>
      stack(HEAP, {
        topics: { items: { orders: { partitions: 3, replicationFactor: 2, minInSyncReplicas: 1 } } },
        allowUnsafe: [{ rule: "replication-factor-changed", reason: "test", until }],
      });
    await assertRefused(hold(running, lowered("2026-11-22")), "allow-unsafe-ends-before-window");
    await held(running, lowered("2026-11-24"));
    const unchecked = { allowUnsafe: [{ rule: "preflight", reason: "test", until: "2026-11-22" }] };
    await assertRefused(hold(running, stack(HEAP, unchecked)), "allow-unsafe-ends-before-window");
  });

  it("refuses an unapproved loss that waits, and saves its approval for the window", async () => {
    const unattended = { unattended: true, deletionProtection: true };
    const before = stored(deployed(stack(unattended)));
    const loss = "orders: deleted, with all its records";
    const change = {
      ...unattended,
      kafka: { replicas: 4 },
      topics: { items: { orders: { state: "absent" }, wide: { partitions: 1, replicationFactor: 4 } } },
    } satisfies SettingsInput;
    await assertRefused(hold(before, stack(HEAP, change)), "data-loss-unapproved");
    const approved = stack(HEAP, change, { allowDataLoss: [loss] });
    const { settings: mixed, pending } = await held(before, approved);
    assert.ok(pending.includes(`  ${loss}`), pending.join("\n"));
    assert.deepEqual(planLosses(before, mixed, false).problems, []);
    const inWindow = planLosses(after(before, mixed), settings(approved), false);
    assert.deepEqual([inWindow.problems, inWindow.approvals?.losses], [[], [{ loss }]]);

    const atOnce = {
      topics: { items: { orders: { state: "absent" } } },
      allowDataLoss: [loss],
    } satisfies SettingsInput;
    assert.deepEqual((await held(before, stack(HEAP, unattended, atOnce))).settings.allowDataLoss, [loss]);
  });

  it("holds again, and restarts no pod, after a deployment that failed before it stopped one", async () => {
    const failed = stored(begun(running, stack(HEAP)));
    for (const live of [brokers(BASE, 0), brokers(stack(HEAP), 0)]) {
      const { settings: mixed } = await held(failed, stack(HEAP), CLOSED, live);
      const work = planPodWork(failed, mixed, { rolledOut: readRolledOutTemplates(live) });
      assert.equal(work?.sets["kafka"]?.restart, "none");
    }
  });

  it("finishes a restart that has begun, but not if the pods cannot be seen", async () => {
    const failed = stored(begun(running, stack(HEAP)));
    assert.equal(await hold(failed, stack(HEAP), CLOSED, brokers(stack(HEAP), 1)), undefined);
    await assertRefused(hold(failed, stack(HEAP)), "restart-outside-window", /could not be listed/);
  });

  it("refuses a second restart after an unfinished deployment has completed the first", async () => {
    const failed = stored(begun(running, stack(HEAP)));
    const other = stack({ kafka: { heap: "320m" } });
    const ready = { status: { conditions: [{ type: "Ready", status: "True" }] } };
    const settled = brokers(stack(HEAP), 3).map((object) =>
      object.kind === "Pod"
        ? { ...object, ...ready }
        : { ...object, status: { observedGeneration: 1, replicas: 3, readyReplicas: 3, updatedReplicas: 3 } },
    );
    await assertRefused(
      hold(failed, other, CLOSED, settled),
      "restart-outside-window",
      /restarted the pods with other/,
    );
    assert.equal(await hold(failed, other, CLOSED, brokers(stack(HEAP), 3)), undefined);
  });

  it("applies a new topic although the running settings break a rule", async () => {
    const loaded = loadTestSettings(stack(HEAP, TOPIC));
    const error = {
      rule: "newer",
      severity: "error",
      message: "",
      path: "",
      found: "",
      expected: "",
      remedy: "",
    } as const;
    const context = { now: CLOSED, used: undefined, listLiveObjects: () => Promise.resolve([]) };
    const { settings: mixed } =
      (await holdRestarts(running, { ...loaded, checkVariant: () => [error] }, context)) ?? assert.fail();
    assert.deepEqual(topicNames(mixed), ["orders", "refunds"]);
  });

  it("refuses a release that changes the pod template", async () => {
    const older = { ...running, podTemplates: { ...running.podTemplates, kafka: "0000000000" } };
    await assertRefused(hold(older, BASE), "restart-outside-window", /this release[^]*--now/);
  });
});

describe("the rule paused", () => {
  const unattended = settings({ unattended: true, deletionProtection: true });
  const severities = async (of: Settings, isPreview: boolean, pause: Promise<string | undefined>) =>
    (await findPauseProblems(of, () => pause, { stack: "shop", isPreview })).map(({ severity }) => severity);
  const paused = Promise.resolve("controller recovery");

  it("refuses only the deployment of an unattended stack, and only without --while-paused", async () => {
    assert.deepEqual(await severities(unattended, false, Promise.resolve(undefined)), []);
    assert.deepEqual(await severities(unattended, false, paused), ["error"]);
    assert.deepEqual(await severities(unattended, true, paused), ["warning"]);
    assert.deepEqual(await severities(settings({}), false, paused), ["warning"]);
    await withVariable(WHILE_PAUSED_ENV, async () => {
      assert.deepEqual(await severities(unattended, false, paused), ["warning"]);
    });
  });

  it("refuses an unattended deployment that cannot find out", async () => {
    assert.deepEqual(await severities(unattended, false, Promise.reject(new Error("forbidden"))), ["error"]);
    assert.deepEqual(await severities(settings({}), false, Promise.reject(new Error("forbidden"))), []);
  });
});
