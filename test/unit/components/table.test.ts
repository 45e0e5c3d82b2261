/**
 * Tests the table of components. Much of the data derived from it is keyed by name, so a duplicate name would hide an
 * entry.
 */

import assert from "node:assert/strict";
import { randomUUID } from "node:crypto";
import { globSync } from "node:fs";
import { mock } from "node:test";
import { podsOfPresentSections } from "../../../compat/classes/monitoring.ts";
import { COMPONENT_TABLE } from "../../../components/index.ts";
import { ALL_ALERTS } from "../../../components/monitoring/alerts/catalogue.ts";
import { findDuplicateGroups } from "../../../components/rule.ts";
import { SETTINGS_SECTIONS } from "../../../components/schema.ts";
import type { Settings } from "../../../components/settings.ts";
import { ui } from "../../../components/ui/index.ts";
import { SETTINGS_RULES } from "../../../stacks/settings/rules/index.ts";
import { ALL_COMPONENTS_STACK } from "../../support/mocks/stacks.ts";
import { projectPath } from "../../support/paths.ts";
import { loadTestSettings } from "../../support/settings/load.ts";

const exportsOf = async (pattern: string): Promise<unknown[]> => {
  const modules = globSync(pattern, { cwd: projectPath(".") }).map((file) => import(projectPath(file)));
  return ((await Promise.all(modules)) as object[]).flatMap((module): unknown[] => Object.values(module));
};
const isObject = (value: unknown): value is Record<string, unknown> => typeof value === "object" && value !== null;
const duplicates = (names: readonly string[]) => findDuplicateGroups(names, String).map(([name]) => name);

describe("the table of components", () => {
  it("has exactly the definitions that the components' index.ts files export", async () => {
    const definitions = (await exportsOf("components/*/index.ts")).filter(isObject);
    assert.deepEqual(new Set(definitions), new Set(COMPONENT_TABLE));
    assert.equal(definitions.length, COMPONENT_TABLE.length);
  });

  it("has no duplicate id or title, except for the two directions of the migration", () => {
    assert.deepEqual(duplicates(COMPONENT_TABLE.map(({ id }) => id)), ["migration"]);
    assert.deepEqual(duplicates(COMPONENT_TABLE.flatMap(({ title }) => title ?? [])), []);
  });

  it("has all its rules in the list of settings rules", () => {
    const rules = COMPONENT_TABLE.flatMap(({ rules = [] }) => rules);
    assert.ok(rules.length > 100);
    assert.deepEqual(
      rules.filter((rule) => !SETTINGS_RULES.includes(rule)),
      [],
    );
  });

  it("has the settings section of every component in the schema, once", async () => {
    const sections = (await exportsOf("components/*/settings.ts"))
      .filter(isObject)
      .filter((value) => "defaults" in value);
    assert.ok(sections.length > 20);
    assert.deepEqual(
      sections.filter((section) => !SETTINGS_SECTIONS.includes(section as never)),
      [],
    );
    assert.deepEqual(duplicates(SETTINGS_SECTIONS.map(({ key }) => key)), []);
  });

  it("has every alert in the catalogue, once", async () => {
    const tables = (
      await exportsOf(
        "components/{*/alerts.ts,monitoring/alerts/{cluster,load,infrastructure,oldClients,pause,workloads}.ts}",
      )
    ).filter(isObject);
    const names = tables.flatMap((table) =>
      Object.keys(table).filter((name) => isObject(table[name]) && "expr" in table[name]),
    );
    assert.deepEqual(names.toSorted(), Object.keys(ALL_ALERTS).toSorted());
  });

  it("treats a component as disabled in handwritten settings that omit its section", () => {
    const older = Object.fromEntries(Object.entries(ALL_COMPONENTS_STACK.settings()).filter(([key]) => key !== "ui"));
    const apps = podsOfPresentSections(older as Settings).map(({ app }) => app);
    assert.deepEqual([apps.includes("kafka-ui"), apps.includes("ksqldb")], [false, true]);
  });
});

describe("an unknown dependency", () => {
  // Each load has its own label, because the objects of equal settings are cached and these tests change the row.
  const loadWithUi = () => loadTestSettings({ preset: "none", ui: { enabled: true }, labels: { load: randomUUID() } });
  const account = { kind: "ServiceAccount", id: "account", name: "ui", labels: {}, body: {} };
  afterEach(() => {
    mock.restoreAll();
  });

  for (const [id, what] of [
    ["topcs", "a misspelt id"],
    ["verify", "a component further down the table"],
  ] as const) {
    it(`of a component, such as ${what}, is an error`, () => {
      mock.method(ui, "dependsOn", () => ["namespace", id]);
      assert.throws(loadWithUi, new RegExp(`"ui" has "${id}" in dependsOn.*Use one of: steps, namespace`));
    });
  }

  it("on an object of another component is an error", () => {
    mock.method(ui, "dependsOn", () => ["topics/reconcile", "topics/reconcil"]);
    assert.throws(loadWithUi, /"ui" has "topics\/reconcil" in dependsOn, but "topics" has no such object/);
  });

  it("of an object is an error, also in a nested component", () => {
    const objects = [account, { ...account, id: "other", name: "other", after: ["acount"] }];
    mock.method(ui, "objects", () => [{ kind: "Group", type: "Nested", id: "nested", objects }]);
    assert.throws(loadWithUi, /"ui\/nested\/other" has "acount" in after.*Use one of: account/);
  });
});
