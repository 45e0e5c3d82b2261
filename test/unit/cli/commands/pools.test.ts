/** Tests the benchmark, volume replacement and pod diagnosis in a stack with pools. */
import assert from "node:assert/strict";
import { planBenchmarkJob } from "../../../../cli/commands/benchmarkRun.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { describeUnscheduledPod } from "../../../../deploy/cluster/diagnosis/podDiagnosis.ts";
import { replaceBrokerVolumes, type VolumeReplacementContext } from "../../../../deploy/steps/volumes.ts";
import { POOL_LABEL } from "../../../../kafka/brokers/ids.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";

const settingsWith = (kafka: NonNullable<SettingsInput["kafka"]>) =>
  uncheckedSettings({ preset: "none", controllers: { mode: "dedicated" }, kafka });

const WITH_POOLS = settingsWith({
  replicas: 0,
  storage: { data: "1Gi" },
  pools: {
    a: { firstId: 10, replicas: 2, storage: { data: "100Gi" } },
    b: { firstId: 30, replicas: 1, storage: { data: "20Gi" } },
  },
});

describe("commands in a stack with pools", () => {
  it("limit a benchmark to a tenth of the smallest volume that a broker has", () => {
    assert.throws(
      () => planBenchmarkJob(WITH_POOLS, { like: "orders", size: 1024, records: 10 ** 9 }),
      /at most 2097152, because that many records fill a tenth of the smallest broker's 20Gi \(2 GiB\)/,
    );
  });

  it("do not replace volumes, whether the pools are deployed or only in the stack file", async () => {
    const without = settingsWith({ replicas: 3 });
    for (const change of [
      { applied: WITH_POOLS, settings: without },
      { applied: without, settings: WITH_POOLS },
    ])
      await assert.rejects(replaceBrokerVolumes(change as unknown as VolumeReplacementContext), /add a pool with/);
  });

  describe("explain a broker that cannot be scheduled", () => {
    const SELECTOR = "didn't match Pod's node affinity/selector";
    const explain = (reasons: string): string => {
      const message = `0/3 nodes are available: ${reasons}. preemption: 0/3 nodes are available.`;
      return describeUnscheduledPod({
        metadata: { namespace: "kafka", name: "kafka-a-0", labels: { app: "kafka", [POOL_LABEL]: "a" } },
        status: { conditions: [{ type: "PodScheduled", status: "False", message }] },
      }).join();
    };

    it("with the StorageClass of its pool", () => {
      assert.match(explain("pod has unbound immediate PersistentVolumeClaims"), /kafka\.pools\.a\.storage\.class/);
    });

    it("with its pool's zone, but only if no Kubernetes node matches", () => {
      const taint = "1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }";
      assert.match(explain(`3 node(s) ${SELECTOR}`), /the pool's zone/);
      assert.match(explain(`${taint}, 2 node(s) ${SELECTOR}`), /the pool's zone/);
      assert.doesNotMatch(explain(`1 Insufficient memory, 2 node(s) ${SELECTOR}`), /the pool's zone/);
    });
  });
});
