import assert from "node:assert/strict";
import { ZONE_LABEL } from "../../../../components/shared/pod.ts";
import type { NodeFacts } from "../../../../stacks/clusterCheck/facts.ts";
import { check, PRODUCTION } from "./support.ts";

const node = (zone: string, change: Partial<NodeFacts> = {}): NodeFacts => ({
  taints: [],
  free: { cpu: 8, memory: 2 ** 35 },
  ...change,
  labels: { [ZONE_LABEL]: zone, ...change.labels },
});
const inZones = (...zones: string[]) => ({ nodes: zones.map((zone) => node(zone)) });
const withThird = (change: Partial<NodeFacts>) => ({ nodes: [...inZones("a", "a", "b").nodes, node("c", change)] });
const ZONED = { ...PRODUCTION, rackAwareness: { enabled: true } };
const CHOSEN = { chosen: { "rackAwareness.strict": true } };

describe("the check of nodes and zones", () => {
  it("warns if required anti-affinity needs more hosts", async () => {
    assert.match(
      await check(PRODUCTION, inZones("a", "b")),
      /^warning \[hosts-too-few\].*2 Kubernetes nodes.*3 nodes.*$/,
    );
    assert.equal(await check(PRODUCTION, inZones("a", "a", "a")), "");
    assert.equal(await check({}, inZones("a")), "");
  });

  it("refuses two zones if strict was chosen automatically, and suggests three fixes", async () => {
    const text = await check(ZONED, inZones("a", "a", "b"), CHOSEN);
    assert.match(
      text,
      /^error \[zones-too-few\].*2 zones \(a, b\).*add nodes.*strict=true if an autoscaler.*strict=false.*$/,
    );
    assert.equal(await check(ZONED, inZones("a", "b", "c"), CHOSEN), "");
  });

  it("only warns about too few zones if the user has set strict", async () => {
    for (const strict of [true, false]) {
      const text = await check({ ...ZONED, rackAwareness: { enabled: true, strict } }, inZones("a", "a", "b"));
      assert.match(text, new RegExp(`^warning \\[zones-too-few\\] \\S+ found ${strict}.*$`));
    }
  });

  it("only warns about too few zones if the stack's volumes already exist", async () => {
    for (const strict of [true, false]) {
      const options = { chosen: { "rackAwareness.strict": strict }, hasVolumes: true };
      assert.match(await check(ZONED, inZones("a", "a", "b"), options), /^warning \[zones-too-few\].*$/);
    }
  });

  it("needs no more zones than there are pods", async () => {
    const single = { rackAwareness: { enabled: true }, kafka: { replicas: 1 } };
    assert.equal(await check(single, inZones("a"), CHOSEN), "");
  });

  it("warns once if a new stack is not strict by default", async () => {
    const text = await check(ZONED, inZones("a", "a", "b"), { chosen: { "rackAwareness.strict": false } });
    assert.match(text, /^warning \[zones-not-strict\].*will not survive the loss of a zone.*$/);
  });

  it("accepts a cluster that has no nodes yet, or whose nodes cannot be listed", async () => {
    assert.equal(await check(ZONED, { nodes: [] }, CHOSEN), "");
    assert.equal(await check(ZONED, {}, CHOSEN), "");
  });

  it("counts only the nodes that the pods select and tolerate", async () => {
    const tainted = withThird({ taints: [{ key: "gpu", value: "yes", effect: "NoSchedule" }] });
    const tolerating = (value: string) => ({ ...ZONED, scheduling: { tolerations: [{ key: "gpu", value }] } });
    assert.match(await check(tolerating("no"), tainted, CHOSEN), /^error \[zones-too-few\]/);
    assert.equal(await check(tolerating("yes"), tainted, CHOSEN), "");
    const selecting = { ...ZONED, scheduling: { nodeSelector: { pool: "kafka" } } };
    assert.match(await check(selecting, withThird({ labels: { pool: "kafka" } }), CHOSEN), /error .*1 zone \(c\)/);
  });

  it("only warns about a zone that is full or cordoned", async () => {
    const cordon = { key: "node.kubernetes.io/unschedulable", effect: "NoSchedule" };
    for (const change of [
      { free: { cpu: 0.1, memory: 2 ** 35 } },
      { free: { cpu: 8, memory: 1 } },
      { taints: [cordon] },
    ])
      assert.match(await check(ZONED, withThird(change), CHOSEN), /^warning \[zones-without-room\].*make room in c$/);
  });
});
