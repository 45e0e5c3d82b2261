import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../components/schema.ts";
import { ZONE_LABEL } from "../../../../components/shared/pod.ts";
import type { ClusterFacts, NodeFacts } from "../../../../stacks/clusterCheck/facts.ts";
import { listChangedPlacements } from "../../../../stacks/clusterCheck/placements.ts";
import { readNodes } from "../../../../stacks/clusterCheck/read/nodes.ts";
import type { ApiClient } from "../../../../stacks/clusterCheck/read/requests.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";
import { type PoolInput, poolsInZones, withPools } from "../settings/poolStacks.ts";
import { check, PRODUCTION } from "./support.ts";

const node = (zone: string, change: Partial<NodeFacts> = {}): NodeFacts => ({
  taints: [],
  free: { cpu: 8, memory: 2 ** 35 },
  ...change,
  labels: { [ZONE_LABEL]: `zone-${zone}`, ...change.labels },
});
/** Returns one node for each letter, in that zone. */
const nodesIn = (zones: string, change?: Partial<NodeFacts>): NodeFacts[] =>
  zones.split("").map((zone) => node(zone, change));
const inProduction = (stack: SettingsInput): SettingsInput => ({ ...PRODUCTION, ...stack });
const zoned = (third?: PoolInput): SettingsInput => inProduction(poolsInZones(third));
const CHOSEN = { chosen: { "rackAwareness.strict": true } };
const FAST = { labels: { disk: "fast" } };

describe("the check of nodes for pools", () => {
  it("accepts a pool per zone, although each pool has only one zone", async () => {
    assert.equal(await check(zoned(), { nodes: nodesIn("aabbcc") }, CHOSEN), "");
  });

  it("counts the hosts in a pool's own zone", async () => {
    assert.match(
      await check(zoned(), { nodes: nodesIn("aaabbc") }),
      /^warning \[hosts-too-few\].*1 Kubernetes node .*2 nodes, one for each pod of kafka-c\b.*$/,
    );
  });

  it("needs hosts for the old and the new brokers during a move", async () => {
    const before = inProduction(withPools({}, { replicas: 3 }));
    const moving = inProduction(withPools({ next: { firstId: 10, replicas: 3 } }, { replicas: 3 }));
    assert.match(
      await check(moving, { nodes: nodesIn("aabbc") }, { before }),
      /^warning \[hosts-too-few\].*5 Kubernetes nodes.*6 nodes, one for each pod of kafka and kafka-next.*$/,
    );
    assert.equal(await check(moving, { nodes: nodesIn("aabbcc") }, { before }), "");
  });

  it("assigns the nodes that match a pool's node selector to that pool first", async () => {
    const stack = inProduction(
      withPools({ fast: { firstId: 10, replicas: 2, nodeSelector: FAST.labels } }, { replicas: 3 }),
    );
    assert.equal(await check(stack, { nodes: [...nodesIn("aa", FAST), ...nodesIn("aaa")] }), "");
    assert.match(
      await check(stack, { nodes: [...nodesIn("aa", FAST), ...nodesIn("aa")] }),
      /4 Kubernetes nodes.*5 nodes/,
    );
  });

  it("counts the hosts for single-broker pools together", async () => {
    const single = (firstId: number) => ({ firstId, replicas: 1, nodeSelector: FAST.labels });
    const stack = inProduction(withPools({ a: single(10), b: single(11), c: single(30) }));
    const nodes = [...nodesIn("aa", FAST), ...nodesIn("aa")];
    assert.match(await check(stack, { nodes }), /3 nodes, one for each pod of kafka-a and kafka-b and kafka-c/);
  });

  it("reports the setting that prevents a pool from being scheduled on any node", async () => {
    const others = nodesIn("aabbd");
    const taints = [{ key: "kafka", effect: "NoSchedule" }];
    const cases: [PoolInput, NodeFacts[], RegExp][] = [
      [{}, others, /c\.zone: found zone-c, but the Kubernetes nodes are in zone-a, zone-b, zone-d/],
      [{ nodeSelector: FAST.labels }, [...others, ...nodesIn("cc")], /c\.nodeSelector: .*disk=fast/],
      [{}, [...others, ...nodesIn("cc", { taints })], /add the taints to kafka\.pools\.c\.tolerations/],
      [{}, [...others, ...nodesIn("cc", { free: { cpu: 8, memory: 1 } })], /c\.resources: .*with room for/],
    ];
    for (const [pool, nodes, expected] of cases) {
      const text = await check(zoned(pool), { nodes });
      assert.match(text, /^warning \[pool-without-nodes\].*$/);
      assert.match(text, expected);
    }
    const tolerating = zoned({ tolerations: [{ key: "kafka", operator: "Exists" }] });
    assert.equal(await check(tolerating, { nodes: [...others, ...nodesIn("cc", { taints })] }), "");
    assert.equal(await check(zoned(), { nodes: [] }), "");
  });

  it("suggests setting a zone for a pool whose nodes are not in three zones", async () => {
    const stack = withPools({ fast: { firstId: 10, replicas: 3, nodeSelector: FAST.labels } });
    const nodes = [...nodesIn("aaa", FAST), ...nodesIn("bc")];
    const text = await check({ ...inProduction(stack), rackAwareness: { enabled: true } }, { nodes }, CHOSEN);
    assert.match(text, /^error \[zones-too-few\].*3 zones for kafka-fast.*kafka\.pools\.fast\.zone.*$/);
  });

  it("does not check a pool that is unchanged or has no brokers", async () => {
    const nodes = nodesIn("aabb");
    assert.equal(await check(zoned(), { nodes }, { before: zoned() }), "");
    assert.equal(await check(zoned({ replicas: 0 }), { nodes }, { before: zoned() }), "");
  });

  it("reads the nodes of every pool, and not only those of scheduling.nodeSelector", async () => {
    const { settings } = loadTestSettings({
      ...withPools({ a: { firstId: 10, replicas: 3, nodeSelector: { team: "data", disk: "fast" } } }),
      scheduling: { nodeSelector: { team: "data", disk: "slow" } },
    });
    const selectors: string[] = [];
    const listNode = ({ labelSelector }: { labelSelector: string }) => {
      selectors.push(labelSelector);
      return Promise.resolve({ items: [] });
    };
    const client = { core: { listNode } } as unknown as ApiClient;
    await readNodes(client, settings, listChangedPlacements(settings, undefined).placements);
    assert.deepEqual(selectors, ["team=data"]);
  });
});

describe("the check of StorageClasses for pools", () => {
  const classes = [{ name: "ssd", provisioner: "block.example.com", isDefault: false, bindsImmediately: false }];
  const facts: ClusterFacts = { storage: { classes, claims: [], freeVolumes: [] } };
  const withClass = (className: string, pools: Parameters<typeof withPools>[0]): SettingsInput => ({
    ...withPools(pools, { replicas: 3, storage: { class: className } }),
    controllers: { mode: "dedicated", storage: { class: "ssd" } },
  });
  const pool = { firstId: 10, replicas: 1 };

  it("reports a missing class at the key of the pool that sets it", async () => {
    assert.match(
      await check(withClass("ssd", { a: { ...pool, storage: { class: "io2" } } }), facts),
      /^error \[storage-class-missing\].*data-kafka-a-0.*set kafka\.pools\.a\.storage\.class=ssd.*$/,
    );
  });

  it("reports an inherited class once in a new stack", async () => {
    assert.match(await check(withClass("gone", { a: pool }), facts), /^error .*set kafka\.storage\.class=ssd.*$/);
  });

  it("does not suggest changing the class of running brokers for a new pool", async () => {
    const text = await check(withClass("gone", { a: pool }), facts, { before: withClass("gone", {}) });
    assert.match(text, /^error .*set kafka\.pools\.a\.storage\.class=ssd.*$/);
  });
});
