/** The stack files that this project ships. */

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { parse } from "yaml";
import { SettingsSchema } from "../../../../components/schema.ts";
import type { JsonObject } from "../../../../components/shared/settings/path.ts";
import { readStackFileSettings } from "../../../../stacks/settings/files/stackFile.ts";
import { generatePulumiYaml } from "../../../../stacks/settings/jsonSchema.ts";
import { loadTestSettings } from "../../../support/settings/load.ts";

const STACKS = ["dev", "staging", "prod"] as const;

describe("settings of this project's stacks", () => {
  for (const stack of STACKS) {
    it(`R-ENV-05 Pulumi.${stack}.yaml selects SelfMonitor's ${stack} on KRaft, and loads`, () => {
      const { settings } = loadTestSettings(readStackFileSettings(".", stack));
      assert.deepEqual(
        [settings.preset, settings.environment, settings.coordination.mode],
        ["selfmonitor", stack, "kraft"],
      );
      assert.equal(settings.kafka.replicas, { dev: 1, staging: 3, prod: 5 }[stack]);
    });

    it(`Pulumi.${stack}.yaml shows replicas, storage size and heap with the values that the preset results in`, () => {
      const { kafka, ...withoutSizes } = readStackFileSettings(".", stack);
      const { replicas, storage, heap } = loadTestSettings(withoutSizes).settings.kafka;
      assert.deepEqual(kafka, { replicas, storage: { data: storage.data }, heap });
    });

    it(`Pulumi.${stack}.yaml is short, disables the default provider and refers to its JSON Schema`, () => {
      const text = readFileSync(`Pulumi.${stack}.yaml`, "utf8");
      assert.match(text, /^# yaml-language-server: \$schema=stacks\/stack\.schema\.json\n/);
      const { config } = parse(text) as { config: JsonObject };
      assert.deepEqual(config["pulumi:disable-default-providers"], ["kubernetes"]);
      const { settings, provenance } = loadTestSettings(readStackFileSettings(".", stack));
      const own = [...provenance].filter(([, layer]) => layer === "stack file").map(([path]) => path);
      assert.ok(own.length <= 12, `${own.length} values: ${own.join(", ")}`);
      assert.equal(settings.environment, stack);
    });
  }

  it("Pulumi.yaml declares every key with a type, a description and a default that has no effect", () => {
    const { config } = parse(readFileSync("Pulumi.yaml", "utf8")) as { config: Record<string, JsonObject> };
    assert.equal(readFileSync("Pulumi.yaml", "utf8"), generatePulumiYaml(), "run `npm run schema`");
    assert.deepEqual(Object.keys(config).sort(), Object.keys(SettingsSchema.shape).sort());
    for (const [key, { type, description, default: value }] of Object.entries(config)) {
      assert.ok(typeof type === "string" && typeof description === "string" && value !== undefined, key);
    }
    const defaults = Object.fromEntries(Object.entries(config).map(([key, { default: value }]) => [key, value]));
    assert.deepEqual(loadTestSettings(defaults).settings, loadTestSettings({}).settings);
  });
});
