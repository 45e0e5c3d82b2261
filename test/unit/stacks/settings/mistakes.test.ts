/** Tests values and keys in the style of other tools. The error must suggest a replacement that is then accepted. */
import assert from "node:assert/strict";
import { type JsonObject, parseSettingPath, withValueAtPath } from "../../../../components/shared/settings/path.ts";
import { parsePulumiYaml } from "../../../../stacks/settings/files/engineYaml.ts";
import { formatProblem } from "../../../../stacks/settings/load.ts";
import { settingsProblems } from "../../../support/settings/load.ts";

/** Returns the remedy of the error for one value, and ignores warnings. */
function remedyFor(path: string, value: unknown): string | undefined {
  const problems = settingsProblems(withValueAtPath({}, parseSettingPath(path), value));
  return problems.find((problem) => problem.severity === "error" && problem.path === path)?.remedy;
}

describe("values in an unsupported format", () => {
  const VALUES: readonly (readonly [path: string, written: unknown, meant: string])[] = [
    ["kafka.storage.data", "10GB", "data: 10G"],
    ["kafka.storage.data", "10 GiB", "data: 10Gi"],
    ["kafka.storage.data", "10gi", "data: 10Gi"],
    ["kafka.storage", "500Gi", "storage: { data: 500Gi }"],
    ["kafka.heap", "1Gi", "heap: 1g"],
    ["kafka.heap", "“1g”,", "heap: 1g"],
    ["kafka.heap", 1_073_741_824, "heap: 1g"],
    ["kafka.replicas", "3", "replicas: 3"],
    ["kafka.autoCreateTopics", "no", "autoCreateTopics: false"],
    ["kafka.retention", "7 days", "retention: 7d"],
    ["kafka.retention", "P7D", "retention: 7d"],
    ["kafka.retention", "1d12h", "retention: 36h"],
    ["kafka.retention", "2 months", "retention: 60d"],
    ["kafka.retention", 604_800_000, "retention: 7d"],
    ["kafka.retention", "Forever", "retention: unlimited"],
    ["kafka.retentionBytes", -1, "retentionBytes: unlimited"],
    ["kafka.jvmOptions", "-XX:+UseNUMA -Xlog:gc", "jvmOptions: [ -XX:+UseNUMA, -Xlog:gc ]"],
    ["kafka.config", "log.segment.bytes=1048576\n# a comment\n", "config: { log.segment.bytes: 1048576 }"],
    ["kafka", '{ "replicas": 5 }', "kafka: { replicas: 5 }"],
    ["kafka", "replicas:5 heap=1g", "kafka: { replicas: 5, heap: 1g }"],
    ["topics.items.orders", 6, "orders: { partitions: 6 }"],
    ["topics.items.orders.cleanupPolicy", ["compact", "delete"], 'cleanupPolicy: "compact,delete"'],
    ["topics.items.orders.cleanupPolicy", "delete,compact", 'cleanupPolicy: "compact,delete"'],
    ["topics.items", [{ name: "orders", partitions: 6 }, "users"], "items: { orders: { partitions: 6 }, users: {} }"],
    ["scheduling.tolerations", { key: "kafka" }, "tolerations: [ { key: kafka } ]"],
    ["scheduling.nodeSelector", ["disk=ssd"], "nodeSelector: { disk: ssd }"],
    ["agent.image", { registry: "docker.io", repository: "library/node", tag: 24 }, "image: docker.io/library/node:24"],
    ["controllers.jvmOptions", { "-XX:MaxGCPauseMillis=": 20 }, "jvmOptions: [ -XX:MaxGCPauseMillis=20 ]"],
    ["monitoring", true, "monitoring: { enabled: true }"],
    ["security", "scram", "security: { mode: scram }"],
  ];
  for (const [path, written, meant] of VALUES) {
    it(`get the suggestion ${meant} for ${path}: ${JSON.stringify(written)}`, () => {
      assert.equal(remedyFor(path, written), `write ${meant}`);
      const [key = "", ...others] = Object.keys(parsePulumiYaml(`{ ${meant} }`).toJS() as JsonObject);
      assert.deepEqual([key, others], [parseSettingPath(path).at(-1), []]);
      const value = (parsePulumiYaml(`{ ${meant} }`).toJS() as JsonObject)[key];
      assert.equal(remedyFor(path, value), undefined);
    });
  }

  it("get no suggested value if the unit is ambiguous, such as months or minutes", () => {
    for (const value of ["6M", "168", 168, 90]) assert.match(remedyFor("kafka.retention", value) ?? "", /^give /);
  });

  it("get no suggested value if they are strings with invalid YAML", () => {
    for (const value of ["{ *a }", "heap=*a", "{ a", "a: [", "heap: !!set x"])
      assert.match(remedyFor("kafka", value) ?? "", /^give kafka /, value);
  });

  it("get a suggestion to quote a boolean for a label, but not for a topic name", () => {
    assert.match(remedyFor("topics.deadLetter", true) ?? "", /^give /);
    assert.equal(remedyFor("labels.managed", true), 'write "true", in quotes');
  });

  it("get the allowed value as a suggestion if they abbreviate it or spell it out", () => {
    assert.equal(remedyFor("environment", "production"), "did you mean prod?");
    assert.equal(remedyFor("profile", "prod"), "did you mean production?");
  });
});

describe("settings under other names", () => {
  const KEYS: readonly (readonly [path: string, value: unknown, remedy: RegExp])[] = [
    ["replicas", 5, /^indent it under kafka/],
    ["kafka.replicaCount", 5, /^use kafka\.replicas /],
    ["kafka.persistence", { size: "8Gi" }, /^use kafka\.storage\.data /],
    ["controllers.storage.size", "8Gi", /^use controllers\.storage\.data /],
    ["kafka.resources.memory", "8Gi", /^move it under kafka\.resources\.requests$/],
    ["kafka.logRetentionHours", 168, /^remove it, and set kafka\.retention=7d$/],
    ["kafka.KAFKA_CFG_LOG_SEGMENT_BYTES", 1, / set kafka\.config\["log\.segment\.bytes"\]=1$/],
    ["topics.partitions", 6, /^use kafka\.defaultPartitions /],
    ["topics.items.orders.retentionHours", 168, /^use retention instead, with its unit$/],
    ["topics.items.orders.maxMessageBytes", 1, /^write it as max\.message\.bytes under topics\.items\.orders\.config$/],
    ["topics.items.orders.owner", "#shop", /^use contact instead$/],
    ["users.items.shop.authorization", {}, /^use roles /],
    ['connect.connectors.pg["tasks.max"]', 1, /^move it under connect\.connectors\.pg\.config$/],
    ["mirrorMaker.clusters.old.bootstrapServers", "old:9092", /^use brokers instead$/],
    ['["kafka.storage.data"]', "1Ti", /as in kafka: \{ storage: \{ data: 1Ti \} \}, or .* --path$/],
    ['kafka["heap:1g"]', null, /^put a space after the colon: heap: 1g$/],
    ['kafka["broker.id"]', 0, /^remove it, because each pod /],
    ["kafka.config.logSegmentBytes", 1, /^did you mean log\.segment\.bytes\?$/],
    ['kafka.config["inter.broker.protocol.version"]', "3.9", /^remove it/],
  ];
  for (const [path, value, remedy] of KEYS) {
    it(`get a specific remedy for ${path}`, () => {
      assert.match(remedyFor(path, value) ?? "", remedy);
    });
  }
});

describe("settings with a secret in plain text", () => {
  it("are refused without showing the secret", () => {
    const input = {
      security: { password: "hunter2", jaas: 'Login required password="hunter2";' },
      users: { items: { shop: { password: "hunter2", authentication: { password: "hunter2" } } } },
      kafka: { config: "ssl.keystore.password=hunter2" },
    };
    const problems = settingsProblems(input);
    assert.equal(problems.filter(({ severity }) => severity === "error").length, 5);
    for (const problem of problems) assert.doesNotMatch(formatProblem(problem), /hunter2/);
    assert.match(remedyFor("users.items.shop.password", "hunter2") ?? "", /passwordFrom/);
  });

  it("get a remedy to remove the value if it is encrypted", () => {
    assert.match(remedyFor("users", "[secret]") ?? "", /^remove the encrypted value from users/);
  });

  it("do not include the name of a Secret, which is shown in errors", () => {
    const [problem] = settingsProblems({ namespace: { imagePullSecrets: ["Registry_Login"] } });
    assert.match(problem?.found ?? "", /Registry_Login/);
  });
});
