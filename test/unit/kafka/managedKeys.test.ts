/** The remedy for a key that the platform manages must lead to a real setting, or state that there is none. */
import assert from "node:assert/strict";
import { parseSettingPath } from "../../../components/shared/settings/path.ts";
import { knownConfigKeys } from "../../../kafka/catalogue/catalogue.ts";
import { managedBrokerKeyReason } from "../../../kafka/managedKeys.ts";
import { isSettingPath } from "../../../stacks/settings/schemaKeys.ts";
import { stackWithListeners, withApps } from "../../support/settings/additionalListeners.ts";
import { settingsProblems } from "../../support/settings/load.ts";

function remedyFor(key: string, value = "1"): string {
  const problems = settingsProblems(stackWithListeners({}, { kafka: { config: { [key]: value } } }));
  return problems.find(({ rule }) => rule === "owned-broker-key")?.remedy ?? "accepted";
}

describe("the remedies for managed broker keys", () => {
  const REMEDIES: readonly (readonly [key: string, remedy: RegExp])[] = [
    ["ssl.client.auth", /add a listener with clientCa/],
    ["listener.name.external.ssl.client.auth", /add a listener with clientCa/],
    ["sasl.enabled.mechanisms", /only with SCRAM-SHA-512, tokens .* or certificates .* no setting for PLAIN/],
    ["listener.name.client.sasl.enabled.mechanisms", /no setting for PLAIN/],
    ["listener.name.client.plain.sasl.jaas.config", /users\.items/],
    ["listener.name.external.oauthbearer.sasl.oauthbearer.expected.issuer", /^use security\.tokens instead$/],
    ["ssl.enabled.protocols", /^use security\.tlsVersions instead$/],
    ["ssl.protocol", /^use security\.tlsVersions instead$/],
    ["ssl.cipher.suites", /^use security\.cipherSuites instead$/],
    ["listener.name.external.ssl.cipher.suites", /^use externalAccess\.cipherSuites instead$/],
    ["listener.name.EXTRA_APPS.max.connections", /^use listeners\.additional\.apps\.maxConnections instead$/],
    ["listener.name.client_tls.max.connection.creation.rate", /^use listeners\.client\.maxConnectionCreationRate /],
    ["listener.name.plain-9092.max.connections", /^use maxConnections in listeners\.client, externalAccess or /],
    ["listener.name.replication_tls.max.connections", /no setting/],
    ["listener.name.controller.ssl.enabled.protocols", /^use security\.tlsVersions instead$/],
    ["listener.name.client.connections.max.reauth.ms", /no setting/],
    ["ssl.provider", /no setting/],
    ["zookeeper.session.timeout.ms", /no setting/],
    ["controlled.shutdown.enable", /no setting/],
    ["authorizer.class.name", /no setting/],
    ["max.connections", /^accepted$/],
  ];
  for (const [key, remedy] of REMEDIES)
    it(`answer ${key}`, () => {
      assert.match(remedyFor(key), remedy);
    });

  it("refer only to settings that exist, and never to a security mode that the stack may already have", () => {
    const keys = ["3.9.1", "4.3.1"].flatMap((version) => knownConfigKeys(version, "broker"));
    const prefixes = ["", "listener.name.client.", "listener.name.extra_apps.", "listener.name.mirror."];
    const remedies = prefixes.flatMap((prefix) =>
      keys.map((key) => managedBrokerKeyReason(prefix + key)?.split("; ")[1] ?? ""),
    );
    const paths = new Set(remedies.flatMap((remedy) => remedy.match(/\b[a-zA-Z]+(?:\.[a-zA-Z]+)+/g) ?? []));
    assert.ok(paths.size > 20 && !paths.has("security.mode"));
    assert.deepEqual(
      [...paths].filter((path) => !isSettingPath(parseSettingPath(path))),
      [],
    );
  });
});

describe("the remedies for a listener's security settings", () => {
  const remedyOf = (keys: object) => settingsProblems(withApps(keys))[0]?.remedy ?? "accepted";

  it("never suggest a weaker value than the one that was written", () => {
    assert.match(remedyOf({ authentication: { type: "scram-sha-512" } }), /^remove it, because .* SCRAM-SHA-512/);
    assert.match(remedyOf({ authentication: "tls" }), /clientCa=platform/);
    assert.match(remedyOf({ cipherSuites: ["TLS_RSA_WITH_AES_256_GCM_SHA384"] }), /forward secrecy/);
    assert.match(remedyOf({ tlsVersions: ["TLSv1.1"] }), /before TLS 1\.2/);
  });
});
