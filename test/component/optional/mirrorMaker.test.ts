import assert from "node:assert/strict";
import type { SettingsInput } from "../../../components/schema.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { loadSettings } from "../../../stacks/settings/load.ts";
import { dependenciesOf } from "../../support/mocks/invariants.ts";
import { STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { inputAt, runWithMocks } from "../../support/mocks/world.ts";

const clusters = { dr: { brokers: "kafka.dr.example.com:9093", secret: "dr-login" } };

function make(input: SettingsInput) {
  const { settings } = loadSettings(input, { today: "2026-11-21" });
  return runWithMocks(() => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS));
}

type World = Awaited<ReturnType<typeof make>>;

/** Returns the config of one connector of a replication flow, by default the connector that replicates records. */
function copyOf(one: World["one"], copy: string, kind = "Source"): Record<string, string> {
  const files = inputAt(one("ConfigMap", "mirror-maker-connectors"), "data") as Record<string, string>;
  const file = JSON.parse(files[`${copy}.${kind}.json`] ?? "{}") as { config?: Record<string, string> };
  return file.config ?? {};
}

describe("KafkaMirrorMaker", () => {
  it("R-DR-01 R-DR-03 runs workers that authenticate to both clusters, with a separate Secret for each", async () => {
    const { one, outputs } = await make({ security: { mode: "scram-tls" }, mirrorMaker: { enabled: true, clusters } });
    const workers = one("Deployment", "mirror-maker-connect-workers");
    const volumes = inputAt(workers, "spec.template.spec.volumes") as { secret?: { secretName: string } }[];
    const secrets = volumes.flatMap(({ secret }) => (secret ? [secret.secretName] : []));
    assert.deepEqual(secrets, ["kafka-platform-mirror-maker-login", "dr-login"]);
    assert.equal(outputs["mirrorMaker"], "http://kafka-mirror-maker.kafka.svc.cluster.local:8083");
  });

  it("gives only the status Job of a standby with a shared host the users, and no CronJob their passwords", async () => {
    const standby = (sharedHost: string | null) =>
      make({
        preset: "none",
        security: { mode: "scram-tls" },
        users: {
          items: {
            shop: { credential: { generation: 2, keepPrevious: true } },
            held: { state: "locked" },
            gone: { state: "absent" },
          },
        },
        externalAccess: {
          enabled: true,
          hostTemplate: "b{id}.example.com",
          bootstrapHost: "own.example.com",
          sharedHost,
        },
        mirrorMaker: { enabled: true, clusters: { dr: { ...clusters.dr, direction: "from", names: "same" } } },
      });
    const jobOf = ({ one }: World, id: string): string =>
      JSON.stringify(inputAt(one("CronJob", `mirror-maker-${id}`), "spec"));
    const world = await standby("kafka.example.com");
    const files = inputAt(world.one("ConfigMap", "mirror-maker-users"), "data") as Record<string, string>;
    assert.deepEqual(
      new Set(JSON.parse(files["users.json"] ?? "") as unknown[]),
      new Set([
        { name: "shop", logins: ["shop.2", "shop"] },
        { name: "held", logins: [] },
      ]),
    );
    for (const text of ['"--passwords"', '"kafka-mirror-maker-users"'])
      assert.ok(jobOf(world, "status").includes(text), text);
    assert.equal(files["secret-name"], "kafka-user-passwords");
    assert.doesNotMatch(jobOf(world, "status"), /kafka-user-passwords/);
    assert.doesNotMatch(jobOf(world, "switch") + jobOf(await standby(null), "status"), /passwords/);
  });

  it("keeps the end of a worker's log out of the pod's status, which Pulumi prints", async () => {
    const { one } = await make({ mirrorMaker: { enabled: true, clusters } });
    const containers = inputAt(one("Deployment", "mirror-maker-connect-workers"), "spec.template.spec.containers");
    assert.equal((containers as { terminationMessagePolicy: string }[])[0]?.terminationMessagePolicy, "File");
  });

  it("keeps passwords out of the connector configs", async () => {
    const { one } = await make({ security: { mode: "scram-tls" }, mirrorMaker: { enabled: true, clusters } });
    const files = inputAt(one("ConfigMap", "mirror-maker-connectors"), "data") as Record<string, string>;
    assert.deepEqual(Object.keys(files).sort(), [
      "source-to-dr.Checkpoint.json",
      "source-to-dr.Heartbeat.json",
      "source-to-dr.Source.json",
    ]);
    const { config } = JSON.parse(files["source-to-dr.Source.json"] ?? "") as { config: Record<string, string> };
    assert.equal(
      config["target.cluster.sasl.jaas.config"],
      "${secret:/run/secrets/kafka-platform/logins/dr:sasl.jaas.config}",
    );
    assert.equal(config["sync.topic.acls.enabled"], "false");
    assert.equal(config["replication.factor"], "3");
  });

  it("R-TOP-16 starts its workers only after the topics Job has created its topics", async () => {
    const { one, resources } = await make({ mirrorMaker: { enabled: true, clusters } });
    assert.ok(
      dependenciesOf(resources, one("Deployment", "mirror-maker-connect-workers").urn).includes(
        one("Job", "topics-reconcile").urn,
      ),
    );
  });

  it("R-TOP-16 declares its internal topics with a replication factor of 3", async () => {
    const { one } = await make({ mirrorMaker: { enabled: true, clusters } });
    const topics = inputAt(one("ConfigMap", "topics-files"), "data") as Record<string, string>;
    const own = Object.keys(topics).filter((name) => /^(kafka-mirror-maker-|mm2-)/.test(name));
    assert.deepEqual(own.sort(), [
      "kafka-mirror-maker-configs",
      "kafka-mirror-maker-offsets",
      "kafka-mirror-maker-status",
      "mm2-offset-syncs.dr.internal",
    ]);
    for (const name of own) assert.match(topics[name] ?? "", /replication\.factor=3\n/);
  });

  it("R-DR-01 replicates records with any timestamp, and excludes topic configs that Kafka 4 has removed", async () => {
    const from = { old: { brokers: "old:9092", protocol: "PLAINTEXT", direction: "from" } } as const;
    const { one } = await make({ mirrorMaker: { enabled: true, clusters: from } });
    const left = copyOf(one, "old-to-source")["config.properties.exclude"]?.split(",") ?? [];
    const isLeft = (key: string) => left.some((pattern) => new RegExp(`^(?:${pattern})$`).test(key));
    assert.deepEqual(
      ["message.format.version", "confluent.value.subject.name.strategy", "retention.ms", "min.insync.replicas"].map(
        isLeft,
      ),
      [true, true, false, true],
    );
    const limits = (input: SettingsInput) =>
      loadSettings(input, { today: "2026-11-21" }).settings.kafka.config["log.message.timestamp.after.max.ms"];
    assert.equal(limits({ mirrorMaker: { enabled: true, clusters: from } }), "9223372036854775807");
    assert.equal(limits({ mirrorMaker: { enabled: true, clusters } }), undefined);
    const stated = { config: { "log.message.timestamp.after.max.ms": "60000" } };
    assert.equal(limits({ kafka: stated, mirrorMaker: { enabled: true, clusters: from } }), "60000");
  });

  it("R-DR-06 replicates to several clusters, and from another cluster", async () => {
    const more = { ...clusters, eu: { brokers: "kafka.eu:9092", protocol: "PLAINTEXT", direction: "both" } } as const;
    const { one } = await make({ mirrorMaker: { enabled: true, clusters: more } });
    const files = inputAt(one("ConfigMap", "mirror-maker-connectors"), "data") as Record<string, string>;
    const sources = Object.keys(files).filter((file) => file.endsWith(".Source.json"));
    assert.deepEqual(sources.sort(), [
      "eu-to-source.Source.json",
      "source-to-dr.Source.json",
      "source-to-eu.Source.json",
    ]);
  });

  it("uses Java's default trust store if the other cluster's certificates come from a public CA", async () => {
    const msk = {
      brokers: "b-1.acme.kafka.eu-west-1.amazonaws.com:9096",
      secret: "msk-login",
      direction: "from",
    } as const;
    const others = {
      ...clusters,
      msk,
      eu: { brokers: "kafka.eu.example.com:9093", secret: "eu-login", authority: "public" },
      mine: { ...msk, authority: "own" },
    } as const;
    const { one } = await make({ security: { mode: "scram-tls" }, mirrorMaker: { enabled: true, clusters: others } });
    const [dr, eu] = [copyOf(one, "source-to-dr"), copyOf(one, "source-to-eu")];
    const [msks, mine] = [copyOf(one, "msk-to-source"), copyOf(one, "mine-to-source")];
    const ca = (alias: string) => `\${secret:/run/secrets/kafka-platform/logins/${alias}:ca.crt}`;
    assert.equal(dr["producer.override.ssl.truststore.certificates"], ca("dr"));
    assert.equal(mine["source.cluster.ssl.truststore.certificates"], ca("mine"));
    // Connections to the stack's own brokers still trust the stack's own CA.
    assert.equal(msks["producer.override.ssl.truststore.certificates"], ca("own"));
    assert.ok(!Object.keys(eu).some((key) => /^(?:target\.cluster|producer\.override)\..*truststore/.test(key)));
    assert.ok(!Object.keys(msks).some((key) => /^source\.cluster\..*truststore/.test(key)));
    // The workers' producer properties are merged in first, and a connector cannot remove them.
    const properties = inputAt(one("ConfigMap", "mirror-maker-connect-config"), "data") as Record<string, string>;
    assert.doesNotMatch(properties["worker.properties"] ?? "", /^producer\./m);
  });

  it("authenticates with the SASL mechanism of each remote cluster", async () => {
    const others = {
      ...clusters,
      hub: { brokers: "acme-hub.servicebus.windows.net:9093", secret: "hub-login" },
      old: { brokers: "kafka.old.example.com:9093", secret: "old-login", mechanism: "SCRAM-SHA-256" },
    } as const;
    const { one } = await make({ security: { mode: "scram" }, mirrorMaker: { enabled: true, clusters: others } });
    const mechanisms = ["dr", "hub", "old"].map((alias) => {
      const config = copyOf(one, `source-to-${alias}`);
      assert.equal(config["producer.override.sasl.mechanism"], config["target.cluster.sasl.mechanism"]);
      assert.equal(config["source.cluster.sasl.mechanism"], "SCRAM-SHA-512");
      return config["target.cluster.sasl.mechanism"];
    });
    assert.deepEqual(mechanisms, ["SCRAM-SHA-512", "PLAIN", "SCRAM-SHA-256"]);
  });

  it("replicates records of any size that the topics allow, in both directions", async () => {
    const topics = { items: { scans: { config: { "max.message.bytes": 67108864 } } } };
    const eu = {
      ...clusters.dr,
      direction: "both",
      config: { "consumer.fetch.max.bytes": 1000, "offset.lag.max": 0 },
    } as const;
    const hub = { brokers: "acme-hub.servicebus.windows.net:9093", secret: "hub-login" };
    const mirrorMaker = {
      enabled: true,
      clusters: { eu, hub },
      config: { "producer.linger.ms": 50, "offset.lag.max": 7 },
    };
    const [small, large] = [await make({ mirrorMaker }), await make({ topics, mirrorMaker })];
    const sizes = ({ one }: World) =>
      ["source-to-eu", "eu-to-source", "source-to-hub"].map((copy) => {
        const config = copyOf(one, copy);
        const [request, buffer] = ["max.request.size", "buffer.memory"].map(
          (key) => config[`producer.override.${key}`],
        );
        // The fallback is Kafka's default buffer size. A producer rejects a record that does not fit in its buffer.
        assert.ok(Number(buffer ?? 33554432) >= Number(request));
        return Number(request);
      });
    assert.deepEqual(sizes(small), [33554432, 33554432, 1000000]);
    const least = Math.min(...sizes(large).slice(0, 2));
    assert.ok(least > 67108864, String(least));

    const own = copyOf(small.one, "source-to-eu");
    const keys = ["producer.override.linger.ms", "source.consumer.fetch.max.bytes", "offset.lag.max"];
    assert.deepEqual(
      keys.map((key) => own[key]),
      ["50", "1000", "0"],
    );
  });

  it("replicates the offsets of Connect's sink groups only if a pattern asks for them", async () => {
    const eu = { ...clusters.dr, groups: [".*", "connect-orders"] };
    const { one } = await make({ mirrorMaker: { enabled: true, clusters: { ...clusters, eu } } });
    const excluded = ["dr", "eu"].map((alias) => copyOf(one, `source-to-${alias}`, "Checkpoint")["groups.exclude"]);
    assert.deepEqual(excluded, [
      "console-consumer-.*,connect-.*,__.*,_confluent-ksql-.*",
      "console-consumer-.*,__.*,_confluent-ksql-.*",
    ]);
  });

  it("adds the stack's exclusions of topics and groups to the built-in ones", async () => {
    const config = { "topics.exclude": "payments-.*", "groups.exclude": "test-.*" };
    const { one } = await make({ mirrorMaker: { enabled: true, clusters, config } });
    for (const kind of ["Source", "Checkpoint"]) {
      const topics = copyOf(one, "source-to-dr", kind)["topics.exclude"]?.split(",") ?? [];
      for (const pattern of [
        "payments-.*",
        "_schemas",
        "_confluent-ksql-.*",
        "kafka-connect-(iceberg|schema-history)\\..*",
      ])
        assert.ok(topics.includes(pattern), `${kind}: ${pattern} in ${topics.join(" ")}`);
    }
    const groups = copyOf(one, "source-to-dr", "Checkpoint")["groups.exclude"]?.split(",") ?? [];
    assert.ok(groups.includes("test-.*") && groups.includes("connect-.*"), groups.join(" "));
  });

  it("R-DR-02 has status and switchover CronJobs that mount the workers' credentials", async () => {
    const old = { ...clusters.dr, direction: "from", names: "same" } as const;
    const mirrorMaker = { enabled: true, alias: "eu", clusters: { ...clusters, old } };
    const { one } = await make({ security: { mode: "scram-tls" }, mirrorMaker });
    const secretsOf = (name: string) => {
      const spec = inputAt(one("CronJob", name), "spec.jobTemplate.spec.template.spec") as { volumes: unknown[] };
      return spec.volumes.flatMap((volume) => (volume as { secret?: { secretName: string } }).secret?.secretName ?? []);
    };
    const workers = ["kafka-platform-mirror-maker-login", "dr-login", "dr-login"];
    assert.deepEqual(secretsOf("mirror-maker-status"), [...workers, "kafka-platform-mirror-maker-login"]);
    assert.deepEqual(secretsOf("mirror-maker-switch"), [...workers, "kafka-admin"]);
    // The status CronJob records the remote cluster's end offsets on a schedule. The switchover runs only on request.
    assert.deepEqual(
      ["status", "switch"].map((name) => inputAt(one("CronJob", `mirror-maker-${name}`), "spec.suspend")),
      [false, true],
    );
    const back = inputAt(one("ConfigMap", "mirror-maker-back"), "data") as Record<string, string>;
    assert.deepEqual(Object.keys(back), ["eu-to-old.Source.json"]);
    const { config } = JSON.parse(back["eu-to-old.Source.json"] ?? "") as { config: Record<string, string> };
    assert.equal(config["replication.policy.class"], "org.apache.kafka.connect.mirror.IdentityReplicationPolicy");
    const declared = inputAt(one("ConfigMap", "mirror-maker-connectors"), "data") as Record<string, string>;
    assert.ok(!("eu-to-old.Source.json" in declared));
  });

  it("does not sync topic configs if replicated topics keep their names and the stack declares topics", async () => {
    const old = { ...clusters.dr, direction: "from", names: "same" } as const;
    const mirrorMaker = { enabled: true, alias: "eu", clusters: { old } };
    const synced = async (input: SettingsInput) =>
      copyOf((await make({ preset: "none", mirrorMaker, ...input })).one, "old-to-eu")["sync.topic.configs.enabled"];
    assert.equal(await synced({ topics: { items: { orders: { retention: "30d" } } } }), "false");
    assert.equal(await synced({}), "true");
  });

  it("creates no resources if it is disabled or has no remote cluster", async () => {
    for (const mirrorMaker of [{ enabled: false, clusters }, { enabled: true }]) {
      const { inventory } = await make({ mirrorMaker });
      assert.deepEqual(
        inventory().filter((line) => line.includes("mirror")),
        [],
      );
    }
  });
});
