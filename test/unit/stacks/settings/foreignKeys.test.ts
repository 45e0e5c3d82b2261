/** Tests that the remedy for another tool's key, or for a switch that does not exist, preserves the user's intent. */
import assert from "node:assert/strict";
import { parseSetOverrides } from "../../../../cli/commands/settingsFlags.ts";
import { DEFAULT_SETTINGS } from "../../../../components/defaults.ts";
import {
  getAtPath,
  isJsonObject,
  type JsonObject,
  parseSettingPath,
  withValueAtPath,
} from "../../../../components/shared/settings/path.ts";
import { settingAcceptsValue, settingKeysAt } from "../../../../stacks/settings/schemaKeys.ts";
import { loadTestSettings, settingsProblems } from "../../../support/settings/load.ts";

const remedyAt = (input: JsonObject, path: string): string =>
  settingsProblems(input).find((problem) => problem.path === path)?.remedy ?? "";
const remedyFor = (path: string, value: unknown): string =>
  remedyAt(withValueAtPath({}, parseSettingPath(path), value), path);

describe("the remedy for a key of another tool", () => {
  const SETTINGS: readonly (readonly [path: string, value: unknown, setting: string, resolved: unknown])[] = [
    ["listeners.client.protocol", "SASL_SSL", "security.mode", "scram-tls"],
    ["listeners.client.protocol", "SASL_PLAINTEXT", "security.mode", "scram"],
    ["auth", { clientProtocol: "sasl_tls", tls: { type: "jks" } }, "security.mode", "scram-tls"],
    ["auth", { clientProtocol: "sasl", tls: { type: "jks" } }, "security.mode", "scram"],
    ["kafka.listeners", [{ name: "tls", tls: true }], "security.mode", "scram-tls"],
    ["security.mode", "SASL_SSL", "security.mode", "scram-tls"],
    ["logRetentionHours", 720, "kafka.retention", 30 * 86_400_000],
    ["kafka.retentionHours", 720, "kafka.retention", 30 * 86_400_000],
    ["numPartitions", 6, "kafka.defaultPartitions", 6],
    ["maxMessageBytes", "_2000000", 'kafka.config["message.max.bytes"]', "2000000"],
    ["global", { storageClass: "fast" }, "kafka.storage.class", "fast"],
    ["networkPolicy", { enabled: false }, "security.networkPolicies", false],
    ["kafka.podAntiAffinityPreset", "hard", "scheduling.antiAffinity", "required"],
    ["topics.drift.enabled", false, "topics.drift.schedule", null],
    ["security.enabled", false, "security.mode", "plaintext"],
    ["monitoring.disabled", true, "monitoring.enabled", false],
  ];
  for (const [path, value, setting, resolved] of SETTINGS)
    it(`translates ${path}: ${JSON.stringify(value)} to ${setting}`, () => {
      const [, pair = ""] = /\bset (\S+=[^\s,;]+)/.exec(remedyFor(path, value)) ?? [];
      assert.ok(pair.startsWith(`${setting}=`), remedyFor(path, value));
      const { settings } = loadTestSettings({}, Object.fromEntries(parseSetOverrides([pair])));
      assert.deepEqual(getAtPath(settings, parseSettingPath(setting)), resolved);
    });

  const ADVICE: readonly (readonly [path: string, value: unknown, remedy: RegExp])[] = [
    ["sidecars", [{ name: "agent" }], /additions\.kafka\.containers, where each container must have resources$/],
    ["controllers.extraVolumes", [], /additions\.kafka-controller\.volumes$/],
    ["zookeeper.extraVolumeMounts", [], /additions\.zookeeper\.volumeMounts$/],
    ["connect.initContainers", [], /additions\.kafka-connect\.initContainers$/],
    ["mirrorMaker.podLabels", { a: "b" }, /additions\.kafka-mirror-maker\.labels$/],
    ["schemaRegistry.extraEnvVars", [], /additions\.schema-registry\.env\b/],
    ["ui.podAnnotations", { a: "b" }, /additions\.kafka-ui\.annotations$/],
    ["kafka.hostAliases", [], /additions\.kafka\.hostAliases$/],
    ["connect.extra_hosts", [], /additions\.kafka-connect\.hostAliases$/],
    ["ksqldb.heapOptions", "-Xmx1g", /^use ksqldb\.resources /],
    ["extraConfigYaml", { a: 1 }, /^use kafka\.config /],
    ["clusterDomain", "example.org", /^use namespace\.clusterDomain /],
    ["kafka.retention", 720, /^give kafka\.retention a unit/],
    ["kafka.compression", "none", /^did you mean uncompressed\?$/],
    ["kafka.jvmOptions", { "-Xms": "2g", "-Xmx": "2g" }, /^remove it, and set kafka\.heap=2g$/],
    ["connect.jvmOptions", { "-Xmx": "1g", "-XX": { UseNUMA: true } }, /connect\.heap=1g, and write the other flags/],
    ["kafka.jvmOptions", { javaSystemProperties: [{ name: "a", value: "b" }] }, /^write the flags as a list/],
    ["kafka.jmxOptions", {}, /^use monitoring\.enabled /],
    ["kafka.roles", ["broker"], /^use controllers\.mode /],
    ["clientsCa", { validityDays: 30 }, /^use certificates\.clients /],
    ["connect.version", "4.1.0", /kafka\.version/],
    ["mirrorMaker.image", "example.com/kafka:1", /kafka\.image/],
    ["connect.bootstrapServers", "other:9092", /the stack's brokers$/],
    ["connect.groupId", "workers", /creates their topics$/],
    ["connect.secrets", {}, /connect\.connectors\.<name>\.secrets/],
    ["cp-ksql-server", { enabled: true }, /^use ksqldb /],
    ["kafka.cp-zookeeper", { servers: 3 }, /^use zookeeper /],
    ["ksqldb.configurationOverrides", { a: "b" }, /no setting/],
    ["connect.replicas", 0, /connect\.enabled=false$/],
    ["security.networkPolicies", { enabled: false }, /^write networkPolicies: false$/],
    ["users.items.shop.enabled", false, /state=locked$/],
  ];
  for (const [path, value, remedy] of ADVICE)
    it(`explains what to use instead of ${path}: ${JSON.stringify(value)}`, () => {
      assert.match(remedyFor(path, value), remedy);
    });

  it("keeps TLS if only one of several listeners is plaintext", () => {
    const listeners = { client: { protocol: "SASL_SSL" }, controller: { protocol: "PLAINTEXT" } };
    assert.match(remedyAt({ listeners }, "listeners.controller.protocol"), /security\.mode=scram-tls/);
  });

  it("points to the brokers' pods for a pod key of combined controllers", () => {
    const controllers = { mode: "combined", sidecars: [] };
    assert.match(
      remedyAt({ controllers }, "controllers.sidecars"),
      /additions\.kafka\.containers, where each container must have resources$/,
    );
  });

  it("recommends import once for the values of Bitnami's chart, but not for a single key", () => {
    const count = (input: JsonObject): number =>
      settingsProblems(input).filter(({ remedy }) => remedy.includes("import --bitnami")).length;
    assert.equal(count({ heapOpts: "-Xmx1g", replicaCount: 3, logRetentionHours: 1 }), 1);
    assert.equal(count({ replicaCount: 3 }), 0);
  });
});

describe("switching off a section that has no enabled key", () => {
  const sectionsBelow = (path: string[]): string[][] =>
    settingKeysAt(path).flatMap((key) =>
      settingKeysAt([...path, key]).length === 0 ? [] : [[...path, key], ...sectionsBelow([...path, key])],
    );
  const nullable = sectionsBelow([]).filter(
    (path) => settingAcceptsValue(path, null) && isJsonObject(getAtPath(DEFAULT_SETTINGS, path.slice(0, -1))),
  );

  it("recommends null wherever null disables the section", () => {
    assert.ok(nullable.some((path) => path.join(".") === "kafka.diskGuard"));
    for (const path of nullable) {
      const name = path.join(".");
      for (const remedy of [remedyFor(`${name}.enabled`, false), remedyFor(name, false), remedyFor(name, "off")])
        assert.ok(remedy.startsWith(`write ${path.at(-1)}: null`), `${name}: ${remedy}`);
    }
  });
});
