/** A stack with all parts on: each is a component of its own, with its own switch and its own policy. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../components/schema.ts";
import { kubernetesObjects } from "../../components/shared/objects.ts";
import { objectsOf } from "../../stacks/contents.ts";
import { platform } from "../../stacks/platform.ts";
import { providers } from "../../stacks/provider.ts";
import { ALL_PARTS, SWITCHES } from "../support/allParts.ts";
import { kinds, nameOf } from "../support/invariants.ts";
import { type Labels, matches, type Selector } from "../support/networkPolicy.ts";
import { load } from "../support/settings.ts";
import { PROGRAMS } from "../support/stacks.ts";
import { at, type RecordedResource, world } from "../support/world.ts";

const make = (input: SettingsInput) => {
  const { settings } = load({ security: { mode: "scram-tls", networkPolicies: true }, ...input });
  return world(() => platform(settings, providers(settings), PROGRAMS));
};
const components = (resources: readonly RecordedResource[]): string[] =>
  [...new Set(resources.map(({ type }) => type).filter((type) => type.startsWith("kafka:index:")))].sort();

describe("a stack with all parts", function () {
  this.timeout(60_000);

  it("R-PRG-03 has a component for each thing that it stands up", async () => {
    const { resources } = await make(ALL_PARTS);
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

  it("takes in every component that has a switch, with whatever it needs to be there", () => {
    const objects = (input: SettingsInput) =>
      kubernetesObjects(objectsOf(load(input).settings)).map(({ kind, name }) => `${kind} ${name}`);
    const whole = objects(ALL_PARTS).length;
    for (const key of SWITCHES) {
      const others = objects({ ...ALL_PARTS, [key]: { enabled: false } }).length;
      assert.ok(others < whole, `${key} brings no object: its file in test/parts/ says what it needs`);
    }
  });

  it("R-NET-08 gives the pods of each part a policy", async () => {
    const { resources } = await make(ALL_PARTS);
    const selectors = kinds(resources, "NetworkPolicy").map((one) => at(one, "spec.podSelector") as Selector);
    for (const made of kinds(resources, "Deployment", "StatefulSet")) {
      const labels = at(made, "spec.template.metadata.labels") as Labels;
      assert.ok(
        selectors.some((selector) => matches(selector, labels)),
        `${nameOf(made)} has no policy`,
      );
    }
  });

  it("has CronJobs whose schedules are in UTC on every cluster", async () => {
    const { resources } = await make({ ...ALL_PARTS, coordination: { mode: "zookeeper" } });
    const zones = kinds(resources, "CronJob").map((one) => [nameOf(one), at(one, "spec.timeZone")]);
    assert.ok(zones.length >= 4, zones.join(" "));
    assert.deepEqual(
      zones.filter(([, zone]) => zone !== "Etc/UTC"),
      [],
    );
  });

  it("has names that Kubernetes takes under the longest that settings let pass", async () => {
    // CronJobs get 11 characters for their Jobs, StatefulSets for the revision of their pods.
    const most: Readonly<Record<string, number>> = {
      Service: 63,
      Deployment: 63,
      Job: 63,
      CronJob: 52,
      StatefulSet: 52,
    };
    const security = { mode: "plaintext", networkPolicies: true } as const;
    for (const input of [
      { ...ALL_PARTS, teams: {}, backup: { enabled: false }, security, names: { brokers: "b".repeat(52) } },
      { ...ALL_PARTS, teams: {}, security, names: { brokers: "b".repeat(44) } },
      { ...ALL_PARTS, names: { brokers: "b".repeat(43) } },
    ]) {
      for (const one of (await make(input)).resources) {
        const kind = one.type.split(":").at(-1) ?? "";
        assert.ok(nameOf(one).length <= (most[kind] ?? 253), `${kind} ${nameOf(one)}`);
      }
    }
  });

  it("R-DR-07 copies to other clusters and backs up by switches of their own", async () => {
    const of = async (input: SettingsInput) => components((await make(input)).resources);
    const { topics, mirrorMaker, backup } = ALL_PARTS;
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

  it("R-MON-08 R-MON-14 has monitoring where its system says so, within the budget that one of them names", () => {
    const monitored = (["dev", "staging", "prod"] as const).map(
      (environment) => load({ preset: "selfmonitor", environment }).settings.monitoring.enabled,
    );
    assert.deepEqual(monitored, [false, true, true]);
    const { requests, limits } = load({ preset: "voicecore", environment: "prod" }).settings.monitoring.exporter
      .resources;
    assert.equal(requests.cpu, "50m", "0.2 CPU at most");
    assert.equal(limits.memory, "192Mi", "256 MB at most");
  });
});
