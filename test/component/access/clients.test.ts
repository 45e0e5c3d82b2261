import assert from "node:assert/strict";
import { KafkaClients, type KafkaClientsArgs } from "../../../compat/classes/clients.ts";
import { clientConfigMapData, topicEnvVariables } from "../../../components/clients/files.ts";
import { platformLabels } from "../../../components/shared/labels.ts";
import { testIdentity } from "../../support/mocks/fixtures.ts";
import { expectPlain, expectSecret, inputAt, resolveOutput, runWithMocks } from "../../support/mocks/world.ts";

const BROKERS =
  "kafka-0.kafka-headless.kafka.svc.cluster.local:9092,kafka-1.kafka-headless.kafka.svc.cluster.local:9092";
const args = (change: Partial<KafkaClientsArgs> = {}): KafkaClientsArgs => ({
  labels: platformLabels("kafka", testIdentity),
  name: "kafka-client",
  connection: { brokers: BROKERS, bootstrap: "kafka.kafka.svc.cluster.local:9092", securityProtocol: "PLAINTEXT" },
  topics: ["order.created", "notification.email"],
  producer: { acks: "all", "compression.type": "lz4", "batch.size": "32768" },
  consumer: { "isolation.level": "read_committed" },
  namespaces: { selfmonitor: { create: true, labels: { name: "selfmonitor" } } },
  platformNamespace: "kafka",
  deletionProtection: false,
  ...change,
});
const make = (change?: Partial<KafkaClientsArgs>) => runWithMocks(() => new KafkaClients("clients", args(change)));
const data = async (change?: Partial<KafkaClientsArgs>) =>
  inputAt((await make(change)).one("ConfigMap"), "data") as Record<string, string>;

describe("KafkaClients", () => {
  it("R-LIB-06 puts a ConfigMap and a Secret with the same name into each client namespace", async () => {
    const { inventory, one, result } = await make();
    assert.deepEqual(inventory(), [
      "ConfigMap clients-selfmonitor-config",
      "KafkaClients clients",
      "KafkaNamespace clients-selfmonitor",
      "Namespace clients-selfmonitor-namespace",
      "Secret clients-selfmonitor-secret",
    ]);
    for (const kind of ["ConfigMap", "Secret"]) {
      assert.equal(inputAt(one(kind), "metadata.name"), "kafka-client");
      assert.equal(inputAt(one(kind), "metadata.namespace"), "selfmonitor");
    }
    const { configMaps, secrets } = result;
    assert.equal(
      await resolveOutput(configMaps["selfmonitor"] ?? assert.fail(), "configMaps"),
      "selfmonitor/kafka-client",
    );
    assert.equal(await resolveOutput(secrets["selfmonitor"] ?? assert.fail(), "secrets"), "selfmonitor/kafka-client");
  });

  it("R-NS-08 creates a client namespace with its labels if `create` is set", async () => {
    const { one } = await make();
    assert.equal(one("Namespace").read, false);
    assert.equal(inputAt(one("Namespace"), "metadata.labels.name"), "selfmonitor");
  });

  it("reads a namespace without `create`, so that the preview detects a missing namespace", async () => {
    const { one } = await make({ namespaces: { shop: {} } });
    assert.equal(one("Namespace").read, true);
  });

  it("neither creates nor reads the platform's namespace if clients run in it", async () => {
    const { all, one } = await make({ namespaces: { kafka: {} } });
    assert.deepEqual(all("Namespace"), []);
    assert.equal(inputAt(one("ConfigMap"), "metadata.namespace"), "kafka");
  });

  it("R-USR-08 lets a client account look up the platform's Services, and nothing else", async () => {
    const serviceAccount = "kafka-user";
    const { one, inventory } = await make({
      namespaces: {
        selfmonitor: { create: true, labels: { name: "selfmonitor" }, serviceAccount },
        shop: { serviceAccount },
      },
    });
    const account = one("ServiceAccount", "clients-selfmonitor-account");
    assert.equal(inputAt(account, "metadata.name"), "kafka-user");
    assert.equal(inputAt(account, "metadata.namespace"), "selfmonitor");
    assert.equal(inputAt(one("Role"), "metadata.name"), "kafka-client");
    assert.equal(inputAt(one("Role"), "metadata.namespace"), "kafka");
    assert.deepEqual(inputAt(one("Role"), "rules"), [
      { apiGroups: [""], resources: ["services", "endpoints"], verbs: ["get", "list"] },
    ]);
    const binding = one("RoleBinding");
    assert.equal(inputAt(binding, "metadata.name"), "kafka-user-binding");
    assert.equal(inputAt(binding, "metadata.namespace"), "kafka");
    assert.deepEqual(inputAt(binding, "roleRef"), {
      apiGroup: "rbac.authorization.k8s.io",
      kind: "Role",
      name: "kafka-client",
    });
    assert.deepEqual(
      inputAt(binding, "subjects"),
      ["selfmonitor", "shop"].map((namespace) => ({ kind: "ServiceAccount", name: "kafka-user", namespace })),
    );
    assert.equal(inventory().filter((name) => /^(Role|RoleBinding) /.test(name)).length, 2);
  });

  it("binds the Role to the `default` ServiceAccount without creating that account", async () => {
    const { all, one } = await make({ namespaces: { shop: { serviceAccount: "default" } } });
    assert.deepEqual(all("ServiceAccount"), []);
    assert.deepEqual(inputAt(one("RoleBinding"), "subjects"), [
      { kind: "ServiceAccount", name: "default", namespace: "shop" },
    ]);
  });

  it("creates no ServiceAccount, Role or RoleBinding if no account is configured", async () => {
    const { all } = await make();
    for (const kind of ["ServiceAccount", "Role", "RoleBinding"]) assert.deepEqual(all(kind), []);
  });

  it("R-LSN-12 publishes both the full broker list and the address of the bootstrap Service", async () => {
    const found = await data();
    assert.equal(found["KAFKA_BROKERS"], BROKERS);
    assert.equal(found["KAFKA_BOOTSTRAP_SERVERS"], "kafka.kafka.svc.cluster.local:9092");
    assert.ok(found["producer.properties"]?.includes(`bootstrap.servers=${BROKERS}\n`));
  });

  it("R-LIB-05 publishes amazon-api's environment variables, including those from the stack file", async () => {
    const env = { KAFKA_CLIENT_ID: "notifications-service", KAFKA_GROUP_ID: "notifications-service-group" };
    const found = await data({ namespaces: { kafka: { env } } });
    assert.equal(found["KAFKA_TOPIC_ORDER_CREATED"], "order.created");
    assert.equal(found["KAFKA_CLIENT_ID"], "notifications-service");
    assert.equal(found["KAFKA_GROUP_ID"], "notifications-service-group");
    assert.equal(found["KAFKA_TOPICS"], "notification.email,order.created");
  });

  it("R-LIB-07 publishes the recommended producer and consumer properties", async () => {
    const found = await data();
    assert.ok(found["producer.properties"]?.includes("compression.type=lz4\nbatch.size=32768\n"));
    assert.ok(found["consumer.properties"]?.includes("isolation.level=read_committed\n"));
    assert.equal(found["KAFKA_COMPRESSION_TYPE"], "lz4");
  });

  it("lets variables from the stack file override the generated ones", async () => {
    const found = await data({ namespaces: { kafka: { env: { KAFKA_BROKERS: "other:9092" } } } });
    assert.equal(found["KAFKA_BROKERS"], "other:9092");
  });

  it("marks the Secret's data as secret, and keeps secrets out of the ConfigMap", async () => {
    const { one } = await make();
    expectSecret(one("Secret"), "stringData.client.properties");
    expectPlain(one("ConfigMap"));
    assert.match(String(inputAt(one("Secret"), "stringData[client.properties]")), /^security\.protocol=PLAINTEXT$/m);
  });

  it("omits the variable of two topics whose names map to the same variable", () => {
    assert.deepEqual(topicEnvVariables(["a.b", "a-b", "c"]), { KAFKA_TOPIC_C: "c" });
  });

  it("splits the variables of thousands of topics into ConfigMaps that fit the API server's limit", async () => {
    const topics = Array.from({ length: 12_000 }, (_, index) => `integration.events.of.service.${index}`);
    const maps = (await make({ topics })).all("ConfigMap");
    assert.deepEqual(maps.map((map) => inputAt(map, "metadata.name")).sort(), [
      "kafka-client",
      "kafka-client-topics-1",
      "kafka-client-topics-2",
    ]);
    for (const map of maps) assert.ok(JSON.stringify(inputAt(map, "data")).length < 1_000_000);
    const told = maps.flatMap((map) => Object.keys(inputAt(map, "data") as object));
    assert.equal(told.filter((key) => key.startsWith("KAFKA_TOPIC_")).length, topics.length);
  });

  it("omits the variable of a topic whose name is too long for a ConfigMap key", () => {
    const lengths = [241, 242].map((length) => Object.values(topicEnvVariables(["a".repeat(length)])).length);
    assert.deepEqual(lengths, [1, 0]);
  });

  it("omits KAFKA_TOPICS if it is too long for Linux to start a process", () => {
    const connection = { brokers: "a:1", bootstrap: "b:1", securityProtocol: "PLAINTEXT" } as const;
    const keys = (count: number) => {
      const topics = Array.from({ length: count }, (_, index) => `a.topic.of.the.shop.${index}`);
      return Object.keys(clientConfigMapData(connection, { topics, producer: {}, consumer: {} }));
    };
    assert.ok(keys(3_000).includes("KAFKA_TOPICS"));
    assert.ok(!keys(5_000).includes("KAFKA_TOPICS"));
  });
});
