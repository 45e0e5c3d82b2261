/** Imports the passwords and quotas of users, and the other forms of numbers that Strimzi accepts. */
import assert from "node:assert/strict";
import { clusterWithPools, fromBitnami, fromStrimzi } from "./sources.ts";
import { cluster, specs, type Tree } from "./strimziFixtures.ts";

const withUser = (fields: Tree) => fromStrimzi(cluster({ KafkaUser: { ...specs().KafkaUser, ...fields } }));

describe("import: passwords", () => {
  it("from a KafkaUser's own Secret become passwordFrom, with the key that the stack needs", () => {
    const password = { valueFrom: { secretKeyRef: { name: "logins", key: "current" } } };
    const { at, errors, report } = withUser({ authentication: { type: "scram-sha-512", password } });
    assert.deepEqual([at("users.items.billing.passwordFrom"), errors], ["logins", []]);
    assert.match(report, /Secret logins; .*user's name: billing \(current in the source\)/);
    assert.doesNotMatch(report, /generates new passwords/);
  });

  it("that the source generates are reported with the way to keep them", () => {
    for (const { report } of [withUser({}), fromBitnami("null")])
      assert.match(report, /use passwordFrom \(docs\/migrate.md#keep-the-passwords\)/);
  });
});

describe("import: numbers", () => {
  it("in quotas may have a fraction, or more than ten digits", () => {
    const { at, errors } = withUser({ quotas: { controllerMutationRate: 0.25, producerByteRate: 20_000_000_000 } });
    assert.deepEqual(
      [at("users.items.billing.quotas"), errors],
      [{ producerRate: 20_000_000_000, mutationRate: 0.25 }, []],
    );
  });

  it("in quantities may have an exponent or a leading dot", () => {
    const resources = { limits: { cpu: ".5", memory: "8e9" } };
    const { at, errors } = fromStrimzi(clusterWithPools({ storage: { size: "2e11" }, resources }));
    assert.deepEqual(
      [at("kafka.storage.data"), at("kafka.resources.limits"), errors],
      ["187Gi", { cpu: "0.5", memory: "8000000000" }, []],
    );
  });

  it("may have underscores between their digits", () => {
    assert.equal(fromBitnami("overrideConfiguration: { log.retention.ms: 86_400_000 }").at("kafka.retention"), "1d");
  });
});
