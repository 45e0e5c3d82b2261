import assert from "node:assert/strict";
import { getCiphers } from "node:tls";
import {
  brokerProperties,
  clusterWideBrokerConfig,
  controllerProperties,
} from "../../../../../components/brokers/config/serverProperties.ts";
import { findListenerBlocker } from "../../../../../components/rollout/job/preflight/listeners.ts";
import type { SettingsInput } from "../../../../../components/schema.ts";
import { findBrokerConfigChanges } from "../../../../../components/topics/job/applyBrokerConfig.ts";
import { findRiskyChanges } from "../../../../../deploy/affected/changes.ts";
import type { KafkaClusterClient } from "../../../../../kafka/client/connection.ts";
import { flattenProperties } from "../../../../../kafka/properties.ts";
import { clusterTlsOffer, SUPPORTED_CIPHER_SUITES } from "../../../../../kafka/security/listenerOptions.ts";
import { listenerModeState, nextSecurityStep } from "../../../../../kafka/security/steps.ts";
import { deepMergeSettings } from "../../../../../stacks/settings/merge.ts";
import { flattenAppliedSettings } from "../../../../../stacks/state/appliedSettings.ts";
import { planPodChanges } from "../../../../../stacks/state/restartPlan.ts";
import { withApps } from "../../../../support/settings/additionalListeners.ts";
import { uncheckedSettings } from "../../../../support/settings/changes.ts";
import { settingsProblems } from "../../../../support/settings/load.ts";

const BASE = withApps({}, { kafka: { replicas: 3 }, controllers: { mode: "dedicated" } });
const settingsWith = (change: SettingsInput = {}) => uncheckedSettings(deepMergeSettings(BASE, change));
const apps = (keys: object): SettingsInput => ({ listeners: { additional: { apps: keys } } });
const options = (properties: Parameters<typeof flattenProperties>[0]) =>
  flattenProperties(properties)
    .filter(([key]) => /protocols$|suites$|max\.connection/.test(key))
    .map((entry) => entry.join("="));

const NEW_SUITE = "TLS_CHACHA20_POLY1305_SHA256";
const OLD_SUITE = "TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA256";

describe("TLS options and connection limits", () => {
  it("reach the listeners that set them, while controllers get only the cluster's options", () => {
    const settings = settingsWith({
      security: { cipherSuites: [NEW_SUITE, OLD_SUITE] },
      listeners: {
        client: { tlsVersions: ["TLSv1.3"], maxConnectionCreationRate: 50 },
        additional: { apps: { certificate: { secret: "corp-tls" }, maxConnections: 7 } },
      },
      externalAccess: {
        enabled: true,
        hostTemplate: "b{id}.corp.test",
        mirrorPort: 9099,
        tlsVersions: ["TLSv1.2"],
        maxConnections: 9,
      },
    });
    const cluster = ["ssl.enabled.protocols=TLSv1.3,TLSv1.2", `ssl.cipher.suites=${NEW_SUITE},${OLD_SUITE}`];
    assert.deepEqual(options(controllerProperties(settings)), cluster);
    assert.deepEqual(options(brokerProperties(settings)), [
      ...cluster,
      "listener.name.client_tls.ssl.enabled.protocols=TLSv1.3",
      "listener.name.external.ssl.enabled.protocols=TLSv1.2",
      "listener.name.mirror.ssl.enabled.protocols=TLSv1.2",
      `listener.name.extra_apps.ssl.cipher.suites=${NEW_SUITE},${OLD_SUITE},TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256`,
      "listener.name.client_tls.max.connection.creation.rate=50",
      "listener.name.external.max.connections=9",
      "listener.name.extra_apps.max.connections=7",
    ]);
  });

  it("restart only the nodes that cannot apply them while they run", () => {
    const restarted = (change: SettingsInput) =>
      planPodChanges(flattenAppliedSettings(settingsWith()), settingsWith(change)).flatMap(({ role, restart }) =>
        restart ? [role] : [],
      );
    assert.deepEqual(restarted({ security: { tlsVersions: ["TLSv1.3"] } }), ["controllers", "brokers"]);
    assert.deepEqual(restarted(apps({ tlsVersions: ["TLSv1.3"] })), ["brokers"]);
    assert.deepEqual(restarted({ security: { tlsVersions: ["TLSv1.2", "TLSv1.3"] } }), []);
    assert.deepEqual(restarted(apps({ maxConnections: 7 })), []);
    assert.equal(
      clusterWideBrokerConfig(settingsWith(apps({ maxConnections: 7 })))["listener.name.extra_apps.max.connections"],
      "7",
    );
  });

  it("lift a removed limit although the broker started with it", async () => {
    const name = "listener.name.extra_apps.max.connections";
    const [fromFile, fromDefault] = [4, 5];
    const synonyms = [
      { name, value: "7", source: fromFile },
      { name: "max.connections", value: "2147483647", source: fromDefault },
    ];
    const call = () => Promise.resolve({ results: [{ errorCode: 0, configs: [{ name, value: "7", synonyms }] }] });
    const brokers = [{ id: 0, host: "kafka-0", port: 9092 }] as unknown as Parameters<
      typeof findBrokerConfigChanges
    >[2];
    const changes = await findBrokerConfigChanges({ call } as unknown as KafkaClusterClient, {}, brokers);
    assert.deepEqual(changes, [{ key: name, from: "7", to: "2147483647" }]);
  });

  it("are compared with the running brokers, so that rendered manifests cannot split the cluster", async () => {
    const configs = Object.entries({ "ssl.enabled.protocols": "TLSv1.2", "ssl.cipher.suites": OLD_SUITE }).map(
      ([name, value]) => ({ name, value }),
    );
    const call = () => Promise.resolve({ brokers: [{ nodeId: 0 }], results: [{ configs }] });
    const check = (cipherSuites: string[]) =>
      findListenerBlocker({ call } as unknown as KafkaClusterClient, { tls: clusterTlsOffer({ cipherSuites }) });
    assert.match((await check([NEW_SUITE, "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384"])) ?? "", /could not connect/);
    assert.equal(await check([NEW_SUITE, OLD_SUITE]), undefined);
  });

  it("are compared with the defaults if the next settings choose none", async () => {
    const check = (input: SettingsInput) => {
      const configs = flattenProperties(brokerProperties(uncheckedSettings(input))).map(([name, value]) => ({
        name,
        value,
      }));
      const call = () => Promise.resolve({ brokers: [{ nodeId: 0 }], results: [{ configs }] });
      return findListenerBlocker({ call } as unknown as KafkaClusterClient, {});
    };
    const chacha = { tlsVersions: ["TLSv1.3" as const], cipherSuites: ["TLS_CHACHA20_POLY1305_SHA256"] };
    assert.match((await check({ security: { mode: "scram-tls", ...chacha } })) ?? "", /could not connect/);
    for (const mode of ["scram-tls", "scram", "plaintext"] as const)
      assert.equal(await check({ security: { mode } }), undefined);
  });

  it("get a remedy without the inherited suites that the listener cannot use", () => {
    const security = { tlsVersions: ["TLSv1.3" as const], cipherSuites: [NEW_SUITE] };
    const [problem] = settingsProblems(withApps({ tlsVersions: ["TLSv1.2"] }, { security }));
    assert.match(problem?.remedy ?? "", /cipherSuites="\[TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384\]"/);
  });

  it("count as a change that affects clients only if they become stricter", () => {
    const titles = (from: SettingsInput, to: SettingsInput) =>
      findRiskyChanges([settingsWith(from)], settingsWith(to)).map(({ title }) => title);
    const strict = apps({ tlsVersions: ["TLSv1.3"], maxConnections: 7 });
    assert.deepEqual(titles({}, strict), [
      "Listener apps on port 9096 no longer accepts TLSv1.2 and serves at most 7 connections on each broker",
    ]);
    assert.deepEqual(titles(strict, {}), []);
  });

  it("stay in listeners.client while the security mode changes", () => {
    const open = listenerModeState(settingsWith({ listeners: { client: { maxConnectionCreationRate: 50 } } }));
    const switched = nextSecurityStep(nextSecurityStep(open, "scram"), "scram");
    assert.deepEqual(switched.alongside?.listeners.client, { port: 9092 });
  });

  it("allow only suites that Node.js has", () => {
    const toOpenSsl = (suite: string) =>
      suite.includes("_WITH_")
        ? suite.replace(/^TLS_|_WITH|_CBC|(?<=POLY1305)_SHA256|(?<=AES)_/g, "").replaceAll("_", "-")
        : suite;
    assert.deepEqual(
      SUPPORTED_CIPHER_SUITES.filter((suite) => !getCiphers().includes(toOpenSsl(suite).toLowerCase())),
      [],
    );
  });
});
