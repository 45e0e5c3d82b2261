/** Tests the error of a deployment whose restart Job has failed. */
import assert from "node:assert/strict";
import { type PodJson, readPodStatus } from "../../../../components/rollout/job/restart/nodePod.ts";
import { reportRestart } from "../../../../components/rollout/job/restart/restart.ts";
import { RESTART_RUNBOOK } from "../../../../components/rollout/job/restart/runbook.ts";
import { createReporter } from "../../../../components/shared/runtime/reporter.ts";
import { parseJobFailure } from "../../../../deploy/engine/reports/jobFailure.ts";
import { formatResourceFailure } from "../../../../deploy/engine/reports/resourceFailure.ts";
import { providerJobError } from "../../../support/engine/providerErrors.ts";

const conditionOf = (status: object): string =>
  readPodStatus({ metadata: { uid: "a" }, status } as unknown as PodJson).condition;
const withState = (state: object): string =>
  conditionOf({ containerStatuses: [{ name: "kafka", restartCount: 3, state }] });

describe("a failed restart Job", () => {
  const unschedulable = { type: "PodScheduled", status: "False", message: "1 Insufficient memory." };
  const crash = { exitCode: 1, message: "Connection refused\nthe file already exists" };
  const pull = { reason: "ImagePullBackOff", message: 'Back-off pulling image "kafak"' };
  const rejection = 'create Pod kafka-2 in StatefulSet kafka failed error: pods "kafka-2" is forbidden: no';
  const cases: readonly (readonly [string, string, RegExp])[] = [
    ["ran out of memory", withState({ terminated: { exitCode: 137, reason: "OOMKilled" } }), /limits\.memory/],
    ["is unschedulable", conditionOf({ conditions: [unschedulable] }), /^No node has room/],
    ["has no image", withState({ waiting: pull }), /^Kubernetes cannot pull the image/],
    ["crashes", withState({ terminated: crash }), /^To see why kafka-2 crashes, run `.* status shop --local`/],
    ["is rejected", `cannot be created: ${rejection}`, /^A policy of the cluster/],
  ];
  for (const [title, condition, remedy] of cases) {
    it(`names the pod, the runbook and one remedy if the pod ${title}`, () => {
      const silent = { write: () => true };
      const out = createReporter(false, { out: silent, err: silent });
      reportRestart({ restarted: [], pending: ["kafka-1"], problems: [`kafka-2 ${condition}`], ignored: [] }, out);
      const message = providerJobError(out.terminationMessage.join("\n"));
      const job = {
        urn: "urn",
        type: "Job",
        name: "restart",
        message,
        jobMessage: parseJobFailure(message)?.message ?? "",
      };
      const [, pod = "", end = "", ...rest] = formatResourceFailure("shop", [job], [], "--local").split("\n");
      assert.deepEqual([pod, end.endsWith(RESTART_RUNBOOK), rest.length], [`  x kafka-2 ${condition}`, true, 2]);
      assert.match(rest[0] ?? "", remedy);
    });
  }
});
