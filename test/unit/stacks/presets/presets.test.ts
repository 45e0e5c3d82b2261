/** Tests the values of the four presets, and that each preset loads. */
import assert from "node:assert/strict";
import type { PresetName } from "../../../../stacks/presets/index.ts";
import { buildSettingsLayers } from "../../../../stacks/settings/layers.ts";
import { parseSettingsLayers } from "../../../../stacks/settings/parse.ts";
import { resolveSettings } from "../../../../stacks/settings/resolve.ts";
import {
  KRAFT_OVERRIDES,
  loadTestSettings,
  presetSettings,
  presetValueAt,
  type SetValues,
  violatedRules,
} from "../../../support/settings/load.ts";

const SYSTEMS = ["llm-analytics-hub", "voicecore", "selfmonitor", "amazon-api"] as const;
const ENVIRONMENTS = ["dev", "staging", "prod"] as const;

/** Returns the production value of a setting for each preset, in the order of SYSTEMS. */
const said = (path: string) => SYSTEMS.map((system) => presetValueAt(system, "prod", path));

describe("settings presets", () => {
  it("R-ENV-01 give SelfMonitor in production 5 brokers, 2Gi of memory, 100Gi of storage, monitoring and SCRAM", () => {
    const says = (path: string) => presetValueAt("selfmonitor", "prod", path);
    assert.equal(says("kafka.replicas"), 5);
    assert.equal(says("kafka.resources.requests.memory"), "2Gi");
    assert.equal(says("kafka.storage.data"), "100Gi");
    assert.equal(says("monitoring.enabled"), true);
    assert.equal(says("security.mode"), "scram");
    assert.equal(says("profile"), "production");
  });

  it("R-ENV-02 give SelfMonitor in staging 3 brokers, 1Gi of memory, 50Gi of storage and monitoring", () => {
    const says = (path: string) => presetValueAt("selfmonitor", "staging", path);
    assert.equal(says("kafka.replicas"), 3);
    assert.equal(says("kafka.resources.requests.memory"), "1Gi");
    assert.equal(says("kafka.storage.data"), "50Gi");
    assert.equal(says("monitoring.enabled"), true);
    assert.equal(says("security.mode"), "plaintext");
  });

  it("R-ENV-03 give SelfMonitor in dev 1 broker with 512Mi and 10Gi, 1 ZooKeeper server and replication factor 1", () => {
    const says = (path: string) => presetValueAt("selfmonitor", "dev", path);
    assert.equal(says("kafka.replicas"), 1);
    assert.equal(says("zookeeper.replicas"), 1);
    assert.equal(says("kafka.resources.requests.memory"), "512Mi");
    assert.equal(says("kafka.storage.data"), "10Gi");
    assert.equal(says("monitoring.enabled"), false);
    const { kafka, topics, zookeeper } = presetSettings("selfmonitor", "dev").settings;
    assert.deepEqual([kafka.replicationFactor, kafka.minInSyncReplicas], [1, 1]);
    for (const { replicationFactor, minInSyncReplicas } of topics.items)
      assert.deepEqual([replicationFactor, minInSyncReplicas], [1, 1]);
    assert.match(kafka.heap, /^\d+m$/);
    assert.ok(Number.parseInt(kafka.heap, 10) < 512);
    assert.equal(zookeeper.replicas, 1);
    assert.equal(presetSettings("selfmonitor", "dev", KRAFT_OVERRIDES).settings.controllers.mode, "combined");
  });

  it("R-ENV-04 R-ENV-06 have one broker in dev, and three in staging with smaller volumes than in production", () => {
    for (const preset of ["llm-analytics-hub", "voicecore", "amazon-api"] as const) {
      const sizes = ENVIRONMENTS.map((environment) => presetSettings(preset, environment).settings.kafka);
      assert.deepEqual(
        sizes.map(({ replicas }) => replicas),
        [1, 3, 3],
        preset,
      );
      const [dev = 0, staging = 0, prod = 0] = sizes.map(({ storage }) => Number.parseInt(storage.data, 10));
      assert.ok(dev <= staging && staging < prod, `${preset}: ${dev}, ${staging}, ${prod}`);
      assert.equal(presetValueAt(preset, "dev", "zookeeper.replicas"), 1);
      assert.equal(presetSettings(preset, "dev", KRAFT_OVERRIDES).settings.controllers.mode, "combined");
    }
  });

  it("R-CRD-02 all use ZooKeeper by default, and VoiceCore's brokers get another name on KRaft", () => {
    assert.deepEqual(said("coordination.mode"), ["zookeeper", "zookeeper", "zookeeper", "zookeeper"]);
    const kraft = { "coordination.mode": "kraft" };
    assert.equal(presetValueAt("voicecore", "prod", "names.brokers"), "kafka");
    assert.equal(presetValueAt("voicecore", "prod", "names.brokers", kraft), "kafka-kraft");
  });

  it("R-CRD-25 R-FUT-04 run VoiceCore on KRaft with 3 combined nodes of 4 CPU, 8Gi and 100Gi, on the newest Kafka", () => {
    const { kafka, controllers, names } = presetSettings("voicecore", "prod", KRAFT_OVERRIDES).settings;
    assert.equal(controllers.mode, "combined");
    assert.equal(controllers.replicas, 3);
    assert.deepEqual(
      [kafka.replicas, kafka.resources.requests, kafka.storage.data],
      [3, { cpu: "4", memory: "8Gi" }, "100Gi"],
    );
    assert.deepEqual([names.brokers, names.bootstrap, kafka.version], ["kafka-kraft", "kafka", "4.3.2"]);
  });

  it("R-CRD-29 keep the client Service's name in both modes", () => {
    for (const preset of SYSTEMS)
      for (const mode of ["kraft", "zookeeper"])
        assert.equal(presetValueAt(preset, "prod", "names.bootstrap", { "coordination.mode": mode }), "kafka");
  });

  it("use Kafka 3.9.2 with ZooKeeper and 4.3.2 with KRaft, unless kafka.version is set", () => {
    const version = (set: SetValues) =>
      resolveSettings(parseSettingsLayers(buildSettingsLayers({ preset: "amazon-api" }, set)).parsed).kafka.version;
    assert.equal(version({}), "3.9.2");
    assert.equal(version({ "coordination.mode": "kraft" }), "4.3.2");
    assert.equal(version({ "coordination.mode": "kraft", "kafka.version": "3.9.0" }), "3.9.0");
  });

  it("R-PRG-11 support every setting of SelfMonitor's chart", () => {
    const chart = {
      environment: "staging",
      "kafka.replicas": 4,
      "kafka.resources.requests.memory": "1536Mi",
      "kafka.resources.limits.memory": "1536Mi",
      "kafka.storage.data": "60Gi",
      "zookeeper.replicas": 5,
    };
    const off = {
      "schemaRegistry.enabled": false,
      "connect.enabled": false,
      "ksqldb.enabled": false,
      "ui.enabled": false,
    };
    const kraft = { "coordination.mode": "kraft", "monitoring.enabled": false };
    const { settings } = loadTestSettings({ preset: "selfmonitor" }, { ...chart, ...off, ...kraft });
    assert.equal(settings.environment, "staging");
    assert.equal(settings.kafka.replicas, 4);
    assert.equal(settings.kafka.resources.requests.memory, "1536Mi");
    assert.equal(settings.kafka.storage.data, "60Gi");
    assert.equal(settings.zookeeper.replicas, 5);
    const secured = loadTestSettings(
      { preset: "selfmonitor" },
      { ...chart, ...off, ...kraft, "security.mode": "scram" },
    );
    assert.equal(secured.settings.security.mode, "scram");
    const on = { "monitoring.enabled": true };
    const monitored = loadTestSettings({ preset: "selfmonitor" }, { ...chart, ...off, ...kraft, ...on });
    assert.equal(monitored.settings.monitoring.enabled, true);
  });

  it("R-SR-11 R-CON-12 disable Schema Registry and Kafka Connect for the systems that do not use them yet", () => {
    assert.deepEqual(said("schemaRegistry.enabled"), [false, true, true, false]);
    assert.deepEqual(said("connect.enabled"), [false, true, true, false]);
  });

  it("R-PRG-16 enable the components and features that each system specifies", () => {
    assert.deepEqual(said("security.mode"), ["scram-tls", "plaintext", "scram", "plaintext"]);
    assert.deepEqual(said("security.networkPolicies"), [true, false, true, false]);
    assert.deepEqual(said("externalAccess.enabled"), [true, false, false, false]);
    assert.deepEqual(said("rackAwareness.enabled"), [true, false, false, false]);
    assert.deepEqual(said("ksqldb.enabled"), [false, false, true, false]);
    assert.deepEqual(said("ui.enabled"), [false, false, true, false]);
    assert.deepEqual(said("monitoring.enabled"), [true, true, true, false]);
    assert.deepEqual(said("mirrorMaker.enabled"), [true, false, false, false]);
    assert.deepEqual(said("backup.enabled"), [true, false, true, false]);
    assert.deepEqual(said("namespace.istioInjection"), [false, true, false, false]);
    assert.deepEqual(said("namespace.create"), [true, true, true, false]);
  });

  it("R-CRD-06 R-CRD-07 R-CRD-08 R-CRD-18 have the ZooKeeper ensembles that the systems specify", () => {
    assert.deepEqual(said("zookeeper.replicas"), [3, 3, 3, 3]);
    assert.deepEqual(presetValueAt("llm-analytics-hub", "prod", "zookeeper"), {
      version: "3.8.3",
      replicas: 3,
      heap: "3g",
      resources: { requests: { cpu: "500m", memory: "4Gi" }, limits: { memory: "4Gi", cpu: "1" } },
      storage: { class: "fast-ssd", data: "100Gi", logs: "50Gi" },
      chroot: null,
    });
    assert.equal(presetSettings("voicecore", "prod").settings.zookeeper.heap, "1g", "half of its memory");
    assert.equal(presetSettings("amazon-api", "prod").settings.zookeeper.heap, "256m");
    assert.deepEqual(presetValueAt("voicecore", "prod", "zookeeper.storage.data"), "10Gi");
    assert.deepEqual(presetValueAt("voicecore", "prod", "zookeeper.resources.requests"), { cpu: "1", memory: "2Gi" });
    assert.deepEqual(presetValueAt("amazon-api", "prod", "zookeeper.resources"), {
      requests: { cpu: "200m", memory: "512Mi" },
      limits: { memory: "1Gi", cpu: "500m" },
    });
    assert.deepEqual(presetValueAt("amazon-api", "prod", "zookeeper.storage"), {
      class: null,
      data: "5Gi",
      logs: "5Gi",
    });
  });

  it("R-NS-08 R-USR-08 give SelfMonitor's client namespace its network policy label and its ServiceAccount", () => {
    const { namespaces } = presetSettings("selfmonitor", "prod").settings.clients;
    assert.deepEqual(namespaces, {
      selfmonitor: { create: true, labels: { name: "selfmonitor" }, serviceAccount: "kafka-user" },
    });
  });

  it("R-USR-07 R-USR-09 give SelfMonitor's user the ACLs for its services' consumer groups and topics", () => {
    const { security, users } = presetSettings("selfmonitor", "prod").settings;
    assert.equal(security.mode, "scram");
    const { acls } = users["items"]["kafka-user"] ?? { acls: [] };
    const of = (resource: string, operation: string) =>
      acls.filter((acl) => acl.resource === resource && acl.operation === operation).map(({ name }) => name);
    const groups = ["analytics-service", "fraud-detection", "notification-service", "audit-service", "ml-service"];
    assert.deepEqual(of("group", "Read").sort(), groups.sort());
    const read = ["user.events", "transaction.events", "analytics.events", "notification.events"];
    const further = ["audit.events", "compliance.events", "ml.predictions"];
    assert.deepEqual(of("topic", "Read").sort(), [...read, ...further].sort());
    assert.equal(of("topic", "Write").length, 11, "it writes to all its topics");
    assert.ok(acls.every(({ permission, pattern }) => permission === "allow" && pattern === "literal"));
  });

  it("R-TLS-09 use plaintext for amazon-api, and let security.mode alone enable SCRAM or SCRAM with TLS", () => {
    const preset = { preset: "amazon-api", environment: "prod" } as const;
    assert.equal(presetSettings("amazon-api", "prod").settings.security.mode, "plaintext");
    const user = { acls: [{ operations: ["Read"], resource: "topic", name: "order.created" } as const] };
    const users = { items: { "notifications-service": user } };
    const today = violatedRules(preset);
    assert.deepEqual(violatedRules({ ...preset, users, security: { mode: "scram" } }), today);
    const encrypted = today.filter((rule) => rule !== "prod-plaintext");
    assert.deepEqual(violatedRules({ ...preset, users, security: { mode: "scram-tls" } }), encrypted);
  });

  it("R-VAL-24 R-USR-10 have amazon-api's environment variables, and the client properties of the other systems", () => {
    const clients = (preset: PresetName) => presetSettings(preset, "prod").settings.clients;
    assert.deepEqual(clients("amazon-api").namespaces["amazon-api"]?.env, {
      KAFKA_CLIENT_ID: "notifications-service",
      KAFKA_GROUP_ID: "notifications-service-group",
      KAFKA_TOPIC_ORDER_CREATED: "order.created",
    });
    const timeout = { "request.timeout.ms": "10000" };
    const always = { acks: "all", "enable.idempotence": "true", ...timeout };
    const lah = { ...always, "compression.type": "lz4", "batch.size": "32768" };
    assert.deepEqual(clients("llm-analytics-hub").producer, lah);
    const inFlight = { "max.in.flight.requests.per.connection": "5" };
    const voicecore = { ...always, "compression.type": "snappy", "linger.ms": "10", ...inFlight };
    assert.deepEqual(clients("voicecore").producer, voicecore);
    const consumer = { "isolation.level": "read_committed", "enable.auto.commit": "false", ...timeout };
    assert.deepEqual(clients("voicecore").consumer, consumer);
    assert.deepEqual(clients("selfmonitor").producer, { ...always, "compression.type": "snappy" });
  });

  it("R-NS-03 give LLM Analytics Hub a quota of 50 CPU, 200Gi and 5Ti, and a LimitRange that admits its brokers", () => {
    const { namespace } = presetSettings("llm-analytics-hub", "prod").settings;
    assert.deepEqual(namespace.quota, { cpu: "50", memory: "200Gi", storage: "5Ti" });
    assert.ok(Number(namespace.limitRange?.max?.cpu) >= 4);
    assert.ok(Number.parseInt(namespace.limitRange?.max?.memory ?? "0", 10) >= 16);
  });

  for (const preset of ["none", ...SYSTEMS] as const) {
    for (const environment of ENVIRONMENTS) {
      it(`load ${preset}/${environment} without errors, and with only the expected warnings`, () => {
        const { settings, warnings } = presetSettings(preset, environment);
        assert.equal(settings.preset, preset);
        const open = settings.security.mode === "plaintext" ? ["external-access-open"] : [];
        const outside = settings.externalAccess.enabled ? ["external-host-example", ...open] : [];
        // This preset declares no users.
        const users = preset === "llm-analytics-hub" ? ["logins-without-users"] : [];
        // No preset specifies a plugin source, a remote cluster or a bucket, so these components wait for their
        // settings. In dev, no plugins are requested.
        const waiting = [
          ...(settings.connect.enabled && environment !== "dev" ? ["connect-plugin-waits"] : []),
          ...(settings.mirrorMaker.enabled ? ["mirror-maker-without-cluster"] : []),
          ...(settings.backup.enabled ? ["backup-waits"] : []),
        ];
        const ofProd = environment === "prod" ? EXPECTED_WARNINGS[preset] : [];
        const allowed = [...outside, ...users, ...ofProd, ...waiting];
        assert.deepEqual(warnings.map(({ rule }) => rule).sort(), allowed.sort());
      });
    }
  }
});

const EXPECTED_WARNINGS: Readonly<Record<PresetName, readonly string[]>> = {
  none: ["prod-plaintext", "prod-without-zones"],
  "llm-analytics-hub": [],
  voicecore: ["prod-connect-without-authentication", "target-over-volumes", "prod-plaintext", "prod-without-zones"],
  selfmonitor: ["prod-plaintext", "prod-without-zones"],
  "amazon-api": ["prod-memory-not-guaranteed", "prod-auto-create", "prod-plaintext", "prod-without-zones"],
};
