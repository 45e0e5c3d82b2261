/** Imports Strimzi's KafkaNodePools as broker pools. */
import assert from "node:assert/strict";
import { readClusterFromStrimzi } from "../../../../cli/import/strimzi/index.ts";
import { type ImportedFile, importedFile } from "./importedFile.ts";
import { documents, inFolder, quorumFor, resource, specs, type Tree } from "./strimziFixtures.ts";

const ZONE = "topology.kubernetes.io/zone";
const WITH_RACKS = { rack: { topologyKey: ZONE } };

/** Each pool has three brokers with 100Gi and 8Gi of memory, unless it specifies otherwise. */
function imported(pools: Record<string, Tree>, kafka: Tree = {}): ImportedFile {
  const { Kafka, KafkaNodePool } = specs();
  const text = documents(
    resource("Kafka", { kafka: { ...Kafka.kafka, ...kafka } }),
    ...Object.entries(pools).map(([name, { status, ...spec }]) =>
      JSON.stringify({
        ...(JSON.parse(resource("KafkaNodePool", { ...KafkaNodePool, ...spec }, { name })) as Tree),
        status,
      }),
    ),
    ...quorumFor(Object.values(pools)),
  );
  return importedFile(inFolder({ "all.yaml": text }, (folder) => readClusterFromStrimzi(folder)));
}

const isIn = (key: string, ...values: string[]): Tree => ({ key, operator: "In", values });
const onNodes = (...nodeSelectorTerms: Tree[]): Tree => ({
  template: {
    pod: { affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } } },
  },
});
const inZone = (zone: string, ...others: Tree[]): Tree => ({
  replicas: 1,
  ...onNodes({ matchExpressions: [isIn(ZONE, zone), ...others] }),
});
const withDisk = (size: string, others: Tree = {}): Tree => ({
  storage: { type: "persistent-claim", size, ...others },
});
const ZONES = { a: inZone("eu-1a"), b: inZone("eu-1b"), c: inZone("eu-1c") };

describe("import --strimzi: node pools", () => {
  it("become one pool per zone, with their common size stated once", () => {
    const { at, errors, notes } = imported({ ...ZONES, c: inZone("eu-1c", isIn("disk", "fast")) }, WITH_RACKS);
    assert.deepEqual([errors, notes], [[], []]);
    assert.deepEqual(at("kafka.pools"), {
      a: { firstId: 10, replicas: 1, zone: "eu-1a" },
      b: { firstId: 20, replicas: 1, zone: "eu-1b" },
      c: { firstId: 30, replicas: 1, zone: "eu-1c", nodeSelector: { disk: "fast" } },
    });
    assert.deepEqual(
      [at("kafka.replicas"), at("kafka.storage"), at("kafka.resources.limits")],
      [0, { data: "100Gi" }, { memory: "8Gi" }],
    );
  });

  it("select their zone by its label if the source has no racks", () => {
    const { at, errors } = imported(ZONES);
    assert.deepEqual(
      [errors, at("kafka.pools.a")],
      [[], { firstId: 10, replicas: 1, nodeSelector: { [ZONE]: "eu-1a" } }],
    );
  });

  it("keep their own memory, heap and volumes, and inherit none from each other", () => {
    const large = { ...withDisk("2Ti", { class: "fast" }), resources: { limits: { memory: "16Gi" } } };
    const { at, errors, report } = imported({ small: {}, large }, { jvmOptions: { "-Xms": "3g", "-Xmx": "3g" } });
    assert.deepEqual(errors, []);
    assert.deepEqual(at("kafka.pools.large"), {
      firstId: 20,
      replicas: 3,
      heap: "3g",
      resources: { requests: { memory: "16Gi" }, limits: { memory: "16Gi" } },
      storage: { class: "fast", data: "2048Gi" },
    });
    assert.deepEqual(
      [at("kafka.pools.small.storage"), at("kafka.storage"), at("kafka.heap")],
      [{ data: "100Gi" }, undefined, undefined],
    );
    assert.match(report, /pool large becomes kafka.pools.large, with broker ids from 20/);
    assert.doesNotMatch(report, /largest size/);
  });

  it("keep their own tolerations, and move the tolerations that all pools share to scheduling", () => {
    const tolerating = (key: string): Tree => ({ template: { pod: { tolerations: [{ key, operator: "Exists" }] } } });
    const own = imported({ a: tolerating("spot"), b: {} }, tolerating("kafka"));
    assert.deepEqual(
      [own.at("kafka.pools.a.tolerations[0].key"), own.at("kafka.pools.b.tolerations[0].key"), own.at("scheduling")],
      ["spot", "kafka", undefined],
    );
    const shared = imported({ a: withDisk("1Ti"), b: {} }, tolerating("kafka"));
    assert.deepEqual(
      [shared.at("kafka.pools.a.tolerations"), shared.at("scheduling.tolerations[0].key")],
      [undefined, "kafka"],
    );
  });

  it("do not inherit the controllers' tolerations", () => {
    const template = { pod: { tolerations: [{ key: "quorum", operator: "Exists" }] } };
    const { at } = imported({ quorum: { roles: ["controller"], template }, a: withDisk("1Ti"), b: {} });
    assert.deepEqual([at("controllers.tolerations[0].key"), at("scheduling")], ["quorum", undefined]);
  });

  it("are merged into the default pool if they are identical, ignoring a pool without nodes", () => {
    const { at, notes } = imported({ a: {}, b: {}, old: { replicas: 0, ...withDisk("9Ti") } });
    assert.deepEqual([at("kafka.pools"), at("kafka.replicas"), at("kafka.storage.data")], [undefined, 6, "100Gi"]);
    assert.deepEqual(notes, ["KafkaNodePool old: it has no nodes"]);
  });

  it("stay one set of combined nodes, and their zones are reported", () => {
    const roles = ["broker", "controller"];
    const pools = Object.fromEntries(Object.entries(ZONES).map(([name, pool]) => [name, { ...pool, roles }]));
    const { at, errors, report } = imported(pools, WITH_RACKS);
    assert.deepEqual([errors, at("kafka.pools"), at("controllers.mode")], [[], undefined, "combined"]);
    assert.match(report, /kafka.pools needs dedicated controllers/);
    assert.match(
      report,
      /zone=eu-1a of pool a; .*zone=eu-1b of pool b; .*zone=eu-1c of pool c: these brokers become one set/,
    );
  });

  const inexpressible: readonly (readonly [string, Tree[], string])[] = [
    ["several values", [{ matchExpressions: [isIn(ZONE, "eu-1a"), isIn("disk", "a", "b")] }], "disk In (a, b)"],
    [
      "several terms",
      ["a", "b"].map((disk) => ({ matchExpressions: [isIn(ZONE, "eu-1a"), isIn("disk", disk)] })),
      "disk In (a) or disk In (b)",
    ],
    [
      "an operator other than In",
      [{ matchExpressions: [isIn(ZONE, "eu-1a"), { ...isIn("disk", "slow"), operator: "NotIn" }] }],
      "disk NotIn (slow)",
    ],
    [
      "matchFields",
      [{ matchExpressions: [isIn(ZONE, "eu-1a")], matchFields: [isIn("metadata.name", "n1")] }],
      "metadata.name In (n1)",
    ],
  ];
  for (const [what, terms, condition] of inexpressible)
    it(`report the part of an affinity with ${what}, and import the rest`, () => {
      const { at, report } = imported({ a: onNodes(...terms), b: {} }, WITH_RACKS);
      assert.deepEqual(at("kafka.pools.a"), { firstId: 10, replicas: 3, zone: "eu-1a" });
      assert.ok(report.includes(`the node affinity ${condition} of pool a: `), report);
    });

  for (const [counts, firstIds] of [
    [
      [10, 3],
      [10, 30],
    ],
    [
      [45, 45],
      [0, 50],
    ],
    [
      [60, 39, 1],
      [0, 60, 99],
    ],
  ] as const)
    it(`of ${counts.join(", ")} brokers get ids that do not overlap and stay below 100`, () => {
      const pools = counts.map(
        (replicas, index) => [`p${index}`, { replicas, ...withDisk(`${index + 1}Ti`) }] as const,
      );
      const { at, errors } = imported(Object.fromEntries(pools));
      assert.deepEqual([errors, pools.map(([name]) => at(`kafka.pools.${name}.firstId`))], [[], firstIds]);
    });

  it("are renamed if the stack cannot use their names", () => {
    const names = [
      "controller",
      "0",
      "eu.west",
      "eu-west",
      `${"long-".repeat(10)}a`,
      `${"long-".repeat(10)}b`,
      "default",
    ];
    const { at, errors } = imported(Object.fromEntries(names.map((name, index) => [name, withDisk(`${index + 1}Ti`)])));
    assert.deepEqual(errors, []);
    assert.equal(Object.keys(at("kafka.pools") as Tree).length, names.length);
    assert.equal(at("kafka.pools.eu-west.storage.data"), "4096Gi");
  });

  it("give each broker's annotations to a broker of the same pool", () => {
    const office = {
      name: "office",
      port: 9096,
      type: "loadbalancer",
      tls: true,
      authentication: { type: "scram-sha-512" },
      configuration: { brokers: [0, 1, 2].map((broker) => ({ broker, annotations: { subnet: `of-${broker}` } })) },
    };
    const pools = Object.entries(ZONES).map(
      ([name, pool], index) => [name, { ...pool, status: { nodeIds: [2 - index] } }] as const,
    );
    const listeners = [...(specs().Kafka.kafka["listeners"] as Tree[]), office];
    const { at, report } = imported(Object.fromEntries(pools), { ...WITH_RACKS, listeners });
    assert.deepEqual(
      [0, 10, 20, 30].map((id) => at(`listeners.additional.office.brokerAnnotations[${id}]`)),
      [{}, { subnet: "of-2" }, { subnet: "of-1" }, { subnet: "of-0" }],
    );
    assert.match(report, /the entries of brokers 2, 1, 0 apply to brokers 10, 20, 30/);
  });

  it("annotate the Services of each broker from the template of its own pool", () => {
    const service = (subnet: string): Tree => ({ perPodService: { metadata: { annotations: { subnet } } } });
    const authentication = { type: "scram-sha-512" };
    const office = { name: "office", port: 9096, type: "loadbalancer", tls: true, authentication };
    const { at, report } = imported(
      {
        a: { ...withDisk("1Ti"), replicas: 2, template: service("of-a") },
        b: { ...withDisk("2Ti"), replicas: 1, template: service("of-b") },
        c: { ...withDisk("3Ti"), replicas: 1 },
      },
      { listeners: [...(specs().Kafka.kafka["listeners"] as Tree[]), office], template: service("of-cluster") },
    );
    assert.deepEqual(
      [10, 11, 20, 30].map((id) => at(`listeners.additional.office.brokerAnnotations[${id}].subnet`)),
      ["of-a", "of-a", "of-b", "of-cluster"],
    );
    assert.doesNotMatch(report, /perPodService/);
  });
});
