/**
 * Changes a stack while a command waits for the answer to its plan. The engine and the API server are real, but no pod runs.
 * The tests build on each other.
 */
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { AppsV1Api, PatchStrategy, setHeaderOptions } from "@kubernetes/client-node";
import { WEEKDAYS } from "../../components/maintenance/windows.ts";
import type { SettingsInput } from "../../components/schema.ts";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import { completePendingJobs, UNSCHEDULABLE } from "../support/engine/podlessJobs.ts";
import { StackUnderTest } from "../support/engine/stackUnderTest.ts";
import { describeOnLinux } from "../support/linuxOnly.ts";
import { projectPath } from "../support/paths.ts";
import { allowUntilTomorrow } from "../support/settings/overrides.ts";

const topics = (items: object): SettingsInput => ({ topics: { items: { ...items } } });
const WITHOUT_LOOKUP = ["--lookup-seconds", "0"];

describeOnLinux("a deployment that follows a question", function () {
  this.timeout(300_000);
  let stack: StackUnderTest;
  let stopCompleting: () => Promise<void>;
  let deployed: SettingsInput = {
    preset: "none",
    kafka: { replicas: 1, diskGuard: null, version: "4.2.2" },
    controllers: { mode: "combined" },
    security: { mode: "scram" },
    ...topics({ orders: { retention: "7d" } }),
    ...UNSCHEDULABLE,
    ...allowUntilTomorrow("no pod is meant to run", "hosts-too-few"),
  };
  let retentionDays = 7;

  before(async () => {
    stack = await StackUnderTest.open(`confirmed-${process.pid}`);
    stopCompleting = completePendingJobs(stack, () => undefined);
    await stack.up(deployed);
  });
  after(async () => {
    await stopCompleting();
    await stack.remove();
  });

  const apps = () => stack.kubeconfig.makeApiClient(AppsV1Api);
  /** The file that the running command reads. */
  const stackFile = (): string => projectPath(`Pulumi.${stack.name}.yaml`);

  async function readCluster(): Promise<unknown> {
    const query = { namespace: stack.namespace };
    const [configMaps, secrets, sets] = await Promise.all([
      stack.core.listNamespacedConfigMap(query),
      stack.core.listNamespacedSecret(query),
      apps().listNamespacedStatefulSet(query),
    ]);
    return [...configMaps.items, ...secrets.items]
      .map(({ data }) => data)
      .concat(sets.items.map(({ spec }) => spec as never));
  }

  /** The command's stack file still has the lower retention, so its deployment would delete records. */
  async function raiseRetention(): Promise<void> {
    retentionDays += 1;
    deployed = deepMergeSettings(deployed, topics({ orders: { retention: `${retentionDays}d` } }));
    await stack.up(deployed, { dataLoss: "allow" });
  }

  async function assertStops(command: string[], change: SettingsInput, interfere: () => unknown, reason: RegExp) {
    stack.configure(deepMergeSettings(deployed, change));
    let before: { cluster: unknown; file: string } | undefined;
    const duringQuestion = async (): Promise<void> => {
      await interfere();
      before = { cluster: await readCluster(), file: readFileSync(stackFile(), "utf8") };
    };
    const [verb = "", ...words] = command;
    const { code, output } = await stack.runOnTerminal(
      { answer: "y", duringQuestion },
      verb,
      ...words,
      ...WITHOUT_LOOKUP,
    );
    assert.equal(code, 11, output);
    assert.match(output, reason);
    assert.deepEqual({ cluster: await readCluster(), file: readFileSync(stack.configFile, "utf8") }, before);
  }

  const NEW_TOPIC = topics({ invoices: {} });

  it("stops up if another deployment has raised a retention", () =>
    assertStops(["up"], NEW_TOPIC, raiseRetention, /the stack was changed after the preview/));

  for (const command of [["upgrade"], ["rotate", "passwords"], ["migrate", "security", "--to", "plaintext"]])
    it(`stops ${command.slice(0, 2).join(" ")} after another deployment, and leaves the step out of the stack file`, () =>
      assertStops(command, {}, raiseRetention, /the stack was changed after the preview/));

  it("stops up if the stack file has changed", () => {
    const lowerRetention = (): void => {
      writeFileSync(stackFile(), readFileSync(stackFile(), "utf8").replace(`${retentionDays}d`, "1d"));
    };
    return assertStops(["up"], NEW_TOPIC, lowerRetention, /the settings differ/);
  });

  it("stops up if it would undo a manual change that the plan did not list", async () => {
    const scaleTo = (replicas: number) =>
      apps().patchNamespacedStatefulSetScale(
        { namespace: stack.namespace, name: "kafka", body: { spec: { replicas } } },
        setHeaderOptions("Content-Type", PatchStrategy.MergePatch),
      );
    await assertStops(["up"], NEW_TOPIC, () => scaleTo(0), /Not in the plan: a manual change to spec\.replicas/);
    await scaleTo(1);
  });

  it("deploys the plan if nothing has changed, whatever Pulumi's variables say", async () => {
    stack.configure(deepMergeSettings(deployed, NEW_TOPIC));
    const env = { PULUMI_OPTION_TARGET: "urn:pulumi:none", PULUMI_CONTINUE_ON_ERROR: "true" };
    const { code, output } = await stack.runWithEnv(env, "up", "--yes", ...WITHOUT_LOOKUP);
    assert.equal(code, 0, output);
    assert.match(output, /invoices: new/);
    assert.match((await stack.run("preview")).stdout, /No changes\./);
  });

  it("says that a step waits for its window, and removes the step with --back", async () => {
    const days = WEEKDAYS.filter((_, day) => day === (new Date().getUTCDay() + 3) % WEEKDAYS.length);
    const maintenance = { windows: [{ days, from: "02:00", to: "04:00" }] };
    stack.configure(deepMergeSettings(deployed, { ...NEW_TOPIC, maintenance }));
    const held = await stack.run("upgrade", "--yes", ...WITHOUT_LOOKUP);
    assert.equal(held.code, 0, held.output);
    assert.match(held.output, /The step was not deployed/);
    const removal = await stack.run("upgrade", "--back", "--yes", ...WITHOUT_LOOKUP);
    assert.equal(removal.code, 0, removal.output);
    assert.match(removal.output, /This step removes the step that is not deployed/);
    assert.doesNotMatch(removal.output, /The step was not deployed|waiting for the maintenance window/);
  });
});
