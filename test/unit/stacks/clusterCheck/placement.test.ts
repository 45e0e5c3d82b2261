import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../components/schema.ts";
import { ZONE_LABEL } from "../../../../components/shared/pod.ts";
import type { ClusterFacts, NodeFacts } from "../../../../stacks/clusterCheck/facts.ts";
import { readNodes } from "../../../../stacks/clusterCheck/read/nodes.ts";
import type { ApiClient } from "../../../../stacks/clusterCheck/read/requests.ts";
import { readStorage } from "../../../../stacks/clusterCheck/read/storage.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";
import { check } from "./support.ts";

describe("the check of a StorageClass's zones", () => {
  const common = { provisioner: "block.example.com", isDefault: false, bindsImmediately: false };
  const classes = [
    { ...common, name: "north", allowedZones: ["north"] },
    { ...common, name: "any", isDefault: true },
  ];
  const facts: ClusterFacts = { storage: { classes, claims: [], freeVolumes: [] } };
  const controllers = (strict: boolean, replicas = 3): SettingsInput => ({
    rackAwareness: { enabled: true, strict },
    controllers: { replicas, storage: { class: "north" } },
  });

  it("refuses a class of one zone for controllers that need three, and suggests another class", async () => {
    assert.match(
      await check(controllers(true), facts),
      /^error \[storage-class-zones\] .*only north.*3 zones.* set controllers\.storage\.class=any\b.*$/,
    );
    assert.equal(await check(controllers(true, 1), facts), "");
  });

  it("only warns if the pods may share a zone, and is silent without rack awareness", async () => {
    assert.match(await check(controllers(false), facts), /^warning \[storage-class-zones\] .*loss of a zone.*$/);
    assert.equal(await check({ controllers: { storage: { class: "north" } } }, facts), "");
  });

  it("compares the class of a pool with the pool's zone", async () => {
    const inZone = (zone: string): SettingsInput => ({
      rackAwareness: { enabled: true },
      kafka: { pools: { extra: { firstId: 10, replicas: 2, zone, storage: { class: "north" } } } },
    });
    assert.match(await check(inZone("south"), facts), /^error \S+ kafka\.pools\.extra\.storage\.class.*for south.*$/);
    assert.equal(await check(inZone("north"), facts), "");
  });

  it("ignores claims that already have a volume", async () => {
    const claims = [0, 1, 2].map((id) => ({
      name: `data-kafka-controller-${id}`,
      className: "north",
      isPending: false,
    }));
    assert.equal(await check(controllers(true), { storage: { classes, claims } }), "");
  });

  it("ignores a class that creates no volumes, and a class that an admission policy replaces", async () => {
    const local = classes.map((each) => ({ ...each, provisioner: "kubernetes.io/no-provisioner" }));
    assert.equal(await check(controllers(true), { storage: { classes: local, claims: [] } }), "");
    const names = ["data-kafka-controller-0"];
    const dryRuns = [{ template: {}, names, grownNames: [], path: "controllers.storage", admittedClass: "any" }];
    const claimAdmission = { isElsewhere: false, dryRuns, growths: [], quotas: [] };
    assert.equal(await check(controllers(true), { ...facts, claimAdmission }), "");
  });

  it("only warns if it cannot tell whether the claims have volumes", async () => {
    assert.match(await check(controllers(true), { storage: { classes } }), /^warning \[storage-class-zones\] .*$/);
  });

  it("reads the terms of allowedTopologies as alternatives", async () => {
    const term = (key: string, ...values: string[]) => ({ matchLabelExpressions: [{ key, values }] });
    const items = [
      [term(ZONE_LABEL, "b", "a"), term("topology.ebs.csi.aws.com/zone", "c")],
      [term(ZONE_LABEL, "a"), term("example.com/rack", "1")],
      undefined,
    ].map((allowedTopologies) => ({ provisioner: "disk", allowedTopologies }));
    const client = {
      custom: { listClusterCustomObject: () => Promise.resolve({ items }) },
      core: { listNamespacedPersistentVolumeClaim: () => Promise.resolve({ items: [] }) },
    } as unknown as ApiClient;
    const storage = await readStorage(client, "kafka", [], Promise.resolve(undefined));
    assert.deepEqual(
      storage.classes.map(({ allowedZones }) => allowedZones),
      [["a", "b", "c"], undefined, undefined],
    );
  });
});

describe("the check of nodes for controllers with their own placement", () => {
  const node = (labels: NodeFacts["labels"], taints: NodeFacts["taints"] = []): ClusterFacts => ({
    nodes: [{ labels, taints, free: { cpu: 8, memory: 2 ** 35 } }],
  });
  const nodeSelector = { workload: "quorum" };
  const stack: SettingsInput = { controllers: { nodeSelector } };

  it("warns if no node has the labels, or if the controllers do not tolerate its taints", async () => {
    assert.equal(await check(stack, node(nodeSelector)), "");
    assert.match(await check(stack, node({})), /^warning \[controllers-without-nodes\] controllers\.nodeSelector/);
    const tainted = node(nodeSelector, [{ key: "workload", effect: "NoSchedule" }]);
    assert.match(await check(stack, tainted), /add the taints to controllers\.tolerations/);
  });

  it("does not restrict the list of nodes to those of the brokers", async () => {
    const selectors: string[] = [];
    const listNode = ({ labelSelector }: { labelSelector: string }) => {
      selectors.push(labelSelector);
      return Promise.resolve({ items: [] });
    };
    const { settings } = loadTestSettings({ ...stack, scheduling: { nodeSelector: { workload: "brokers" } } });
    await readNodes({ core: { listNode } } as unknown as ApiClient, settings, []);
    assert.deepEqual(selectors, [""]);
  });
});
