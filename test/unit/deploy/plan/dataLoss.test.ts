import { strict as assert } from "node:assert";
import type { EngineEvent } from "@pulumi/pulumi/automation/index.js";
import { createEngineEventCollector } from "../../../../deploy/engine/collect.ts";
import { stripColours } from "../../../../deploy/engine/redact.ts";
import type { DeployEvent, Step } from "../../../../deploy/engine/results.ts";
import { destroyedData, losesData } from "../../../../deploy/plan/dataLoss.ts";
import { formatChangeCounts, formatDeployPlan, formatStackOutputs } from "../../../../deploy/plan/progress.ts";
import { planOfChange, previewOf } from "../../../support/plans.ts";

const step = (op: Step["op"], type: string, name = "kafka"): Step => ({
  op,
  urn: `urn:pulumi:dev::kafka-platform::${type}::${name}`,
  type,
  name,
  diff: [],
  replaceKeys: [],
});
const STATEFUL_SET = "kubernetes:apps/v1:StatefulSet";

describe("deploy: the data loss check of a plan", () => {
  it("counts a replaced StatefulSet once, and ignores an updated StatefulSet", () => {
    const replaced = step("replace", STATEFUL_SET);
    const plan = [step("create-replacement", STATEFUL_SET), replaced, step("delete-replaced", STATEFUL_SET)];
    assert.deepEqual(losesData([...plan, step("update", STATEFUL_SET, "other")]), [replaced]);
  });

  for (const type of [
    STATEFUL_SET,
    "kubernetes:core/v1:PersistentVolumeClaim",
    "kubernetes:core/v1:Namespace",
    "random:index/randomId:RandomId",
  ]) {
    it(`counts the deletion of a ${type}`, () => {
      assert.equal(losesData([step("delete", type)]).length, 1);
    });
  }

  it("ignores the deletion of ksqlDB's StatefulSet, because ksqlDB rebuilds its state", () => {
    assert.deepEqual(losesData([step("delete", STATEFUL_SET, "ksqldb-servers")]), []);
  });

  it("ignores replaced Jobs and deleted ConfigMaps", () => {
    assert.deepEqual(
      losesData([step("replace", "kubernetes:batch/v1:Job"), step("delete", "kubernetes:core/v1:ConfigMap")]),
      [],
    );
  });
});

describe("deploy: the data loss warning of destroy", () => {
  const NAMESPACE = "kubernetes:core/v1:Namespace";
  /** Returns the data loss that a preview of `destroy` reports, based on the engine's events for these resources. */
  const said = (...resources: readonly { type: string; name: string; state: object; op?: string }[]) => {
    const { onEvent, collected } = createEngineEventCollector(stripColours);
    for (const { type, name, state, op = "delete" } of resources) {
      const metadata: object = { op, urn: `urn:pulumi:dev::p::${type}::${name}`, type, old: state };
      const body: object = { resourcePreEvent: { metadata } };
      onEvent({ sequence: 1, timestamp: 0, ...body });
    }
    return destroyedData(collected().steps);
  };
  const brokers = {
    type: STATEFUL_SET,
    name: "brokers-nodes",
    state: { inputs: { metadata: { namespace: "kafka" } } },
  };
  const own = { type: NAMESPACE, name: "namespace-namespace", state: { inputs: { metadata: { name: "kafka" } } } };
  const shop = { type: NAMESPACE, name: "clients-shop-namespace", state: { inputs: { metadata: { name: "shop" } } } };

  it("lists the namespaces that the stack created, with their volumes and application data", () => {
    assert.deepEqual(said(brokers, own, shop), [
      "Namespace kafka is deleted with all its volumes, and therefore with all records of this stack",
      "Namespace shop is deleted with everything that applications keep there",
      "To keep this data: Deploy with namespace.create=false and clients.namespaces.shop.create=false before you destroy the stack",
    ]);
  });

  it("reports that the volumes stay if the namespace is adopted, discarded from the state or retained", () => {
    const stay = [
      "The volumes in namespace kafka stay, with all records. The next deployment of this stack reuses them and the passwords",
    ];
    assert.deepEqual(said(brokers), stay);
    assert.deepEqual(said(brokers, { ...own, op: "discard" }), stay);
    assert.deepEqual(said(brokers, { ...own, state: { ...own.state, retainOnDelete: true } }), stay);
  });
});

describe("deploy: the collector of engine events", () => {
  const metadata = (op: string, urn: string, more: object = {}): object => ({
    op,
    urn,
    type: STATEFUL_SET,
    ...more,
  });
  const event = (body: object): EngineEvent => ({ sequence: 1, timestamp: 0, ...body });

  it("keeps changed resources with property paths and no values", () => {
    const seen: DeployEvent[] = [];
    const { onEvent, collected } = createEngineEventCollector(stripColours, (one) => seen.push(one));
    const changed = metadata("update", "urn:pulumi:dev::p::t::kafka", {
      detailedDiff: { "spec.replicas": { diffKind: "update" } },
      new: { inputs: { metadata: { namespace: "kafka" }, stringData: { password: "hunter2-hunter2" } } },
    });
    onEvent(event({ resourcePreEvent: { metadata: metadata("same", "urn:pulumi:dev::p::t::other") } }));
    onEvent(event({ resourcePreEvent: { metadata: changed } }));
    onEvent(event({ resOutputsEvent: { metadata: changed } }));
    onEvent(event({ summaryEvent: { resourceChanges: { update: 1, same: 1 } } }));
    const { steps, changes } = collected();
    assert.deepEqual(
      steps.map(({ name, namespace, diff }) => ({ name, namespace, diff })),
      [{ name: "kafka", namespace: "kafka", diff: ["spec.replicas"] }],
    );
    assert.deepEqual(changes, { update: 1, same: 1 });
    assert.deepEqual(
      seen.map(({ kind }) => kind),
      ["started", "done", "summary"],
    );
    assert.doesNotMatch(JSON.stringify([seen, steps]), /hunter2/);
  });

  it("drops the engine's debug messages", () => {
    const { onEvent, collected } = createEngineEventCollector(stripColours);
    onEvent(event({ diagnosticEvent: { severity: "debug", message: "RegisterResource RPC prepared" } }));
    onEvent(event({ diagnosticEvent: { severity: "warning", message: "<{%fg 3%}>disk is small<{%reset%}>\n" } }));
    assert.deepEqual(collected().messages, [{ severity: "warning", text: "disk is small" }]);
  });
});

describe("deploy: the engine's messages about containers", () => {
  const said = (message: string) => {
    const seen: DeployEvent[] = [];
    const { onEvent, collected } = createEngineEventCollector(stripColours, (one) => seen.push(one));
    onEvent({ sequence: 1, timestamp: 0, diagnosticEvent: { severity: "warning", message } } as EngineEvent);
    return [...seen, ...collected().messages].length > 0;
  };

  it("are shown only if the container failed", () => {
    const pod = "[Pod kafka/kafka-preflight-0a1b2c3d-x7k2p]";
    assert.equal(said(`${pod}: Container "preflight" completed with exit code 0\n`), false);
    assert.equal(said(`${pod}: Container "preflight" completed with exit code 1\n`), true);
    assert.equal(said(`${pod}: Container "preflight" completed with exit code 0\ndisk is full`), true);
    const ended = "[Pod kafka/kafka-1]: [Error] Metrics reporters closed\n";
    assert.equal(said(`${ended}App info kafka.server for 1 unregistered (AppInfoParser)\n`), false, "told to stop");
    assert.equal(said(`${ended}java.lang.OutOfMemoryError: Java heap space`), true);
  });

  it("are downgraded to info if they are only progress updates about a starting pod", () => {
    const severity = (ephemeral: boolean) => {
      const { onEvent, collected } = createEngineEventCollector(stripColours, (one) => seen.push(one));
      const seen: DeployEvent[] = [];
      const message = "[Pod kafka/kafka-1]: containers with unready status: [kafka]";
      onEvent({
        sequence: 1,
        timestamp: 0,
        diagnosticEvent: { severity: "warning", message, ephemeral },
      } as EngineEvent);
      return [...collected().messages, ...seen.flatMap((one) => (one.kind === "message" ? one.message : []))][0]
        ?.severity;
    };
    assert.deepEqual([true, false].map(severity), ["info", "warning"]);
  });
});

describe("deploy: the summary of a preview or deployment", () => {
  it("words its counts as planned or as done", () => {
    assert.equal(formatChangeCounts({ create: 2, same: 40 }, true), "2 to create, 40 unchanged");
    assert.equal(formatChangeCounts({ create: 2, replace: 1 }, false), "2 created, 1 replaced");
    assert.equal(formatChangeCounts({ delete: 2, discard: 1 }, false), "2 deleted");
  });

  it("shows the planned changes to pods, topics, users and volumes", () => {
    const stack = (heap: string, partitions: number, items: Record<string, object>) => ({
      security: { mode: "scram" as const },
      kafka: { heap },
      topics: { items: { "user.events": { partitions } } },
      users: { items },
    });
    const volumes = ["existing claims: data-kafka-0; they are reused with all their records"];
    const text = formatDeployPlan(
      previewOf(planOfChange(stack("1g", 12, {}), stack("900m", 24, { partner: {} }), { volumes })),
    );
    assert.match(text, /^Volumes:\n {2}existing claims: data-kafka-0; they are reused/m);
    assert.match(text, /^Topics:\n {2}user\.events: 12 → 24 partitions, so /m);
    assert.match(text, /^Users:\n {2}partner: new$/m);
    assert.match(text, /^Pods:\n.*\n {2}brokers: kafka-0 to kafka-2 restart.*\n {4}kafka\.heap: "1g" → "900m"$/m);
  });

  it("treats the stack's outputs as unchanged only if the last event has the same old and new outputs", () => {
    const type = "pulumi:pulumi:Stack";
    const stack = { op: "same", urn: `urn:pulumi:dev::p::${type}::p-dev`, type };
    const differs = (...events: readonly (readonly [old: object, next: object])[]) => {
      const { onEvent, collected } = createEngineEventCollector(stripColours);
      for (const [old, next] of events) {
        const metadata = { ...stack, old: { inputs: {}, outputs: old }, new: { inputs: {}, outputs: next } };
        const body: object = { resOutputsEvent: { metadata } };
        onEvent({ sequence: 1, timestamp: 0, ...body });
      }
      return collected().changesOutputs;
    };
    assert.deepEqual(
      // In the first case, the program has not reported its outputs yet.
      [differs(), differs([{ a: 1 }, { a: 1 }]), differs([{ a: 1 }, { a: 1 }], [{ a: 1 }, { a: 2 }])],
      [true, false, true],
    );
  });

  it("reads the stack's outputs from the engine's events, and hides secrets", () => {
    const { onEvent, collected } = createEngineEventCollector(stripColours);
    const secret = { "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", ciphertext: "hunter2" };
    const outputs = { bootstrap: "kafka:9092", password: secret, users: [{ name: "app", password: secret }] };
    const stack = { op: "same", urn: "urn:pulumi:dev::p::pulumi:pulumi:Stack::p-dev", type: "pulumi:pulumi:Stack" };
    const body: object = { resOutputsEvent: { metadata: { ...stack, new: { inputs: {}, outputs } } } };
    onEvent({ sequence: 1, timestamp: 0, ...body });
    assert.deepEqual(collected().outputs, {
      bootstrap: "kafka:9092",
      password: { secret: true },
      users: [{ name: "app", password: "[secret]" }],
    });
  });
});

describe("deploy: the printed stack outputs", () => {
  it("include addresses, and leave out the internal outputs that only the next deployment reads", () => {
    const text = formatStackOutputs({ appliedShape: "kafka.replicas = 3", bootstrap: "kafka:9092", stepsFinished: 2 });
    assert.deepEqual(JSON.parse(text), { bootstrap: "kafka:9092" });
  });
});
