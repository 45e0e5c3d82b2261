/**
 * Deploys while `destroy` or `cancel` waits for its answer on a terminal. The engine and the API server are real, but no
 * pod runs. The tests build on each other.
 */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../components/schema.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { completePendingJobs, UNSCHEDULABLE } from "../support/engine/podlessJobs.ts";
import { StackUnderTest } from "../support/engine/stackUnderTest.ts";
import { describeOnLinux } from "../support/linuxOnly.ts";
import { allowUntilTomorrow } from "../support/settings/overrides.ts";

const SETTINGS: SettingsInput = {
  preset: "none",
  kafka: { replicas: 1, diskGuard: null },
  controllers: { mode: "combined" },
  security: { mode: "scram" },
  topics: { items: { orders: {} } },
  ...UNSCHEDULABLE,
  ...allowUntilTomorrow("no pod is meant to run", "hosts-too-few"),
};

describeOnLinux("a deployment while a command waits for its answer", function () {
  this.timeout(300_000);
  let stack: StackUnderTest;
  let clients: string;
  let stopCompleting: (() => Promise<void>) | undefined;

  before(async () => {
    stack = await StackUnderTest.open(`asking-${process.pid}`);
    clients = `${stack.namespace}-shop`;
  });
  after(async () => {
    await stopCompleting?.();
    await stack.core.deleteNamespace({ name: clients }).catch(() => undefined);
    await stack.remove();
  });

  it("keeps its lock, which cancel did not show", async () => {
    const isLocked = (): boolean => Object.keys(stack.state()).some((path) => /\/locks\/.*\.json$/.test(path));
    let deployment: Promise<unknown> | undefined;
    stack.configure(SETTINGS);
    const duringQuestion = async (): Promise<void> => {
      // The deployment holds the lock until its Jobs are completed below.
      deployment = stack.up(SETTINGS, { dataLoss: "allow" });
      await pollUntil("the deployment holds the lock", 60, () => Promise.resolve().then(isLocked));
    };
    const { code, output } = await stack.runOnTerminal({ answer: "y", duringQuestion }, "cancel");
    const wasLocked = isLocked();
    stopCompleting = completePendingJobs(stack, () => undefined);
    await deployment;
    assert.deepEqual([code, wasLocked], [6, true], output);
  });

  it("stops destroy, whose plan did not list the new namespace", async () => {
    const duringQuestion = () =>
      stack.up({ ...SETTINGS, clients: { namespaces: { [clients]: { create: true } } } }, { dataLoss: "allow" });
    const terminal = { answer: stack.name, duringQuestion };
    const { code, output } = await stack.runOnTerminal(terminal, "destroy", "--lookup-seconds", "0");
    assert.equal(code, 11, output);
    for (const name of [stack.namespace, clients])
      assert.equal((await stack.core.readNamespace({ name })).status?.phase, "Active");
  });
});
