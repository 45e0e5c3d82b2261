/** The table of optional components. What is collected from it is keyed by name, so a name that two have would hide one of them. */
import assert from "node:assert/strict";
import { CLUSTER } from "../../components/monitoring/alerts/cluster.ts";
import { INFRASTRUCTURE } from "../../components/monitoring/alerts/infrastructure.ts";
import { LOAD } from "../../components/monitoring/alerts/load.ts";
import { PARTS, partPods } from "../../components/parts.ts";
import { alike } from "../../components/rule.ts";
import { SECTIONS } from "../../components/schema.ts";
import type { Settings } from "../../components/settings.ts";
import { RULES } from "../../stacks/settings/rules/index.ts";
import { ALL_PARTS_STACK } from "../support/stacks.ts";

describe("optional components", () => {
  it("share no key, resource, title or alert", () => {
    const alerts = [CLUSTER, LOAD, INFRASTRUCTURE, ...PARTS.map(({ alerts = {} }) => alerts)].flatMap(Object.keys);
    const lists = [
      SECTIONS.map(({ key }) => key),
      PARTS.map(({ resource }) => resource.id),
      PARTS.map(({ title }) => title),
      alerts,
    ];
    assert.deepEqual(
      lists.flatMap((names) => alike(names, String)),
      [],
    );
  });

  it("have all their rules checked", () => {
    assert.deepEqual(
      PARTS.flatMap(({ rules = [] }) => rules.filter((rule) => !RULES.includes(rule))),
      [],
    );
  });

  it("count as off in a stack that was written by hand before they existed", () => {
    const older = Object.fromEntries(Object.entries(ALL_PARTS_STACK.settings()).filter(([key]) => key !== "ui"));
    const apps = partPods(older as Settings).map(({ app }) => app);
    assert.deepEqual([apps.includes("kafka-ui"), apps.includes("ksqldb")], [false, true]);
  });
});
