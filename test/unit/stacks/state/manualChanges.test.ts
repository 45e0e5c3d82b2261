/**
 * Tests how the plan reports fields that were changed with kubectl. test/engine/manualChanges.test.ts tests this with a
 * real API server.
 */
import assert from "node:assert/strict";
import { formatProblem } from "../../../../components/shared/settings/problem.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { findManualChanges, type LiveKubernetesObject } from "../../../../stacks/state/manualChanges.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";
import { poolA } from "../../../support/settings/poolChanges.ts";

const settingsWith = (replicas: number) => loadTestSettings({ preset: "none", kafka: { replicas } }).settings;
const THREE = settingsWith(3);
const REPLICAS = { "f:spec": { "f:replicas": {} } };

const live = (
  kind: LiveKubernetesObject["kind"],
  name: string,
  manager: string,
  fieldsV1: object,
  body: object,
): LiveKubernetesObject => {
  const object: unknown = {
    kind,
    metadata: { name, namespace: "kafka", managedFields: [{ manager, fieldsV1 }] },
    ...body,
  };
  return object as LiveKubernetesObject;
};
const brokers = (replicas: number, manager = "kubectl") =>
  live("StatefulSet", "kafka", manager, REPLICAS, { spec: { replicas } });

async function find(objects: readonly LiveKubernetesObject[], next = THREE, previous = THREE) {
  const found = await findManualChanges({ applied: flattenAppliedSettings(previous) }, next, () =>
    Promise.resolve(objects),
  );
  return { lines: found.warnings.map(formatProblem), hasExtraNodes: found.hasExtraNodes };
}

describe("changes made by hand", () => {
  it("are listed with the value found, its manager and the value of the stack file", async () => {
    const { lines, hasExtraNodes } = await find([brokers(2)]);
    assert.equal(lines.length, 1);
    assert.match(
      lines[0] ?? "",
      /StatefulSet kafka, spec\.replicas: found 2 \(set by kubectl\), expected 3 — to keep the change/,
    );
    assert.equal(hasExtraNodes, false);
  });

  it("are not reported if the value was put back, or if Pulumi set it", async () => {
    assert.deepEqual((await find([brokers(3)])).lines, []);
    assert.deepEqual((await find([brokers(3, "pulumi-kubernetes-1a2b3c4d")], settingsWith(4))).lines, []);
  });

  it("come with the restart command for a pod template, and never show an environment variable's value", async () => {
    const container = { "f:image": {}, "f:env": { 'k:{"name":"LOG_DIR"}': { "f:value": {} } } };
    const fields = {
      "f:spec": { "f:template": { "f:spec": { "f:containers": { 'k:{"name":"kafka"}': container } } } },
    };
    const containers = [{ name: "kafka", image: "kafka:other", env: [{ name: "LOG_DIR", value: "hunter2" }] }];
    const spec = { replicas: 3, template: { spec: { containers } } };
    const { lines } = await find([live("StatefulSet", "kafka", "kubectl-set", fields, { spec })]);
    assert.match(lines[0] ?? "", /containers\[name=kafka\]\.image: found "kafka:other".* restart <stack> --outdated/);
    assert.match(lines[1] ?? "", /env\[name=LOG_DIR\]\.value: found another value/);
    assert.doesNotMatch(lines.join(), /hunter2/);
  });

  it("include a field that kubectl added, but not a field that a controller added", async () => {
    const fields = { "f:spec": { "f:template": { "f:metadata": { "f:annotations": { "f:restartedAt": {} } } } } };
    const spec = { replicas: 3, template: { metadata: { annotations: { restartedAt: "today" } } } };
    const { lines } = await find([live("StatefulSet", "kafka", "kubectl-rollout", fields, { spec })]);
    assert.match(lines.join(), /restartedAt: found "today".*removes the field, but pods that have the change keep it/);
    assert.deepEqual((await find([live("StatefulSet", "kafka", "reloader", fields, { spec })])).lines, []);
  });

  it("make the deployment drain brokers that were added by hand", async () => {
    const { lines, hasExtraNodes } = await find([brokers(5)]);
    assert.equal(hasExtraNodes, true);
    assert.match(lines[0] ?? "", /this deployment drains the extra nodes and then removes them/);
    assert.equal((await find([brokers(5)], settingsWith(5))).hasExtraNodes, false);
    assert.equal((await find([brokers(5)], THREE, settingsWith(5))).hasExtraNodes, false);
  });

  it("are measured against the size of each pool", async () => {
    const hasExtraNodes = async (running: number, next: number, previous: number) => {
      const pool = live("StatefulSet", "kafka-a", "kubectl", REPLICAS, { spec: { replicas: running } });
      const settings = (replicas: number) => loadTestSettings(poolA(replicas)).settings;
      return (await find([pool], settings(next), settings(previous))).hasExtraNodes;
    };
    assert.equal(await hasExtraNodes(2, 1, 1), true);
    assert.equal(await hasExtraNodes(4, 1, 4), false);
  });

  it("cause a warning that they were not checked if the API server is unreachable", async () => {
    const unreachable = () => Promise.reject(new Error("connection refused"));
    const { warnings } = await findManualChanges({ applied: flattenAppliedSettings(THREE) }, THREE, unreachable);
    assert.match(warnings.map(formatProblem).join(), /^\[manual-changes-not-checked\].*connection refused/);
  });
});
