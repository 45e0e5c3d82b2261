/** Imports the additional listeners of a Strimzi cluster and of Bitnami's chart. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { readClusterFromBitnami } from "../../../../cli/import/bitnami/index.ts";
import { readClusterFromStrimzi } from "../../../../cli/import/strimzi/index.ts";
import { type ImportedFile, importedFile } from "./importedFile.ts";
import { cluster, inFolder, specs, type Tree } from "./strimziFixtures.ts";

const SCRAM = { tls: true, authentication: { type: "scram-sha-512" } };
const MAIN = { name: "main", port: 9092, type: "internal", ...SCRAM };
const APPS = { name: "apps", port: 9096, type: "internal", ...SCRAM };
const OFFICE = { name: "office", port: 9095, type: "loadbalancer", ...SCRAM };
const DNS = "external-dns.kubernetes.io/hostname";
const AWS = "service.beta.kubernetes.io/aws-load-balancer-";
const NAME_LABEL = "kubernetes.io/metadata.name";
const CERTIFICATE = { secretName: "corp-tls", certificate: "tls.crt", key: "tls.key" };

/** Every file that these tests import must pass the check. */
function checked(file: ImportedFile): ImportedFile {
  assert.deepEqual(file.errors, []);
  return file;
}

function fromStrimzi(listeners: readonly Tree[], kafka: Tree = {}, pool: Tree = {}): ImportedFile {
  const { Kafka, KafkaNodePool } = specs();
  const text = cluster({
    Kafka: { kafka: { ...Kafka.kafka, listeners, ...kafka } },
    KafkaNodePool: { ...KafkaNodePool, ...pool },
  });
  return checked(inFolder({ "all.yaml": text }, (folder) => importedFile(readClusterFromStrimzi(folder))));
}

function office(configuration: Tree, others: Tree = {}, kafka: Tree = {}, pool: Tree = {}) {
  const { at, report } = fromStrimzi([MAIN, { ...OFFICE, configuration, ...others }], kafka, pool);
  return { listener: at("listeners.additional.office") as Tree, report };
}

describe("import --strimzi: additional listeners", () => {
  it("imports a load balancer listener with its class, ranges, annotations and certificate", () => {
    const { listener, report } = office({
      class: "service.k8s.aws/nlb",
      externalTrafficPolicy: "Local",
      loadBalancerSourceRanges: ["198.51.100.0/24"],
      brokerCertChainAndKey: CERTIFICATE,
      advertisedPortTemplate: "443",
      bootstrap: { annotations: { [DNS]: "kafka.shop.test.", [`${AWS}scheme`]: "internal", tier: "entry" } },
      brokers: [0, 1, 2].map((broker) => ({
        broker,
        advertisedHost: `b${broker}.shop.test`,
        annotations: { [DNS]: `b${broker}.shop.test`, [`${AWS}scheme`]: "internal", [`${AWS}name`]: `shop-${broker}` },
      })),
    });
    assert.deepEqual(listener, {
      type: "loadBalancer",
      port: 9095,
      advertisedPort: 443,
      hostTemplate: "new-b{id}.shop.test",
      bootstrapHost: "new-kafka.shop.test",
      annotations: { [DNS]: "{host}", [`${AWS}scheme`]: "internal" },
      bootstrapAnnotations: { tier: "entry" },
      brokerAnnotations: [0, 1, 2].map((id) => ({ [`${AWS}name`]: `new-shop-${id}` })),
      loadBalancerClass: "service.k8s.aws/nlb",
      sourceRanges: ["198.51.100.0/24"],
      trafficPolicy: "Local",
      certificate: { secret: "corp-tls" },
    });
    assert.match(report, /listener office .*listeners\.additional\.office; .*start with new-.*the Secret corp-tls/);
    assert.doesNotMatch(report, / of listener|kafka\.listeners/);
  });

  it("claims none of the old cluster's addresses and DNS records", () => {
    const { listener, report } = office({
      bootstrap: { loadBalancerIP: "192.0.2.9", annotations: { [DNS]: "a.shop.test, b.shop.test" } },
      brokers: [0, 1, 2].map((broker) => ({
        broker,
        advertisedHost: `192.0.2.${broker}`,
        loadBalancerIP: `192.0.2.${broker}`,
        annotations: { [`${AWS}eip-allocations`]: `eipalloc-${broker}` },
      })),
    });
    assert.doesNotMatch(JSON.stringify(listener), /192\.0\.2|eipalloc/);
    assert.deepEqual(listener["bootstrapAnnotations"], { [DNS]: "{host},new-b.shop.test" });
    assert.match(report, /bootstrap\.loadBalancerIP, configuration\.brokers\[0\]\.loadBalancerIP.*: the old cluster/);
    assert.match(report, /replace the placeholder new-office-\{id\}\.example\.com.*it lacks \S+eip-allocations/);
  });

  it("translates Strimzi's placeholders, and lets a broker's annotations replace the template", () => {
    const { listener } = office({
      advertisedHostTemplate: "{nodePodName}.shop.test",
      perBrokerAnnotationsTemplate: { node: "n{nodeId}" },
      bootstrap: { alternativeNames: ["192.0.2.9", "kafka.shop.test"] },
      brokers: [{ broker: 1, annotations: { own: "yes" } }],
    });
    assert.equal(listener["hostTemplate"], "new-kafka-{id}.shop.test");
    assert.equal(listener["bootstrapHost"], "new-kafka.shop.test");
    assert.deepEqual(listener["brokerAnnotations"], [{ node: "n{id}" }, { own: "yes" }, { node: "n{id}" }]);
  });

  it("counts brokers from 0, and reports entries for which it has no broker", () => {
    const brokers = [12, 10, 13, 11].map((broker) => ({
      broker,
      annotations: { [DNS]: `b${broker}.dc10.shop.test`, was: broker },
    }));
    const { listener, report } = office({ brokers });
    assert.equal(listener["hostTemplate"], "new-b{id}.dc10.shop.test");
    assert.deepEqual(
      listener["brokerAnnotations"],
      ["10", "11", "12"].map((was) => ({ [DNS]: "{host}", was })),
    );
    assert.match(report, /the entries of brokers 10, 11, 12 apply to brokers 0, 1, 2/);
    assert.match(report, /configuration\.brokers\[2\]\.annotations of listener office/);
  });

  it("keeps a load balancer internal if only a template or only the per-broker annotations specify that", () => {
    const internal = { [`${AWS}scheme`]: "internal" };
    const service = { metadata: { annotations: internal } };
    const bootstrap = { annotations: { [`${AWS}scheme`]: "internet-facing" } };
    const cases = [
      office({ bootstrap }, {}, { template: { externalBootstrapService: service, perPodService: service } }),
      office({}, {}, { template: { externalBootstrapService: service } }, { template: { perPodService: service } }),
      office({ createBootstrapService: false, perBrokerAnnotationsTemplate: internal }),
    ];
    for (const { listener } of cases)
      assert.deepEqual([listener["annotations"], listener["bootstrapAnnotations"]], [internal, undefined]);
  });

  it("leaves out the whole listener if a rule refuses its source ranges", () => {
    const { listener, report } = office({ loadBalancerSourceRanges: ["the office"] });
    assert.equal(listener, undefined);
    assert.match(report, /listener office .*: the rule external-source-range refuses/);
    assert.doesNotMatch(report, /it becomes/);
  });

  it("imports the ipBlock peers as source ranges only if brokers see the clients' addresses", () => {
    const networkPolicyPeers = [
      { ipBlock: { cidr: "10.1.0.0/16" } },
      { ipBlock: { cidr: "10.2.0.0/16", except: ["10.2.3.0/24"] } },
    ];
    const local = office({ externalTrafficPolicy: "Local" }, { networkPolicyPeers });
    assert.deepEqual(local.listener["sourceRanges"], ["10.1.0.0/16"]);
    assert.match(local.report, /^networkPolicyPeers\[1\] of listener office/m);
    const translated = office({}, { networkPolicyPeers });
    assert.equal(translated.listener["sourceRanges"], undefined);
    assert.match(translated.report, /^networkPolicyPeers\[0\], networkPolicyPeers\[1\] of .*or everybody/m);
  });

  it("admits the namespaces that peers select as a whole, and enables network policies", () => {
    const named = (name: string) => ({ namespaceSelector: { matchLabels: { [NAME_LABEL]: name } } });
    const networkPolicyPeers = [
      named("shop"),
      { namespaceSelector: { matchExpressions: [{ key: NAME_LABEL, operator: "In", values: ["crm", "shop"] }] } },
      { ...named("billing"), podSelector: { matchLabels: { app: "one" } } },
      { namespaceSelector: { matchExpressions: [{ key: NAME_LABEL, operator: "NotIn", values: ["guests"] }] } },
      { namespaceSelector: {} },
    ];
    const { at, report } = fromStrimzi([MAIN, { ...APPS, networkPolicyPeers }]);
    assert.deepEqual(at("listeners.additional"), {
      apps: { type: "internal", port: 9096, namespaces: ["shop", "crm"] },
    });
    assert.equal(at("security.networkPolicies"), true);
    assert.match(
      report,
      /^networkPolicyPeers\[2\], networkPolicyPeers\[3\], networkPolicyPeers\[4\] of listener apps/m,
    );
    assert.equal(fromStrimzi([MAIN, APPS]).at("security.networkPolicies"), undefined);
  });

  it("replaces names and ports that the stack cannot use, and keeps the others", () => {
    const { at, report } = fromStrimzi([
      MAIN,
      { ...APPS, name: "application", port: 9093 },
      { ...OFFICE, name: "external", port: 9094 },
      { ...APPS, name: "applicati", port: 9095 },
      { ...APPS, name: "2nd", port: 9100 },
    ]);
    const listeners = Object.entries(at("listeners.additional") as Record<string, Tree>);
    assert.deepEqual(
      listeners.map(([name, { port, advertisedPort }]) => [name, port, advertisedPort]),
      [
        ["applicat2", 9096, undefined],
        ["external2", 9097, 9094],
        ["applicati", 9095, undefined],
        ["x2nd", 9100, undefined],
      ],
    );
    assert.match(report, /listener application .*clients connect to port 9096, because 9093 is taken/);
  });

  it("makes the only listener an additional one if it has its own certificate", () => {
    const brokerCertChainAndKey = { ...CERTIFICATE, certificate: "chain.pem" };
    const { at, report } = fromStrimzi([{ ...APPS, configuration: { brokerCertChainAndKey } }]);
    assert.deepEqual(at("listeners.additional.apps.certificate"), { secret: "corp-tls" });
    assert.match(report, /create the Secret corp-tls in the stack's namespace, with chain\.pem as tls\.crt;/);
  });

  it("reports listeners without TLS, without a login, or of another type", () => {
    const others: Tree[] = [
      { ...OFFICE, tls: false },
      { ...OFFICE, authentication: undefined },
      ...["nodeport", "ingress", "tlsroute"].map((type) => ({ ...OFFICE, type })),
    ];
    for (const other of others) {
      const { at, notes } = fromStrimzi([other, MAIN]);
      assert.equal(at("listeners"), undefined);
      assert.match(notes.join("\n"), new RegExp(`^listener ${String(other["name"])} `, "m"), JSON.stringify(other));
    }
  });

  it("rejects more listeners or brokers than a cluster can have", () => {
    const listeners = Array.from({ length: 101 }, () => APPS);
    assert.throws(() => fromStrimzi(listeners), /found 101 listeners, expected at most 100/);
    assert.throws(() => office({}, {}, {}, { replicas: 9_999_999_999 }), /kafka\.replicas/);
  });

  it("reports every other field of Strimzi's listener configuration", () => {
    const fields = `ipFamilyPolicy ipFamilies finalizers publishNotReadyAddresses
      perBrokerLabelsTemplate allocateLoadBalancerNodePorts hostTemplate parentRefs preferredNodePortAddressType unheard`;
    const names = fields.split(/\s+/);
    const { report } = office({
      ...Object.fromEntries(names.map((name) => [name, "some"])),
      bootstrap: { labels: { "a.b/c": "d" }, alternativeNames: ["a.shop.test", "b.shop.test"] },
      brokers: [{ broker: 0, labels: { a: "b" }, advertisedPort: 9001 }],
    });
    for (const name of [...names, "bootstrap.labels", "bootstrap.alternativeNames", "brokers[0].labels"])
      assert.ok(report.includes(`configuration.${name}`), name);
    assert.match(report, /all brokers advertise the same port/);
  });
});

describe("import --bitnami: additional listeners", () => {
  const fromBitnami = (values: Tree): ImportedFile =>
    checked(
      inFolder({ "values.yaml": JSON.stringify(values) }, (folder) =>
        importedFile(readClusterFromBitnami([join(folder, "values.yaml")])),
      ),
    );
  const vpn = { name: "VPN_A", containerPort: 9097, protocol: "SASL_SSL", sslClientAuth: "" };

  it("imports extra listeners with SASL_SSL, and reports the others", () => {
    const extraListeners = [
      vpn,
      { ...vpn, name: "OPEN", protocol: "PLAINTEXT" },
      { ...vpn, name: "MUTUAL", sslClientAuth: "required" },
    ];
    const { at, report } = fromBitnami({ listeners: { extraListeners } });
    assert.deepEqual(at("listeners.additional"), { vpna: { type: "internal", port: 9097 } });
    assert.match(report, /extraListeners\[OPEN\]: .*authentication: none/);
    assert.match(report, /extraListeners\[MUTUAL\]: .* either passwords or client certificates/);
  });

  it("keeps the client port free", () => {
    const { at } = fromBitnami({ listeners: { extraListeners: [vpn] }, service: { ports: { client: 9097 } } });
    assert.deepEqual([at("listeners.client.port"), at("listeners.additional.vpna.port")], [9097, 9098]);
  });

  it("moves a listener off the ports of the metrics and the sidecar", () => {
    const extraListeners = [7071, 9080, 9081].map((containerPort) => ({
      ...vpn,
      name: `P${containerPort}`,
      containerPort,
    }));
    const { at, report } = fromBitnami({ listeners: { extraListeners } });
    assert.deepEqual(
      extraListeners.map(({ name }) => at(`listeners.additional.${name.toLowerCase()}.port`)),
      [7072, 9082, 9083],
    );
    assert.match(report, /clients connect to port 7072, because 7071 is taken/);
  });

  it("reports extra listeners that another value overrides, or that the Kafka release cannot have", () => {
    const cases = [
      { listeners: { extraListeners: [vpn], advertisedListeners: "VPN_A://vpn.shop.test:443" } },
      { listeners: { extraListeners: [vpn] }, image: { tag: "3.9.0" } },
    ];
    for (const values of cases) {
      const { at, notes } = fromBitnami(values);
      assert.equal(at("listeners.additional"), undefined);
      assert.match(notes.join("\n"), /listeners\.extraListeners/);
    }
  });

  it("imports the class, the bootstrap Service and a PEM certificate for external access", () => {
    const values = {
      listeners: { external: { protocol: "SASL_SSL" } },
      tls: { type: "PEM", existingSecret: "corp-tls" },
      service: { type: "LoadBalancer", loadBalancerIP: "192.0.2.9", annotations: { tier: "entry" } },
      externalAccess: { enabled: true, controller: { service: { loadBalancerClass: "service.k8s.aws/nlb" } } },
    };
    assert.deepEqual(fromBitnami(values).at("externalAccess"), {
      enabled: false,
      type: "loadBalancer",
      certificate: { secret: "corp-tls" },
      loadBalancerClass: "service.k8s.aws/nlb",
      bootstrapAnnotations: { tier: "entry" },
      addresses: { bootstrap: "192.0.2.9" },
    });
    const { at, report } = fromBitnami({ ...values, tls: { existingSecret: "corp-jks" } });
    assert.equal(at("externalAccess.certificate"), undefined);
    assert.match(report, /^tls: /m);
  });
});
