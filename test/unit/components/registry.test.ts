/** The table of optional components. What is collected from it is keyed by name, so a name that two have would hide one of them. */
import assert from "node:assert/strict";
import { CLUSTER_HEALTH_ALERTS } from "../../../components/monitoring/alerts/cluster.ts";
import { INFRASTRUCTURE_ALERTS } from "../../../components/monitoring/alerts/infrastructure.ts";
import { KAFKA_LOAD_ALERTS } from "../../../components/monitoring/alerts/load.ts";
import { enabledComponentPods, OPTIONAL_COMPONENTS } from "../../../components/optionalComponents.ts";
import { findDuplicateGroups } from "../../../components/rule.ts";
import { SETTINGS_SECTIONS } from "../../../components/schema.ts";
import type { Settings } from "../../../components/settings.ts";
import { SETTINGS_RULES } from "../../../stacks/settings/rules/index.ts";
import { ALL_COMPONENTS_STACK } from "../../support/mocks/stacks.ts";

describe("optional components", () => {
  it("share no key, resource, title or alert", () => {
    const alerts = [
      CLUSTER_HEALTH_ALERTS,
      KAFKA_LOAD_ALERTS,
      INFRASTRUCTURE_ALERTS,
      ...OPTIONAL_COMPONENTS.map(({ alerts = {} }) => alerts),
    ].flatMap(Object.keys);
    const lists = [
      SETTINGS_SECTIONS.map(({ key }) => key),
      OPTIONAL_COMPONENTS.map(({ resource }) => resource.id),
      OPTIONAL_COMPONENTS.map(({ title }) => title),
      alerts,
    ];
    assert.deepEqual(
      lists.flatMap((names) => findDuplicateGroups(names, String)),
      [],
    );
  });

  it("have all their rules checked", () => {
    assert.deepEqual(
      OPTIONAL_COMPONENTS.flatMap(({ rules = [] }) => rules.filter((rule) => !SETTINGS_RULES.includes(rule))),
      [],
    );
  });

  it("count as off in a stack that was written by hand before they existed", () => {
    const older = Object.fromEntries(Object.entries(ALL_COMPONENTS_STACK.settings()).filter(([key]) => key !== "ui"));
    const apps = enabledComponentPods(older as Settings).map(({ app }) => app);
    assert.deepEqual([apps.includes("kafka-ui"), apps.includes("ksqldb")], [false, true]);
  });
});
