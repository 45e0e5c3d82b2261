import assert from "node:assert/strict";
import { listKubernetesObjects } from "../../../../../components/shared/objects.ts";
import { getAtPath } from "../../../../../components/shared/settings/path.ts";
import { componentSpecsForSettings } from "../../../../../stacks/contents.ts";
import { addSettingsMissingFromState, flattenAppliedSettings } from "../../../../../stacks/state/appliedSettings.ts";
import { loadTestSettings, type SetValues, settingsProblems, TODAY } from "../../../../support/settings/load.ts";

const WORKERS = {
  connect: { enabled: true },
  mirrorMaker: { enabled: true, clusters: { dr: { brokers: "dr.example.com:9092", protocol: "PLAINTEXT" } } },
};

const errors = (input: object, set?: SetValues) =>
  settingsProblems({ ...input }, set).filter(({ severity }) => severity === "error");
const remedies = (input: object) => errors(input).map(({ remedy }) => remedy);

describe("logLevels", () => {
  it("accepts dotted logger names in --set, and null to remove a logger", () => {
    const { settings } = loadTestSettings(
      { kafka: { logLevels: { "kafka.log": "warn" } } },
      { "kafka.logLevels.org.apache.kafka.raft": "debug", "kafka.logLevels.kafka.log": null },
    );
    assert.deepEqual(settings.kafka.logLevels, { "org.apache.kafka.raft": "debug" });
  });

  it("suggests the closest level, the whole name, or root", () => {
    const remedyFor = (logLevels: unknown) => remedies({ kafka: { logLevels } }).join();
    assert.equal(remedyFor({ kafka: "DEBUG" }), "did you mean debug?");
    assert.equal(remedyFor({ kafka: "warning" }), "did you mean warn?");
    for (const off of ["off", "OFF", false]) assert.equal(remedyFor({ kafka: off }), "did you mean fatal?");
    assert.match(remedyFor({ kafka: { log: "debug" } }), /as one key, as in kafka\.log: <level>/);
    assert.equal(remedyFor("WARN"), "write logLevels: { root: warn }");
  });

  it("rejects a name that could add a line or a lookup to the log4j file", () => {
    for (const name of ["kafka.*", "a\nb", "a=b", "${env:HOME}", "kafka."])
      assert.match(errors({ kafka: { logLevels: { [name]: "warn" } } })[0]?.expected ?? "", /Java class or package/);
  });

  it("is the remedy for the keys of charts, and for levels in the wrong section", () => {
    assert.deepEqual(remedies({ connect: { logLevel: "WARN" } }), ["remove it, and set connect.logLevels.root=warn"]);
    assert.match(remedies({ controllers: { logLevels: { kafka: "warn" } } }).join(), /kafka\.logLevels/);
    assert.match(remedies({ ksqldb: { logLevels: { root: "warn" } } }).join(), /only Kafka, Connect and MirrorMaker/);
  });

  it("is never suggested with a level that a rule would refuse next", () => {
    for (const [section, logLevel] of [
      ["connect", "DEBUG"],
      ["kafka", "kafka.request.logger=DEBUG"],
      ["kafka", "kafka=TRACE,kafka.log=WARN"],
    ] as const)
      assert.match(remedies({ [section]: { logLevel } }).join(), /^remove it, and write the levels in /, logLevel);
    assert.deepEqual(remedies({ kafka: { logLevel: "kafka.log=DEBUG" } }), [
      "remove it, and set kafka.logLevels.kafka.log=debug",
    ]);
    assert.deepEqual(remedies({ kafka: { logLevels: "DEBUG" } }), ["write logLevels: { <class or package>: debug }"]);
  });

  it("allows debug for loggers outside Kafka only with an override that expires", () => {
    const rules = (expiry: object) =>
      errors({
        kafka: { logLevels: { root: "debug" } },
        allowUnsafe: [{ rule: "log-level-outside-kafka", reason: "a test", ...expiry }],
      }).map(({ rule }) => rule);
    assert.deepEqual(rules({ until: TODAY }), []);
    assert.ok(rules({}).includes("allow-unsafe-open-ended"));
  });

  it("passes once the remedies for an inherited level are applied", () => {
    const input = { ...WORKERS, mirrorMaker: { ...WORKERS.mirrorMaker, logLevels: { "org.apache.kafka": "trace" } } };
    const set = remedies(input).map((remedy) => remedy.replace("set ", "").split("=") as [string, string]);
    assert.equal(set.length, 2);
    assert.deepEqual(errors(input, Object.fromEntries(set)), []);
  });
});

for (const [section, app] of [
  ["connect", "kafka-connect"],
  ["mirrorMaker", "kafka-mirror-maker"],
] as const) {
  describe(`${section}.logLevels`, () => {
    const path = `${section}.logLevels["org.apache.kafka.clients"]`;
    const load = (set: SetValues) => loadTestSettings(WORKERS, set).settings;
    const objects = (set: SetValues) =>
      new Map(
        listKubernetesObjects(componentSpecsForSettings(load(set))).map((object) => [
          `${object.kind} ${object.name}`,
          object,
        ]),
      );

    it("go into the log4j file of these workers, and restart no other pods", () => {
      const [before, after] = [objects({}), objects({ [path]: "debug" })];
      const file = getAtPath(after.get(`ConfigMap ${app}`), ["body", "data", "log4j2.properties"]);
      assert.match(String(file), /^logger\.(\w+)\.name=org\.apache\.kafka\.clients\nlogger\.\1\.level=debug$/m);
      const changed = [...after.keys()].filter(
        (key) =>
          /^(?:Deployment|StatefulSet) /.test(key) &&
          JSON.stringify(before.get(key)) !== JSON.stringify(after.get(key)),
      );
      assert.deepEqual(changed, [`Deployment ${app}`]);
    });

    it("count as a change when a running stack first uses them", () => {
      const applied = flattenAppliedSettings(load({}));
      assert.deepEqual(addSettingsMissingFromState(applied, load({ [path]: "debug" })), applied);
    });
  });
}
