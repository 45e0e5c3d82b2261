import assert from "node:assert/strict";
import type { Settings } from "../../../../components/settings.ts";
import {
  type AppliedSettingsByPath,
  addSettingsMissingFromState,
  flattenAppliedSettings,
  toAppliedSettings,
} from "../../../../stacks/state/appliedSettings.ts";
import {
  formatPodSetLines,
  formatRestartPlan,
  planPodChanges,
  podTemplateDigests,
} from "../../../../stacks/state/restartPlan.ts";
import { enforceChangeRules } from "../../../../stacks/state/rules/check.ts";
import { loadTestSettings, type SetValues } from "../../../support/settings/load.ts";

const settings = (set: SetValues = {}): Settings => loadTestSettings({}, set).settings;
/** Returns the values as an older release would have stored them, before the setting existed. */
const older = (values: AppliedSettingsByPath, setting: string): AppliedSettingsByPath =>
  Object.fromEntries(Object.entries(values).filter(([path]) => !path.startsWith(setting)));
const plan = (before: SetValues, after: SetValues): string[] =>
  formatRestartPlan(planPodChanges(flattenAppliedSettings(settings(before)), settings(after)));

describe("the restart plan", () => {
  it("is empty if no pod is affected", () => {
    assert.deepEqual(plan({}, {}), []);
    assert.deepEqual(plan({}, { "names.aliases": ["kafka-one"], 'topics.items["a.b"].partitions': 3 }), []);
    assert.deepEqual(plan({}, { "kafka.storage.data": "30Gi" }), []);
  });

  it("shows adding, changing and removing a log level as dynamic updates of the Kafka nodes", () => {
    const path = 'kafka.logLevels["kafka.log"]';
    const onBothSets = (change: string) =>
      ["controllers", "brokers"].flatMap((role) => [`${role}: no restart (dynamic update)`, `  ${path}: ${change}`]);
    assert.deepEqual(plan({}, { [path]: "debug" }), onBothSets('none → "debug"'));
    assert.deepEqual(plan({ [path]: "debug" }, { [path]: "warn" }), onBothSets('"debug" → "warn"'));
    assert.deepEqual(plan({ [path]: "warn" }, {}), onBothSets('"warn" → none'));
    assert.deepEqual(plan({}, { "kafka.logLevels": {} }), []);
    const zookeeper = { "coordination.mode": "zookeeper" };
    assert.deepEqual(plan(zookeeper, { ...zookeeper, [path]: "debug" }), [
      "zookeeper: no restart",
      ...onBothSets('none → "debug"').slice(2),
    ]);
  });

  it("lists the pods that restart, and the settings that cause the restart", () => {
    assert.deepEqual(plan({}, { "kafka.heap": "900m", "controllers.heap": "500m" }), [
      "controllers: kafka-controller-0 to kafka-controller-2 restart, one at a time, because of",
      '  controllers.heap: "512m" → "500m"',
      "brokers: kafka-0 to kafka-2 restart, one at a time, because of",
      '  kafka.heap: "1g" → "900m"',
    ]);
  });

  it("does not list allowUnsafe among the reasons", () => {
    const allowUnsafe = [{ rule: "voters-changed", reason: "tried by hand", until: "2026-12-01" }];
    // In this case, no single setting changes the pods on its own.
    const replicas = (brokers: number): SetValues => ({ "kafka.replicas": brokers, "controllers.replicas": 1 });
    const lines = plan(replicas(1), { ...replicas(3), allowUnsafe }).join("\n");
    assert.match(lines, /restarts.*because of\n.*\n {2}kafka\.replicas: 1 → 3/);
    assert.doesNotMatch(lines, /allowUnsafe/);
  });

  it("omits settings of disabled components, and settings that do not change the pod template", () => {
    const before = { "kafka.replicas": 1, "controllers.replicas": 1 };
    const after = { ...before, "kafka.replicas": 3, "kafka.heap": "512m", "clients.namespaces.billing.create": true };
    assert.notEqual(settings(before).schemaRegistry.replicas, settings(after).schemaRegistry.replicas);
    const [controllers, brokers] = planPodChanges(flattenAppliedSettings(settings(before)), settings(after));
    assert.deepEqual(controllers?.reasons, ["kafka.replicas: 1 → 3", "kafka.replicationFactor: 1 → 3"]);
    assert.match(brokers?.reasons.join("\n") ?? "", /^kafka\.heap: .*(?:\nkafka\..*)+$/);
  });

  it("shows the image if more than its version changes", () => {
    const lines = plan({ "kafka.version": "4.3.1" }, { "kafka.image": "example.com/kafka:4.3.2" });
    assert.equal(lines[1], '  kafka.image: "docker.io/apache/kafka:4.3.1" → "example.com/kafka:4.3.2"');
  });

  it("shows the restarts for a new default patch release if the stack does not pin its Kafka version", () => {
    const applied = flattenAppliedSettings(settings({ "kafka.version": "4.3.1" }));
    assert.deepEqual(enforceChangeRules(applied, settings()), []);
    assert.deepEqual(formatRestartPlan(planPodChanges(applied, settings())), [
      "controllers: kafka-controller-0 to kafka-controller-2 restart, one at a time, because of",
      '  kafka.version: "4.3.1" → "4.3.2"',
      "brokers: kafka-0 to kafka-2 restart, one at a time, because of",
      '  kafka.version: "4.3.1" → "4.3.2"',
    ]);
    assert.deepEqual(plan({ "kafka.version": "4.3.1" }, { "kafka.image": "docker.io/apache/kafka:4.3.1" }), []);
  });

  it("lists the configs that running pods apply dynamically", () => {
    const key = 'kafka.config["num.replica.fetchers"]';
    assert.deepEqual(plan({}, { "kafka.ioThreads": 12, [key]: 2, "controllers.mode": "dedicated" }), [
      "controllers: no restart (dynamic update)",
      "  num.io.threads: 8 → 12",
      "  num.replica.fetchers: Kafka's default → 2",
      "brokers: no restart (dynamic update)",
      "  num.io.threads: 8 → 12",
      "  num.replica.fetchers: Kafka's default → 2",
    ]);
  });

  it("gives the static property as the reason for a restart if a dynamic property changes too", () => {
    const [first, cause] = plan({}, { "kafka.ioThreads": 12, 'kafka.config["queued.max.requests"]': 600 });
    assert.match(first ?? "", /^controllers: .* restart/);
    assert.equal(cause, '  kafka.config["queued.max.requests"]: none → "600"');
  });

  it("lists added and removed brokers separately from restarts", () => {
    const brokers = (replicas: number): SetValues => ({ "kafka.replicas": replicas, "kafka.replicationFactor": 3 });
    assert.deepEqual(plan(brokers(4), brokers(6)), [
      "controllers: no restart",
      "brokers: kafka-4 to kafka-5 are added",
    ]);
    assert.deepEqual(plan(brokers(5), brokers(4)), [
      "controllers: no restart",
      "brokers: kafka-4 is removed, but its volume stays",
    ]);
  });

  it("shows a restart if a new release changes the pod template for the same settings", () => {
    const applied = flattenAppliedSettings(settings());
    const own = podTemplateDigests(settings());
    assert.deepEqual(formatRestartPlan(planPodChanges(applied, settings(), own)), []);
    const lines = formatRestartPlan(planPodChanges(applied, settings(), { ...own, kafka: "00000000" }));
    assert.deepEqual(lines.slice(1), [
      "brokers: kafka-0 to kafka-2 restart, one at a time, because of",
      `  this release of kafka-platform changes the pod template (00000000 → ${own["kafka"]})`,
    ]);
  });

  it("shows no restart for a setting that was introduced after the last deployment", () => {
    const former = older(flattenAppliedSettings(settings()), "agent.sidecarResources");
    assert.deepEqual(formatRestartPlan(planPodChanges(former, settings())), []);
  });
});

describe("the summary of pod sets", () => {
  const lines = (set: SetValues = {}) => formatPodSetLines(settings(set)).join();

  it("changes if pods are replaced or added", () => {
    const before = lines();
    assert.equal(lines(), before);
    for (const change of [
      { "kafka.heap": "1100m" },
      { "kafka.replicas": 5 },
      { "agent.image": "mirror/node:24.21.0" },
    ]) {
      assert.notEqual(lines(change), before, JSON.stringify(change));
    }
  });

  it("stays the same if a volume grows or a dynamic config changes", () => {
    for (const change of [{ "kafka.storage.data": "200Gi" }, { "kafka.retention": "1d" }]) {
      assert.equal(lines(change), lines(), JSON.stringify(change));
    }
  });
});

describe("applied settings from an older release", () => {
  it("are completed with newly introduced settings, but not with entries that were omitted on purpose", () => {
    const before = settings({ "labels.team": "payments", "namespace.quota": null, "users.items.carts": {} });
    const former = older(flattenAppliedSettings(before), "verify.enabled");
    const after = settings({
      "labels.floor": "3",
      "users.items.carts": {},
      "users.items.orders": {},
      "namespace.quota": { cpu: "100", memory: "100Gi", storage: "1Ti" },
      "kafka.resources.limits.cpu": "2",
      'topics.items["a.b"].partitions': 3,
    });
    const plain = (value: unknown): unknown => JSON.parse(JSON.stringify(value));
    assert.deepEqual(
      plain(toAppliedSettings(addSettingsMissingFromState(former, after))),
      plain(toAppliedSettings(flattenAppliedSettings(before))),
    );
  });

  it("get null for a new setting whose default is null, so that setting it counts as a change", () => {
    const former = older(flattenAppliedSettings(settings()), "kafka.storage.logs");
    const after = settings({ "kafka.storage.logs": "5Gi" });
    assert.equal(toAppliedSettings(addSettingsMissingFromState(former, after)).kafka.storage.logs, null);
  });

  it("are not completed with an optional section, so that adding it shows a restart in the plan", () => {
    const encrypted = { "security.mode": "scram-tls" };
    const after = settings({ ...encrypted, "security.tokens": { client: { issuer: "kubernetes" } } });
    const former = flattenAppliedSettings(settings(encrypted));
    assert.equal(toAppliedSettings(addSettingsMissingFromState(former, after)).security.tokens, undefined);
    const [change] = planPodChanges(former, after).filter(({ role }) => role === "brokers");
    assert.equal(change?.restart, true);
    assert.match(change.reasons.join(), /security\.tokens\.client/);
  });

  it("get the current value of a newly introduced list, so that it does not count as a change", () => {
    const after = settings({ "namespace.imagePullSecrets": ["registry-login"] });
    const former = older(flattenAppliedSettings(after), "namespace.imagePullSecrets");
    assert.notDeepEqual(former, flattenAppliedSettings(after));
    assert.deepEqual(
      toAppliedSettings(addSettingsMissingFromState(former, after)),
      toAppliedSettings(flattenAppliedSettings(after)),
    );
  });
});
