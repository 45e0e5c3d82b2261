/**
 * Runs Schema Registry on real pods, against brokers with authentication and TLS. The tests use a common client
 * library, register new schema versions, and lose one replica of the registry.
 */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { SchemaRegistry, SchemaType } from "@kafkajs/confluent-schema-registry";
import { Consumer, Producer } from "@platformatic/kafka";
import type { SettingsInput } from "../../components/schema.ts";
import { cacheFolder } from "../../local/cache.ts";
import { findKubectl } from "../../local/embedded.ts";
import { embeddedClusterPaths } from "../../local/layout.ts";
import { topicFacts, topicNames } from "../support/clients/kafkaAdmin.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";

const TOPIC = "orders";
const SUBJECT = `${TOPIC}-value`;
const GONE_SECONDS = 5;

interface Field {
  readonly name: string;
  readonly type: string;
  readonly default?: unknown;
}
const ID: Field = { name: "id", type: "string" };
const AMOUNT: Field = { name: "amount", type: "long", default: 0 };
const schema = (...fields: Field[]) => JSON.stringify({ type: "record", name: "Order", fields });
const registry = (of: string, change: SettingsInput["schemaRegistry"] = {}): SettingsInput => ({
  schemaRegistry: {
    enabled: true,
    // With a single broker, the registry has only one replica by default.
    replicas: 2,
    resources: { requests: { cpu: "100m", memory: "512Mi" }, limits: { memory: "1Gi" } },
    schemas: { [SUBJECT]: of },
    ...change,
  },
});

describe("a schema registry", function () {
  this.timeout(900_000);
  let platform: PlatformUnderTest;
  let url = "";
  const client = () => new SchemaRegistry({ host: url, retry: { retries: 5 } });
  const admin = () => platform.login("kafka-admin", platform.stack.namespace);
  const ask = async <T>(path: string): Promise<T> => (await fetch(url + path)).json() as Promise<T>;
  let first: Buffer;

  before(async () => {
    platform = await PlatformUnderTest.open("schemas", {
      preset: "none",
      controllers: { mode: "combined" },
      kafka: { replicas: 1 },
      security: { mode: "scram-tls" },
      topics: { items: { [TOPIC]: { partitions: 1 } } },
    });
    url = String((await platform.up(registry(schema(ID)))).outputs["schemaRegistry"]);
  });
  after(() => platform.close());

  it("R-SR-08 R-SR-03 R-VAL-04 R-VAL-10 R-VAL-26 two replicas answer at their root path, with the declared schemas", async () => {
    const pods = await platform.pods.untilReady("schema-registry", 2);
    for (const { status } of pods) {
      const answer = await fetch(`http://${status?.podIP ?? ""}:8081/subjects`);
      assert.deepEqual(await answer.json(), [SUBJECT]);
    }
    assert.deepEqual(await ask("/config"), { compatibilityLevel: "BACKWARD" });
    const { succeeded, log } = await platform.pods.jobLog("kafka-verify");
    assert.ok(succeeded);
    assert.match(log, /^ok +Schema Registry reachable: .*BACKWARD, 1 subject/m);
  });

  it("R-SR-04 a common client writes records and reads them back by the ids of their schema", async () => {
    const id = await client().getLatestSchemaId(SUBJECT);
    first = await client().encode(id, { id: "a" });
    const { brokers, ...access } = await admin();
    const producer = new Producer({ clientId: "writer", bootstrapBrokers: [...brokers], ...access });
    await producer.send({ messages: [{ topic: TOPIC, value: first }] });
    await producer.close();
    const consumer = new Consumer({ clientId: "reader", groupId: "reader", bootstrapBrokers: [...brokers], ...access });
    const stream = await consumer.consume({ topics: [TOPIC], mode: "earliest" });
    for await (const { value } of stream) {
      assert.deepEqual({ ...((await client().decode(value)) as object) }, { id: "a" });
      break;
    }
    await consumer.close(true);
  });

  it("R-SR-09 a new version arrives with the next up, and what was written before can still be read", async () => {
    await platform.up(registry(schema(ID, AMOUNT)));
    assert.deepEqual(await ask(`/subjects/${SUBJECT}/versions`), [1, 2]);
    const id = await client().getLatestSchemaId(SUBJECT);
    const second = await client().encode(id, { id: "b", amount: 5 });
    assert.deepEqual({ ...((await client().decode(second)) as object) }, { id: "b", amount: 5 });
    assert.deepEqual({ ...((await client().decode(first)) as object) }, { id: "a" });
  });

  it("R-SR-03 a version that consumers could not read is refused in the preview, by its field", async () => {
    const wrong = registry(schema(ID, AMOUNT, { name: "currency", type: "string" }));
    await assert.rejects(platform.preview(wrong), /field currency is new and has no default/);
    assert.deepEqual(await ask(`/subjects/${SUBJECT}/versions`), [1, 2]);
  });

  it("returns the id when an application registers a declared schema, and rejects an undeclared schema", async () => {
    const known = { type: SchemaType.AVRO, schema: schema(ID, AMOUNT) } as const;
    const { id } = await client().register(known, { subject: SUBJECT });
    assert.equal(id, await client().getLatestSchemaId(SUBJECT));
    const own = { type: SchemaType.AVRO, schema: schema(ID, AMOUNT, { ...AMOUNT, name: "tax" }) } as const;
    await assert.rejects(client().register(own, { subject: SUBJECT }), /schemaRegistry\.schemas/);
  });

  it("R-OPS-11 what its page tells people to type lists the subjects", () => {
    const page = readFileSync(join(import.meta.dirname, "../../docs/schema-registry.md"), "utf8");
    const typed = (/^kubectl .*8081\/subjects".*$/m.exec(page)?.[0] ?? "").replace(
      "-n kafka",
      `-n ${platform.stack.namespace}`,
    );
    const cache = cacheFolder();
    const env = {
      ...process.env,
      PATH: `${dirname(findKubectl(cache))}:${process.env["PATH"] ?? ""}`,
      KUBECONFIG: embeddedClusterPaths(cache).kubeconfig,
    };
    const { stdout, stderr } = spawnSync("sh", ["-c", typed], { env, encoding: "utf8" });
    assert.deepEqual(stdout, `["${SUBJECT}"]\n`, stderr);
  });

  it("R-SR-01 clients go on while a replica is lost", async () => {
    const id = await client().getLatestSchemaId(SUBJECT);
    const [lost] = await platform.pods.untilReady("schema-registry", 2);
    let [answered, longest, last] = [0, 0, Date.now()];
    const end = Date.now() + 40_000;
    setTimeout(() => void platform.pods.kill(lost?.metadata?.name ?? ""), 3_000);
    while (Date.now() < end) {
      const answer = await fetch(`${url}/schemas/ids/${id}`, {
        headers: { connection: "close" },
        signal: AbortSignal.timeout(1_000),
      }).catch(() => undefined);
      if (answer?.ok) {
        longest = Math.max(longest, Date.now() - last);
        last = Date.now();
        answered += 1;
      }
      await sleep(50);
    }
    assert.ok(answered > 100, `answered ${answered} times`);
    assert.ok(longest < GONE_SECONDS * 1000, `no answer for ${longest} ms`);
    await platform.pods.untilReady("schema-registry", 2, 300);
    assert.equal(await client().getLatestSchemaId(SUBJECT), id);
  });

  it("leaves only its topics behind when it is disabled", async () => {
    await platform.up({ schemaRegistry: { enabled: false } });
    const { core } = platform.pods;
    const { namespace } = platform.stack;
    const lists = [
      await core.listNamespacedPod({ namespace }),
      await core.listNamespacedService({ namespace }),
      await core.listNamespacedSecret({ namespace }),
      await core.listNamespacedConfigMap({ namespace }),
    ];
    const names = lists.flatMap(({ items }) => items.map(({ metadata }) => metadata?.name ?? ""));
    assert.deepEqual(
      names.filter((name) => name.includes("registry")),
      [],
    );
    const journal = "kafkasql-journal";
    assert.ok((await topicNames(await admin())).includes(journal));
    assert.equal((await topicFacts(await admin(), [journal]))[journal]?.config["retention.ms"], "-1");
  });
});
