/** Tests that the recommended client properties have valid values, and that the ConfigMap contains no secret. */
import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../components/schema.ts";
import { type JavaClientKind, knownClientConfigKeys } from "../../../../kafka/catalogue/catalogue.ts";
import { validateClientConfigValue } from "../../../../kafka/catalogue/validateValue.ts";
import { settingsProblems } from "../../../support/settings/load.ts";

const found = (rule: string, clients: SettingsInput["clients"]): string[] =>
  settingsProblems({ clients })
    .filter((problem) => problem.rule === rule)
    .map(({ path }) => path)
    .sort();

describe("validation of client properties", () => {
  const values: [client: JavaClientKind, key: string, value: string, expected: string | undefined][] = [
    ["producer", "linger.ms", "20ms", "a whole number"],
    ["producer", "linger.ms", "20", undefined],
    ["producer", "buffer.memory", "64Mi", "a whole number"],
    ["producer", "acks", "2", "one of all, -1, 0, 1"],
    ["producer", "compression.type", "uncompressed", "one of none, gzip, snappy, lz4, zstd"],
    ["producer", "compression.gzip.level", "10", "1 to 9, or -1"],
    ["producer", "metadata.max.idle.ms", "4999", "at least 5000"],
    ["producer", "security.protocol", "sasl_ssl", undefined],
    ["producer", "security.protocol", "SASL-SSL", "one of PLAINTEXT, SASL_PLAINTEXT, SASL_SSL, SSL"],
    ["consumer", "session.timeout.ms", "45s", "a whole number"],
    ["consumer", "enable.auto.commit", "no", "true or false"],
    ["consumer", "enable.auto.commit", "False", undefined],
    ["consumer", "auto.offset.reset", "latest", undefined],
    ["consumer", "auto.offset.reset", "by_duration:P1D", undefined],
    ["consumer", "queued.min.messages", "any", undefined],
  ];
  for (const [client, key, value, expected] of values)
    it(`${expected === undefined ? "accepts" : "rejects"} ${key}=${value} for a ${client}`, () => {
      assert.equal(validateClientConfigValue(client, key, value), expected);
    });

  it("knows separate sets of keys for producers and consumers", () => {
    assert.ok(
      knownClientConfigKeys("producer").includes("linger.ms") &&
        !knownClientConfigKeys("consumer").includes("linger.ms"),
    );
    assert.ok(
      knownClientConfigKeys("consumer").includes("group.id") && !knownClientConfigKeys("producer").includes("group.id"),
    );
  });

  it("refuses invalid values in a stack file, except for references that an application resolves", () => {
    const clients = {
      producer: { "linger.ms": "20ms", "batch.size": "${env:BATCH}" },
      consumer: { "auto.offset.reset": "first", "my.interceptor.interval": "10s" },
    };
    assert.deepEqual(found("property-value-invalid", clients), [
      'clients.consumer["auto.offset.reset"]',
      'clients.producer["linger.ms"]',
    ]);
  });
});

describe("secrets in the recommended client settings", () => {
  const jaas = (password: string) =>
    `org.apache.kafka.common.security.plain.PlainLoginModule required username="a" password="${password}";`;

  it("are refused wherever they would end up in a ConfigMap", () => {
    const clients = {
      namespaces: { shop: { env: { DB_PASSWORD: "x", KAFKA_JAAS: jaas("x") } } },
      producer: { "sasl.jaas.config": jaas("x"), "ssl.keystore.key": "-----BEGIN PRIVATE KEY-----\nx" },
      consumer: { "ssl.truststore.password": "x", "basic.auth.user.info": "a:x" },
    };
    const paths = found("secret-in-plain-text", clients);
    assert.deepEqual(paths, [
      'clients.consumer["basic.auth.user.info"]',
      'clients.consumer["ssl.truststore.password"]',
      "clients.namespaces.shop.env.DB_PASSWORD",
      "clients.namespaces.shop.env.KAFKA_JAAS",
      'clients.producer["sasl.jaas.config"]',
      'clients.producer["ssl.keystore.key"]',
    ]);
  });

  it("do not include references, public certificates, file paths or the name of a Secret", () => {
    const clients = {
      namespaces: { shop: { env: { KAFKA_SECRET: "kafka-client", DB_PASSWORD_FILE: "/run/db" } } },
      producer: { "sasl.jaas.config": jaas("${env:KAFKA_PASSWORD}"), "ssl.keystore.location": "/run/keys.p12" },
      consumer: {
        "ssl.truststore.password": "${file:/run/login:password}",
        "ssl.truststore.certificates": "-----BEGIN CERTIFICATE-----\nx",
      },
    };
    assert.deepEqual(found("secret-in-plain-text", clients), []);
  });
});
