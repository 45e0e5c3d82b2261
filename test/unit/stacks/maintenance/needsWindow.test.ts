/** Tests when the restart Jobs must check the maintenance window, and the deployment after a Job has missed it. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../components/schema.ts";
import { NOW_ENV } from "../../../../stacks/maintenance/switches.ts";
import {
  CLOSED,
  held,
  hold,
  liveNodes,
  merge,
  OPEN,
  running,
  TUESDAY_NIGHT,
} from "../../../support/maintenance/decisions.ts";
import { begun, settings } from "../../../support/settings/deployments.ts";

const withHeap = (heap: string, more: SettingsInput = {}): SettingsInput =>
  merge(TUESDAY_NIGHT, { preset: "none", kafka: { replicas: 3, heap } }, more);
const [OLD, NEW] = [withHeap("256m"), withHeap("288m")];
const needsWindow = async (...args: Parameters<typeof hold>): Promise<boolean> =>
  (await hold(...args)).needsWindow === true;

describe("the restart Jobs of a deployment in a maintenance window", () => {
  const last = running(OLD);
  const failed = begun(last, NEW);
  afterEach(() => Reflect.deleteProperty(process.env, NOW_ENV));

  it("check the window, also after a deployment that failed before its first stop", async () => {
    assert.equal(await needsWindow(last, NEW, [], OPEN), true);
    assert.equal(await needsWindow(failed, NEW, liveNodes(settings(OLD), { templates: settings(NEW) }), OPEN), true);
  });

  it("do not check it in a first deployment, without windows or with --now", async () => {
    assert.equal(await needsWindow({}, NEW, [], OPEN), false);
    assert.equal(await needsWindow(last, withHeap("288m", { maintenance: { windows: [] } }), [], OPEN), false);
    process.env[NOW_ENV] = "true";
    assert.equal(await needsWindow(last, NEW, [], OPEN), false);
  });

  it("do not check it for a restart that has begun, just as outside a window", async () => {
    const live = liveNodes(settings(OLD), { templates: settings(NEW), restarted: 1 });
    for (const now of [OPEN, CLOSED]) assert.equal(await needsWindow(failed, NEW, live, now), false);
  });
});

describe("a deployment outside the windows after a restart Job has missed its window", () => {
  it("waits again, even if an earlier deployment restarted all pods and then failed", async () => {
    const next = withHeap("320m");
    const previous = begun(begun(running(OLD), NEW), next);
    const live = liveNodes(settings(NEW), { templates: settings(next) });
    assert.equal((await held(previous, next, live)).settings.kafka.heap, "288m");
  });

  it("finishes the restart if only the controllers have restarted", async () => {
    const next = withHeap("288m", { controllers: { heap: "400m" } });
    const live = liveNodes(settings(withHeap("256m", { controllers: { heap: "400m" } })));
    const decision = await hold(begun(running(OLD), next), next, live);
    assert.deepEqual([decision.settings.kafka.heap, decision.waiting], ["288m", undefined]);
  });
});
