/** Imports anonymous listeners, TLS options, connection limits and Routes. */
import assert from "node:assert/strict";
import type { ImportedFile } from "./importedFile.ts";
import { clusterWithKafka, fromBitnami, fromStrimzi } from "./sources.ts";
import { documents, resource, specs, type Tree } from "./strimziFixtures.ts";

const SCRAM = { tls: true, authentication: { type: "scram-sha-512" } };
const MAIN = { name: "main", port: 9093, type: "internal", ...SCRAM };
const PLAIN = { name: "plain", port: 9096, type: "internal", tls: false };
const ROUTE = { name: "outside", port: 9094, type: "route", ...SCRAM };
const METERS = [{ namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": "meters" } } }];
const [RSA, ECDSA] = ["RSA", "ECDSA"].map((key) => `TLS_ECDHE_${key}_WITH_AES_256_GCM_SHA384`);
const ALLOW_LIST = "haproxy.router.openshift.io/ip_allowlist";

function checked(file: ImportedFile): ImportedFile {
  assert.deepEqual(file.errors, []);
  return file;
}

const withKafka = (kafka: Tree): ImportedFile => checked(fromStrimzi(clusterWithKafka(kafka)));

function withoutUsers(kafka: Tree, status: Tree = {}): ImportedFile {
  const pool = resource("KafkaNodePool", { ...specs().KafkaNodePool, roles: ["broker", "controller"] });
  const cluster = { ...(JSON.parse(resource("Kafka", { kafka })) as Tree), status };
  return checked(fromStrimzi(documents(JSON.stringify(cluster), pool)));
}

describe("import: listeners without authentication", () => {
  it("keeps a listener that admits namespaces by name, and grants its clients nothing", () => {
    for (const tls of [false, true]) {
      const { at, report } = withKafka({ listeners: [{ ...PLAIN, tls, networkPolicyPeers: METERS }, MAIN] });
      const entry = { type: "internal", port: 9096, authentication: "none", namespaces: ["meters"] };
      assert.deepEqual(at("listeners.additional"), { plain: tls ? entry : { ...entry, tls } });
      assert.deepEqual([at("security.networkPolicies"), at("users.anonymous")], [true, undefined]);
      assert.match(report, /neither write nor read until you give them roles in users\.anonymous\.roles/);
    }
  });

  it("leaves the choice of namespaces to the user if the source has none", () => {
    for (const networkPolicyPeers of [
      undefined,
      [{ namespaceSelector: {} }],
      [{ ...METERS[0], podSelector: { matchLabels: { a: "b" } } }],
    ]) {
      const { at, report } = withKafka({ listeners: [{ ...PLAIN, networkPolicyPeers }, MAIN] });
      assert.deepEqual([at("listeners"), at("security")], [undefined, { mode: "scram-tls" }]);
      assert.match(report, /^listener plain .*authentication: none.*users\.anonymous/m);
    }
  });

  it("reports that the client listener requires a login, even if another listener already does", () => {
    assert.match(withKafka({ listeners: [{ ...PLAIN, tls: true }, ROUTE] }).report, /^clients must log in/m);
  });

  it("uses the plaintext mode only if anonymous clients may do everything in the source", () => {
    const listeners = [PLAIN, { ...PLAIN, name: "tls", port: 9093, tls: true }];
    const mode = (kafka: Tree) => withoutUsers({ listeners, ...kafka }).at("security.mode");
    const authorization = { type: "simple" };
    assert.equal(mode({}), undefined);
    assert.equal(mode({ authorization: { ...authorization, superUsers: ["ANONYMOUS"] } }), undefined);
    assert.equal(mode({ authorization }), "scram-tls");
  });
});

describe("import: TLS options and connection limits", () => {
  const cases: readonly (readonly [title: string, config: Tree, security: Tree, report: RegExp])[] = [
    ["one version", { "ssl.enabled.protocols": "TLSv1.3" }, { tlsVersions: ["TLSv1.3"] }, /^(?![^]*ssl\.)/],
    [
      "old versions",
      { "ssl.enabled.protocols": "TLSv1.1, TLSv1.2" },
      { tlsVersions: ["TLSv1.2"] },
      /does not offer TLSv1\.1$/m,
    ],
    [
      "suites for an RSA key and TLS 1.2",
      { "ssl.cipher.suites": `${RSA},TLS_RSA_WITH_AES_128_CBC_SHA` },
      { tlsVersions: ["TLSv1.2"], cipherSuites: [ECDSA] },
      /does not offer TLS_RSA_WITH_AES_128_CBC_SHA; suites for RSA become/,
    ],
    [
      "only unsupported suites",
      { "ssl.cipher.suites": "TLS_RSA_WITH_AES_128_CBC_SHA" },
      { tlsVersions: ["TLSv1.3", "TLSv1.2"] },
      /does not offer TLS_RSA/,
    ],
    ["ssl.protocol", { "ssl.protocol": "TLSv1.2" }, {}, /ssl\.protocol: it does not limit/],
    // Strimzi ignores every property that starts with "listener.".
    ["a listener's property", { "listener.name.inside-9092.ssl.enabled.protocols": "TLSv1.3" }, {}, /inside-9092/],
  ];
  for (const [title, config, security, expected] of cases)
    it(`converts or reports ${title}`, () => {
      const { at, report } = withKafka({ config });
      assert.deepEqual(at("security"), { mode: "scram-tls", ...security });
      assert.match(report, expected);
    });

  it("imports Strimzi's limits, except a limit that would block the stack's Jobs", () => {
    const configuration = { maxConnections: 500, maxConnectionCreationRate: 40 };
    const listeners = [MAIN, { ...MAIN, name: "apps", port: 9096 }, ROUTE].map((one) => ({ ...one, configuration }));
    const { at, report } = withKafka({ listeners });
    assert.deepEqual(at("listeners"), {
      client: { maxConnectionCreationRate: 40 },
      additional: { apps: { type: "internal", port: 9096, ...configuration } },
    });
    assert.equal(at("externalAccess.maxConnections"), 500);
    assert.match(report, /maxConnections of listener main .*client-limit-blocks-jobs/);
  });

  it("imports the properties of the listeners of Bitnami's chart", () => {
    const values = {
      listeners: {
        client: { name: "APPS", protocol: "SASL_SSL" },
        extraListeners: [{ name: "VPN_A", containerPort: 9097, protocol: "SASL_SSL" }],
      },
      overrideConfiguration: {
        "ssl.enabled.protocols": "TLSv1.3",
        "listener.name.apps.max.connection.creation.rate": 30,
        "listener.name.vpn_a.ssl.enabled.protocols": "TLSv1.2",
        "listener.name.vpn_a.max.connections": 70,
        "listener.name.internal.max.connections": 9,
      },
    };
    const { at, report } = checked(fromBitnami(values));
    assert.deepEqual(at("security.tlsVersions"), ["TLSv1.3"]);
    assert.deepEqual(at("listeners"), {
      client: { maxConnectionCreationRate: 30 },
      additional: { vpna: { type: "internal", port: 9097, tlsVersions: ["TLSv1.2"], maxConnections: 70 } },
    });
    assert.match(report, /listener\.name\.internal\.max\.connections/);
    assert.equal(checked(fromBitnami({ ...values, image: { tag: "3.9.0" } })).at("listeners.additional"), undefined);
  });
});

describe("import --strimzi: Routes", () => {
  const routes = (configuration: Tree, kafka: Tree = {}) =>
    withKafka({ listeners: [MAIN, { ...ROUTE, configuration }], ...kafka });

  it("imports hosts that the old Routes do not hold, with labels, annotations and source ranges", () => {
    const annotations = { [ALLOW_LIST]: "198.51.100.0/24 192.0.2.7", team: "data" };
    const { at, report } = routes(
      {
        bootstrap: { host: "kafka.apps.shop.test", annotations, labels: { router: "inner", role: "entry" } },
        brokers: [0, 1, 2].map((broker) => ({ broker, host: `b${broker}.apps.shop.test`, advertisedPort: 8443 })),
        perBrokerLabelsTemplate: { role: "broker", node: "{nodeId}" },
      },
      { template: { perPodRoute: { metadata: { annotations, labels: { router: "inner" } } } } },
    );
    assert.deepEqual(at("externalAccess"), {
      enabled: true,
      type: "route",
      hostTemplate: "new-b{id}.apps.shop.test",
      bootstrapHost: "new-kafka.apps.shop.test",
      advertisedPort: 8443,
      routeLabels: { router: "inner" },
      sourceRanges: ["192.0.2.7/32", "198.51.100.0/24"],
      annotations: { team: "data" },
    });
    assert.match(report, /lacks the labels role, node/);
    assert.doesNotMatch(report, /perPodRoute/);
  });

  it("derives the hosts that OpenShift has generated from another host, or asks for them", () => {
    const hosts = ({ at }: ImportedFile) => [at("externalAccess.bootstrapHost"), at("externalAccess.hostTemplate")];
    const status = { listeners: [{ name: "outside", addresses: [{ host: "events.apps.shop.test", port: 443 }] }] };
    assert.deepEqual(hosts(withoutUsers({ listeners: [MAIN, ROUTE] }, status)), [
      "new-events.apps.shop.test",
      "new-events-{id}.apps.shop.test",
    ]);
    assert.deepEqual(hosts(routes({ hostTemplate: "b-{nodeId}.shop.test" })), [
      "new-b-bootstrap.shop.test",
      "new-b-{id}.shop.test",
    ]);
    assert.match(routes({}).report, /replace the placeholders new-outside-\{id\}\.apps\.example\.com/);
  });

  it("leaves out Routes that admit different networks, or that take no passwords", () => {
    const allow = (range: string) => ({ [ALLOW_LIST]: range });
    const mixed = routes({
      bootstrap: { annotations: allow("192.0.2.7") },
      perBrokerAnnotationsTemplate: allow("192.0.2.8"),
    });
    assert.equal(mixed.at("externalAccess"), undefined);
    assert.match(mixed.report, /^listener outside .*route-metadata-reserved/m);
    const { at, report } = withKafka({ listeners: [MAIN, { ...ROUTE, authentication: { type: "tls" } }] });
    assert.equal(at("externalAccess"), undefined);
    assert.match(report, /only the first route listener with TLS and SCRAM/);
  });
});
