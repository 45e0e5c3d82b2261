/** Tests the JSON Schema that editors use to complete and validate stack files. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { parse } from "yaml";
import { isJsonObject, type JsonObject } from "../../../../components/shared/settings/path.ts";
import { STACK_JSON_SCHEMA_PATH, stackFileJsonSchema } from "../../../../stacks/settings/jsonSchema.ts";
import { schemaProblems } from "../../../support/settings/jsonSchemaCheck.ts";

const STACKS = ["dev", "staging", "prod"] as const;

describe("the JSON Schema for editors", () => {
  const schema = stackFileJsonSchema();
  const problems = (config: JsonObject) => schemaProblems(schema, { config });

  it("is up to date in stacks/stack.schema.json", () => {
    assert.deepEqual(JSON.parse(readFileSync(STACK_JSON_SCHEMA_PATH, "utf8")), schema);
  });

  it("is draft 7, with no reference that an editor would have to fetch", () => {
    assert.equal(schema["$schema"], "http://json-schema.org/draft-07/schema#");
    assert.doesNotMatch(JSON.stringify(schema), /"\$ref"|"\$defs"|"prefixItems"|"unevaluated/);
  });

  for (const stack of STACKS)
    it(`accepts Pulumi.${stack}.yaml`, () => {
      assert.deepEqual(schemaProblems(schema, parse(readFileSync(`Pulumi.${stack}.yaml`, "utf8"))), []);
    });

  it("rejects unknown keys, wrong types and invalid sizes", () => {
    assert.deepEqual(problems({ "kafka-platform:kafak": {} }), ["config: kafka-platform:kafak"]);
    assert.deepEqual(problems({ "kafka-platform:kafka": { heep: "2g" } }), ["config.kafka-platform:kafka: heep"]);
    assert.deepEqual(problems({ "kafka-platform:kafka": { replicas: "3" } }), ["config.kafka-platform:kafka.replicas"]);
    assert.deepEqual(problems({ "kafka-platform:kafka": { storage: { data: "10GB" } } }), [
      "config.kafka-platform:kafka.storage.data",
    ]);
    assert.deepEqual(problems({ "kafka-platform:allowUnsafe": [{ rule: "x" }] }), [
      "config.kafka-platform:allowUnsafe",
    ]);
  });

  it("has a description for every key that is not a section", () => {
    const undescribed: string[] = [];
    const walk = (node: unknown, path: string) => {
      if (!isJsonObject(node)) return;
      const nested = Array.isArray(node["anyOf"]) ? node["anyOf"] : [];
      for (const alternative of nested) walk(alternative, path);
      const properties = isJsonObject(node["properties"]) ? Object.entries(node["properties"]) : [];
      for (const [key, property] of properties) {
        const own =
          isJsonObject(property) && (property["description"] !== undefined || property["properties"] !== undefined);
        if (!own) undescribed.push(`${path}.${key}`);
        walk(property, `${path}.${key}`);
      }
    };
    const { config } = schema["properties"] as Record<string, JsonObject>;
    walk(config, "config");
    assert.deepEqual(undescribed, []);
  });

  it("accepts partial settings, and null where it removes a value", () => {
    const topics = { items: { "a.b": null, c: { retention: "7d" } } };
    const kafka = { heap: null, resources: { limits: { memory: null } }, config: { "a.b": 1, "c.d": null } };
    assert.deepEqual(
      problems({ "kafka-platform:topics": topics, "kafka-platform:kafka": kafka, "aws:region": "x" }),
      [],
    );
  });
});
