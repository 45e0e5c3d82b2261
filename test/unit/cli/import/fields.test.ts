/** Tests that an import drops nothing silently. Each field, property and config must change the result on its own. */
import assert from "node:assert/strict";
import { convertBrokerProperties } from "../../../../cli/import/brokerProperties.ts";
import { generateImportedStackFile } from "../../../../cli/import/stackFile.ts";
import { readClusterFromStrimzi } from "../../../../cli/import/strimzi/index.ts";
import { knownConfigKeys } from "../../../../kafka/catalogue/catalogue.ts";
import { defaultKafkaVersion } from "../../../../kafka/versions.ts";
import { cluster, inFolder, type Specs, specs } from "./strimziFixtures.ts";

const TODAY = "2026-12-01";

/**
 * The fields of Strimzi's v1, v1beta2 and v1beta1 resources, by parent path. A section that is always skipped as a
 * whole counts as one field.
 */
const FIELDS: Readonly<Record<keyof Specs, Readonly<Record<string, string>>>> = {
  Kafka: {
    kafka:
      "version=3.7.0 metadataVersion image config.num.io.threads=24 brokerRackInitImage livenessProbe readinessProbe jmxOptions metricsConfig metrics logging affinity tolerations template tieredStorage quotas tlsSidecar replicas=5",
    "kafka.listeners.0": "port=9095 type=route configuration.maxConnections=5 networkPolicyPeers tls=false",
    "kafka.listeners.0.authentication": "type=oauth validIssuerUri listenerConfig",
    "kafka.authorization": "type=opa superUsers=[admin] url authorizerClass supportsAdminApi tokenEndpointUri",
    "kafka.rack": "envVarName topologyKey=topology.kubernetes.io/zone type=environment-variable",
    "kafka.jvmOptions": "-XX -Xmx=3g -Xms=3g gcLoggingEnabled javaSystemProperties",
    "kafka.storage": "class deleteClaim kraftMetadata overrides selector size=5Gi type volumes",
    "kafka.resources": "claims limits requests",
    "kafka.template.pod":
      "affinity tolerations priorityClassName terminationGracePeriodSeconds=90 imagePullSecrets hostAliases volumes",
    "": "zookeeper topicOperator entityOperator clusterCa clientsCa cruiseControl jmxTrans kafkaExporter maintenanceTimeWindows=[monthly]",
    unheard: "of",
  },
  KafkaNodePool: {
    "": "replicas=5 roles=[broker,controller] template unheard",
    "storage.volumes.0":
      "class=fast deleteClaim kraftMetadata overrides selector size=7Gi type=ephemeral volumeAttributesClass",
    resources: "claims",
    "resources.requests": "cpu=3 memory=5Gi hugepages-2Mi",
    "resources.limits": "cpu=3 memory=9Gi",
    jvmOptions: "-XX -Xmx=3g -Xms=3g gcLoggingEnabled javaSystemProperties",
    "template.pod": "affinity priorityClassName terminationGracePeriodSeconds=90",
  },
  KafkaTopic: { "": "topicName=payments partitions=7 replicas=2 config.retention.ms=5000 unheard" },
  KafkaUser: {
    authentication: "type=tls password renewalDays validityDays",
    "authorization.acls.0": "type=deny host=10.0.0.1 operation=Write operations=[Write]",
    "authorization.acls.0.resource": "name=payments patternType=prefix type=group",
    quotas: "producerByteRate=9 consumerByteRate=9 requestPercentage=9 controllerMutationRate=9",
    "": "template unheard",
  },
};

/** Splits a path into keys. The name of a Kafka property stays one key, although it contains dots. */
const stepsOf = (path: string): string[] => {
  const [, before = "", name] = /^(.*?\bconfig)\.(.+)$/.exec(path) ?? [];
  return name === undefined ? path.split(".").filter(Boolean) : [...before.split(".").filter(Boolean), name];
};

function withField(kind: keyof Specs, path: string, value: unknown): Specs {
  const all = specs();
  const steps = stepsOf(path);
  const last = steps.pop() ?? "";
  let at = all[kind] as Record<string, unknown>;
  for (const step of steps) at = (at[step] ??= {}) as Record<string, unknown>;
  at[last] = value;
  return all;
}

const read = (all: Specs): string =>
  inFolder({ "all.yaml": cluster(all) }, (folder) =>
    JSON.stringify(readClusterFromStrimzi(folder)).replaceAll(folder, ""),
  );

describe("import: every field of Strimzi's resources", () => {
  const usual = read(specs());
  for (const [kind, places] of Object.entries(FIELDS))
    it(`of ${kind} is imported or reported`, () => {
      for (const [place, fields] of Object.entries(places))
        for (const field of fields.split(" ")) {
          const [name = "", text = "some"] = field.split("=");
          const value = text.startsWith("[") ? text.slice(1, -1).split(",") : text;
          const isMapping = ["limits", "requests"].includes(name);
          const path = `${place}.${name}`.replace(/^\./, "");
          const found = read(withField(kind as keyof Specs, path, isMapping ? { memory: "3Gi" } : value));
          assert.notEqual(found, usual, `${kind} ${path}=${text} disappears`);
        }
    });
});

describe("import: every known Kafka property", () => {
  const version = defaultKafkaVersion("kraft");
  /** A value that is none of the platform's defaults. If it is invalid for a key, the import reports that key. */
  const VALUE = "17";

  it("of brokers is imported or reported", () => {
    const written = (config: Record<string, string>) => JSON.stringify(convertBrokerProperties(config, 3));
    const silent = knownConfigKeys(version, "broker").filter((key) => written({ [key]: VALUE }) === written({}));
    assert.deepEqual(silent, []);
  });

  it("of topics is imported or reported", () => {
    const source = { from: "a test", mode: "plaintext", brokers: 3, config: {}, users: [], notes: [] } as const;
    const topic = { name: "orders", partitions: 3, replicationFactor: 3 };
    const written = (config: Record<string, string>) =>
      generateImportedStackFile({ ...source, topics: [{ ...topic, config }] }, TODAY).text;
    const silent = knownConfigKeys(version, "topic").filter((key) => written({ [key]: VALUE }) === written({}));
    assert.deepEqual(silent, []);
  });
});
