import assert from "node:assert/strict";
import { type JsonObject, withValueAtPath } from "../../../../../components/shared/settings/path.ts";
import { loadSettings } from "../../../../../stacks/settings/load.ts";
import { loadTestSettings, settingsProblems, TODAY } from "../../../../support/settings/load.ts";

const TLS = { security: { mode: "scram-tls" } };
const ZOOKEEPER = { coordination: { mode: "zookeeper" } };
const CLIENT_CA = {
  ...TLS,
  listeners: { additional: { apps: { type: "internal", port: 9096, clientCa: "platform" } } },
};
const KMS_KEY = "arn:aws:kms:eu-west-1:111122223333:key/abc";
const PROVIDER = "arn:aws:iam::111122223333:oidc-provider/oidc.eks.eu-west-1.amazonaws.com/id/ABC";
const backup = (more: JsonObject = {}) => ({
  backup: { enabled: true, bucket: "backups", region: "eu-west-1", secret: "keys", ...more },
});
const monitoring = (more: JsonObject) => ({ monitoring: { enabled: true, ...more } });
const mirror = (protocol: string) => ({
  mirrorMaker: { enabled: true, clusters: { old: { brokers: "old:9092", protocol, secret: "old" } } },
});
const pools = (replicas: number) => ({
  rackAwareness: { enabled: true },
  kafka: { replicas, pools: { north: { firstId: 10, replicas: 3, zone: "north" } } },
});
const team = (entry: JsonObject) => ({ ...TLS, teams: { items: { billing: entry } } });

const CASES: readonly (readonly [path: string, value: unknown, unused: JsonObject, used: JsonObject])[] = [
  ["security.betweenNodes", "scram", { security: { mode: "scram" } }, TLS],
  ["certificates.issuer", { name: "company", kind: "ClusterIssuer" }, {}, TLS],
  ["certificates.certManagerVersion", "v1.18.0", TLS, { ...TLS, certificates: { certManager: "install" } }],
  ["certificates.clients.duration", "200d", TLS, CLIENT_CA],
  ["controllers.heap", "256m", ZOOKEEPER, { coordination: { mode: "zookeeper", phase: "controllers" } }],
  ["listeners.controller", { port: 9193 }, ZOOKEEPER, {}],
  ["zookeeper.replicas", 5, { coordination: { mode: "kraft" } }, ZOOKEEPER],
  ["names.zookeeper", "ensemble", {}, ZOOKEEPER],
  ["rackAwareness.zones", ["a", "b", "c"], pools(0), pools(3)],
  ["maintenance.timeZone", "Asia/Tokyo", {}, { maintenance: { windows: [] } }],
  ["users.items.app.passwordFrom", "old", { users: { items: { app: { password: false } } } }, TLS],
  ["clients.namespaces.shop.labels", { a: "b" }, {}, { clients: { namespaces: { shop: { create: true } } } }],
  ["teams.defaults", { contact: "#kafka" }, TLS, team({})],
  ["teams.grace", "3h", team({}), team({ requests: true })],
  ["monitoring.labels", { release: "a" }, monitoring({ operator: false }), monitoring({ operator: true })],
  ["monitoring.nodes.jmx", { image: "a/b:1" }, monitoring({}), monitoring({ nodes: { exporter: "jmx" } })],
  ["backup.archiveEvery", "2h", backup(), backup({ topics: ["orders"] })],
  ["backup.drill.schedule", "5 4 * * *", backup(), backup({ enabled: false })],
  ["backup.kmsKey", KMS_KEY, backup(), backup({ bucket: null })],
  ["backup.oidcProvider", PROVIDER, backup(), backup({ secret: null })],
  ["backup.podIdentity", true, backup(), backup({ secret: null })],
  ["mirrorMaker.clusters.old.mechanism", "PLAIN", mirror("SSL"), mirror("SASL_PLAINTEXT")],
  ["mirrorMaker.clusters.old.authority", "public", mirror("SASL_PLAINTEXT"), mirror("SSL")],
];

function reportedPaths(input: JsonObject): string[] {
  const problems = settingsProblems(input);
  assert.deepEqual(
    problems.filter(({ rule }) => rule === "invalid-value" || rule === "unknown-key"),
    [],
  );
  return problems.filter(({ rule }) => rule === "setting-without-effect").map(({ path }) => path);
}

describe("a setting without effect", () => {
  for (const [path, value, unused, used] of CASES)
    it(`is reported for ${path} only if the other settings make it so`, () => {
      const pathsWith = (input: JsonObject) => reportedPaths(withValueAtPath(input, path.split("."), value));
      assert.deepEqual(pathsWith(unused), [path]);
      assert.deepEqual(pathsWith(used), []);
    });

  it("is not reported in the last step of a migration to KRaft, in which the change rules refuse to remove it", () => {
    const ensemble = { zookeeper: { replicas: 5 }, names: { zookeeper: "ensemble" } };
    const pathsAfter = (coordination: JsonObject) =>
      loadSettings(
        { ...ensemble, coordination: { mode: "kraft" } },
        { today: TODAY, running: () => loadTestSettings({ ...ensemble, coordination }).settings },
      ).warnings.map(({ path }) => path);
    assert.deepEqual(pathsAfter({ mode: "zookeeper", phase: "kraft" }), []);
    assert.deepEqual(pathsAfter({ mode: "kraft" }), ["zookeeper.replicas", "names.zookeeper"]);
  });

  it("is not reported if it comes from a preset, or repeats the default", () => {
    assert.deepEqual(reportedPaths({ preset: "amazon-api", coordination: { mode: "kraft" } }), []);
    assert.deepEqual(reportedPaths({ ...ZOOKEEPER, listeners: { controller: { port: 9093 } } }), []);
  });
});
