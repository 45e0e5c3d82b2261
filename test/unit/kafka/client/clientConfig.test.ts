import assert from "node:assert/strict";
import { formatJaasConfig } from "../../../../kafka/access/jaas.ts";
import { parseBrokerList, parseClientConfig } from "../../../../kafka/client/clientConfig.ts";
import { formatPropertyLine } from "../../../../kafka/properties.ts";

const FILES: Readonly<Record<string, string>> = { "/ca.crt": "the authority", "/tls.pem": "certificate and key" };
const parse = (text: string) => parseClientConfig("f", text, (path) => FILES[path] ?? assert.fail(path));
const lines = (entries: readonly [string, string][]) =>
  entries.map((entry) => `${formatPropertyLine(entry)}\n`).join("");
const LOGIN = formatJaasConfig("SCRAM-SHA-512", { username: "orders", password: 'a"b\\c' });
const scram = (protocol: string) =>
  lines([
    ["security.protocol", protocol],
    ["sasl.mechanism", "SCRAM-SHA-512"],
    ["sasl.jaas.config", LOGIN],
    ["ssl.truststore.type", "PEM"],
    ["ssl.truststore.location", "/ca.crt"],
  ]);

describe("client config", () => {
  it("accepts PLAINTEXT, which is also the default", () => {
    assert.deepEqual(parse(""), { protocol: "PLAINTEXT" });
    assert.deepEqual(parse("security.protocol=PLAINTEXT"), { protocol: "PLAINTEXT" });
  });

  it("reads SASL credentials in the format of Kafka's tools", () => {
    const sasl = { mechanism: "SCRAM-SHA-512", username: "orders", password: 'a"b\\c' };
    assert.deepEqual(parse(scram("SASL_PLAINTEXT")), { protocol: "SASL_PLAINTEXT", sasl });
    assert.deepEqual(parse(scram("SASL_SSL")), { protocol: "SASL_SSL", sasl, tls: { ca: "the authority" } });
  });

  it("reads a client certificate from a PEM key store", () => {
    const text = "security.protocol=SSL\nssl.keystore.type=PEM\nssl.keystore.location=/tls.pem\n";
    const pem = FILES["/tls.pem"];
    assert.deepEqual(parse(text), { protocol: "SSL", tls: { cert: pem, key: pem } });
  });

  it("refuses unsupported values and keys, and reports which one it found", () => {
    assert.throws(() => parse("security.protocol=TLS"), {
      message: /^f: found security.protocol=TLS, expected PLAINTEXT or/,
    });
    assert.throws(() => parse("ssl.truststore.type=JKS"), {
      message: "f: found ssl.truststore.type=JKS, expected PEM",
    });
    assert.throws(() => parse("\nssl.protocol=x"), { message: /^f: found key ssl.protocol, expected one of/ });
    assert.throws(() => parse("ssl.endpoint.identification.algorithm="), { message: /expected https$/ });
  });

  it("reports missing or invalid SASL settings without printing the password", () => {
    assert.throws(() => parse("security.protocol=SASL_SSL"), { message: /^f: key sasl.mechanism is missing/ });
    const broken =
      "security.protocol=SASL_SSL\nsasl.mechanism=PLAIN\nsasl.jaas.config=Module required password=hidden;";
    assert.throws(
      () => parse(broken),
      (error: Error) =>
        /sasl.jaas.config is missing or invalid/.test(error.message) && !error.message.includes("hidden"),
    );
  });

  it("reads a broker list", () => {
    assert.deepEqual(parseBrokerList("a:1, b.c:65535"), ["a:1", "b.c:65535"]);
    for (const bad of ["", "a", "a:0", "a:65536", "a:1 b:2"])
      assert.throws(() => parseBrokerList(bad), /expected host:port/);
  });
});
