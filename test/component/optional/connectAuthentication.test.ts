/** The objects that `authentication` adds to Kafka Connect, MirrorMaker 2 and their clients. */
import assert from "node:assert/strict";
import { isDeepStrictEqual } from "node:util";
import type { SettingsInput } from "../../../components/schema.ts";
import { listMultiStepProcedures } from "../../../deploy/steps/steps.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { deepMergeSettings } from "../../../stacks/settings/merge.ts";
import { flattenAppliedSettings } from "../../../stacks/state/appliedSettings.ts";
import { enforceChangeRules } from "../../../stacks/state/rules/check.ts";
import { recordProgram } from "../../support/mocks/record.ts";
import { STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { inputAt, type RecordedResource, resourceKind } from "../../support/mocks/world.ts";
import { flowSettings } from "../../support/security/flowMatrix.ts";

/** The brokers need no login here, so a rotation changes nothing but the logins for the REST APIs. */
const BASE: SettingsInput = {
  podDefaults: 2,
  security: { mode: "plaintext" },
  topics: { items: { orders: {} } },
  connect: { enabled: true, authentication: true, autoRestart: true },
  mirrorMaker: {
    enabled: true,
    authentication: true,
    autoRestart: true,
    clusters: { dr: { brokers: "kafka.dr.example.com:9093", secret: "dr-login" } },
  },
  ui: { enabled: true },
  ksqldb: { enabled: true },
};
const SECRET = "Secret kafka-connect-rest-login";

const settingsWith = (change: SettingsInput) => flowSettings({ input: deepMergeSettings(BASE, change) });
const rotation = (generation: number, step: "done" | "trust" | "use"): SettingsInput => ({
  security: { platformPasswords: { generation, rotation: step } },
});

type ObjectsByName = ReadonlyMap<string, RecordedResource>;

/** Returns the stack's Kubernetes objects by kind and name, without the digests in the names of Jobs. */
async function objectsWith(change: SettingsInput = {}): Promise<ObjectsByName> {
  const settings = settingsWith(change);
  const program = () => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS);
  const { resources } = await recordProgram(program, { stack: "dev" });
  const nameOf = (resource: RecordedResource) =>
    String(inputAt(resource, "metadata.name")).replace(/-[\da-f]{8,}$/, "");
  return new Map(
    resources
      .filter(({ type }) => type.startsWith("kubernetes:"))
      .map((resource) => [`${resourceKind(resource)} ${nameOf(resource)}`, resource]),
  );
}

const objectsThatContain = (objects: ObjectsByName, text: string): string[] =>
  [...objects].flatMap(([name, { inputs }]) => (JSON.stringify(inputs).includes(text) ? [name] : [])).sort();

function loginIn(objects: ObjectsByName): Readonly<Record<string, string>> {
  const secret = objects.get(SECRET);
  assert.ok(secret);
  return inputAt(secret, "stringData") as Record<string, string>;
}

describe("authentication for the workers' REST API", () => {
  it("gives each group's login to its workers and to the clients of their API, but not to ksqlDB, which would use it for anyone", async () => {
    const objects = await objectsWith();
    const readers = (workers: string) =>
      objectsThatContain(objects, `${workers}-rest-login`).filter((name) => /^(?:Dep|Stateful|Job|Cron)/.test(name));
    assert.deepEqual(readers("kafka-connect"), [
      "Deployment kafka-connect",
      "Deployment kafka-connect-restarts",
      "Deployment kafka-ui",
      "Job kafka-connect",
      "Job kafka-verify",
    ]);
    assert.deepEqual(readers("kafka-mirror-maker"), [
      "CronJob kafka-mirror-maker-status",
      "CronJob kafka-mirror-maker-switch",
      "Deployment kafka-mirror-maker",
      "Deployment kafka-mirror-maker-restarts",
      "Job kafka-mirror-maker",
    ]);
    assert.deepEqual(objectsThatContain(objects, "BasicAuthSecurityRestExtension"), [
      "ConfigMap kafka-connect",
      "ConfigMap kafka-mirror-maker",
    ]);
  });

  it("leaves no trace if it is off", async () => {
    const objects = await objectsWith({ connect: { authentication: false }, mirrorMaker: { authentication: false } });
    assert.deepEqual(objectsThatContain(objects, "rest-login"), []);
  });

  for (const [product, holder, text] of [
    ["kafbat", "Deployment kafka-ui", '"KAFKA_CLUSTERS_0_KAFKACONNECT_0_PASSWORD","valueFrom"'],
    ["akhq", "ConfigMap kafka-ui", "basic-auth-password: ${CONNECT_LOGIN_PASSWORD}"],
  ] as const) {
    it(`reaches ${product} through a Secret, which is the only object with the password`, async () => {
      const objects = await objectsWith({ ui: { product } });
      assert.deepEqual(objectsThatContain(objects, text), [holder]);
      assert.deepEqual(objectsThatContain(objects, loginIn(objects)["password"] ?? ""), [SECRET]);
    });
  }

  it("rotates in steps in which the workers already accept the login that clients use", async () => {
    const steps: ObjectsByName[] = [];
    for (const step of [{}, rotation(2, "trust"), rotation(2, "use"), rotation(2, "done")])
      steps.push(await objectsWith(step));
    const logins = steps.map(loginIn);
    const [old, next] = [logins[0]?.["password"], logins[3]?.["password"]];
    assert.notEqual(old, next);
    assert.deepEqual(logins, [
      { username: "kafka-rest", password: old },
      { username: "kafka-rest", password: old, "alternate-username": "kafka-rest.2", "alternate-password": next },
      { username: "kafka-rest.2", password: next, "alternate-username": "kafka-rest", "alternate-password": old },
      { username: "kafka-rest.2", password: next },
    ]);

    const restarted = steps.slice(1).map((after, index) =>
      [...after]
        .filter(([name]) => /^(?:Deployment|StatefulSet) /.test(name) && !name.includes("image"))
        .filter(([name, { inputs }]) => !isDeepStrictEqual(inputs["spec"], steps[index]?.get(name)?.inputs["spec"]))
        .map(([name]) => name)
        .sort(),
    );
    const workers = ["Deployment kafka-connect", "Deployment kafka-mirror-maker"];
    assert.deepEqual(restarted, [workers, ["Deployment kafka-ui"], workers]);
  });

  it("lets `rotate` offer those steps, and refuses to skip one, even if the brokers need no login", () => {
    const { forward } =
      listMultiStepProcedures(settingsWith(rotation(2, "use"))).find(({ name }) => name === "passwords") ?? {};
    assert.match(forward?.preparation ?? "", /kafka-connect-rest-login and kafka-mirror-maker-rest-login/);
    const applied = flattenAppliedSettings(settingsWith({}));
    assert.throws(
      () => enforceChangeRules(applied, settingsWith(rotation(2, "done")), []),
      /platform-passwords-at-once/,
    );
  });
});
