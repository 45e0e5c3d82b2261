/**
 * Two teams declare topics and users, each team in its own file. A team may read a topic that the other team shares,
 * for as long as both files declare that access.
 */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { V1Namespace } from "@kubernetes/client-node";
import { ProduceAcks, Producer, stringSerializers } from "@platformatic/kafka";
import { startGroupReader } from "../../support/clients/groupReader.ts";
import { withAdmin } from "../../support/clients/kafkaAdmin.ts";
import { type KafkaTestClient, readTopic } from "../../support/clients/topicReader.ts";
import { pollUntil } from "../../support/cluster/kube.ts";
import { SECURED_PLATFORM } from "../../support/cluster/platforms.ts";
import { usePlatform } from "../../support/cluster/sharedPlatform.ts";

const TEAMS = ["shop", "billing"] as const;
type Team = (typeof TEAMS)[number];
const [ORDERS, INVOICES] = ["shop.orders", "billing.invoices"];

const shop = (more = ""): string => `topics:
  ${ORDERS}: { purpose: Paid orders, partitions: 2, retention: 1d${more} }
users:
  checkout: { writes: [${ORDERS}], reads: [${ORDERS}] }
`;
const WITHOUT_ORDERS = `topics:
  ${ORDERS}: { state: absent }
users:
  checkout: { state: absent }
`;
const BILLING = `topics:
  ${INVOICES}: {}
users:
  books: { reads: [${ORDERS}], writes: [${INVOICES}] }
`;

describe("teams that declare their own topics", function () {
  this.timeout(900_000);
  const platform = usePlatform(SECURED_PLATFORM);
  let folder: string;
  const namespaceOf = (team: Team) => `${platform().stack.namespace}-${team}`;

  /** Writes the teams' files, and returns the settings that refer to them. */
  const teamsWith = (shopSays: string, billingSays = BILLING) => {
    writeFileSync(join(folder, "shop.yaml"), shopSays);
    writeFileSync(join(folder, "billing.yaml"), billingSays);
    const items = Object.fromEntries(TEAMS.map((team) => [team, { namespaces: [namespaceOf(team)] }]));
    return { teams: { folder, items } };
  };
  /** Deploys the stack with the teams' files. */
  const apply = (shopSays: string) => platform().up(teamsWith(shopSays));

  /** Returns a client that logs in like an application of the team, with the Secret in the team's namespace. */
  async function login(team: Team, user: string): Promise<KafkaTestClient> {
    const namespace = namespaceOf(team);
    const { data = {} } = await platform().pods.core.readNamespacedSecret({ name: "kafka-logins", namespace });
    const text = (key: string) => Buffer.from(data[key] ?? "", "base64").toString();
    assert.match(text(`${user}.properties`), /^sasl\.jaas\.config=/m);
    return {
      brokers: text("bootstrap.servers").split(","),
      sasl: { mechanism: "SCRAM-SHA-512", username: text(`${user}.username`), password: text(`${user}.password`) },
      tls: { ca: text("ca.crt") },
      tlsServerName: true,
    };
  }

  const seen = async (client: KafkaTestClient) =>
    (await withAdmin({ ...client, retries: 0 } as KafkaTestClient, (one) => one.listTopics())).sort();
  async function write(client: KafkaTestClient, topic: string, value: string): Promise<void> {
    const { brokers, ...access } = client;
    const options = { clientId: "teams", bootstrapBrokers: [...brokers], serializers: stringSerializers, retries: 3 };
    const producer = new Producer({ ...options, ...access });
    try {
      // Without `acks=all`, a record is acknowledged before it can be read.
      await producer.send({ acks: ProduceAcks.ALL, messages: [{ topic, key: "k", value }] });
    } finally {
      await producer.close(true);
    }
  }
  const valuesOf = async (client: KafkaTestClient, topic: string) =>
    (await readTopic(client, topic)).map(({ value }) => value);

  before(async () => {
    folder = mkdtempSync(join(tmpdir(), "kafka-platform-teams-"));
    for (const team of TEAMS) {
      const body: unknown = { metadata: { name: namespaceOf(team) } };
      await platform().pods.core.createNamespace({ body: body as V1Namespace });
    }
    await apply(shop());
  });
  after(async () => {
    rmSync(folder, { recursive: true, force: true });
    const admin = await platform().login("kafka-admin", platform().stack.namespace);
    await withAdmin(admin, (one) => one.deleteTopics({ topics: [ORDERS, INVOICES] })).catch(() => undefined);
    for (const team of TEAMS) await platform().pods.core.deleteNamespace({ name: namespaceOf(team) });
  });

  it("each team gets its topic and its user, and cannot see the other team's topic", async () => {
    const [checkout, books] = [await login("shop", "checkout"), await login("billing", "books")];
    assert.deepEqual([await seen(checkout), await seen(books)], [[ORDERS], [INVOICES]]);
    await write(checkout, ORDERS, "first");
    assert.deepEqual(await valuesOf(checkout, ORDERS), ["first"]);
    await assert.rejects(write(books, ORDERS, "forged"), /[Aa]uthoriz/);
    await assert.rejects(
      withAdmin(books, (one) => one.deleteTopics({ topics: [ORDERS] })),
      /[Aa]uthoriz/,
    );
  });

  it("a team can read another team's topic with its existing user while both teams declare that access", async () => {
    const books = await login("billing", "books");
    await apply(shop(", readers: [billing]"));
    assert.deepEqual(await login("billing", "books"), books, "the login is another");
    assert.deepEqual(await seen(books), [INVOICES, ORDERS]);
    assert.deepEqual(await valuesOf(books, ORDERS), ["first"]);
    await assert.rejects(write(books, ORDERS, "forged"), /[Aa]uthoriz/);
    await apply(shop());
    assert.deepEqual(await seen(books), [INVOICES]);
    assert.deepEqual(await valuesOf(await login("shop", "checkout"), ORDERS), ["first"]);
  });

  it("a preview that deletes a team's topic or the whole stack lists the group that reads it, with its team", async () => {
    const reader = startGroupReader(await login("shop", "checkout"), ORDERS, "shop.reports");
    try {
      await pollUntil("the group to read a record", 60, () => Promise.resolve(reader.delivered() > 0));
      const { affected } = await platform().preview(
        teamsWith(WITHOUT_ORDERS, BILLING.replace(`reads: [${ORDERS}], `, "")),
        { lookupSeconds: 30 },
      );
      const deletion = affected?.changes.find(({ kind, subject }) => kind === "topic-deleted" && subject === ORDERS);
      const group = deletion?.clients.find(({ name }) => name === "shop.reports");
      assert.deepEqual([group?.team, group?.members], ["shop", 1], JSON.stringify(affected));
      const access = affected?.changes.find(({ kind, subject }) => kind === "access" && subject === "shop.checkout");
      assert.equal(access?.clients[0]?.team, "shop");
      const destruction = (await platform().stack.previewDestroy({ lookupSeconds: 30 })).affected;
      const listed = destruction?.changes[0]?.clients.find(({ name }) => name === "shop.reports");
      assert.deepEqual([listed?.team, listed?.members], ["shop", 1], JSON.stringify(destruction));
    } finally {
      await reader.stop();
    }
  });
});
