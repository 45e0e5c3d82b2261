/** Tests the teams' credentials. Each namespace gets one Secret, and the passwords are derived from one key. */
import assert from "node:assert/strict";
import { KafkaClients } from "../../../compat/classes/clients.ts";
import { KafkaUsers, type UserArgs } from "../../../compat/classes/users.ts";
import { platformLabels } from "../../../components/shared/labels.ts";
import type { TeamCatalogue } from "../../../components/teams/request/catalogue.ts";
import { deriveTeamPassword } from "../../../components/users/teamKey.ts";
import { registerPlatform } from "../../../stacks/platform.ts";
import { createProviders } from "../../../stacks/provider.ts";
import { loadSettings } from "../../../stacks/settings/load.ts";
import { testIdentity } from "../../support/mocks/fixtures.ts";
import { STUB_PROGRAMS } from "../../support/mocks/stacks.ts";
import { expectSecret, inputAt, runWithMocks } from "../../support/mocks/world.ts";
import { TODAY } from "../../support/settings/load.ts";

const BROKERS = "kafka-0.kafka-headless.kafka.svc.cluster.local:9092";
const USER: UserArgs = {
  acls: [],
  quotas: {},
  credential: { generation: 1, keepPrevious: false },
  namespaces: ["shop", "shop-batch"],
  state: "present",
};
const made = (users: Readonly<Record<string, UserArgs>>) =>
  runWithMocks(() => {
    const { logins } = new KafkaUsers("users", {
      namespace: "kafka",
      labels: platformLabels("kafka-agent", testIdentity),
      prefix: "kafka",
      clientPrefix: "kafka-client",
      users,
      platform: { users: {}, passwords: { generation: 1, rotation: "done" } },
    });
    new KafkaClients("clients", {
      labels: platformLabels("kafka", testIdentity),
      name: "kafka-client",
      connection: { brokers: BROKERS, bootstrap: BROKERS, securityProtocol: "SASL_PLAINTEXT" },
      topics: ["all", "shop.orders"],
      producer: {},
      consumer: {},
      logins,
      namespaces: { shop: { topics: ["shop.orders"] }, "shop-batch": {}, office: {} },
      platformNamespace: "kafka",
      deletionProtection: false,
    });
  });

describe("the credentials of teams", () => {
  it("are keys of one Secret in each of the team's namespaces, separate from other users' Secrets", async () => {
    const { one, all } = await made({
      "shop.checkout": { ...USER, team: "shop" },
      "shop.stock": { ...USER, team: "shop", credential: { generation: 2, keepPrevious: true } },
      audit: { ...USER, namespaces: ["office"] },
    });
    const secret = one("Secret", "clients-shop-logins");
    assert.deepEqual(
      [inputAt(secret, "metadata.name"), inputAt(secret, "metadata.namespace")],
      ["kafka-logins", "shop"],
    );
    expectSecret(secret, "stringData");
    const keys = inputAt(secret, "stringData") as Record<string, string>;
    assert.deepEqual(Object.keys(keys).sort(), [
      "bootstrap.servers",
      ...["checkout", "stock"].flatMap((user) => ["password", "properties", "username"].map((key) => `${user}.${key}`)),
    ]);
    assert.equal(keys["stock.username"], "shop.stock.2");
    assert.match(
      keys["stock.properties"] ?? "",
      /^bootstrap\.servers=.*\n(?:.*\n)*sasl\.jaas\.config=.*shop\.stock\.2/,
    );
    assert.deepEqual(
      all("Secret").flatMap(({ name }) => (name.includes("-user-") || name.endsWith("logins") ? [name] : [])),
      ["clients-office-user-audit", "clients-shop-logins", "clients-shop-batch-logins"],
    );
    assert.equal(inputAt(one("ConfigMap", "clients-shop-config"), "data.KAFKA_TOPICS"), "shop.orders");
  });

  it("include properties for token authentication if the user has a ServiceAccount", async () => {
    const { one } = await made({ "shop.checkout": { ...USER, team: "shop", serviceAccounts: ["shop/checkout"] } });
    const keys = inputAt(one("Secret", "clients-shop-logins"), "stringData") as Record<string, string>;
    assert.match(
      keys["checkout.token.properties"] ?? "",
      /^bootstrap\.servers=.*\n(?:.*\n)*sasl\.mechanism=OAUTHBEARER/,
    );
  });

  it("have distinct passwords that are derived from one key", async () => {
    const { all } = await made({ "shop.checkout": { ...USER, team: "shop" } });
    assert.deepEqual(
      all("RandomPassword").map(({ name }) => name),
      ["users-team-key"],
    );
    const some = [
      deriveTeamPassword("key", "a.b", 1),
      deriveTeamPassword("key", "a.b", 3),
      deriveTeamPassword("key", "a.c", 1),
      deriveTeamPassword("yek", "a.b", 1),
    ];
    assert.equal(new Set(some).size, 4);
    assert.equal(some[0], deriveTeamPassword("key", "a.b", 1));
    assert.match(deriveTeamPassword("key", "a.b", 1), /^[0-9a-f]{64}$/);
  });
});

describe("a stack with teams", () => {
  const files = {
    shop: `topics: { shop.orders: { purpose: Orders, readers: [billing] } }
users: { checkout: { writes: [shop.orders] } }`,
    billing: "users: { books: { reads: [shop.orders] } }",
  };

  it("deploys the teams' topics and users in addition to its own, and publishes their catalogues", async () => {
    const { settings } = loadSettings(
      {
        security: { mode: "scram" },
        monitoring: { enabled: true },
        topics: { items: { events: {} } },
        teams: { items: { shop: {}, billing: {} } },
      },
      {
        today: TODAY,
        teamFiles: (folder) =>
          Object.entries(files).map(([team, text]) => ({ path: `${folder}/${team}.yaml`, team, ofStack: false, text })),
      },
    );
    const { all, one } = await runWithMocks(() => registerPlatform(settings, createProviders(settings), STUB_PROGRAMS));
    const named = (name: string) =>
      all("ConfigMap").find((map) => inputAt(map, "metadata.name") === name) ?? assert.fail(name);
    const users = inputAt(named("kafka-users"), "data") as Record<string, string>;
    assert.match(users["billing.books"] ?? "", /^allow Read on topic "shop\.orders" from "\*"$/m);
    assert.doesNotMatch(users["shop.checkout"] ?? "", /allow Read on topic/);
    const topics = all("ConfigMap").flatMap((map) => Object.keys(inputAt(map, "data") ?? {}));
    for (const topic of ["events", "shop.orders"]) assert.ok(topics.includes(topic), topic);
    const logins = all("Secret").filter((secret) => inputAt(secret, "metadata.name") === "kafka-logins");
    assert.deepEqual(logins.map((secret) => inputAt(secret, "metadata.namespace")).sort(), ["billing", "shop"]);

    const catalogue = JSON.parse(String(inputAt(named("kafka-catalogue-shop"), "data[shop.json]"))) as TeamCatalogue;
    assert.deepEqual(catalogue.topics, { "shop.orders": { purpose: "Orders", readers: ["billing"], schemas: [] } });
    const exporter = JSON.stringify(inputAt(one("Deployment", "monitoring-exporter"), "spec.template.spec"));
    assert.match(exporter, /\\"catalogues\\":/);
    assert.match(exporter, /"configMap":\{"name":"kafka-catalogue-shop"\}/);
    assert.ok(named("kafka-dashboard-teams"));
  }).timeout(60_000);
});
