/** Imports the values of Bitnami's Kafka chart. */
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { readClusterFromBitnami } from "../../../../cli/import/bitnami/index.ts";
import type { SourceCluster } from "../../../../cli/import/source.ts";
import { runCommandInProcess } from "../../../support/processes/inProcessCommand.ts";
import { type ImportedFile, importedFile } from "./importedFile.ts";
import { fromBitnami } from "./sources.ts";
import { inFolder } from "./strimziFixtures.ts";

type Values = string | object;

function read(values: Values | readonly Values[], chartVersion?: string): SourceCluster {
  const texts = [values].flat().map((file) => (typeof file === "string" ? file : JSON.stringify(file)));
  const files = Object.fromEntries(texts.map((text, index) => [`values-${index}.yaml`, text]));
  return inFolder(files, (folder) =>
    readClusterFromBitnami(
      Object.keys(files).map((name) => join(folder, name)),
      chartVersion,
    ),
  );
}

/** Every file that these tests import must pass the check. Some values are too short to identify the chart. */
function imported(values: Values | readonly Values[], chartVersion?: string): ImportedFile {
  const file = importedFile(read(values, chartVersion));
  assert.deepEqual(
    file.errors.filter((error) => !error.includes("identifies Bitnami's Kafka chart")),
    [],
  );
  return file;
}

function assertSettings({ at }: ImportedFile, expected: Readonly<Record<string, unknown>>): void {
  assert.deepEqual(Object.fromEntries(Object.keys(expected).map((path) => [path, at(path)])), expected);
}

describe("import --bitnami: nodes", () => {
  it("accepts the chart's version as confirmation of the chart", () => {
    assert.equal(read({ replicaCount: 3 }).problems?.length, 1);
    assert.deepEqual(read({ replicaCount: 3 }, "23.0.7").problems, []);
  });

  it("uses the chart's defaults for a release without values", () => {
    assertSettings(imported("USER-SUPPLIED VALUES:\nnull\n"), {
      "kafka.replicas": 3,
      "kafka.storage.data": "8Gi",
      "kafka.autoCreateTopics": true,
      controllers: { mode: "combined" },
      "security.mode": "scram",
      "users.items": { user1: {} },
    });
  });

  it("imports the sizes of brokers and dedicated controllers", () => {
    const file = imported({
      global: { defaultStorageClass: "standard" },
      controller: { controllerOnly: true, replicaCount: 5, resourcesPreset: "large", persistence: { size: "4Gi" } },
      broker: {
        replicaCount: 4,
        heapOpts: "-Xms3g -Xmx3g -XX:+UseZGC",
        resources: { limits: { cpu: 2, memory: "8Gi" } },
        persistence: { size: "1Ti", storageClass: "fast" },
      },
    });
    assertSettings(file, {
      "kafka.replicas": 4,
      "kafka.heap": "3g",
      "kafka.resources.requests": { cpu: "2", memory: "8Gi" },
      "kafka.storage": { class: "fast", data: "1024Gi" },
      "controllers.replicas": 5,
      "controllers.resources.limits.memory": "3Gi",
      "controllers.storage": { class: "standard", data: "4Gi" },
    });
    assert.match(file.report, /-XX:\+UseZGC in broker.heapOpts: .*kafka.jvmOptions/);
  });

  it("prefers the global storage class, as the chart does, and reports ephemeral storage", () => {
    const persistence = { enabled: false, storageClass: "own" };
    const file = imported({ global: { storageClass: "shared" }, controller: { persistence } });
    assertSettings(file, { "kafka.storage.class": "shared" });
    assert.match(file.report, /instead of ephemeral storage/);
  });

  it("counts controller pods as brokers unless they are controllerOnly", () => {
    assertSettings(imported({ broker: { replicaCount: 2 } }), { "kafka.replicas": 5, "controllers.mode": "dedicated" });
  });

  for (const [heapOpts, memory] of [
    ["-Xmx4g", "4Gi"],
    ["-Xmx128m", "256Mi"],
    ["", "512Mi"],
    ["-Xmx6g", undefined],
  ])
    it(`raises the memory of ${memory ?? "a preset"} for the heap "${heapOpts}", and reports it`, () => {
      assert.match(
        imported({ controller: { heapOpts, resources: { limits: { memory } } } }).report,
        /memory (?:limit is|for the heap)/,
      );
    });

  it("reads the layout of chart 23 and older, with its defaults", () => {
    const file = imported({
      replicaCount: 3,
      logRetentionHours: 48,
      maxMessageBytes: "_5000000",
      auth: { clientProtocol: "sasl_tls" },
      zookeeper: { replicaCount: 3, persistence: { size: "2Gi" } },
    });
    assertSettings(file, {
      "kafka.retention": "2d",
      "kafka.retentionBytes": "1073741824",
      'kafka.config["message.max.bytes"]': "5000000",
      controllers: { mode: "dedicated", replicas: 3, storage: { data: "2Gi" } },
      "security.mode": "scram-tls",
      "users.items": { user: {} },
    });
    assert.match(file.report, /instead of ZooKeeper/);
  });

  it("reports the keys that the given chart version ignores", () => {
    const source = read({ replicaCount: 1 }, "31.5.0");
    assert.equal(source.brokers, 3);
    assert.match(source.notes.join("\n"), /replicaCount: chart 24 and newer ignore/);
  });

  it("chooses the supported Kafka version that is closest to the release's", () => {
    const line = (values: Values, chart?: string) => read(values, chart).nodes?.kafka?.version?.slice(0, 3);
    const tagged = (tag: string) => line({ image: { tag } });
    assert.deepEqual(
      [tagged("3.6.1-debian-11-r0"), tagged("4.0.0"), tagged("latest"), line({}, "32.1.0")],
      ["3.9", "4.0", undefined, "4.0"],
    );
  });
});

describe("import --bitnami: properties and topics", () => {
  it("merges the sources of broker properties in the chart's order", () => {
    const { config } = read({
      extraConfig: "# comment\na.one=1\na.two=1\na.three=1\na.list=x,\\\n  y\n",
      extraConfigYaml: { "a.three": 3 },
      controller: { extraConfig: "a.two=2" },
    });
    assert.deepEqual(
      ["one", "two", "three", "list"].map((key) => config[`a.${key}`]),
      ["1", "2", "3", "x,y"],
    );
  });

  it("applies KAFKA_CFG_ variables only up to chart 23, because later charts ignore them", () => {
    const extraEnvVars = [{ name: "KAFKA_CFG_LOG_RETENTION_HOURS", value: "1" }];
    assertSettings(imported({ extraEnvVars, logRetentionHours: 48 }), { "kafka.retention": "1h" });
    const file = imported({ extraEnvVars, extraConfig: "log.retention.hours=48" });
    assertSettings(file, { "kafka.retention": "2d", additions: undefined });
    assert.match(file.report, /KAFKA_CFG_LOG_RETENTION_HOURS: chart 24 and newer ignore it.*set kafka.retention=1h$/m);
  });

  it("applies only the keys that the given chart version has", () => {
    const values = {
      controller: { extraConfig: "log.retention.hours=1" },
      overrideConfiguration: { "num.partitions": 7 },
    };
    const [older, newer] = [imported(values, "31.5.0"), imported(values, "kafka-32.0.1")];
    assertSettings(older, { "kafka.retention": "1h", "kafka.defaultPartitions": undefined });
    assertSettings(newer, { "kafka.retention": undefined, "kafka.defaultPartitions": 7 });
    assert.match(older.report, /^overrideConfiguration: chart 31 ignores/m);
    assert.match(newer.report, /^controller.extraConfig: chart 32 ignores/m);
  });

  it("applies no properties if an existing ConfigMap replaces them", () => {
    for (const values of [{ logRetentionHours: 1 }, { extraConfig: "log.retention.hours=1" }]) {
      const file = fromBitnami({ ...values, existingConfigmap: "own" });
      assertSettings(file, { "kafka.retention": undefined, "kafka.retentionBytes": undefined });
      assert.match(file.report, /the chart ignores it if existingConfigmap is set/);
    }
  });

  it("reports the defaults of chart 23 and older that affect the safety of records", () => {
    const { report } = imported({ replicaCount: 3 });
    for (const line of [/at most 1 GiB/, /topics can be deleted/, /flushing/]) assert.match(report, line);
    assert.doesNotMatch(imported({ logRetentionBytes: -1 }).report, /at most 1 GiB/);
  });

  it("reports internal topics that are less safe than in the release", () => {
    assert.match(imported({ extraConfig: "default.replication.factor=2" }).report, /set kafka.replicationFactor=3/);
    assert.match(imported({}).report, /transaction log .* set kafka.minInSyncReplicas=2/);
    for (const values of [{ extraConfig: "min.insync.replicas=2" }, { replicaCount: 3 }])
      assert.doesNotMatch(imported(values).report, /like all topics/);
  });

  it("reports properties that differ between the pools, and templates that the stack does not need", () => {
    const file = imported({
      extraConfig: "advertised.listeners={{ .Values.hosts }}",
      controller: { extraConfig: "num.partitions=2" },
      broker: { replicaCount: 2, extraConfig: "num.partitions=4" },
    });
    assertSettings(file, { "kafka.defaultPartitions": 4, "kafka.config": undefined });
    assert.match(file.report, /controller pods' values of num.partitions/);
    assert.match(file.report, /advertised.listeners: they contain placeholders/);
  });

  it("keeps accepting future timestamps if the stack moves from Kafka 3 to Kafka 4", () => {
    assertSettings(imported({ replicaCount: 3 }), {
      'kafka.config["log.message.timestamp.after.max.ms"]': String(2n ** 63n - 1n),
    });
  });

  it("lets config replace extraConfig, but not overrideConfiguration", () => {
    const { config, notes } = read({
      config: { "a.one": 1, "a.two": 1 },
      extraConfig: "a.three=3",
      overrideConfiguration: { a: { two: 2 } },
    });
    assert.deepEqual([config["a.one"], config["a.two"], config["a.three"]], ["1", "2", undefined]);
    assert.match(notes.join("\n"), /extraConfig: the chart ignores it if config is set/);
  });

  it("lowers a min.insync.replicas that one broker cannot meet", () => {
    const file = imported({ controller: { replicaCount: 1 }, extraConfig: "min.insync.replicas=2" });
    assertSettings(file, { "kafka.minInSyncReplicas": 1 });
  });

  it("imports provisioned topics with the chart's defaults", () => {
    const topics = [
      { name: "orders", config: { "retention.ms": 86_400_000 } },
      { name: "clicks", partitions: 9, replicationFactor: 3 },
    ];
    assertSettings(imported({ provisioning: { enabled: true, numPartitions: 4, topics } }), {
      "topics.items": { orders: { partitions: 4, replicationFactor: 1, retention: "1d" }, clicks: { partitions: 9 } },
    });
    assert.match(
      read({ provisioning: { topics } }).notes.join("\n"),
      /provisioning.topics: provisioning.enabled is not true/,
    );
  });
});

describe("import --bitnami: access", () => {
  it("uses the strictest protocol of the client and the external listener", () => {
    const listeners = { client: { protocol: "PLAINTEXT" }, external: { protocol: "SASL_SSL" } };
    assert.deepEqual(
      [read({ listeners }).mode, read({ listeners, externalAccess: { enabled: true } }).mode],
      ["plaintext", "scram-tls"],
    );
  });

  const client = { protocol: "PLAINTEXT" };
  const overrides: readonly (readonly [string, Values, string])[] = [
    ["an extra listener", { listeners: { client, extraListeners: [{ name: "vpn", protocol: "SSL" }] } }, "scram-tls"],
    ["securityProtocolMap", { listeners: { securityProtocolMap: "INTERNAL:SSL,CLIENT:SASL_SSL" } }, "scram-tls"],
    ["overrideListeners", { listeners: { client, overrideListeners: "SASL_PLAINTEXT://:9092" } }, "scram"],
    ["config", { config: "listeners=INTERNAL://:9092\nlistener.security.protocol.map=INTERNAL:SSL" }, "scram-tls"],
    [
      "an old chart's listenerSecurityProtocolMap",
      { listeners: ["A://:9092"], listenerSecurityProtocolMap: "A:SASL_PLAINTEXT" },
      "scram",
    ],
    [
      "an old chart's external listener",
      { auth: { externalClientProtocol: "sasl" }, externalAccess: { enabled: true } },
      "scram",
    ],
    [
      "listeners that include the listener for replication",
      { listeners: { client, overrideListeners: "CLIENT://:9092,INTERNAL://:9094" } },
      "plaintext",
    ],
    ["a map with unused entries", { listenerSecurityProtocolMap: "CLIENT:PLAINTEXT,SSL:SSL" }, "plaintext"],
  ];
  for (const [where, values, mode] of overrides)
    it(`finds the clients' protocol in ${where}`, () => {
      assert.equal(read(values).mode, mode);
    });

  it("reports that the listeners between nodes lose their protection", () => {
    assert.match(imported({ listeners: { client } }).report, /each other without SASL.*security.mode=scram$/m);
    assert.match(imported({ listeners: { interbroker: { protocol: "SSL" } } }).report, /each other without TLS,/);
    assert.doesNotMatch(
      imported({ listeners: { client, interbroker: client, controller: client } }).report,
      /each other/,
    );
  });

  it("refers to the cluster's ACLs if the release has an authorizer", () => {
    assert.match(imported({ extraConfig: "authorizer.class.name=a.B" }).report, /^ACLs, which are stored/m);
    assert.match(imported({}).report, /no authorizer .* add roles for user1/);
  });

  it("imports node ports only if they are consecutive", () => {
    const first = (nodePorts: number[]) =>
      imported({ externalAccess: { enabled: true, controller: { service: { type: "NodePort", nodePorts } } } }).at(
        "externalAccess.nodePorts.first",
      );
    assert.deepEqual([first([30_001, 30_002, 30_003]), first([30_001, 30_005, 30_009])], [30_001, undefined]);
  });

  it("neither writes nor prints a password", () => {
    const file = imported({
      sasl: { client: { users: ["shop"], passwords: ["pw-a1"] }, interbroker: { password: "pw-a2" } },
      tls: { keystorePassword: "pw-a3" },
      secretConfig: "x.y=pw-a4",
      extraConfig: 'ssl.key.password=pw-a5\nsasl.jaas.config=Module required\n  user_shop="pw-a6";',
      extraEnvVars: [
        { name: "DB_PASS", value: "pw-a7" },
        { name: "KAFKA_CLIENT_PASSWORDS", value: "pw-a8" },
        { name: "KAFKA_CFG_DELEGATION_TOKEN_SECRET_KEY", value: "pw-a11" },
        { name: "DB_PASSWORD_2", value: "pw-a12" },
        { name: "STORE_PW", value: "pw-a13" },
        { name: "LOGIN", value: 'Module required user_shop="pw-a14";' },
        { name: "HEADER", value: "Basic pw-a15" },
      ],
      heapOpts: "-Xmx1g -Dstore.password=pw-a9",
      sidecars: [{ name: "probe", image: "example.com/probe:1", args: ["--password", "pw-a10"] }],
    });
    assert.doesNotMatch(file.text + file.report, /pw-a/);
    assertSettings(file, { "users.items": { shop: {} } });
  });

  it("does not print a password that is invalid YAML", () => {
    for (const value of [" *pw-a1", " |pw-a2", " [{{pw-a3}}]", "\n      - first\n      - *pw-a4"])
      assert.throws(
        () => read(`sasl:\n  client:\n    passwords:${value}\n`),
        ({ message }: Error) => /line \d: found/.test(message) && !message.includes("pw-a"),
      );
  });

  it("does not print a login that is written in place of a mapping", () => {
    assert.throws(
      () => imported({ sasl: { client: "shop:pw-a5" } }),
      ({ message }: Error) => message.includes("sasl.client: found a single value") && !message.includes("pw-a"),
    );
  });

  it("prepares external access, but leaves it disabled while the release has the addresses", () => {
    const service = { loadBalancerNames: ["k0.shop.test", "k1.shop.test"], loadBalancerSourceRanges: ["10.0.0.0/8"] };
    assertSettings(imported({ externalAccess: { enabled: true, controller: { service } } }), {
      externalAccess: {
        enabled: false,
        type: "loadBalancer",
        hostTemplate: "k{id}.shop.test",
        sourceRanges: ["10.0.0.0/8"],
      },
    });
  });

  it("imports metrics, network policies and racks", () => {
    const file = imported({
      metrics: { jmx: { enabled: true }, serviceMonitor: { enabled: true, labels: { release: "stack" } } },
      networkPolicy: { allowExternal: false },
      brokerRackAwareness: { enabled: true, cloudProvider: "aws-az" },
    });
    assertSettings(file, {
      monitoring: { enabled: true, labels: { release: "stack" } },
      "security.networkPolicies": true,
      "rackAwareness.enabled": true,
    });
  });

  it("leaves out a client port that another listener of the stack uses", () => {
    assert.match(
      imported({ service: { ports: { client: 9093 } } }).report,
      /service.ports.client: .*listener-port-clash/,
    );
  });
});

describe("import --bitnami: pods", () => {
  it("imports additions and scheduling", () => {
    const file = imported(`
sidecars: [{ name: shipper, image: "example.com/shipper:1" }]
controller:
  podAnnotations: { example.com/port: 9404 }
  podAntiAffinityPreset: hard
  nodeSelector: { pool: kafka }
  hostAliases: [{ ip: 10.1.2.3, hostnames: [ldap.shop.test] }]
  initContainers: [{ name: wait, image: "example.com/wait:1" }]
  extraVolumes: [{ name: krb5, configMap: { name: krb5, defaultMode: 0440 } }]
  extraVolumeMounts: [{ name: krb5, mountPath: /etc/krb5 }]
`);
    assertSettings(file, {
      scheduling: { nodeSelector: { pool: "kafka" }, antiAffinity: "required" },
      "additions.kafka.annotations": { "example.com/port": "9404" },
      "additions.kafka.volumes.0.configMap.defaultMode": 0o440,
      "additions.kafka.hostAliases.0.ip": "10.1.2.3",
      "additions.kafka.initContainers.0.name": "wait",
      "additions.kafka.containers.0.name": "shipper",
    });
  });

  it("turns only a required node affinity into a node selector", () => {
    const selector = (type: string) =>
      imported({ controller: { nodeAffinityPreset: { type, key: "pool", values: ["kafka"] } } }).at(
        "scheduling.nodeSelector",
      );
    assert.deepEqual([selector("hard"), selector("soft")], [{ pool: "kafka" }, undefined]);
  });

  it("reports each addition that cannot work, and keeps the others", () => {
    const file = imported({
      controller: {
        podLabels: { app: "events", team: "shop", release: "{{ .Release.Name }}" },
        initContainers: [{ name: "shell", image: "bitnami/os-shell:12" }],
        extraVolumes: [
          { name: "jars", emptyDir: {} },
          { name: "host", hostPath: { path: "/var/log" } },
        ],
        extraVolumeMounts: [
          { name: "jars", mountPath: "/opt/bitnami/kafka/libs/own" },
          { name: "host", mountPath: "/host" },
        ],
      },
    });
    assertSettings(file, { additions: { kafka: { labels: { team: "shop" } } } });
    for (const line of [
      /podLabels\[app\]: the rule addition-taken/,
      /podLabels\[release\]: .*Helm template/,
      /initContainers\[shell\]: .*image from Bitnami/,
      /extraVolumeMounts\[jars\]: .*path of Bitnami's image/,
      /extraVolumes\[jars\]: no imported container mounts it/,
      /extraVolumeMounts\[host\]: the rule/,
    ])
      assert.match(file.report, line);
  });
});

describe("import --bitnami: the report", () => {
  const { notes: usual } = read({});

  it("omits values that equal the chart's defaults", () => {
    const controller = {
      podManagementPolicy: "Parallel",
      hostNetwork: false,
      affinity: {},
      livenessProbe: { enabled: true, periodSeconds: 10 },
    };
    assert.deepEqual(
      read({ controller, tls: { type: "JKS", existingSecret: "" }, broker: { minId: 100 } }).notes,
      usual,
    );
  });

  it("reports the switches whose value is the default in only some chart versions", () => {
    const { report } = imported({
      controller: { pdb: { create: false }, containerSecurityContext: { enabled: false } },
      networkPolicy: { enabled: true },
      zookeeper: { enabled: true },
    });
    for (const key of ["controller.pdb", "containerSecurityContext", "networkPolicy.enabled", "zookeeper.enabled"])
      assert.ok(report.includes(key), key);
  });

  it("reports every other value that is not imported", () => {
    const paths = `controller.hostNetwork controller.livenessProbe.periodSeconds controller.persistence.existingClaim broker.minId
      tls.existingSecret existingConfigmap extraEnvVarsSecret log4j2 service.type fullnameOverride extraDeploy image.repository
      metrics.jmx.config provisioning.postScript listeners.extraListeners externalAccess.controller.service.domain misspelled`;
    for (const path of paths.split(/\s+/)) {
      const values = path.split(".").reduceRight<unknown>((value, key) => ({ [key]: value }), "own-kafka") as object;
      const added = read({ clusterDomain: "cluster.local", ...values }).notes.filter((note) => !usual.includes(note));
      assert.match(added.join("\n"), new RegExp(`^${path.split(".")[0]}\\b.*: `, "m"), path);
    }
  });
});

describe("import --bitnami: files", () => {
  const five = { controller: { replicaCount: 5 } };
  const release = (kind: string, spec: object) => ({ apiVersion: "example.com/v1", kind, spec });
  const forms: Readonly<Record<string, Values | readonly Values[]>> = {
    "several files, where a later file overrides an earlier file": [
      { controller: { replicaCount: 7 } },
      five,
      { controller: { minId: 0 } },
    ],
    "the output of helm get values": "USER-SUPPLIED VALUES:\ncontroller:\n  replicaCount: 5\n",
    "a key that appears twice": "controller:\n  replicaCount: 1\n  replicaCount: 5\n",
    "an umbrella chart": { replicaCount: 2, image: { tag: "1.0" }, kafka: { enabled: true, ...five } },
    "values with a stray key named kafka": { ...five, sasl: {}, kafka: { heapOpts: "" } },
    "a HelmRelease": release("HelmRelease", {
      chart: { spec: { chart: "kafka", version: "20.x" } },
      values: { replicaCount: 5 },
    }),
    "an Application": release("Application", { source: { chart: "kafka", helm: { values: JSON.stringify(five) } } }),
    "an Application's parameters": release("Application", {
      sources: [{ chart: "kafka", helm: { parameters: [{ name: "controller.replicaCount", value: "5" }] } }],
    }),
  };
  for (const [form, values] of Object.entries(forms))
    it(`reads ${form}`, () => {
      assert.equal(read(values).brokers, 5);
    });

  const refused: readonly (readonly [string, Values, RegExp])[] = [
    ["another chart's values", { ingress: {} }, /found the unknown keys ingress, expected values of Bitnami's/],
    ["a template", "controller:\n  replicaCount: {{ nodes }}\n", /line 2: found \{\{ nodes \}\}, which is a template/],
    [
      "a placeholder",
      { controller: { replicaCount: "<nodes>" } },
      /controller.replicaCount: found the placeholder <nodes>,/,
    ],
    [
      "an unknown protocol",
      { listeners: { client: { protocol: "TLS" } } },
      /listeners.client.protocol: found "TLS", expected one of/,
    ],
    ["a release without brokers", { controller: { controllerOnly: true } }, /found no brokers/],
    ["encrypted values", { replicaCount: "ENC[…]", sops: { version: "3.9.0" } }, /SOPS has encrypted/],
    ["Strimzi's resources", release("Kafka", {}), /Use --strimzi/],
  ];
  for (const [what, values, message] of refused)
    it(`rejects ${what}`, () => {
      assert.throws(() => read(values), message);
    });

  it("rejects a Kafka version as --chart-version", () => {
    assert.throws(() => read({}, "3.9.0"), /--chart-version: found "3.9.0", expected the chart's version/);
  });

  it("writes a stack file from the command line", async () => {
    const folder = await mkdtemp(join(tmpdir(), "import-"));
    try {
      await writeFile(join(folder, "a.yaml"), "replicaCount: 3");
      await writeFile(join(folder, "b.yaml"), "persistence: { size: 70Gi }");
      const args = ["shop", "--bitnami", "a.yaml", "--bitnami", "b.yaml", "--chart-version", "23.0.7"];
      const { status, stdout } = await runCommandInProcess("import", args, folder);
      assert.deepEqual(
        [status, stdout.split("\n")[0]],
        [0, "Wrote Pulumi.shop.yaml with 3 brokers, 0 topics and 0 users."],
      );
      assert.match(readFileSync(join(folder, "Pulumi.shop.yaml"), "utf8"), /data: 70Gi/);
    } finally {
      await rm(folder, { recursive: true });
    }
  });
});
