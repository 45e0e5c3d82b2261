/** An import refuses input that is incomplete or of another kind. */
import assert from "node:assert/strict";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { stringify } from "yaml";
import { runCommandInProcess } from "../../../support/processes/inProcessCommand.ts";
import { clusterWithKafka, clusterWithPools, type Files, fromBitnami, fromStrimzi } from "./sources.ts";
import { cluster, documents, quorumFor, resource, smallCluster, specs, type Tree } from "./strimziFixtures.ts";

const objects = (text: string): Tree[] => text.split("\n---\n").map((one) => JSON.parse(one) as Tree);
const KAFKA = resource("Kafka", specs().Kafka);
const CLICKS = resource("KafkaTopic", { partitions: 2 }, { name: "clicks" });

/** Returns a Kafka resource that has its own sizes, as before node pools. */
function withZooKeeper(kafka: Tree = {}, metadata: Tree = {}): string {
  const { replicas, storage } = specs().KafkaNodePool;
  const spec = { kafka: { ...specs().Kafka.kafka, replicas, storage, ...kafka }, zookeeper: { replicas: 3 } };
  return resource("Kafka", spec, metadata).replace("/v1", "/v1beta2");
}

describe("import --strimzi refuses", () => {
  const status = { kafkaNodePools: [{ name: "main" }, { name: "cold" }] };
  const [kafka, ...members] = objects(cluster());
  const list = stringify({ apiVersion: "v1", items: [kafka, ...members], kind: "List" });
  const refused: readonly (readonly [string, Files | string, RegExp])[] = [
    ["a Kafka resource without its pools", KAFKA, /found no KafkaNodePool, .*another --strimzi/],
    [
      "sizes that node pools have replaced",
      withZooKeeper({}, { annotations: { "strimzi.io/node-pools": "enabled" } }),
      /found no KafkaNodePool,/,
    ],
    ["controllers without brokers", documents(KAFKA, ...quorumFor([])), /no KafkaNodePool with the role broker/],
    [
      "brokers without controllers",
      documents(KAFKA, resource("KafkaNodePool", specs().KafkaNodePool)),
      /with the role controller/,
    ],
    [
      "an export without a pool that the status lists",
      { "a.json": { kind: "List", items: [{ ...kafka, status }, ...members] } },
      /no KafkaNodePool cold,/,
    ],
    ["a pool without replicas", clusterWithPools({ replicas: undefined }), /main: spec.replicas: found nothing/],
    ["a pool without roles", clusterWithPools({ roles: undefined }), /main: spec.roles: found nothing/],
    ["a pool without storage", clusterWithPools({ storage: undefined }), /main: spec.storage: found nothing/],
    [
      "a volume without a size",
      clusterWithPools({ storage: { type: "jbod", volumes: [{ id: 0 }] } }),
      /volumes.0.size: found nothing/,
    ],
    ["a size that has lost its unit", clusterWithPools({ storage: { size: 50 } }), /size: found 50, expected a size/],
    ["brokers without storage", withZooKeeper({ storage: undefined }), /spec.kafka.storage: found nothing/],
    ["a cluster without listeners", clusterWithKafka({ listeners: undefined }), /kafka.listeners: found nothing/],
    [
      "half a listener",
      clusterWithKafka({ listeners: [{ name: "a", port: 9092, type: "internal" }] }),
      /listeners.0.tls: found nothing/,
    ],
    ["a list that was cut off between two items", list.replace("kind: List\n", ""), /a list that was cut off/],
    [
      "a resource that was cut off before its spec",
      documents(cluster(), resource("KafkaUser", undefined, { name: "a" })),
      /KafkaUser a without spec/,
    ],
    [
      "a resource without apiVersion",
      { "a.yaml": cluster(), "b.yaml": { ...objects(CLICKS)[0], apiVersion: undefined } },
      /clicks without apiVersion/,
    ],
    [
      "resources inside another object",
      { "a.yaml": cluster(), "b.yaml": { kind: "Template", objects: objects(CLICKS) } },
      /inside Template/,
    ],
    ["a template next to the manifests", { "a.yaml": cluster(), "b.yaml.j2": CLICKS }, /b.yaml.j2: found a template/],
    [
      "two definitions of a topic",
      { "a.yaml": cluster(), "b.yaml": resource("KafkaTopic", { partitions: 9 }) },
      /b.yaml: found a second, different definition of KafkaTopic orders, expected only the one in a.yaml/,
    ],
    [
      "two definitions of a pool, of which only one has a namespace",
      documents(cluster(), resource("KafkaNodePool", { ...specs().KafkaNodePool, replicas: 5 }, { namespace: "shop" })),
      /different definition of KafkaNodePool main/,
    ],
  ];
  for (const [what, files, message] of refused)
    it(what, () => {
      assert.throws(() => fromStrimzi(files), message);
    });

  it("an empty file that is passed by name", () => {
    assert.throws(
      () => fromStrimzi({ "a.yaml": cluster(), "b.yaml": "" }, ["a.yaml", "b.yaml"]),
      /b.yaml: found no resources/,
    );
  });
});

describe("import --strimzi accepts", () => {
  const accepted: Readonly<Record<string, Files | string>> = {
    "a cluster with ZooKeeper and without pools": withZooKeeper(),
    "two equal definitions": { "a.yaml": cluster(), "b.yaml": cluster() },
    "a plain list of resources": { "a.json": objects(cluster()) },
  };
  for (const [what, files] of Object.entries(accepted))
    it(what, () => {
      const { at, errors } = fromStrimzi(files);
      assert.deepEqual([at("kafka.replicas"), at("kafka.storage.data"), errors], [3, "100Gi", []]);
    });
});

describe("import --bitnami refuses", () => {
  const release = (spec: object) => ({ apiVersion: "helm.toolkit.fluxcd.io/v2", kind: "HelmRelease", spec });
  const chart = { spec: { chart: "kafka" } };
  const refused: readonly (readonly [string, string | object, RegExp])[] = [
    ["an empty file", "", /found an empty file/],
    ["a heading without values", "USER-SUPPLIED VALUES:\n", /found an empty file/],
    ["a file with only comments", "# nothing yet\n---\n", /found an empty file/],
    [
      "a home-made chart's keys",
      { replicas: 3, disk: "1Ti", resources: {} },
      /unknown keys replicas, disk, .*import --brokers/,
    ],
    [
      "another chart's sizes",
      { kraft: { enabled: true }, broker: { replicas: 5 } },
      /sizes in broker.replicas instead of/,
    ],
    [
      "another distribution's image",
      { replicaCount: 3, image: { repository: "apache/kafka" } },
      /the image apache\/kafka/,
    ],
    [
      "another of Bitnami's charts",
      { replicaCount: 3, image: { repository: "bitnami/redis" } },
      /the image bitnami\/redis/,
    ],
    ["a release of another chart", release({ chart: { spec: { chart: "redpanda" } }, values: {} }), /found 0 releases/],
    [
      "a release whose values are elsewhere",
      release({ chart, valuesFrom: [{ name: "sizes" }] }),
      /found valuesFrom in the HelmRelease/,
    ],
    ["a patch of a release", release({ values: { replicaCount: 5 } }), /a HelmRelease without a chart/],
    [
      "an Application whose values are elsewhere",
      {
        apiVersion: "argoproj.io/v1alpha1",
        kind: "Application",
        spec: { source: { chart: "kafka", helm: { valueFiles: ["a.yaml"] } } },
      },
      /found valueFiles in the Application/,
    ],
  ];
  for (const [what, values, message] of refused)
    it(what, () => {
      assert.throws(() => fromBitnami(values), message);
    });

  it("values next to another chart, but not next to an umbrella chart", () => {
    assert.throws(
      () => fromBitnami({ replicaCount: 3 }, { "Chart.yaml": { name: "kafka" } }),
      /another chart in \S+Chart.yaml/,
    );
    const umbrella = { "Chart.yaml": { dependencies: [{ name: "kafka" }] } };
    assert.equal(fromBitnami({ kafka: { replicaCount: 5 } }, umbrella).at("kafka.replicas"), 5);
  });

  it("neither a mirrored image, nor a release whose other values are passed or are passwords", () => {
    const five = { controller: { replicaCount: 5 } };
    const files = [
      fromBitnami({ ...five, image: { repository: "mirror/kafka" }, "x-anchors": {} }),
      fromBitnami(release({ chart, valuesFrom: [{ name: "sizes" }] }), { "values-1.yaml": five }),
      fromBitnami(
        release({ chart, values: five, valuesFrom: [{ name: "login", targetPath: "sasl.client.passwords" }] }),
      ),
    ];
    for (const { at, errors } of files) assert.deepEqual([at("kafka.replicas"), errors], [5, []]);
  });

  it("to pass over the patches of a release", () => {
    assert.match(fromBitnami(release({ chart, postRenderers: [{ kustomize: {} }] })).errors.join(), /^postRenderers/);
  });
});

describe("import names a no-break space", () => {
  const texts = {
    "after a key": "controller:\n  replicaCount:\u00a05\n",
    "before further keys": "controller:\n  replicaCount:\u00a05\n  minId: 0\n",
    "in a flow mapping": "kraft: {}\ncontroller: { replicaCount:\u00a05 }\n",
    "in the indentation": "controller:\n\u00a0\u00a0replicaCount: 5\n",
  };
  for (const [where, text] of Object.entries(texts))
    it(where, () => {
      assert.throws(() => fromBitnami(text), /line 2: found a no-break space/);
      assert.throws(() => fromStrimzi(documents(text, cluster())), /line 2: found a no-break space/);
    });

  it("unless it is in a comment or in quotes", () => {
    assert.equal(
      fromBitnami('# a:\u00a0b\ncontroller: { replicaCount: 5, podAnnotations: { a: "b:\u00a0c" } }').at(
        "kafka.replicas",
      ),
      5,
    );
  });
});

describe("import: the options", () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "import-"));
    writeFileSync(join(folder, "a.yaml"), CLICKS);
    writeFileSync(join(folder, "b.yaml"), smallCluster("events"));
  });
  afterEach(() => {
    rmSync(folder, { recursive: true });
  });
  const run = (line: string) => runCommandInProcess("import", ["shop", ...line.split(" ")], folder);

  it("read every --strimzi", async () => {
    const { status, stdout } = await run("--strimzi a.yaml --strimzi b.yaml");
    assert.deepEqual(
      [status, stdout.split("\n")[0]],
      [0, "Wrote Pulumi.shop.yaml with 3 brokers, 1 topic and 0 users."],
    );
  });

  it("print what to change in Strimzi before a migration, which is no error", async () => {
    writeFileSync(join(folder, "c.yaml"), cluster());
    const { status, stdout } = await run("--strimzi c.yaml");
    assert.match(stdout, /^ {2}before you migrate: set STRIMZI_IGNORED_USERS_PATTERN /m);
    assert.equal(status, 0);
  });

  for (const [extra, message] of [
    ["--cluster lab --cluster events", /--cluster.*once/],
    ["--client-config a.properties", /--client-config needs --brokers/],
  ] as const)
    it(`are rejected with ${extra}, which would be ignored`, async () => {
      const { status, stderr } = await run(`--strimzi b.yaml ${extra}`);
      assert.match(stderr, message);
      assert.deepEqual([status, existsSync(join(folder, "Pulumi.shop.yaml"))], [2, false]);
    });
});

describe("import --bitnami of values that any chart could have", () => {
  const common = { replicaCount: 3, resources: { requests: { memory: "4Gi" } } };

  it("writes the stack, and asks the user to confirm the chart", () => {
    for (const values of [common, { kafka: common }]) {
      const { at, errors } = fromBitnami(values);
      assert.equal(at("kafka.replicas"), 3);
      assert.match(errors.join(), /nothing in \S+ identifies Bitnami's Kafka chart.*--chart-version/);
    }
  });

  it("asks nothing for a release without values", () => {
    assert.deepEqual(fromBitnami("USER-SUPPLIED VALUES:\nnull\n").errors, []);
  });

  it("asks nothing if a key, the image, a comment or Chart.yaml identifies the chart", () => {
    for (const { errors } of [
      fromBitnami({ ...common, logRetentionHours: 24 }),
      fromBitnami({ ...common, image: { repository: "bitnamilegacy/kafka" } }),
      fromBitnami(`# For bitnami/kafka\n${stringify(common)}`),
      fromBitnami({ kafka: common }, { "Chart.yaml": { dependencies: [{ name: "kafka", repository: "@bitnami" }] } }),
    ])
      assert.deepEqual(errors, []);
  });
});
