/** Imports listeners and users with client certificates. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { readClusterFromBitnami } from "../../../../cli/import/bitnami/index.ts";
import { readClusterFromStrimzi } from "../../../../cli/import/strimzi/index.ts";
import { CA_CERTIFICATE } from "../../../support/security/caCertificate.ts";
import { createTestCa } from "../../../support/security/certificates.ts";
import { type ImportedFile, importedFile } from "./importedFile.ts";
import { cluster, documents, inFolder, resource, specs, type Tree } from "./strimziFixtures.ts";

function checked(file: ImportedFile): ImportedFile {
  assert.deepEqual(file.errors, []);
  return file;
}

describe("import --strimzi: client certificates", () => {
  const MUTUAL = { name: "mutual", port: 9096, type: "internal", tls: true, authentication: { type: "tls" } };
  const user = (name: string, type: string) =>
    resource("KafkaUser", { ...specs().KafkaUser, authentication: { type } }, { name });
  const secret = (pem: string, name = "events-clients-ca-cert") =>
    JSON.stringify({
      apiVersion: "v1",
      kind: "Secret",
      metadata: { name },
      data: { "ca.crt": Buffer.from(pem).toString("base64"), "ca.password": "c3RvcmU=" },
    });
  function imported(listeners: readonly Tree[], others: readonly string[], spec: Tree = {}): ImportedFile {
    const text = documents(cluster({ Kafka: { kafka: { ...specs().Kafka.kafka, listeners }, ...spec } }), ...others);
    return checked(inFolder({ "all.yaml": text }, (folder) => importedFile(readClusterFromStrimzi(folder))));
  }
  const login = ({ at }: ImportedFile, name: string) =>
    ["certificate", "certificateSubjects", "password"].map((key) => at(`users.items.${name}.${key}`));
  const PASSWORD = [undefined, undefined, undefined];

  it("gives tls users certificates from the platform, and trusts those on each listener with tls authentication", () => {
    const outside = { ...MUTUAL, name: "outside", port: 9097, type: "loadbalancer" };
    const clientsCa = { validityDays: 90, certificateExpirationPolicy: "replace-key" };
    const others = [user("orders", "tls"), user("kafka-admin", "tls"), secret(CA_CERTIFICATE)];
    const file = imported([MUTUAL, outside], others, { clientsCa });
    assert.deepEqual(file.at("listeners.additional.mutual"), { type: "internal", port: 9096, clientCa: "platform" });
    assert.equal(file.at("listeners.additional.outside.clientCa"), "platform");
    assert.deepEqual(file.at("certificates"), { clients: { duration: "90d", renewBefore: "30d" } });
    assert.deepEqual([login(file, "orders"), login(file, "billing")], [[true, undefined, false], PASSWORD]);
    assert.equal(file.at("users.items.kafka-admin"), undefined);
    assert.match(file.report, /^orders get new certificates .*old ones are not accepted.*must restart/m);
    assert.match(file.report, /^clientsCa\.certificateExpirationPolicy: /m);
    assert.match(file.report, /^Secret events-clients-ca-cert: .*only for users of type tls-external/m);
    assert.doesNotMatch(file.report, /clients connect to port/);
  });

  it("keeps the certificates of all users if some are tls-external and their CA is in the files", () => {
    const file = imported([MUTUAL], [user("orders", "tls"), user("partner", "tls-external"), secret(CA_CERTIFICATE)]);
    assert.equal(file.at("listeners.additional.mutual.clientCa"), "company");
    assert.deepEqual(file.at("certificates.clients"), { companyCas: { company: CA_CERTIFICATE } });
    for (const name of ["orders", "partner"])
      assert.deepEqual(login(file, name), [undefined, { company: [`CN=${name}`] }, false]);
    assert.match(file.report, /does not renew the certificates of orders;/);
    assert.doesNotMatch(file.notes.join("\n"), /Secret events|1 Secret/);
  });

  it("asks for the CA of tls-external users, and does not use the CA of another cluster", () => {
    const file = imported([MUTUAL], [user("partner", "tls-external"), secret(CA_CERTIFICATE, "logs-clients-ca-cert")]);
    assert.deepEqual(login(file, "partner"), [true, undefined, false]);
    assert.match(file.report, /add the output of "kubectl get secret events-clients-ca-cert -o yaml"/);
  });

  it("falls back to passwords if a rule refuses the CA, and copies no key", () => {
    const { cert, key } = createTestCa("clients");
    for (const pem of ["no certificate", cert + key]) {
      const file = imported([MUTUAL], [user("partner", "tls-external"), secret(pem)]);
      assert.deepEqual([file.at("listeners"), login(file, "partner")], [undefined, PASSWORD]);
      assert.match(file.report, /^partner log in with a password instead of a certificate/m);
      assert.doesNotMatch(file.text, /BEGIN/);
    }
  });

  it("falls back to passwords if the listener's type does not support client certificates", () => {
    const file = imported([{ ...MUTUAL, type: "nodeport" }], [user("orders", "tls")]);
    assert.deepEqual([file.at("listeners"), login(file, "orders")], [undefined, PASSWORD]);
    assert.match(file.report, /^listener mutual .*only an internal or loadBalancer entry/m);
  });
});

describe("import --bitnami: client certificates", () => {
  const imported = (values: Tree): ImportedFile =>
    checked(
      inFolder({ "values.yaml": JSON.stringify(values) }, (folder) =>
        importedFile(readClusterFromBitnami([join(folder, "values.yaml")])),
      ),
    );
  const extra = { name: "CERTS", containerPort: 9097, protocol: "SSL" };

  it("imports SSL listeners that require certificates, which is the chart's default", () => {
    const { at, report } = imported({ listeners: { client: { protocol: "SSL" }, extraListeners: [extra] } });
    assert.deepEqual(at("listeners.additional"), {
      certs: { type: "internal", port: 9097, clientCa: "platform" },
      mtls: { type: "internal", port: 9095, clientCa: "platform" },
    });
    assert.match(report, /^listeners\.client: .*connect to port 9095.*certificate: true.*companyCas/m);
  });

  it("prefers a listener's sslClientAuth to tls.sslClientAuth", () => {
    const extraListeners = [extra, { ...extra, name: "OWN", containerPort: 9098, sslClientAuth: "required" }];
    const listeners = { client: { protocol: "SSL" }, extraListeners };
    const { at, report } = imported({ listeners, tls: { sslClientAuth: "requested" } });
    assert.deepEqual(Object.keys(at("listeners.additional") as Tree), ["own"]);
    assert.match(report, /extraListeners\[CERTS\]: it has no SASL, .*authentication: none/);
  });

  it("imports mtls from an old chart, unless its Kafka release does not support additional listeners", () => {
    const values = { replicaCount: 3, auth: { clientProtocol: "mtls" } };
    assert.equal(imported(values).at("listeners.additional.mtls.clientCa"), "platform");
    const { at, report } = imported({ ...values, image: { tag: "3.5.0" } });
    assert.equal(at("listeners.additional"), undefined);
    assert.match(report, /^auth\.clientProtocol: the rule additional-listener-old-kafka/m);
  });
});
