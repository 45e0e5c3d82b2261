/** Imports the passwords and quotas of users, and the other forms of numbers that Strimzi accepts. */
import assert from "node:assert/strict";
import { clusterWithPools, fromBitnami, fromStrimzi } from "./sources.ts";
import { cluster, type Specs, specs, type Tree } from "./strimziFixtures.ts";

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

describe("import: Strimzi's User Operator", () => {
  const VARIABLE = "STRIMZI_IGNORED_USERS_PATTERN";
  const preparation = (Kafka: Specs["Kafka"]): string | undefined =>
    /^# Before you migrate: (.*)$/m.exec(fromStrimzi(cluster({ Kafka })).text)?.[1];
  const withPattern = (value?: string): Specs["Kafka"] => {
    const env = [{ name: "OTHER", value: ".*" }, ...(value === undefined ? [] : [{ name: VARIABLE, value }])];
    return { ...specs().Kafka, entityOperator: { userOperator: {}, template: { userOperatorContainer: { env } } } };
  };

  it("must ignore the ACLs of a switchover, which is set in the Kafka resource or in a standalone operator", () => {
    const start = String.raw`set ${VARIABLE} to '^\*$' in`;
    assert.equal(
      preparation(withPattern())?.split(",")[0],
      `${start} spec.entityOperator.template.userOperatorContainer.env of the Kafka resource`,
    );
    assert.equal(preparation(specs().Kafka)?.split(",")[0], `${start} the User Operator's Deployment`);
  });

  it("keeps ignoring the users that it ignores now, and the suggested value is accepted", () => {
    const [, suggested] = /to '(.*)' in/.exec(preparation(withPattern("^legacy-(a|b)$")) ?? "") ?? [];
    assert.equal(suggested, String.raw`^legacy-(a|b)$|^\*$`);
    assert.equal(preparation(withPattern(suggested)), undefined);
    assert.match(preparation(withPattern("(")) ?? "", /^set /);
  });

  it("needs no change if it ignores them already, or if the cluster has no authorizer", () => {
    assert.equal(preparation(withPattern(String.raw`^\*|ANONYMOUS$`)), undefined);
    const { kafka, ...others } = withPattern();
    assert.equal(preparation({ ...others, kafka: { ...kafka, authorization: undefined } }), undefined);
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
