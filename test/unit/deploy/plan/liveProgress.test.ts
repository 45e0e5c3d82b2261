/** What somebody sees who waits for an operation. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Step } from "../../../../deploy/engine/results.ts";
import { openStepDurationCache } from "../../../../deploy/engine/stepTimes.ts";
import { startProgressDisplay } from "../../../../deploy/plan/liveProgress.ts";

const step: Step = {
  op: "update",
  urn: "urn:pulumi:dev::p::kubernetes:apps/v1:StatefulSet::brokers-nodes",
  type: "kubernetes:apps/v1:StatefulSet",
  name: "brokers-nodes",
  diff: [],
  replaceKeys: [],
};

describe("live progress", () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "times-"));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });

  const shown = async (isTTY: boolean) => {
    const times = openStepDurationCache("dev", join(folder, "deep", "dev.json"));
    let text = "";
    const write = (more: string | Uint8Array) => {
      text += more.toString();
      return true;
    };
    const progress = startProgressDisplay({ isTTY, columns: 200, write }, times, 20);
    progress.onEvent({ kind: "started", step: { ...step, type: "pulumi:pulumi:Stack", urn: "the whole" } });
    progress.onEvent({ kind: "started", step });
    progress.onEvent({ kind: "message", message: { severity: "info", text: "[1/3] 2 of 3 pods are ready\nmore" } });
    await sleep(50);
    progress.onEvent({ kind: "done", step, seconds: 51.4 });
    progress.stop();
    return text;
  };

  it("says in a log, too, what it waits for, and how long that took the last time", async () => {
    assert.match(await shown(false), /^… updating StatefulSet brokers-nodes, 0 s \[1\/3\] 2 of 3 pods are ready$/m);
    assert.match(await shown(false), /^… updating StatefulSet brokers-nodes, 0 s \(51 s the last time\) \[1\/3\]/m);
    assert.match(await shown(true), /updating StatefulSet brokers-nodes, 0 s \(51 s the last time\)/);
  });

  it("forgets what was said of a resource once that is done", () => {
    let text = "";
    const write = (more: string | Uint8Array) => {
      text += more.toString();
      return true;
    };
    const progress = startProgressDisplay(
      { isTTY: true, columns: 200, write },
      openStepDurationCache("dev", join(folder, "dev.json")),
      1e6,
    );
    progress.onEvent({ kind: "started", step });
    progress.onEvent({ kind: "started", step: { ...step, urn: "another", name: "another" } });
    progress.onEvent({ kind: "message", message: { severity: "info", text: "kafka-0 starts", urn: step.urn } });
    assert.match(text, /kafka-0 starts$/);
    progress.onEvent({ kind: "done", step, seconds: 1 });
    progress.stop();
    assert.match(text, /updating StatefulSet another, 0 s\r/);
  });
});
