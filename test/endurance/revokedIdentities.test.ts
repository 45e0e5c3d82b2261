/** A revoked certificate or CA stays revoked, whatever is declared later. Each refusal's remedy is followed as printed. */
import assert from "node:assert/strict";
import { inspect } from "node:util";
import { ProduceAcks, Producer, stringSerializers } from "@platformatic/kafka";
import type { SettingsInput } from "../../components/schema.ts";
import { RefusedByRuleError } from "../../deploy/index.ts";
import { deepMergeSettings } from "../../stacks/settings/merge.ts";
import type { KafkaTestClient } from "../support/clients/topicReader.ts";
import { CertificatePlatform } from "../support/cluster/certificatePlatform.ts";
import { kafkaTool } from "../support/cluster/kafkaTool.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { PlatformUnderTest } from "../support/cluster/platformUnderTest.ts";
import { checkOutRelease } from "../support/engine/released.ts";
import { settingsFromRemedy } from "../support/settings/remedy.ts";

const LISTENER: SettingsInput = {
  listeners: { additional: { apps: { type: "internal", port: 9096, clientCa: "platform" } } },
};
const roles = [{ role: "producer" as const, topics: ["orders"] }];
const USER: SettingsInput = { users: { items: { orders: { certificate: true, password: false, roles } } } };
const merge = (...inputs: SettingsInput[]): SettingsInput =>
  inputs.reduce((all, input) => deepMergeSettings(all, input));

/** Writes one record on a new connection. */
async function write({ brokers, ...access }: KafkaTestClient): Promise<"written" | "denied"> {
  const options = { acks: ProduceAcks.ALL, retries: 0, requestTimeout: 20_000, serializers: stringSerializers };
  const producer = new Producer({ clientId: "writer", bootstrapBrokers: [...brokers], ...options, ...access });
  try {
    await producer.send({ messages: [{ topic: "orders", value: "record" }] });
    return "written";
  } catch (error) {
    if (inspect(error, { depth: 10 }).includes("TOPIC_AUTHORIZATION_FAILED")) return "denied";
    throw error;
  } finally {
    await producer.close(true);
  }
}

const assertWrite = (client: KafkaTestClient, expected: "written" | "denied") =>
  pollUntil(`a record is ${expected}`, 30, async () => (await write(client)) === expected);

describe("revoked identities", function () {
  this.timeout(400_000);
  let test: CertificatePlatform;
  let platform: PlatformUnderTest;
  let revoked: KafkaTestClient;
  let current: SettingsInput;

  /** Asserts that exactly this rule refuses the settings, and returns its remedy. */
  async function refusal(settings: SettingsInput, rule: string): Promise<string> {
    const error: unknown = await platform.preview(settings).catch((error: unknown) => error);
    assert.ok(error instanceof RefusedByRuleError, inspect(error));
    assert.deepEqual(
      error.problems.map((problem) => problem.rule),
      [rule],
    );
    return error.problems[0]?.remedy ?? "";
  }

  before(async () => {
    platform = await PlatformUnderTest.open("revoked", {
      preset: "none",
      deletionProtection: false,
      namespace: { create: false },
      kafka: { replicas: 1 },
      security: { mode: "scram-tls" },
      verify: { enabled: false },
      topics: { items: { orders: { partitions: 1 } } },
      users: { items: { billing: { roles } } },
    });
    test = new CertificatePlatform(platform);
    await platform.stack.makeNamespace();
    // This release has client certificates, but keeps no record of their generations.
    const release = await checkOutRelease("68ae1e10");
    try {
      await platform.up(merge(LISTENER, USER), {}, release.deploy);
    } finally {
      release.remove();
    }
    revoked = (await test.delivered()).client;
    await assertWrite(revoked, "written");
  });
  after(() => test.close());

  it("reject an old certificate after its user was removed, forgotten and declared again", async () => {
    await platform.up(merge(LISTENER, { users: { items: { orders: { state: "absent" } } } }));
    await platform.up(LISTENER);
    const remedy = await refusal(merge(LISTENER, USER), "certificate-user-returned");
    current = merge(USER, settingsFromRemedy(remedy));
    await platform.up(merge(LISTENER, current));
    await assertWrite((await test.delivered()).client, "written");
    assert.equal(await write(revoked), "denied");
  });

  it("keep a manual DENY when the password or the certificate is rotated", async () => {
    const denial = (...logins: string[]) => [
      ...logins.flatMap((login) => ["--deny-principal", `User:${login}`]),
      ...["--operation", "Write", "--topic", "orders"],
    ];
    await kafkaTool(platform, "kafka-acls.sh", "--add", ...denial("billing", "cert:orders:2"));
    platform.keep({ users: { items: { billing: { credential: { generation: 2, keepPrevious: true } } } } });
    current = merge(current, { users: { items: { orders: { credential: { generation: 3, keepPrevious: true } } } } });
    await platform.up(merge(LISTENER, current));
    const clients = [(await test.delivered()).client, await platform.login("kafka-client-billing")];
    for (const client of clients) await assertWrite(client, "denied");
    await kafkaTool(platform, "kafka-acls.sh", "--remove", "--force", ...denial("billing.2", "cert:orders:3"));
    for (const client of clients) await assertWrite(client, "written");
  });

  it("let the last listener be removed after one refusal, and list the unused keys", async () => {
    const absent = merge(current, settingsFromRemedy(await refusal(current, "certificate-without-listener")));
    await platform.up(merge(LISTENER, absent));
    platform.events.length = 0;
    await platform.up();
    const [, command = ""] = /`(kubectl -n \S+ delete secret [^`]+)`/.exec(JSON.stringify(platform.events)) ?? [];
    await test.run(command);
    const { items } = await platform.pods.core.listNamespacedSecret({ namespace: platform.stack.namespace });
    const names = items.map(({ metadata }) => metadata?.name ?? "");
    assert.deepEqual(
      names.filter((name) => /clients-ca|user-orders/.test(name)),
      [],
    );
    assert.ok(names.includes("kafka-ca"));
  });

  it("are still known after the stack was destroyed", async () => {
    await platform.destroy();
    const pooled = {
      controllers: { mode: "dedicated" },
      kafka: { replicas: 0, pools: { a: { firstId: 10, replicas: 1 } } },
    } as const;
    assert.match(await refusal(pooled, "pools-of-volumes"), /^set kafka\.replicas=1;/);
    const newCa = settingsFromRemedy(await refusal(LISTENER, "client-ca-returned"));
    const newUser = settingsFromRemedy(await refusal(merge(LISTENER, newCa, USER), "certificate-user-returned"));
    const settings = merge(LISTENER, newCa, USER, newUser);
    await platform.up(settings);
    const { certificate, client } = await test.delivered();
    assert.deepEqual([certificate.subject, certificate.issuer], ["CN=orders:4", "CN=kafka-clients-ca-2"]);
    await assertWrite(client, "written");
    await assert.rejects(write(revoked));
    await platform.up(settings, { expectNoChanges: true });
  });
});
