/** Tests what `migrate volumes` announces. test/unit/components/newVolumes tests its steps. */
import assert from "node:assert/strict";
import type { VolumeReplacementClient } from "../../../../deploy/cluster/newVolumes.ts";
import { replaceBrokerVolumes } from "../../../../deploy/steps/volumes.ts";
import { settings } from "../../../support/settings/deployments.ts";

async function announce(restartPlan: readonly string[]): Promise<string> {
  const lines: string[] = [];
  const cluster: unknown = {
    isRunning: () => Promise.resolve(false),
    hasClass: () => Promise.resolve(true),
    run: () => Promise.resolve({ outcome: "planned", claims: [] }),
    readSet: () => Promise.resolve(undefined),
  };
  const declined = replaceBrokerVolumes({
    applied: settings({}),
    settings: settings({}),
    cluster: cluster as VolumeReplacementClient,
    pause: { during: () => assert.fail(), isLeftOver: () => assert.fail(), end: () => assert.fail() },
    say: (line) => lines.push(line),
    confirm: () => Promise.reject(new Error("declined")),
    preview: () => Promise.resolve({ restartPlan }),
    up: () => assert.fail(),
  });
  await assert.rejects(declined, /declined/);
  return lines.join("\n");
}

describe("the question before the volumes are replaced", () => {
  it("lists the restarts of the deployment that recreates the StatefulSet", async () => {
    assert.match(await announce(["brokers: no restart"]), /Its pods keep running\.$/);
    assert.match(
      await announce(["brokers: kafka-0 to kafka-2 restart, one at a time, because of"]),
      /templates\.\nThe deployment also restarts pods:\n {2}brokers: kafka-0 to kafka-2 restart/,
    );
  });
});
