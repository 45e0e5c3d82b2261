/** Tests that `start` does not deploy a new stack for which other stacks leave no room. */
import assert from "node:assert/strict";
import { assertRoomBesideOtherStacks } from "../../../../cli/start/room.ts";
import { platformPodSelector } from "../../../../components/shared/labels.ts";
import { type FakeJobs, startFakeJobs } from "../../../support/fakes/fakeJobs.ts";

const GIB = 2 ** 30;
const SHOP = { stack: "shop", namespace: "kafka-shop", requests: { cpu: 0.88, memory: 3.4 * GIB } };

const pod = (namespace: string, cpu: string, metadata: object = {}) => ({
  metadata: { namespace, labels: namespace === "kube-system" ? {} : platformPodSelector({}), ...metadata },
  spec: { containers: [{ name: "main", resources: { requests: { cpu, memory: "512Mi" } } }] },
  status: { phase: "Running" },
});

describe("a new stack on the local cluster", () => {
  let api: FakeJobs;
  beforeEach(async () => {
    api = await startFakeJobs();
    api.others.push(pod("kube-system", "950m"));
  });
  afterEach(() => {
    api.close();
  });
  function check(cpu: string, memory: string): Promise<void> {
    api.nodes.set("node", { status: { allocatable: { cpu, memory } } });
    return assertRoomBesideOtherStacks(api, SHOP, (namespace) => (namespace === "kafka" ? "dev" : undefined));
  }

  it("is rejected with the command that makes room, if another stack takes the CPU or the memory", async () => {
    api.others.push(pod("kafka", "280m"));
    await assert.rejects(
      check("2", "16Gi"),
      /0\.88 CPUs .* 0\.77 CPUs [^]*\n {2}npx kafka-platform destroy dev --local$/,
    );
    await assert.rejects(check("4", "4Gi"), /3\.4 GiB .* 3 GiB /);
    await check("3", "5Gi");
  });

  it("does not count pods that are about to end", async () => {
    api.others.push(pod("kafka", "10m"), pod("kafka", "1", { ownerReferences: [{ kind: "Job" }] }));
    api.others.push(pod("kafka", "1", { deletionTimestamp: "2027-01-31T00:00:00Z" }));
    await check("2", "16Gi");
  });

  it("does not count a pod that cannot be scheduled", async () => {
    const status = { phase: "Pending", conditions: [{ type: "PodScheduled", status: "False" }] };
    api.others.push(pod("kafka", "10m"), { ...pod("kafka", "8"), status });
    await check("2", "16Gi");
  });

  it("is not checked once it has pods, or if the cluster cannot be read", async () => {
    api.others.push(pod("kafka", "280m"), pod("kafka-shop", "510m"));
    await check("2", "4Gi");
    api.others.pop();
    api.disturb = () => 403;
    await check("2", "4Gi");
  });
});
