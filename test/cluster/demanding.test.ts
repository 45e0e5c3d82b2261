/**
 * One broker in the demanding profile. CI always runs this file, so keep it short.
 * test/endurance/demanding.test.ts has the long form.
 */
import assert from "node:assert/strict";
import { RefusedByRuleError } from "../../deploy/index.ts";
import { assertIntactDelivery } from "../support/clients/deliveryCheck.ts";
import { startLoad } from "../support/clients/load.ts";
import { runRepair } from "../support/cluster/repair.ts";
import { ASSIGNED_USER_ID, MESH_CONTAINER, POLICY_LABEL } from "../support/demanding/admission.ts";
import { DemandingPlatform } from "../support/demanding/profile.ts";

const TOPIC = "orders";

describe("one broker in the demanding profile", function () {
  this.timeout(600_000);
  let demanding: DemandingPlatform;

  before(async () => {
    const settings = {
      controllers: { mode: "combined" },
      kafka: { replicas: 1 },
      topics: { items: { [TOPIC]: { partitions: 2 } } },
      repair: { enabled: true },
    } as const;
    demanding = await DemandingPlatform.open("demanding-short", settings, "kafka-exporter");
    await demanding.advancePolicy();
  });
  after(() => demanding.close());

  it("is refused while the mesh would keep its Jobs from finishing", async () => {
    await assert.rejects(
      demanding.previewWithoutNativeSidecars(),
      (error) => error instanceof RefusedByRuleError && /job-sidecar-injected/.test(error.message),
    );
  });

  it("is created while the API server rejects some requests", async () => {
    await demanding.upWhileThrottled({});
    const { metadata, spec } = await demanding.platform.pods.get("kafka-0");
    assert.deepEqual(
      [metadata?.labels?.[POLICY_LABEL], spec?.securityContext?.runAsUser, spec?.initContainers?.[0]?.name],
      ["1", ASSIGNED_USER_ID, MESH_CONTAINER],
    );
    assert.match(spec?.containers[0]?.image ?? "", /^mirror-1\.test\//);
  });

  it("needs no repair and no deployment after the policy has changed", async () => {
    await demanding.advancePolicy();
    await demanding.assertSettled();
  });

  it("restarts during an outage of the API server, and loses no record", async () => {
    const load = await startLoad({ ...demanding.platform.client, topic: TOPIC });
    await load.more(100);
    await demanding.upWithOutage({ kafka: { heap: "264m" } }).catch(async (error: unknown) => {
      await load.stop().catch(() => undefined);
      throw error;
    });
    await load.more(100);
    assertIntactDelivery(await load.stop(), 200);
  });

  it("gets a deleted Service back, but not during a pause", async () => {
    const { platform } = demanding;
    const service = { namespace: platform.stack.namespace, name: "kafka" };
    await demanding.whilePaused(async () => {
      await platform.pods.core.deleteNamespacedService(service);
      assert.match((await runRepair(platform)).log, /because the stack is paused \(an incident\)/);
    });
    const { succeeded, log } = await runRepair(platform);
    assert.ok(succeeded, log);
    await platform.pods.core.readNamespacedService(service);
  });

  it("is destroyed, and leaves no Lease behind", () => demanding.destroy());
});
