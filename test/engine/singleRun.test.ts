/**
 * Tests when `up --yes` runs the engine once, and when it previews first. The engine and the API server are real, but no
 * pod runs. The tests build on each other.
 */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import { V1Secret } from "@kubernetes/client-node";
import type { SettingsInput } from "../../components/schema.ts";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { completePendingJobs, UNSCHEDULABLE } from "../support/engine/podlessJobs.ts";
import { StackUnderTest } from "../support/engine/stackUnderTest.ts";
import { projectPath } from "../support/paths.ts";
import { allowUntilTomorrow } from "../support/settings/overrides.ts";

const topics = (items: object): SettingsInput => ({ topics: { items: { ...items } } });

describe("up --yes on the Pulumi engine", function () {
  this.timeout(180_000);
  let stack: StackUnderTest;
  let stopCompleting: () => Promise<void>;
  let jobTimes: number[] = [];
  let settings: SettingsInput = {
    preset: "none",
    kafka: { replicas: 1, diskGuard: null },
    controllers: { mode: "combined" },
    security: { mode: "scram" },
    ...topics({ orders: { retention: "7d" } }),
    ...UNSCHEDULABLE,
    ...allowUntilTomorrow("no pod is meant to run", "hosts-too-few"),
  };

  before(async () => {
    stack = await StackUnderTest.open(`single-run-${process.pid}`);
    stopCompleting = completePendingJobs(stack, () => jobTimes.push(Date.now()));
  });
  after(async () => {
    await stopCompleting();
    await stack.remove();
  });

  /** Later tests keep the change if it was deployed. */
  async function up(change: SettingsInput, flags: readonly string[] = [], pauseMs = 0) {
    const next = deepMergeSettings(settings, change) as SettingsInput;
    stack.configure(next);
    jobTimes = [];
    const env = {
      NODE_OPTIONS: `--import=${pathToFileURL(projectPath("test/support/engine/traceEngineRuns.mjs")).href}`,
      PAUSE_BEFORE_PLAN_MS: String(pauseMs),
    };
    const result = await stack.runWithEnv(env, "up", "--yes", "--lookup-seconds", "0", ...flags);
    if (result.code === 0) settings = next;
    const runs = [...result.output.matchAll(/^engine runs (\w+)$/gm)].map(([, verb]) => verb);
    return { ...result, runs, planTime: Number(/^plan at (\d+)$/m.exec(result.output)?.[1]) };
  }

  /** Returns the sections of the plan that a real preview prints for the change, without the count of the objects. */
  async function previewSections(change: SettingsInput): Promise<string> {
    stack.configure(deepMergeSettings(settings, change));
    const { stdout } = await stack.run("preview", "--lookup-seconds", "0");
    return /^([^]+)\n\n\d+ Kubernetes objects/.exec(stdout)?.[1] ?? assert.fail(stdout);
  }

  function editState(edit: (text: string) => string): void {
    const file = Object.keys(stack.state()).find((path) => /\/stacks\/.*\.json$/.test(path)) ?? assert.fail();
    writeFileSync(file, edit(readFileSync(file, "utf8")));
  }

  it("creates a new stack in one run, with the plan of a preview", async () => {
    const sections = await previewSections({});
    const { code, output, runs } = await up({});
    assert.deepEqual([code, runs], [0, ["up"]], output);
    assert.ok(output.includes(`${sections}\n`), `${output}\nlacks\n${sections}`);
  });

  it("adds a topic, a user and a dynamic config in one run, and prints the plan before the first change", async () => {
    const change = {
      ...topics({ invoices: { partitions: 2 } }),
      users: { items: { billing: { roles: [{ role: "producer", topics: ["invoices"] }] } } },
      kafka: { ioThreads: 9 },
    } as SettingsInput;
    const sections = await previewSections(change);
    assert.match(sections, /num\.io\.threads[^]*invoices: new[^]*billing/);
    const { code, output, stdout, runs, planTime } = await up(change, ["--json"], 5_000);
    assert.deepEqual([code, runs], [0, ["up"]], output);
    assert.ok(output.includes(`${sections}\n`), `${output}\nlacks\n${sections}`);
    assert.ok(
      jobTimes.length > 0 && Math.min(...jobTimes) > planTime,
      `Jobs at ${jobTimes.join()}, plan at ${planTime}`,
    );
    const { operation, steps } = JSON.parse(stdout) as { operation: string; steps: { name: string }[] };
    assert.ok(operation === "up" && steps.some(({ name }) => name === "topics-reconcile"), stdout);
    assert.deepEqual((await up({})).runs, ["preview"]);
  });

  it("previews a loss of records, and refuses it", async () => {
    const before = stack.state();
    const { code, output, runs } = await up(topics({ orders: { retention: "1d" }, refunds: {} }));
    assert.notEqual(code, 0);
    assert.match(output, /orders: retention\.ms 7d → 1d[^]*add --allow-data-loss/);
    assert.deepEqual([runs, jobTimes, stack.state()], [["preview"], [], before]);
  });

  it("stops its run and previews if the state has another StatefulSet than this release builds", async () => {
    // Only the program's forecast can find this difference, because the settings do not cause it.
    editState((text) => text.replaceAll(/("serviceName": ?")/g, "$1old-"));
    const { code, output, runs } = await up(topics({ refunds: {} }));
    assert.notEqual(code, 0);
    assert.match(output, /Data that is lost:\n {2}replace StatefulSet kafka/);
    assert.deepEqual([runs, jobTimes], [["up", "preview"], []]);
    editState((text) => text.replaceAll(/("serviceName": ?")old-/g, "$1"));
    const { output: unchanged } = await up({});
    assert.match(unchanged, /No changes\./);
  });

  async function assertRefusedAsWhole(change: SettingsInput, message: RegExp): Promise<void> {
    const readConfigMaps = async () =>
      (await stack.core.listNamespacedConfigMap({ namespace: stack.namespace })).items.map(({ data }) => data);
    const before = await readConfigMaps();
    const { code, output, runs } = await up(change);
    assert.notEqual(code, 0);
    assert.match(output, message);
    assert.deepEqual([runs, jobTimes], [["up", "preview"], []]);
    assert.deepEqual(await readConfigMaps(), before);
  }

  it("changes nothing if a supplied Secret has lost its key", async () => {
    const { core, namespace } = stack;
    const metadata = { name: "supplied" };
    const withKey = (key: string) =>
      Object.assign(new V1Secret(), { metadata, stringData: { [key]: "a-password-for-the-test" } });
    const replace = (key: string) => core.replaceNamespacedSecret({ namespace, ...metadata, body: withKey(key) });
    await core.createNamespacedSecret({ namespace, body: withKey("billing") });
    const { code, output } = await up({ users: { items: { billing: { passwordFrom: metadata.name } } } });
    assert.equal(code, 0, output);
    await replace("other");
    await assertRefusedAsWhole(
      { users: { items: { audit: { roles: [{ role: "producer", topics: ["orders"] }] } } } },
      /Secret supplied: found the keys other, expected billing/,
    );
    await replace("billing");
    assert.deepEqual((await up(topics({ receipts: {} }))).runs, ["up"]);
  });

  it("changes nothing if the API server refuses one of the changed objects", async () => {
    await stack.core.patchNamespacedConfigMap({
      namespace: stack.namespace,
      name: "kafka-topics-init-brokers",
      body: [{ op: "add", path: "/immutable", value: true }],
    });
    await assertRefusedAsWhole({ ...topics({ refunds: {} }), kafka: { ioThreads: 10 } }, /field is immutable/);
  });
});
