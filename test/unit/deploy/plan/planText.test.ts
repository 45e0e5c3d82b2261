/** The plan as people read it, built from the events that the engine sends. */
import assert from "node:assert/strict";
import type { EngineEvent } from "@pulumi/pulumi/automation/index.js";
import type { SettingsInput } from "../../../../components/schema.ts";
import type { Affected } from "../../../../deploy/affected/result.ts";
import { NO_COLORS } from "../../../../deploy/colors.ts";
import { createEngineEventCollector } from "../../../../deploy/engine/collect.ts";
import type { OperationResult } from "../../../../deploy/engine/results.ts";
import { createPlanRecorder } from "../../../../deploy/plan/fingerprint.ts";
import { reviewMarkdown } from "../../../../deploy/plan/markdown.ts";
import { planParts } from "../../../../deploy/plan/planParts.ts";
import { formatDeployPlan } from "../../../../deploy/plan/planText.ts";
import type { PlatformPlan } from "../../../../stacks/plan/types.ts";
import { flattenAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { planOfChange, planWith, previewOf } from "../../../support/plans.ts";
import { stackWithListeners, withApps, withOffice } from "../../../support/settings/additionalListeners.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

interface Change {
  /** The Pulumi resource name, which differs from the object's name. */
  readonly id?: string;
  readonly namespace?: string;
  readonly old?: object;
  readonly next?: object;
  readonly diffs?: readonly string[];
  readonly keys?: readonly string[];
  readonly retainOnDelete?: true;
}

function object(op: string, label: string, change: Change = {}): object {
  const [kind = "", name = ""] = label.split(" ");
  const { id = `id-${name}`, namespace = "kafka", old = {}, next = old, retainOnDelete, ...paths } = change;
  const type = `kubernetes:${/Deployment|StatefulSet/.test(kind) ? "apps" : "core"}/v1:${kind}`;
  const state = (spec: object) => ({ inputs: { metadata: { name, namespace }, spec }, retainOnDelete });
  return {
    op,
    type,
    urn: `urn:pulumi:shop::p::${type}::${id}`,
    old: op === "create" ? null : state(old),
    new: /delete|discard/.test(op) ? null : state(next),
    ...paths,
  };
}

function planOf(
  steps: readonly object[],
  more: Partial<OperationResult> = {},
  plan: PlatformPlan = planWith(),
): OperationResult {
  const [collector, recorder] = [createEngineEventCollector((text) => text), createPlanRecorder()];
  for (const metadata of steps)
    for (const { onEvent } of [collector, recorder]) onEvent({ resourcePreEvent: { metadata } } as EngineEvent);
  return previewOf(plan, { steps: collector.collected().steps, ...recorder.settingsOverview(), ...more });
}

function applied(before: SettingsInput | undefined, after: SettingsInput): object {
  const state = (input: SettingsInput) => ({
    inputs: { input: { format: 2, settings: flattenAppliedSettings(loadTestSettings(input).settings) } },
  });
  const type = "pulumi:index:Stash";
  const urn = `urn:pulumi:shop::p::${type}::applied`;
  return { op: before ? "update" : "create", type, urn, old: before && state(before), new: state(after) };
}

const asWarnings = (texts: readonly string[]) => texts.map((text) => ({ severity: "warning" as const, text }));

/** Returns the plan for a change of settings, as the program hands it over. */
function planOfSettings(before: SettingsInput, after: SettingsInput, ...steps: readonly object[]): OperationResult {
  return planOf([applied(before, after), ...steps], {}, planOfChange(before, after));
}

const linesOf = (plan: OperationResult, title: string): string[] =>
  formatDeployPlan(plan)
    .split("\n\n")
    .filter((block) => block.startsWith(`${title}:\n`))
    .flatMap((block) => block.split("\n").slice(1))
    .map((line) => line.slice(2));

const comment = (plan: OperationResult): string =>
  reviewMarkdown({ ...plan, outcome: "changes", parts: planParts(plan), losesData: false, steps: 1 });

const BROKERS = object("update", "StatefulSet kafka", {
  id: "brokers-nodes",
  old: { replicas: 3 },
  diffs: ["spec.template.spec.containers[0].env[2].value"],
});

describe("the plan in a terminal", () => {
  const affected: Affected = {
    changes: [{ kind: "topic-deleted", subject: "old", title: "Topic old is deleted", clients: [], isComplete: true }],
    notes: [],
    checkedAt: "",
    seconds: 1,
  };
  const WARNING = "The disk is small.\n  Fix:      set kafka.storage.data=100Gi";
  function fullPlan(): OperationResult {
    const security = { mode: "scram" } as const;
    const plan = planOfSettings(
      { security, kafka: { heap: "1g" }, topics: { items: { old: {} } } },
      {
        security,
        kafka: { heap: "900m" },
        topics: { items: { old: { state: "absent" }, orders: { partitions: 1 } } },
        users: { items: { app: {} } },
      },
      BROKERS,
      object("update", "Certificate nodes", { diffs: ["spec.dnsNames[10]", "spec.dnsNames[11]"] }),
      object("create", "Secret app", { namespace: "apps" }),
      ...["create-replacement", "replace", "delete-replaced"].map((op) =>
        object(op, "Job settle", { keys: ["metadata.name"] }),
      ),
    );
    return { ...plan, affected, warnings: [...plan.warnings, ...asWarnings([WARNING, WARNING])] };
  }

  it("lists losses, restarts, topics, users, who is affected and warnings, and then counts the objects", () => {
    assert.equal(
      formatDeployPlan(fullPlan()),
      `Data that is lost:
  old: deleted, with all its records

Pods:
  controllers: no restart
  brokers: kafka-0 to kafka-2 restart, one at a time, because of
    kafka.heap: "1g" → "900m"
  If the restart fails, it is not rolled back, because that needs repair.enabled=true, both in this deployment and in the previous one.

Topics:
  orders: new, 1 partition, replication factor 3

Users:
  app: new

Who is affected:
  Topic old is deleted: nobody found

Warnings:
  The disk is small.
    Fix:      set kafka.storage.data=100Gi

4 Kubernetes objects change; --verbose lists them.`,
    );
  });

  it("has the same order in a comment", () => {
    const titles = [...comment(fullPlan()).matchAll(/\*\*(.+)\*\*|<summary>(.+)<\/summary>/g)];
    assert.deepEqual(
      titles.map(([, title, summary]) => title ?? summary),
      ["Data that is lost", "Pods", "Topics", "Users", "Who is affected", "Warnings", "Resources (4)"],
    );
  });

  it("lists the objects under kubectl's names with --verbose", () => {
    assert.deepEqual(formatDeployPlan(fullPlan(), { verbose: true }).split("\n").slice(-7), [
      "Kubernetes objects, in namespace kafka unless stated:",
      "  + Secret app in namespace apps",
      "  ± Job settle (runs again)",
      "  ~ Certificate nodes: spec.dnsNames",
      "  ~ StatefulSet kafka: spec.template.spec.containers[0].env[2].value",
      "",
      "4 Kubernetes objects change.",
    ]);
  });

  it("colours losses red, and restarts and warnings yellow", () => {
    const colors = { ...NO_COLORS, danger: (text: string) => `<red>${text}`, warning: (text: string) => `<y>${text}` };
    assert.deepEqual(formatDeployPlan(fullPlan(), { colors }).match(/<\w+>\w+/g), [
      "<red>old",
      "<y>brokers",
      "<y>If",
      "<y>The",
    ]);
  });

  it("colours a later restart like a restart", () => {
    const later = ["after about 3d: the CronJob kafka-renewals restarts the pods of kafka, one at a time"];
    const plan = previewOf(planWith({ restarts: { nodeSets: [], ksqldb: [], later } }));
    const colors = { ...NO_COLORS, warning: (text: string) => `<y>${text}` };
    assert.match(formatDeployPlan(plan, { colors }), /<y>after about 3d/);
  });

  it("lists every deleted object, however many there are", () => {
    const names = Array.from({ length: 3000 }, (_, index) => `a-secret-with-a-long-name-${index}`);
    const plan = planOf(names.map((name) => object("delete", `Secret ${name}`)));
    for (const text of [formatDeployPlan(plan), comment(plan)])
      assert.equal(new Set(text.match(/a-secret-with-a-long-name-\d+/g)).size, names.length);
  });

  it("does not list a ConfigMap as deleted if a new version replaces it", () => {
    const steps = [
      object("create", "ConfigMap kafka-agent-1111bbbb"),
      object("delete", "ConfigMap kafka-agent-0000aaaa"),
      object("delete", "ConfigMap plugin-0000aaaa"),
    ];
    assert.deepEqual(linesOf(planOf(steps), "Objects that are deleted"), [
      "ConfigMap plugin-0000aaaa in namespace kafka",
    ]);
  });

  it("lists a few objects if nothing else explains the plan", () => {
    assert.match(formatDeployPlan(planOf([object("create", "Service kafka-1")])), /^ {2}\+ Service kafka-1$/m);
  });

  it("explains why all objects change after an interrupted deployment", () => {
    const diffs = ['metadata.annotations["kafka-platform/resumed"]'];
    const service = object("update", "Service kafka", { diffs });
    const preflight = object("replace", "Job kafka-preflight-1", { id: "preflight-check" });
    assert.match(formatDeployPlan(planOf([service, preflight])), /did not finish/);
    for (const steps of [[service], [object("update", "Certificate nodes", { diffs }), preflight]])
      assert.doesNotMatch(formatDeployPlan(planOf(steps)), /did not finish/);
  });

  it("announces no restart for the template of a StatefulSet that only the restart Job acts on", () => {
    const plan = planOf([BROKERS]);
    assert.notDeepEqual(linesOf(plan, "Pods"), []);
    const steps = plan.steps.map((step) => ({ ...step, skipsAwait: true as const }));
    assert.deepEqual(linesOf({ ...plan, steps }, "Pods"), []);
  });

  it("does not list the drain Job of the last scale-down as deleted", () => {
    assert.deepEqual(linesOf(planOf([object("delete", "Job kafka-drain-0000aaaa")]), "Objects that are deleted"), []);
  });

  it("is one line if nothing changes", () => {
    assert.equal(formatDeployPlan(planOf([], { isUpToDate: true })), 'No changes. Stack "shop" is up to date.');
  });

  it("does not list the pods of a deleted StatefulSet as added, if the restart lists them", () => {
    const plan = planOfChange({}, { kafka: { heap: "900m" } });
    const nodeSets = plan.restarts.nodeSets.map((set) => (set.restart ? { ...set, orphans: [] } : set));
    const recreated = object("create", "StatefulSet kafka", { next: { replicas: 3 } });
    assert.deepEqual(
      linesOf(planOf([recreated], {}, { ...plan, restarts: { ...plan.restarts, nodeSets } }), "Pods").filter((line) =>
        /^brokers|^StatefulSet/.test(line),
      ),
      ["brokers: kafka-0 to kafka-2 start again after a manual deletion"],
    );
  });

  it("describes a first deployment", () => {
    const input: SettingsInput = { topics: { items: { orders: {} } }, ui: { enabled: true } };
    const plan = planOf([applied(undefined, input), object("create", "StatefulSet kafka", { next: { replicas: 3 } })]);
    assert.match(
      linesOf(plan, "New stack").join("\n"),
      /^Kafka \d\S+ in namespace kafka, .*\n3 brokers with a volume of \d+Gi each.*\n1 topic: orders\nalso enabled: ui$/,
    );
    assert.deepEqual(linesOf(plan, "Pods"), ["StatefulSet kafka: 3 pods are added"]);
    assert.deepEqual(linesOf(planOfSettings({}, input), "New stack"), []);
  });
});

describe("the other settings in a plan", () => {
  const settings = (before: SettingsInput, after: SettingsInput): string[] =>
    linesOf(planOfSettings(before, after), "Other settings");

  it("include a component that is switched on or off", () => {
    assert.deepEqual(settings({}, { ui: { enabled: true } }), ["ui: switched on"]);
    assert.deepEqual(settings({ ui: { enabled: true } }, {}), ["ui: switched off"]);
  });

  it("omit a disabled disk guard, which is listed under the safeguards instead", () => {
    const off: SettingsInput = { kafka: { diskGuard: null } };
    assert.deepEqual(settings({}, off), []);
    assert.match(linesOf(planOfSettings({}, off), "Safeguards that are switched off").join(), /^kafka\.diskGuard/);
    assert.equal(settings(off, {})[0], "kafka.diskGuard: switched on");
  });

  it("show only the name of a component that stays switched off, unless the plan is verbose", () => {
    const plan = planOfSettings({}, { schemaRegistry: { replicas: 4 } });
    assert.deepEqual(linesOf(plan, "Other settings"), ["settings of components that are switched off: schemaRegistry"]);
    assert.match(formatDeployPlan(plan, { verbose: true }), /schemaRegistry\.replicas: \d → 4/);
  });

  it("omit a component that stays switched off if objects change, as they do with the defaults of a new release", () => {
    assert.deepEqual(linesOf(planOfSettings({}, { schemaRegistry: { replicas: 4 } }, BROKERS), "Other settings"), []);
  });

  it("omit a component that stays switched off if its settings only follow another change", () => {
    const brokers = (replicas: number): SettingsInput => ({ kafka: { replicas }, controllers: { replicas: 1 } });
    const plan = planOfSettings(brokers(1), brokers(3));
    assert.match(formatDeployPlan(plan, { verbose: true }), /schemaRegistry/);
    assert.doesNotMatch(formatDeployPlan(plan), /schemaRegistry/);
  });

  it("list the rules that are added to and removed from allowUnsafe", () => {
    const allowing = (...rules: string[]): string => JSON.stringify(rules.map((rule) => ({ reason: "tried", rule })));
    const plan = previewOf(
      planWith({ settings: [{ path: "allowUnsafe", before: allowing("a", "b"), after: allowing("b", "c") }] }),
    );
    assert.deepEqual(linesOf(plan, "Other settings"), ["allowUnsafe: allows c; no longer allows a"]);
  });

  it("include the changes to topics and users that their own sections omit", () => {
    const security = { mode: "scram" } as const;
    assert.deepEqual(
      settings(
        { security, topics: { items: { "a.b": {}, left: {} } }, users: { items: { app: {} } } },
        { security, topics: { items: { "a.b": { purpose: "a → b" } } } },
      ),
      [
        "topics.items.left: no longer in the stack file, but stays in Kafka",
        'topics.items["a.b"].purpose: none → "a → b"',
        "users.items.app: no longer in the stack file, but stays in Kafka",
      ],
    );
  });

  it("are cut after 15 lines, unless the plan is verbose", () => {
    const changed = Array.from({ length: 20 }, (_, index) => ({ path: `labels.l${index}`, before: "1", after: "2" }));
    const plan = previewOf(planWith({ settings: changed }));
    assert.equal(linesOf(plan, "Other settings")[15], "and 5 more; --verbose lists them");
    assert.match(formatDeployPlan(plan, { verbose: true }), /labels\.l19/);
  });
});

describe("the pods in a plan", () => {
  const running = (digest: string, replicas: number) => ({
    replicas,
    template: { spec: { volumes: [{ name: "program", configMap: { name: `kafka-agent-${digest}` } }] } },
  });
  const withNewAgent = (name: string, before: number, after: number): object =>
    object("update", `Deployment ${name}`, {
      old: running("0000aaaa", before),
      next: running("1111bbbb", after),
      diffs: ["spec.template.spec.volumes[0].configMap.name"],
    });

  it("include Deployments that restart because the agent's code has changed, if they have pods", () => {
    const steps = [withNewAgent("exporter", 1, 1), withNewAgent("guard", 1, 0), withNewAgent("image-check", 0, 0)];
    assert.deepEqual(linesOf(planOf(steps), "Pods"), [
      "Deployment exporter: 1 pod restarts because of a new version of the agent",
      "Deployment guard: 1 pod is removed",
    ]);
  });

  it("do not include a workload whose pod template is unchanged", () => {
    const step = object("update", "Deployment ui", { diffs: ["spec.minReadySeconds"] });
    assert.deepEqual(linesOf(planOf([step]), "Pods"), []);
  });

  it("include a restart of brokers that the settings do not predict", () => {
    const controllers = (heap: string): SettingsInput => ({ controllers: { heap } });
    const plan = planOfSettings(controllers("300m"), controllers("256m"), BROKERS);
    assert.ok(plan.restartPlan.includes("brokers: no restart"), plan.restartPlan.join("\n"));
    assert.deepEqual(linesOf(plan, "Pods").slice(3), [
      "StatefulSet kafka: 3 pods restart because of a new configuration",
    ]);
  });
});

describe("the plan for an additional listener", () => {
  const NONE = stackWithListeners({});
  const BROKERS_RESTART = ["controllers: no restart", "brokers: kafka-0 to kafka-2 restart, one at a time, because of"];

  it("restarts only the brokers to add a listener, and lists each of its settings once", () => {
    const plan = planOfSettings(NONE, withOffice({ sourceRanges: ["192.0.2.0/24"] }), BROKERS);
    assert.deepEqual(linesOf(plan, "Pods"), [
      ...BROKERS_RESTART,
      '  listeners.additional.office.hostTemplate: none → "b{id}.office.corp.test"',
      "  listeners.additional.office.port: none → 9095",
      '  listeners.additional.office.type: none → "loadBalancer"',
      "If the restart fails, it is not rolled back, because listeners.additional.office.hostTemplate changes, which is not safe to roll back.",
    ]);
    assert.deepEqual(linesOf(plan, "Other settings"), [
      'listeners.additional.office.bootstrapHost: none → "kafka.office.corp.test"',
      'listeners.additional.office.sourceRanges: none → ["192.0.2.0/24"]',
    ]);
  });

  it("restarts only the brokers to remove a listener", () => {
    const plan = planOfSettings(withApps(), NONE, BROKERS);
    assert.deepEqual(linesOf(plan, "Pods"), [
      ...BROKERS_RESTART,
      "  listeners.additional.apps.port: 9096 → none",
      '  listeners.additional.apps.type: "internal" → none',
      "If the restart fails, it is not rolled back, because listeners.additional.apps.port changes, which is not safe to roll back.",
    ]);
    assert.deepEqual(linesOf(plan, "Other settings"), []);
  });
});

describe("the plan of a destroy", () => {
  const steps = [
    object("delete", "StatefulSet kafka"),
    object("delete", "SecretPatch kafka-identity", { retainOnDelete: true }),
    object("discard", "Secret kafka-ca"),
    object("delete", "Secret app", { namespace: "apps" }),
  ];

  it("keeps nothing in a namespace that is deleted", () => {
    const namespace = object("delete", "Namespace kafka", { id: "namespace-namespace" });
    const plan = planOf([...steps, namespace], { operation: "destroy" });
    assert.deepEqual(linesOf(plan, "Objects that are deleted"), [
      "Namespace kafka, with everything in it",
      "Secret app in namespace apps",
    ]);
    assert.match(
      formatDeployPlan(plan),
      /^Data that is lost:\n {2}Namespace kafka .*\n4 Kubernetes objects are deleted/s,
    );
    assert.deepEqual(linesOf(plan, "Kept"), []);
  });

  it("lists the volumes and the Secret that stay in a namespace that is kept", () => {
    const plan = planOf(steps, { operation: "destroy" });
    assert.deepEqual(linesOf(plan, "Data that is lost"), []);
    assert.match(linesOf(plan, "Kept").join("\n"), /^The volumes in .*\nSecret kafka-identity in namespace kafka$/);
  });
});

describe("the result of a refresh", () => {
  it("lists missing and changed objects, and reports no data loss", () => {
    const steps = [
      object("delete", "StatefulSet kafka"),
      object("update", "Deployment ui", { diffs: ["spec.replicas"] }),
      object("update", "Service only-its-status"),
    ];
    assert.deepEqual(
      formatDeployPlan(planOf(steps, { operation: "refresh" }))
        .split("\n\n")
        .slice(0, -1),
      [
        "Missing in the cluster:\n  StatefulSet kafka in namespace kafka",
        "Different in the cluster:\n  Deployment ui in namespace kafka: spec.replicas",
      ],
    );
  });
});
