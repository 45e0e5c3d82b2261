import assert from "node:assert/strict";
import { brokers } from "../../../../components/brokers/index.ts";
import { certificateNamesBySet } from "../../../../components/clusterCertificates.ts";
import { describePodSets } from "../../../../components/podTemplates.ts";
import { filterByKind, listWorkloads, type PlatformObject } from "../../../../components/shared/objects.ts";
import { getAtPath } from "../../../../components/shared/settings/path.ts";
import { listServingBrokers } from "../../../../kafka/brokers/ids.ts";
import { createPlatformContext } from "../../../../stacks/context.ts";
import { stackResourceDemand } from "../../../../stacks/resourceDemand.ts";
import { labelPodSets } from "../../../../stacks/state/pools/podSetLabels.ts";
import { STUB_PROGRAMS } from "../../../support/mocks/stacks.ts";
import { BROKER_POOLS } from "../../../support/settings/brokerPools.ts";
import { loadTestSettings, type SetValues } from "../../../support/settings/load.ts";

const load = (set: SetValues = {}) => loadTestSettings(BROKER_POOLS, set).settings;
const build = (set: SetValues = {}): PlatformObject[] =>
  brokers.objects(createPlatformContext(load(set), STUB_PROGRAMS, { number: 2 }));
const valueOf = (objects: readonly PlatformObject[], id: string, path: string): unknown =>
  getAtPath(objects.find((object) => object.id === id) ?? assert.fail(`no object ${id}`), path.split("."));
const podField = (objects: readonly PlatformObject[], id: string, path: string): unknown =>
  valueOf(objects, id, `body.spec.template.spec.${path}`);
const configFiles = (objects: readonly PlatformObject[], id: string) =>
  valueOf(objects, id, "body.data") as Record<string, string>;

describe("the objects of broker pools", () => {
  it("are a StatefulSet and a ConfigMap for each pool, and a Service for each broker", () => {
    const objects = build();
    const names = (kind: "StatefulSet" | "ConfigMap" | "Service") =>
      filterByKind(objects, kind).map(({ name }) => name);
    assert.deepEqual(names("StatefulSet"), ["kafka", "kafka-a", "kafka-fast"]);
    assert.deepEqual(names("ConfigMap"), ["kafka-config", "kafka-a-config", "kafka-fast-config"]);
    assert.equal(valueOf(objects, "broker-11", "name"), "kafka-a-1");
    assert.equal(valueOf(objects, "external-broker-30", "name"), "kafka-fast-0-external");
  });

  it("share one ServiceAccount, and one budget that counts the brokers of all pools", () => {
    const objects = build({ "kafka.replicas": 0 });
    assert.deepEqual(
      filterByKind(objects, "ServiceAccount").map(({ name }) => name),
      ["kafka"],
    );
    assert.equal(podField(objects, "nodes-fast", "serviceAccountName"), "kafka");
    assert.deepEqual(
      filterByKind(objects, "PodDisruptionBudget").map(({ body }) => body.spec),
      [
        {
          minAvailable: 2,
          selector: { matchLabels: { app: "kafka", "app.kubernetes.io/part-of": "kafka-platform" } },
          unhealthyPodEvictionPolicy: "IfHealthyBudget",
        },
      ],
    );
  });

  it("give all pools the same properties, and each pool its own ids and node ports", () => {
    const objects = build({
      externalAccess: { type: "nodePort", nodePorts: { bootstrap: 30_999, first: 31_000 }, sourceRanges: [] },
    });
    const [standard, fast] = [configFiles(objects, "config"), configFiles(objects, "config-fast")];
    assert.equal(fast["server.properties"], standard["server.properties"]);
    const script = fast["init.sh"] ?? "";
    for (const part of ["node_id=$((30 + ordinal))", "$((31030 + ordinal))", "kafka.pools.fast.storage.data"])
      assert.ok(script.includes(part), part);
  });

  it("give a pool its own heap, resources, volumes and node selector", () => {
    const fast = listWorkloads(build(), "StatefulSet").at(-1) ?? assert.fail("no StatefulSet");
    assert.match(JSON.stringify(fast.template), /-Xmx2g/);
    assert.equal(getAtPath(fast.template.spec.containers[0], ["resources", "limits", "memory"]), "4Gi");
    assert.deepEqual(
      fast.claims.map(({ spec }) => spec.resources.requests.storage),
      ["100Gi", "1Gi"],
    );
    assert.deepEqual(getAtPath(fast.template.spec, ["nodeSelector"]), { disk: "fast" });
  });

  it("let a missing memory limit follow the pool's own request", () => {
    const objects = build({ "kafka.resources.limits.memory": null, "kafka.pools.fast.resources.limits.memory": null });
    const [server] = podField(objects, "nodes-fast", "containers") as object[];
    assert.equal(getAtPath(server, ["resources", "limits", "memory"]), "4Gi");
  });

  it("count for the quota with each pool's own size", () => {
    const demand = (set: SetValues) => stackResourceDemand(load(set)).total;
    const [one, two] = [demand({}), demand({ "kafka.pools.fast.replicas": 2 })];
    assert.deepEqual([two.pods - one.pods, two.storage - one.storage], [1, 101 * 2 ** 30]);
  });

  it("protect a pool from deletion until it has no brokers", () => {
    const objects = build({
      deletionProtection: true,
      "kafka.replicas": 0,
      "kafka.pools.a.replicas": 3,
      "kafka.pools.fast.replicas": 0,
    });
    assert.deepEqual(
      ["nodes", "nodes-a", "nodes-fast"].map((id) => valueOf(objects, id, "options.protect")),
      [true, true, false],
    );
  });

  it("use one certificate, which also covers a broker that is being removed", () => {
    const serving = listServingBrokers(load(), { leavingBrokers: [{ id: 31, pod: "kafka-fast-1" }] });
    const names = certificateNamesBySet(load(), serving);
    assert.deepEqual(names["kafka-fast"], names["kafka"]);
    for (const name of ["kafka-a-1.kafka-headless", "kafka-a-1", "kafka-11.example.com", "kafka-31.example.com"])
      assert.ok(names["kafka"]?.includes(name), name);
    const { access } = createPlatformContext(load(), STUB_PROGRAMS, { number: 2, leavingBrokers: serving.slice(-1) });
    const issued = access.objects.certificates.map((object) => getAtPath(object, ["body", "spec", "dnsNames"]));
    assert.deepEqual(
      issued.filter((list) => String(list).includes("kafka-headless")),
      [names["kafka"]],
    );
  });
});

describe("the placement of broker pools", () => {
  const spreadSelectors = (objects: readonly PlatformObject[], id: string) =>
    (podField(objects, id, "topologySpreadConstraints") as { readonly labelSelector: object }[]).map(
      ({ labelSelector }) => JSON.stringify(labelSelector),
    );

  it("pins a pool to its zone, which is also its rack", () => {
    const objects = build();
    assert.deepEqual(podField(objects, "nodes-a", "nodeSelector"), { "topology.kubernetes.io/zone": "zone-a" });
    assert.equal(podField(objects, "nodes-a", "topologySpreadConstraints"), undefined);
    assert.match(configFiles(objects, "config-a")["init.sh"] ?? "", /zone='zone-a'/);
  });

  it("needs the right to read nodes only while a pool without a zone has brokers", () => {
    const roles = (set: SetValues) => filterByKind(build(set), "ClusterRole").length;
    const inZones = { "kafka.pools.fast.zone": "zone-b" };
    assert.deepEqual([roles(inZones), roles({ ...inZones, "kafka.replicas": 0 })], [1, 0]);
  });

  it("keeps brokers of all pools apart, but spreads a pool by its own pods", () => {
    const objects = build({ "scheduling.antiAffinity": "required" });
    assert.deepEqual(
      podField(objects, "nodes-fast", "affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution"),
      [{ labelSelector: { matchLabels: { app: "kafka" } }, topologyKey: "kubernetes.io/hostname" }],
    );
    for (const selector of spreadSelectors(objects, "nodes-fast"))
      assert.match(selector, /"kafka-platform\/pool":"fast"/);
  });

  it("keeps the pods of other pools out of the default pool's hard zone constraints", () => {
    for (const set of [{}, { "rackAwareness.strict": false, "scheduling.zoneSpread": "required" }]) {
      const [hard = ""] = spreadSelectors(build(set), "nodes");
      assert.match(hard, /"key":"kafka-platform\/pool","operator":"DoesNotExist"/);
    }
  });

  it("restarts no running broker for a new pool, if zones are only a preference", () => {
    const loose = { "rackAwareness.strict": false, "scheduling.zoneSpread": "preferred", "kafka.replicas": 3 };
    const digest = (set: SetValues) => describePodSets(load(set)).find(({ name }) => name === "kafka")?.digest;
    assert.equal(digest(loose), digest({ ...loose, "kafka.pools": null }) ?? "no StatefulSet");
  });
});

describe("the order in which pools are updated", () => {
  /** Returns each pool's ConfigMap and StatefulSet, with the ConfigMaps and StatefulSets that they wait for. */
  const order = (objects: readonly PlatformObject[]) => {
    const isOfPool = (id: string) => /^(?:config|nodes)/.test(id);
    return objects
      .filter(({ id }) => isOfPool(id))
      .map((object) => [object.id, ...((getAtPath(object, ["after"]) ?? []) as string[]).filter(isOfPool)].join(" < "));
  };

  it("does not exist for the objects, because the restart Job decides when a pod stops", () => {
    const atOnce = ["", "-a", "-fast"].flatMap((pool) => [`config${pool}`, `nodes${pool} < config${pool}`]);
    for (const set of [{}, { "kafka.restartFirst": "fast" }, { "kafka.restartTogether": true }])
      assert.deepEqual(order(build(set)).sort(), atOnce.toSorted());
  });

  it("puts the budget after all StatefulSets, and the restart Job after the budget", () => {
    const [objects, sets] = [build(), ["nodes", "nodes-a", "nodes-fast"]];
    assert.deepEqual(valueOf(objects, "budget", "after"), sets);
    assert.deepEqual(valueOf(objects, "restart", "after"), [...sets, "budget"]);
  });

  it("begins with the pool of kafka.restartFirst in the plan", () => {
    const planned = labelPodSets(load({ "kafka.restartFirst": "fast" })).filter(({ role }) => role === "brokers");
    assert.deepEqual(
      planned.map(({ name }) => name),
      ["kafka-fast", "kafka", "kafka-a"],
    );
  });
});
