/** Tests the inputs of the preflight and settle Jobs in a deployment that changes the number of brokers. */
import assert from "node:assert/strict";
import {
  expandVolumesCommand,
  postRolloutCommand,
  preflightCommand,
  waitForLoadBalancersCommand,
} from "../../../../components/rollout/job/index.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { filterByKind } from "../../../../components/shared/objects.ts";
import { platformComponentSpecs } from "../../../../stacks/contents.ts";
import { createPlatformContext } from "../../../../stacks/context.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { createRolloutRecord } from "../../../../stacks/state/interrupted.ts";
import type { PreviousUpdate } from "../../../../stacks/state/read.ts";
import { readCommandInput } from "../../../support/agent/commandInputs.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const PROGRAMS = {
  agent: { code: "", digest: "0".repeat(64) },
  sidecar: { code: "" },
  fetcher: { code: "" },
  reporter: "",
};
const settingsWith = (replicas: number, externalAccess: SettingsInput["externalAccess"] = {}) =>
  loadTestSettings({ preset: "none", externalAccess, kafka: { replicas, diskGuard: { free: 20 } } }).settings;
const deployed = (replicas: number): PreviousUpdate => ({ applied: flattenAppliedSettings(settingsWith(replicas)) });

function orders(last: PreviousUpdate, replicas: number, externalAccess?: SettingsInput["externalAccess"]) {
  const settings = settingsWith(replicas, externalAccess);
  const inputs = platformComponentSpecs(createPlatformContext(settings, PROGRAMS, createRolloutRecord(settings, last)));
  return {
    preflight: readCommandInput(preflightCommand, { inputs: inputs.filter(({ id }) => id === "preflight") }),
    settle: readCommandInput(postRolloutCommand, { inputs }),
  };
}

describe("a deployment that changes the number of brokers", () => {
  it("tells the settle Job which brokers join, so that it removes cordons left from a scale-down", () => {
    const interrupted = { ...deployed(5), record: createRolloutRecord(settingsWith(4), deployed(5)) };
    assert.deepEqual(
      [deployed(3), interrupted, deployed(5), {}].map((last) => orders(last, 5).settle.joinedFrom),
      [3, 4, undefined, undefined],
    );
  });

  it("tells the settle Job to wait for load balancers only if brokers join behind them", () => {
    const access = { enabled: true, hostTemplate: "kafka-{id}.corp.test" };
    const services = [0, 1, 2, 3].map((id) => `kafka-${id}-external`);
    assert.deepEqual(orders(deployed(3), 4, access).settle.loadBalancers, { services, timeout: 300_000 });
    const others = [
      orders(deployed(4), 4, access),
      orders({}, 4, access),
      orders(deployed(3), 4, { ...access, addressTimeout: null }),
      orders(deployed(3), 4, { ...access, type: "nodePort", nodePorts: { first: 30_092 } }),
    ];
    assert.deepEqual(
      others.flatMap(({ settle }) => settle.loadBalancers ?? []),
      [],
    );
  });

  it("starts new brokers only after a Job has waited for their load balancers", () => {
    const settings = settingsWith(4, { enabled: true, hostTemplate: "kafka-{id}.corp.test" });
    const objectsAfter = (last: PreviousUpdate) =>
      platformComponentSpecs(createPlatformContext(settings, PROGRAMS, createRolloutRecord(settings, last))).filter(
        ({ id }) => id === "brokers",
      );
    const inputs = objectsAfter(deployed(3));
    assert.deepEqual(readCommandInput(waitForLoadBalancersCommand, { inputs }).newBrokers, [3]);
    const job = filterByKind(inputs, "Job").find(({ id }) => id === "load-balancers");
    const service = filterByKind(inputs, "Service").find(({ name }) => name === "kafka-3-external");
    assert.ok(job?.after?.includes(service?.id ?? ""));
    assert.ok(filterByKind(inputs, "StatefulSet")[0]?.after?.includes("load-balancers"));
    for (const last of [deployed(4), {}]) assert.equal(filterByKind(objectsAfter(last), "Job").length, 1);
  });

  it("tells the preflight of a scale-down how much room the disk guard needs", () => {
    assert.equal(orders(deployed(5), 3).preflight.keepFree, 0.3);
  });
});

describe("a deployment that changes pools", () => {
  type Pools = NonNullable<NonNullable<SettingsInput["kafka"]>["pools"]>;
  const A = { firstId: 10, replicas: 3, storage: { data: "2Gi" } };
  const withPools = (replicas: number, pools: Pools) =>
    loadTestSettings({
      preset: "none",
      controllers: { mode: "dedicated", replicas: 3 },
      externalAccess: { enabled: true, hostTemplate: "kafka-{id}.corp.test" },
      kafka: { replicas, pools, storage: { data: "1Gi" } },
    }).settings;

  function inputsOf(before: ReturnType<typeof withPools>, after: ReturnType<typeof withPools>) {
    const record = createRolloutRecord(after, { applied: flattenAppliedSettings(before) });
    const inputs = platformComponentSpecs(createPlatformContext(after, PROGRAMS, record));
    return {
      preflight: readCommandInput(preflightCommand, { inputs: inputs.filter(({ id }) => id === "preflight") }),
      settle: readCommandInput(postRolloutCommand, { inputs }),
      volumes: readCommandInput(expandVolumesCommand, { inputs }),
    };
  }

  it("passes the brokers of all pools to the Jobs, and the new ones to the settle Job", () => {
    const { preflight, settle, volumes } = inputsOf(withPools(3, {}), withPools(3, { a: A }));
    const ids = [0, 1, 2, 10, 11, 12];
    for (const { replicas, brokers } of [preflight, settle])
      assert.deepEqual([replicas, brokers?.map(({ id }) => id)], [6, ids]);
    const { joining, loadBalancers } = settle;
    assert.deepEqual(
      [joining, loadBalancers?.brokerIds, loadBalancers?.services[3]],
      [[10, 11, 12], ids, "kafka-a-0-external"],
    );
    assert.deepEqual(volumes.claims.find(({ name }) => name === "data-kafka-a-2")?.size, "2Gi");
  });

  it("tells the preflight which pods leave, and how large the remaining volumes are", () => {
    const { preflight } = inputsOf(withPools(3, { a: A }), withPools(0, { a: A }));
    const pods = [preflight.leaving].flat().map((host) => host?.split(".")[0]);
    assert.deepEqual(
      [preflight.leavingIds, pods],
      [
        [0, 1, 2],
        ["kafka-0", "kafka-a-3"],
      ],
    );
    assert.equal(preflight.brokers?.[0]?.bytes, 2 * 2 ** 30);
  });

  it("does not run the preflight again for a larger volume, which may be the fix for a full disk", () => {
    const before = withPools(3, { a: A });
    const larger = withPools(3, { a: { ...A, storage: { data: "4Gi" } } });
    assert.deepEqual(inputsOf(before, larger).preflight, inputsOf(before, before).preflight);
  });
});
