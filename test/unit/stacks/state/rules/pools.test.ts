/** The change rules that apply to each broker pool. The cases of the pools' own rules are in cases/pools.ts. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../../components/schema.ts";
import type { SettingsProblem } from "../../../../../components/shared/settings/problem.ts";
import { changeProblems } from "../../../../support/settings/changes.ts";
import { poolA, withPools } from "../../../../support/settings/poolChanges.ts";

const findings = (from: SettingsInput, to: SettingsInput): string[] =>
  changeProblems(from, to).map(({ rule, path }) => `${rule} ${path}`);

function onlyProblem(rule: string, from: SettingsInput, to: SettingsInput): SettingsProblem {
  const [problem, ...others] = changeProblems(from, to).filter((candidate) => candidate.rule === rule);
  assert.ok(problem, `${rule} reports nothing`);
  assert.deepEqual(others, []);
  return problem;
}

describe("a move to another pool", () => {
  it("passes in three deployments, with one warning", () => {
    const fast = { firstId: 30, replicas: 3, storage: { class: "fast", data: "1Gi" } };
    const old = (replicas: number) => withPools({ a: { firstId: 10, replicas }, fast }, { replicas: 0 });
    assert.deepEqual(findings(poolA(3, {}, { replicas: 0 }), old(3)), []);
    assert.deepEqual(findings(old(3), old(0)), ["broker-addresses-gone kafka.pools.a.replicas"]);
    assert.deepEqual(findings(old(0), withPools({ fast }, { replicas: 0 })), []);
  });

  it("may empty several pools at once", () => {
    const pools = (replicas: number) =>
      withPools({ a: { firstId: 10, replicas }, b: { firstId: 30, replicas: 3 } }, { replicas });
    assert.deepEqual(new Set(changeProblems(pools(2), pools(0)).map(({ severity }) => severity)), new Set(["warning"]));
  });

  it("counts the brokers of all pools against the replication factor", () => {
    const sizes = (replicas: number) => poolA(replicas, {}, { replicas: 1, replicationFactor: 3 });
    assert.deepEqual(findings(sizes(4), sizes(2)), []);
    assert.match(onlyProblem("brokers-below-copies", sizes(4), sizes(1)).remedy, /^keep kafka\.pools\.a\.replicas=2,/);
  });
});

describe("the volumes of pools", () => {
  it("must keep their class, even if the pool specified only a size before", () => {
    const [from, to] = [
      poolA(2, { storage: { data: "50Gi" } }),
      poolA(2, { storage: { data: "50Gi", class: "fast" } }),
    ];
    assert.deepEqual(findings(from, to), ["storage-class-changed kafka.pools.a.storage.class"]);
    assert.match(onlyProblem("storage-class-changed", from, to).remedy, /for another class, add a pool/);
  });

  it("must not shrink when the pool starts to inherit its size", () => {
    const { path, remedy } = onlyProblem("volume-shrunk", poolA(2, { storage: { data: "500Gi" } }), poolA(2));
    assert.equal(path, "kafka.pools.a.storage.data");
    assert.match(remedy, /^keep kafka\.pools\.a\.storage\.data=500Gi/);
  });

  it("are reported once if the pools inherit a change", () => {
    const size = (data: string) => poolA(2, {}, { storage: { data } });
    assert.deepEqual(findings(size("20Gi"), size("10Gi")), ["volume-shrunk kafka.storage.data"]);
  });

  it("must keep their number", () => {
    assert.deepEqual(findings(poolA(2), poolA(2, { storage: { logs: "1Gi" } })), [
      "volume-added-or-removed kafka.pools.a.storage.logs",
    ]);
  });
});

describe("the zones of pools", () => {
  const inZone = (zone: string | undefined, zones: string[] = [], replicas = 2): SettingsInput => ({
    ...poolA(replicas, zone === undefined ? {} : { zone }),
    rackAwareness: { enabled: true, zones },
  });

  it("must stay the same while the pool has brokers", () => {
    const { path, found, remedy } = onlyProblem("zone-changed", inZone("x"), inZone("y"));
    assert.deepEqual([path, found], ["kafka.pools.a.zone", "y (previously x) for broker 10"]);
    assert.match(remedy, /^keep kafka\.pools\.a\.zone=x;/);
    assert.deepEqual(findings(inZone("x", [], 0), inZone("y")), []);
  });

  it("may be pinned only to the zone that rackAwareness.zones assigned to each broker", () => {
    const list = ["x", "y", "z"];
    assert.equal(
      onlyProblem("zone-changed", inZone(undefined, list), inZone("x", list)).found,
      "x (previously y) for broker 11",
    );
    assert.deepEqual(findings(inZone(undefined, list, 1), inZone("x", list, 1)), [
      "placement-narrowed kafka.pools.a.zone",
    ]);
  });

  it("must be verified by the user if they replace zones from Kubernetes node labels", () => {
    assert.match(onlyProblem("zone-changed", inZone(undefined), inZone("x")).remedy, /check that both give/);
  });

  it("do not depend on rackAwareness.zones if all brokers are pinned", () => {
    const pinned = (zones: string[]) => ({ ...inZone("x", zones), ...poolA(3, { zone: "x" }, { replicas: 0 }) });
    assert.deepEqual(findings(pinned(["x", "y"]), pinned([])), []);
  });

  it("get a warning about a pool's new node selector", () => {
    assert.deepEqual(findings(poolA(2), poolA(2, { nodeSelector: { disk: "fast" } })), [
      "placement-narrowed kafka.pools.a.nodeSelector",
    ]);
  });

  it("get a warning about a new limit per zone only if they are not pinned", () => {
    const limited = (strict: boolean): SettingsInput => ({
      ...withPools({ a: { firstId: 10, replicas: 3, zone: "x" }, b: { firstId: 30, replicas: 2 } }, { replicas: 0 }),
      rackAwareness: { enabled: true, strict },
    });
    const { expected } = onlyProblem("zone-limit-narrowed", limited(false), limited(true));
    assert.match(expected, /1 of kafka-b-0 to kafka-b-1/);
    assert.doesNotMatch(expected, /kafka-a/);
  });
});

describe("the heap of pools", () => {
  const large = { heap: "6g", config: { "log.cleaner.dedupe.buffer.size": "2000000000" } };

  it("must fit the log cleaner's old buffer", () => {
    assert.deepEqual(findings(poolA(2, {}, large), poolA(2, { heap: "1g" }, { heap: "6g" })), [
      "heap-lowered-too-soon kafka.pools.a.heap",
    ]);
    assert.deepEqual(findings(poolA(2, {}, large), poolA(2, {}, { heap: "1g" })), ["heap-lowered-too-soon kafka.heap"]);
  });

  it("must fit the old buffer in a new pool too, whose brokers start with the cluster's dynamic configs", () => {
    const { remedy } = onlyProblem("heap-lowered-too-soon", { kafka: large }, poolA(2, { heap: "1g" }, { heap: "6g" }));
    assert.match(remedy, /^set kafka\.pools\.a\.replicas=0 now/);
  });
});

describe("the load balancers of pools", () => {
  it("are compared by broker id", () => {
    const named = (name: string): SettingsInput => ({
      ...poolA(3, {}, { replicas: 0 }),
      externalAccess: {
        enabled: true,
        type: "loadBalancer",
        annotations: { "service.beta.kubernetes.io/aws-load-balancer-name": `${name}-{id}` },
        bootstrapAnnotations: { "service.beta.kubernetes.io/aws-load-balancer-name": "bootstrap" },
      },
    });
    assert.match(
      onlyProblem("load-balancer-may-be-replaced", named("old"), named("new")).found,
      /^new-10 \(previously old-10\)/,
    );
  });
});
