/**
 * Tests a stack with all components enabled. Each is a separate Pulumi component, with its own `enabled` setting and
 * its own network policy.
 */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../components/schema.ts";
import { listKubernetesObjects } from "../../../components/shared/objects.ts";
import { componentSpecsForSettings } from "../../../stacks/contents.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { recordedName, resourcesOfKinds } from "../../support/mocks/invariants.ts";
import { STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { inputAt, type RecordedResource, runWithMocks } from "../../support/mocks/world.ts";
import { matchesSelector, type PolicyLabels, type PolicySelector } from "../../support/security/networkPolicy.ts";
import { ALL_COMPONENTS_ENABLED, COMPONENT_SWITCH_KEYS } from "../../support/settings/allComponents.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

const make = (input: SettingsInput) => {
  const { settings } = loadTestSettings({ security: { mode: "scram-tls", networkPolicies: true }, ...input });
  return runWithMocks(() => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS));
};
const components = (resources: readonly RecordedResource[]): string[] =>
  [...new Set(resources.map(({ type }) => type).filter((type) => type.startsWith("kafka:index:")))].sort();

describe("a stack with all components", function () {
  this.timeout(60_000);

  it("R-PRG-03 has a separate Pulumi component for each feature that it deploys", async () => {
    const { resources } = await make(ALL_COMPONENTS_ENABLED);
    const found = components(resources).join(" ");
    for (const name of [
      "KafkaBrokers",
      "KafkaControllers",
      "KafkaCertificates",
      "KafkaUsers",
      "KafkaNetworkPolicies",
      "KafkaTopics",
      "KafkaMonitoring",
      "KafkaSchemaRegistry",
      "KafkaConnect",
      "KafkaMirrorMaker",
      "KafkaBackup",
    ]) {
      assert.ok(found.includes(name), `${name} is none of ${found}`);
    }
  });

  it("has objects for every component that can be disabled", () => {
    const objects = (input: SettingsInput) =>
      listKubernetesObjects(componentSpecsForSettings(loadTestSettings(input).settings)).map(
        ({ kind, name }) => `${kind} ${name}`,
      );
    const whole = objects(ALL_COMPONENTS_ENABLED).length;
    for (const key of COMPONENT_SWITCH_KEYS) {
      const others = objects({ ...ALL_COMPONENTS_ENABLED, [key]: { enabled: false } }).length;
      assert.ok(others < whole, `${key} brings no object: its file in test/cases/ says what it needs`);
    }
  });

  it("R-NET-08 selects the pods of every Deployment and StatefulSet with a network policy", async () => {
    const { resources } = await make(ALL_COMPONENTS_ENABLED);
    const selectors = resourcesOfKinds(resources, "NetworkPolicy").map(
      (one) => inputAt(one, "spec.podSelector") as PolicySelector,
    );
    for (const made of resourcesOfKinds(resources, "Deployment", "StatefulSet")) {
      const labels = inputAt(made, "spec.template.metadata.labels") as PolicyLabels;
      assert.ok(
        selectors.some((selector) => matchesSelector(selector, labels)),
        `${recordedName(made)} has no policy`,
      );
    }
  });

  it("has CronJobs whose schedules are in UTC on every cluster", async () => {
    const { resources } = await make({ ...ALL_COMPONENTS_ENABLED, coordination: { mode: "zookeeper" } });
    const zones = resourcesOfKinds(resources, "CronJob").map((one) => [
      recordedName(one),
      inputAt(one, "spec.timeZone"),
    ]);
    assert.ok(zones.length >= 4, zones.join(" "));
    assert.deepEqual(
      zones.filter(([, zone]) => zone !== "Etc/UTC"),
      [],
    );
  });

  it("stays within Kubernetes' name limits with the longest names that the settings allow", async () => {
    // Kubernetes appends 11 characters to a CronJob's name for its Jobs, and to a StatefulSet's name for the revision
    // of its pods.
    const most: Readonly<Record<string, number>> = {
      Service: 63,
      Deployment: 63,
      Job: 63,
      CronJob: 52,
      StatefulSet: 52,
    };
    const security = { mode: "plaintext", networkPolicies: true } as const;
    for (const input of [
      {
        ...ALL_COMPONENTS_ENABLED,
        teams: {},
        backup: { enabled: false },
        security,
        names: { brokers: "b".repeat(52) },
      },
      { ...ALL_COMPONENTS_ENABLED, teams: {}, security, names: { brokers: "b".repeat(44) } },
      { ...ALL_COMPONENTS_ENABLED, names: { brokers: "b".repeat(43) } },
    ]) {
      for (const one of (await make(input)).resources) {
        const kind = one.type.split(":").at(-1) ?? "";
        assert.ok(recordedName(one).length <= (most[kind] ?? 253), `${kind} ${recordedName(one)}`);
      }
    }
  });

  it("R-DR-07 enables MirrorMaker and backups independently of each other", async () => {
    const of = async (input: SettingsInput) => components((await make(input)).resources);
    const { topics, mirrorMaker, backup } = ALL_COMPONENTS_ENABLED;
    const [copies, backups] = [await of({ mirrorMaker }), await of({ topics, backup })];
    assert.deepEqual(
      [copies.includes("kafka:index:KafkaMirrorMaker"), copies.includes("kafka:index:KafkaBackup")],
      [true, false],
    );
    assert.deepEqual(
      [backups.includes("kafka:index:KafkaMirrorMaker"), backups.includes("kafka:index:KafkaBackup")],
      [false, true],
    );
  });

  it("R-MON-08 R-MON-14 enables monitoring as SelfMonitor's preset specifies, and keeps the exporter within VoiceCore's budget", () => {
    const monitored = (["dev", "staging", "prod"] as const).map(
      (environment) => loadTestSettings({ preset: "selfmonitor", environment }).settings.monitoring.enabled,
    );
    assert.deepEqual(monitored, [false, true, true]);
    const { requests, limits } = loadTestSettings({ preset: "voicecore", environment: "prod" }).settings.monitoring
      .exporter.resources;
    assert.equal(requests.cpu, "50m", "0.2 CPU at most");
    assert.equal(limits.memory, "192Mi", "256 MB at most");
  });
});
