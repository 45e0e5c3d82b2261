/** Which deployments the preflight lets through while nodes are down, and which pods the repair Job then replaces. */
import assert from "node:assert/strict";
import { setTimeout as sleep } from "node:timers/promises";
import { createNodeChecks } from "../../../../../components/rollout/job/preflight/nodeChecks.ts";
import { readStatefulSets } from "../../../../../components/rollout/job/preflight/nodePods.ts";
import {
  type NodePodTemplate,
  podTemplateFingerprint,
} from "../../../../../components/rollout/job/preflight/podTemplate.ts";
import { repairStuckPods } from "../../../../../components/rollout/job/preflight/repair.ts";
import { planPodRepair } from "../../../../../components/rollout/job/preflight/repairPlan.ts";
import { TransientError } from "../../../../../kafka/client/retry.ts";
import { flattenAppliedSettings } from "../../../../../stacks/state/appliedSettings.ts";
import { createRolloutRecord, unfinishedNodeSettings } from "../../../../../stacks/state/interrupted.ts";
import { enforceChangeRules } from "../../../../../stacks/state/rules/check.ts";
import { usePreflightRunner } from "../../../../support/agent/preflight.ts";
import { runAgentCommand } from "../../../../support/agent/runCommand.ts";
import { type FakeBrokers, fakeBrokers } from "../../../../support/fakes/fakeBrokers.ts";
import {
  type FakeNodePods,
  type FakePod,
  type FakeStatefulSets,
  fakeNodePods,
} from "../../../../support/fakes/fakeNodePods.ts";
import { loadTestSettings } from "../../../../support/settings/load.ts";

const GOOD: readonly FakePod[] = ["good ready", "good ready", "good ready"];
const OUTDATED: readonly FakePod[] = ["bad ready", "bad ready", "bad ready"];

/** Three brokers with min.insync.replicas=2, of which these are down. */
function brokersWithout(...down: number[]): FakeBrokers {
  const fake = fakeBrokers(3, { "a-0": [0, 1, 2] });
  fake.minIsr = 2;
  for (const id of down) fake.up.delete(id);
  Object.assign(fake.partitions.get("a-0") ?? {}, { isr: [...fake.up], leader: [...fake.up][0] });
  return fake;
}

function withoutController(): FakeBrokers {
  const fake = brokersWithout();
  fake.before = (call) => {
    if (call === "ListPartitionReassignments") throw new TransientError("Request timed out");
  };
  return fake;
}

function withLateVoters(...late: number[]): FakeBrokers {
  const fake = brokersWithout();
  for (const id of late) fake.lateVoters.add(id);
  return fake;
}

describe("the preflight while nodes are down", function () {
  this.timeout(60_000);
  const flight = usePreflightRunner();
  const run = (kafka: FakeBrokers, sets: FakeStatefulSets, members: string[] = []) => {
    const { api, planned } = fakeNodePods(sets);
    const nodeChecks = {
      imageProblems: () => Promise.resolve([]),
      repairPlan: async () => planPodRepair(await readStatefulSets(api, planned)),
    };
    return flight(kafka, { replicas: 3, members, nodeChecks });
  };

  const REPAIRS: readonly (readonly [string, () => FakeBrokers, FakeStatefulSets])[] = [
    ["the only controller", withoutController, { controllers: ["bad crashing"], brokers: GOOD }],
    [
      "the only controller, before the brokers restart",
      withoutController,
      { controllers: ["bad crashing"], brokers: OUTDATED },
    ],
    [
      "the only controller, while a broker that stays unchanged waits for it",
      withoutController,
      { controllers: ["bad crashing"], brokers: ["good starting", "good ready", "good ready"] },
    ],
    [
      "the majority of three controllers",
      withoutController,
      { controllers: ["bad crashing", "bad crashing", "bad unready"], brokers: GOOD },
    ],
    [
      "the last two controllers",
      () => withLateVoters(101, 102),
      { controllers: ["good ready", "bad crashing", "bad crashing"], brokers: GOOD },
    ],
    [
      "the last two brokers",
      () => brokersWithout(1, 2),
      { controllers: GOOD, brokers: ["good ready", "bad crashing", "bad crashing"] },
    ],
    ["two of three combined nodes", withoutController, { brokers: ["good unready", "bad crashing", "bad crashing"] }],
    [
      "the only controller after its first OOMKilled",
      withoutController,
      { controllers: ["bad killed-at-start"], brokers: ["good unready"] },
    ],
    ["a controller that lacks a Secret", withoutController, { controllers: ["bad without-secret"], brokers: GOOD }],
    [
      "a controller that fits on no Kubernetes node",
      withoutController,
      { controllers: ["bad pending"], brokers: GOOD },
    ],
    [
      "the middle broker by reverting a change",
      () => brokersWithout(1),
      { controllers: GOOD, brokers: ["good ready", "bad crashing", "good ready"] },
    ],
    [
      "the first and the last broker by reverting a change",
      () => brokersWithout(0, 2),
      { controllers: GOOD, brokers: ["bad crashing", "good ready", "bad crashing"] },
    ],
  ];
  for (const [what, kafka, sets] of REPAIRS) {
    it(`lets a deployment through that repairs ${what}`, async () => {
      assert.equal((await flight(kafka(), { replicas: 3 })).code, 3, "Kafka's own state must be a reason to refuse");
      const { code, lines } = await run(kafka(), sets);
      assert.equal(code, 0, lines.join("\n"));
      assert.match(lines.join("\n"), /This deployment replaces pods that are down: /);
    });
  }

  it("lets a deployment through that repairs the only ZooKeeper member, and no other deployment", async () => {
    const withMember = (pod: FakePod) => run(brokersWithout(), { zookeeper: [pod], brokers: GOOD }, ["127.0.0.1:1"]);
    assert.equal((await withMember("bad crashing")).code, 0);
    assert.equal((await withMember("good crashing")).code, 3);
  });

  const REFUSALS: readonly (readonly [string, () => FakeBrokers, FakeStatefulSets, RegExp])[] = [
    [
      "leaves the crashing controller as it is",
      withoutController,
      { controllers: ["good crashing"], brokers: OUTDATED },
      /does not change controllers-0, and would restart the brokers/,
    ],
    [
      "would stop a healthy broker before it replaces the broker that is down",
      () => brokersWithout(1),
      { controllers: GOOD, brokers: ["good ready", "bad crashing", "bad ready"] },
      /Kubernetes would stop brokers-2 before it replaces brokers-1/,
    ],
    [
      "would stop a broker that serves although its pod is not ready",
      () => brokersWithout(1),
      { controllers: GOOD, brokers: ["good ready", "bad crashing", "bad sidecar-crashing"] },
      /Kubernetes would stop brokers-2 before it replaces brokers-1/,
    ],
    [
      "would stop one of the two controllers that are left",
      () => withLateVoters(101),
      { controllers: ["good ready", "bad crashing", "bad ready"], brokers: GOOD },
      /Kubernetes would stop controllers-2 before it replaces controllers-1/,
    ],
    [
      "repairs the controller, but would then stop a second broker",
      withoutController,
      { controllers: ["bad crashing"], brokers: ["bad crashing", "bad ready", "bad ready"] },
      /Kubernetes would stop brokers-1, brokers-2 before it replaces brokers-0/,
    ],
    [
      "repairs a broker, while no controller leads for another reason",
      withoutController,
      { controllers: GOOD, brokers: ["good ready", "good ready", "bad crashing"] },
      /the brokers have no active controller/,
    ],
    [
      "would stop the last combined node after two hosts were lost",
      withoutController,
      { brokers: ["bad pending", "bad pending", "bad ready"] },
      /the brokers have no active controller/,
    ],
    [
      "leaves the crashing controller as it is after `kubectl rollout restart`",
      withoutController,
      { controllers: ["restarted crashing"], brokers: OUTDATED },
      /does not change controllers-0/,
    ],
    [
      "may stop a healthy broker to remove an annotation",
      () => brokersWithout(1),
      { controllers: GOOD, brokers: ["good ready", "bad crashing", "annotated ready"] },
      /would stop brokers-2/,
    ],
    [
      "would interrupt brokers that recover their logs",
      () => brokersWithout(1, 2),
      { controllers: GOOD, brokers: ["bad ready", "bad starting", "bad recovering"] },
      /a rolling restart is not safe now/,
    ],
  ];
  for (const [what, kafka, sets, reason] of REFUSALS) {
    it(`refuses a deployment that ${what}`, async () => {
      const { code, lines } = await run(kafka(), sets);
      assert.equal(code, 3);
      assert.match(lines.join("\n"), reason);
    });
  }

  it("expects a healthy pod to stop if the deployment reverts `kubectl rollout restart`", async () => {
    const fake = fakeNodePods({ controllers: GOOD, brokers: ["restarted ready", "bad crashing", "restarted ready"] });
    fake.applied = "restarted";
    const planned = fake.planned.map((set) => ({ ...set, revertsEditsIn: 2 }));
    assert.match(planPodRepair(await readStatefulSets(fake.api, planned)).obstacles.join(), /would stop brokers-2/);
  });

  it("expects no repair of a pod whose edited template the deployment keeps", async () => {
    const fake = fakeNodePods({ controllers: GOOD, brokers: ["bad ready", "bad ready", "bad crashing"] });
    fake.applied = "bad";
    const planned = fake.planned.map((set) => ({ ...set, keepsEdits: set.role === "brokers" }));
    assert.deepEqual(planPodRepair(await readStatefulSets(fake.api, planned)).pods, []);
  });

  it("expects a healthy pod to stop if `kubectl rollout restart` has not reached it yet", async () => {
    const fake = fakeNodePods({ controllers: GOOD, brokers: ["good ready", "bad crashing", "good ready"] });
    fake.applied = "restarted";
    assert.match(
      planPodRepair(await readStatefulSets(fake.api, fake.planned)).obstacles.join(),
      /would stop brokers-2/,
    );
  });

  for (const [what, answer] of [
    ["answers 403", () => Promise.resolve({ code: 403, body: {} })],
    ["cannot be reached", () => Promise.reject(new TransientError("connection refused"))],
  ] as const) {
    it(`warns once and checks only Kafka if the API server ${what}`, async () => {
      const { api, planned } = fakeNodePods({ brokers: OUTDATED });
      const nodes = { sets: planned, imageCheck: { digest: "0123abcd", images: [], nodeSelector: {} } };
      const { lines } = await runAgentCommand(async (out) => {
        const checks = createNodeChecks({ ...api, send: answer as typeof api.send }, nodes, out, 10);
        assert.equal((await flight(brokersWithout(), { replicas: 3, nodeChecks: checks })).code, 0);
        assert.equal((await flight(brokersWithout(1), { replicas: 3, nodeChecks: checks })).code, 3);
        out.document({});
        return 0;
      });
      assert.equal(lines.filter((line) => line.includes("Warning: ")).length, 1, lines.join("\n"));
    });
  }

  it("does not count a deployment as a repair if it also removes a running node", async () => {
    const { api, planned } = fakeNodePods({ controllers: ["bad crashing"], brokers: GOOD });
    const fewer = planned.map((set) => (set.role === "brokers" ? { ...set, replicas: 2 } : set));
    const { pods, obstacles } = planPodRepair(await readStatefulSets(api, fewer));
    assert.deepEqual(pods, []);
    assert.match(obstacles.join(), /also removes brokers-2/);
  });
});

describe("the repair Job", () => {
  const run = ({ api, planned }: FakeNodePods, milliseconds = 5_000) =>
    runAgentCommand((out) =>
      repairStuckPods(api, { sets: planned, deadline: Date.now() + milliseconds, period: 5 }, out),
    );
  const deletedOf = async (sets: FakeStatefulSets): Promise<string[]> => {
    const fake = fakeNodePods(sets);
    fake.applied = "good";
    await run(fake, 50);
    return fake.deleted;
  };

  it("exits at once if every pod is ready", async () => {
    const { code, report } = await run(fakeNodePods({ brokers: OUTDATED }));
    assert.deepEqual([code, report], [0, { deleted: [], waiting: [] }]);
  });

  it("deletes crashing pods only after their StatefulSet has the corrected template", async () => {
    const fake = fakeNodePods({ controllers: ["bad crashing", "bad crashing", "bad crashing"] });
    const running = run(fake);
    await sleep(50);
    assert.equal(fake.deleted.length, 0);
    fake.applied = "good";
    assert.equal((await running).code, 0);
    assert.deepEqual(fake.deleted, ["controllers-0", "controllers-1", "controllers-2"]);
  });

  it("leaves healthy pods, serving pods and pods with the corrected template alone", async () => {
    assert.deepEqual(await deletedOf({ brokers: ["bad ready", "bad unready", "good crashing"] }), []);
  });

  it("leaves starting pods alone, unless they wait for a quorum of failing voters", async () => {
    assert.deepEqual(await deletedOf({ controllers: GOOD, brokers: ["bad starting", "bad recovering"] }), []);
    assert.deepEqual(await deletedOf({ brokers: ["bad starting", "bad starting", "bad crashing"] }), ["brokers-2"]);
    assert.equal((await deletedOf({ brokers: ["bad starting", "bad killed-at-start", "bad crashing"] })).length, 3);
  });

  it("recognises the corrected template after `kubectl rollout restart`", async () => {
    const fake = fakeNodePods({ brokers: ["bad crashing"] });
    fake.applied = "restarted";
    await run(fake, 50);
    assert.deepEqual(fake.deleted, ["brokers-0"]);
  });

  it("deletes a serving pod with a crashing sidecar only if all its peers are ready", async () => {
    assert.deepEqual(await deletedOf({ brokers: ["good ready", "good ready", "bad sidecar-crashing"] }), ["brokers-2"]);
    assert.deepEqual(await deletedOf({ brokers: ["good ready", "bad sidecar-crashing", "bad sidecar-crashing"] }), []);
  });

  it("gives up without deleting anything if the deployment never reaches the StatefulSet", async () => {
    const { code, report } = await run(fakeNodePods({ brokers: ["bad crashing"] }), 50);
    assert.deepEqual([code, report], [0, { deleted: [], waiting: ["brokers"] }]);
  });
});

describe("the fingerprint of a pod template", () => {
  const stated = {
    name: "kafka",
    image: "kafka:1",
    command: ["env", "KAFKA_OPTS=-Xss1m"],
    ports: [{ containerPort: 9092 }],
    readinessProbe: { httpGet: { port: 8080 }, initialDelaySeconds: 0 },
    env: [
      { name: "NODE", valueFrom: { fieldRef: { fieldPath: "spec.nodeName" } } },
      { name: "EMPTY", value: "" },
    ],
    resources: { requests: { cpu: "0.5", memory: "1024Mi" }, limits: { memory: "1.1Gi" } },
  };
  const volume = { name: "config", configMap: { name: "kafka-config" } };
  const of = (container: NodePodTemplate["spec"]["containers"][number], spec: object = {}) =>
    podTemplateFingerprint({ spec: { containers: [container], initContainers: [], volumes: [volume], ...spec } });

  it("is the same after the API server has filled in defaults and rewritten quantities", () => {
    const stored = {
      ...stated,
      imagePullPolicy: "IfNotPresent",
      ports: [{ containerPort: 9092, protocol: "TCP" }],
      readinessProbe: {
        httpGet: { port: 8080, path: "/", scheme: "HTTP" },
        timeoutSeconds: 1,
        periodSeconds: 10,
        successThreshold: 1,
        failureThreshold: 3,
      },
      env: [
        { name: "NODE", valueFrom: { fieldRef: { apiVersion: "v1", fieldPath: "spec.nodeName" } } },
        { name: "EMPTY" },
      ],
      resources: { requests: { cpu: "500m", memory: "1Gi" }, limits: { memory: "1181116006400m" } },
    };
    const volumes = [{ name: "config", configMap: { name: "kafka-config", defaultMode: 420 } }];
    assert.equal(of(stored, { volumes, dnsPolicy: "ClusterFirst" }), of(stated));
  });

  it("changes with each field that restarts a pod", () => {
    const all = [
      of(stated),
      of({ ...stated, image: "kafka:2" }),
      of({ ...stated, command: ["env"] }),
      of({ ...stated, resources: { ...stated.resources, limits: { memory: "2Gi" } } }),
      of(stated, { volumes: [] }),
      of({ ...stated, ports: [{ containerPort: 9093 }] }),
      of({ ...stated, readinessProbe: { httpGet: { port: 8080 }, periodSeconds: 5 } }),
      of({ ...stated, livenessProbe: { tcpSocket: { port: 9092 } } }),
      of({ ...stated, lifecycle: { preStop: { exec: { command: ["true"] } } } }),
      of(stated, { securityContext: { fsGroup: 1000 } }),
      of(stated, { serviceAccountName: "other" }),
      of(stated, { nodeSelector: { pool: "kafka" } }),
    ];
    assert.equal(new Set(all).size, all.length);
  });
});

describe("the rules for changes after a failed deployment", () => {
  it("allow the way back from another image, heap, memory limit and JVM flag", () => {
    const { settings } = loadTestSettings({});
    const kafka = {
      image: "127.0.0.1:1/kafak:4.3.1",
      heap: "512m",
      resources: { limits: { memory: "3Gi" } },
      jvmOptions: ["-Xlog:nosuchtag"],
    };
    const applied = flattenAppliedSettings(settings);
    const finished = { applied, record: createRolloutRecord(settings), stepsFinished: 1 };
    const failed = { ...finished, record: createRolloutRecord(loadTestSettings({ kafka }).settings, finished) };
    assert.notDeepEqual(unfinishedNodeSettings(failed), []);
    assert.deepEqual(enforceChangeRules(applied, settings, unfinishedNodeSettings(failed)), []);
  });
});
