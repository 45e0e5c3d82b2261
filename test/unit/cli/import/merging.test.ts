/** When volumes or sets of nodes become one, an import keeps what a stack file can express and lists the rest. */
import assert from "node:assert/strict";
import { clusterWithKafka, clusterWithPools, fromBitnami, fromStrimzi } from "./sources.ts";
import type { Tree } from "./strimziFixtures.ts";

const ZONE = "topology.kubernetes.io/zone";
const BOTH_ROLES = ["broker", "controller"];
const disk = (size: string, name?: string): Tree => ({ type: "persistent-claim", size, class: name });
const requiring = (labels: Record<string, string>): Tree => {
  const matchExpressions = Object.entries(labels).map(([key, value]) => ({ key, operator: "In", values: [value] }));
  return {
    nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions }] } },
  };
};
const pod = (fields: Tree): Tree => ({ template: { pod: fields } });

describe("import: StorageClasses", () => {
  it("of a JBOD come from its largest volume, and the other volumes are listed", () => {
    const storage = { type: "jbod", volumes: [disk("4Gi", "quick"), disk("1Ti", "bulk")] };
    const { at, report } = fromStrimzi(clusterWithPools({ storage }));
    assert.deepEqual(at("kafka.storage"), { class: "bulk", data: "1028Gi" });
    assert.match(report, /\(4Gi of class quick, 1024Gi of class bulk\)/);
  });

  it("of controllers in different zones are left for the user to choose", () => {
    const voter = (zone: string): Tree => ({
      replicas: 1,
      roles: ["controller"],
      storage: disk("8Gi", `in-${zone}`),
      ...pod({ affinity: requiring({ [ZONE]: zone }) }),
    });
    const { at, errors, report, text } = fromStrimzi(
      clusterWithPools({}, { x: voter("x"), y: voter("y"), z: voter("z") }),
    );
    assert.deepEqual([at("controllers.storage"), at("controllers.nodeSelector")], [{ data: "8Gi" }, undefined]);
    assert.match(
      errors.join("\n"),
      /^controllers.storage.class: .*in-x \(pool x\), in-y \(pool y\), in-z \(pool z\).*all of their zones$/,
    );
    assert.match(text, /^# To fix: controllers.storage.class/m);
    assert.match(report, /zone=x of pool x; .*zone=z of pool z: these controllers become one set/);
  });

  it("of single brokers, and of Bitnami's two sets of brokers, are left for the user to choose", () => {
    const storage = { ...disk("1Ti", "in-x"), overrides: [{ broker: 1, class: "in-y" }] };
    const [controller, broker] = ["in-x", "in-y"].map((storageClass) => ({
      replicaCount: 3,
      persistence: { storageClass },
    }));
    for (const { at, errors } of [fromStrimzi(clusterWithPools({ storage })), fromBitnami({ controller, broker })]) {
      assert.equal(at("kafka.storage.class"), undefined);
      assert.match(errors.join("\n"), /^kafka.storage.class: (?=.*in-x)(?=.*in-y)/);
    }
  });

  it("are reported if the controllers inherit the brokers' class", () => {
    assert.match(
      fromStrimzi(clusterWithPools({ storage: disk("1Ti", "bulk") })).report,
      /controllers get the brokers' StorageClass bulk/,
    );
  });
});

describe("import: node sets that become one", () => {
  it("list each size that is replaced", () => {
    const small = {
      replicas: 2,
      roles: BOTH_ROLES,
      storage: disk("2Ti", "bulk"),
      resources: { limits: { cpu: "4", memory: "4Gi" } },
      jvmOptions: { "-Xmx": "1g" },
    };
    const { at, report } = fromStrimzi(clusterWithPools({ roles: BOTH_ROLES }, { small }));
    assert.deepEqual(at("kafka.storage"), { class: "bulk", data: "2048Gi" });
    assert.match(report, /for pool main, volume 2048Gi instead of 100Gi, StorageClass bulk instead of default;/);
    assert.match(
      report,
      /for pool small, CPU 1 .* instead of 4 .*, memory 8Gi .* instead of 4Gi .*, heap default instead of 1g/,
    );
  });

  it("list the pod settings that reach other nodes", () => {
    const other = pod({ metadata: { labels: { tier: "cold" } }, tolerations: [{ key: "spot", operator: "Exists" }] });
    const { report } = fromStrimzi(
      clusterWithPools({ roles: BOTH_ROLES }, { other: { ...other, replicas: 2, roles: BOTH_ROLES } }),
    );
    assert.match(report, /other template.pod.metadata.labels\[tier\]: other nodes get these values too/);
    assert.match(report, /other template.pod.tolerations\[0\]: other nodes get these values too/);
  });

  it("require only the labels that they share", () => {
    const [controller, broker] = [{ pool: "kafka" }, { pool: "kafka", disk: "ssd" }].map((nodeSelector) => ({
      replicaCount: 3,
      nodeSelector,
    }));
    const { at, report } = fromBitnami({ controller, broker });
    assert.deepEqual(at("scheduling.nodeSelector"), { pool: "kafka" });
    assert.match(report, /disk=ssd of the broker pods: these brokers become one set/);
  });
});

describe("import: placement", () => {
  const tolerations = [{ key: "dedicated", value: "streams", effect: "NoSchedule" }];
  const affinity = requiring({ dedicated: "streams" });

  it("turns a node affinity into a node selector in both importers", () => {
    for (const { at, report } of [
      fromStrimzi(clusterWithPools({ roles: BOTH_ROLES, ...pod({ affinity, tolerations }) })),
      fromStrimzi(clusterWithKafka(pod({ affinity, tolerations }))),
      fromBitnami({ controller: { affinity, tolerations } }),
    ]) {
      assert.deepEqual(at("scheduling"), { nodeSelector: { dedicated: "streams" }, tolerations });
      assert.doesNotMatch(report, /affinity|tolerations/);
    }
  });

  it("keeps the controllers on their own machines", () => {
    const quorum = { roles: ["controller"], ...pod({ affinity: requiring({ size: "small" }) }) };
    for (const { at, errors } of [
      fromStrimzi(clusterWithPools(pod({ affinity, tolerations }), { quorum })),
      fromBitnami({
        controller: { controllerOnly: true, nodeSelector: { size: "small" } },
        broker: { replicaCount: 3, affinity, tolerations },
      }),
    ])
      assert.deepEqual(
        [errors, at("scheduling.nodeSelector"), at("controllers.nodeSelector"), at("controllers.tolerations")],
        [[], { dedicated: "streams" }, { size: "small" }, []],
      );
  });

  it("imports the rules that keep Kafka's pods apart, but not a rule about other pods", () => {
    const rules = (app: string) => {
      const labelSelector = { matchLabels: { app } };
      const apart = [{ topologyKey: "kubernetes.io/hostname", labelSelector }];
      const topologySpreadConstraints = [
        { topologyKey: ZONE, maxSkew: 1, whenUnsatisfiable: "DoNotSchedule", labelSelector },
      ];
      return fromStrimzi(
        clusterWithKafka(
          pod({
            affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: apart } },
            topologySpreadConstraints,
          }),
        ),
      );
    };
    assert.deepEqual(rules("kafka").at("scheduling"), { antiAffinity: "required", zoneSpread: "required" });
    const { at, report } = rules("search");
    assert.equal(at("scheduling"), undefined);
    assert.match(report, /pod.affinity, kafka.template.pod.topologySpreadConstraints: a stack has no such rule/);
  });
});

describe("import: racks", () => {
  const withKey = (topologyKey: string) => fromStrimzi(clusterWithKafka({ rack: { topologyKey } }));
  const cases = [
    ["Bitnami's aws-az", () => fromBitnami({ brokerRackAssignment: "aws-az" }), true, true],
    [
      "Bitnami's azure",
      () => fromBitnami({ brokerRackAwareness: { enabled: true, cloudProvider: "azure" } }),
      true,
      true,
    ],
    ["zone ids", () => withKey("topology.k8s.aws/zone-id"), true, true],
    ["a custom label", () => withKey("shop.test/room"), undefined, true],
    ["the old label for zone names", () => withKey("failure-domain.beta.kubernetes.io/zone"), true, false],
  ] as const;
  for (const [what, read, isEnabled, mustChange] of cases)
    it(`from ${what} ${mustChange ? "require" : "do not require"} another client.rack`, () => {
      const { at, report } = read();
      assert.deepEqual(
        [at("rackAwareness.enabled"), report.includes("client.rack must change")],
        [isEnabled, mustChange],
      );
    });
});
