import assert from "node:assert/strict";
import type { SettingsInput } from "../../../../components/schema.ts";
import { findRiskyChanges } from "../../../../deploy/affected/changes.ts";
import { createOwnerLookup } from "../../../../deploy/affected/owners.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";

const settings = (input: SettingsInput) => uncheckedSettings({ preset: "none", ...input });
const titles = (from: SettingsInput, to: SettingsInput): string[] =>
  findRiskyChanges([settings(from)], settings(to)).map(({ title }) => title);
const orders = (topic: object = {}): SettingsInput => ({
  topics: { items: { orders: { partitions: 6, retention: "7d", ...topic } } },
});

describe("changes that can affect clients", () => {
  it("do not include more partitions, a longer retention, a new topic or a patch release", () => {
    assert.deepEqual(titles(orders(), orders({ partitions: 12, retention: "30d" })), []);
    assert.deepEqual(titles({}, orders({ retention: "1h" })), []);
    assert.deepEqual(titles({ kafka: { version: "3.9.1" } }, { kafka: { version: "3.9.2" } }), []);
    assert.deepEqual(titles({ kafka: { version: "4.0.2" } }, { kafka: { version: "4.3.1" } }), []);
  });

  it("include a deletion, even of an undeclared topic, but only once", () => {
    const absent = orders({ state: "absent" });
    assert.deepEqual(titles(orders(), absent), ["Topic orders is deleted"]);
    assert.deepEqual(titles({}, absent), ["Topic orders is deleted"]);
    assert.deepEqual(titles(absent, absent), []);
  });

  it("include a recreation", () => {
    const recreated = orders({ partitions: 3, recreate: true });
    assert.deepEqual(titles(orders(), recreated), ["Topic orders is recreated"]);
    assert.deepEqual(titles({}, recreated), ["Topic orders is recreated if it has more than 3 partitions"]);
    assert.deepEqual(titles(recreated, recreated), []);
  });

  it("include a retention only if it deletes records", () => {
    assert.deepEqual(titles(orders(), orders({ retention: "1d", retentionBytes: "1Gi" })), [
      "The retention of topic orders drops to 1d and 1 GiB per partition",
    ]);
    const compacted = { cleanupPolicy: "compact" };
    assert.deepEqual(titles(orders(compacted), orders({ ...compacted, retention: "1d" })), []);
    assert.deepEqual(titles(orders(compacted), orders()), ["The retention of topic orders drops to 7d"]);
  });

  it("include changes to settings that an interrupted deployment may have applied", () => {
    const changes = findRiskyChanges([settings(orders()), settings(orders({ retention: "30d" }))], settings(orders()));
    assert.deepEqual(
      changes.map(({ title }) => title),
      ["The retention of topic orders drops to 7d"],
    );
  });

  it("include a listener that is removed, closed or given another protocol", () => {
    const external = { enabled: true, hostTemplate: "kafka-{id}.example.com", port: 9094 };
    const open = { externalAccess: external };
    const closes = ["The PLAINTEXT listener on port 9094 closes"];
    assert.deepEqual(titles(open, {}), closes);
    assert.deepEqual(titles(open, { externalAccess: { ...external, closed: true } }), closes);
    assert.deepEqual(titles({}, open), []);
    assert.ok(
      titles(open, { ...open, security: { mode: "scram-tls" } }).includes(
        "The PLAINTEXT listener on port 9094 changes to SASL_SSL",
      ),
    );
  });

  describe("of an additional listener", () => {
    const office = { type: "loadBalancer", port: 9095, hostTemplate: "o{id}.corp.test" } as const;
    const apps = { type: "internal", port: 9095 } as const;
    const stack = (
      additional: NonNullable<SettingsInput["listeners"]>["additional"],
      networkPolicies = true,
    ): SettingsInput => ({
      security: { mode: "scram-tls", networkPolicies },
      clients: { namespaces: { shop: {}, billing: {} } },
      listeners: { additional },
    });
    const effectOf = (from: object, to: object): string =>
      titles(stack({ office: { ...office, ...from } }), stack({ office: { ...office, ...to } }))
        .join()
        .replace("Listener office on port 9095 ", "");

    it("include its removal, and a changed port, name, address or certificate", () => {
      assert.deepEqual(titles(stack({ office }), stack({})), ["Listener office on port 9095 closes"]);
      assert.deepEqual(titles(stack({ office }), stack({ other: office })), [
        "Listener office on port 9095 is replaced by another listener",
      ]);
      assert.equal(effectOf({}, { port: 9096 }), "closes");
      assert.equal(effectOf({}, { hostTemplate: "n{id}.corp.test" }), "advertises other addresses");
      assert.equal(effectOf({ bootstrapHost: "kafka.corp.test" }, {}), "gives up the bootstrap host kafka.corp.test");
      assert.equal(effectOf({}, { advertisedPort: 443 }), "advertises other addresses");
      assert.equal(effectOf({}, { certificate: { secret: "corp-tls" } }), "gets its certificate from another source");
    });

    it("include a changed load balancer class, which replaces the load balancers", () => {
      const aws = { loadBalancerClass: "service.k8s.aws/nlb" };
      assert.equal(effectOf(aws, { loadBalancerClass: "corp.test/other" }), "changes the class of its load balancers");
      assert.equal(effectOf(aws, aws), "");
    });

    it("include narrower source ranges and fewer admitted namespaces", () => {
      assert.equal(effectOf({}, { sourceRanges: ["10.0.0.0/8"] }), "admits only 10.0.0.0/8");
      const billing = { apps: { ...apps, namespaces: ["billing"] } };
      assert.deepEqual(titles(stack({ apps }), stack(billing)), [
        "Listener apps on port 9095 admits only clients in billing",
      ]);
      assert.deepEqual(titles(stack(billing), stack({ apps })), []);
      assert.deepEqual(titles(stack({ apps }, false), stack(billing, false)), []);
    });

    it("include source ranges that a network policy begins to enforce", () => {
      const withPolicy = (trafficPolicy: "Cluster" | "Local", networkPolicies = true) =>
        stack({ office: { ...office, sourceRanges: ["10.0.0.0/8"], trafficPolicy } }, networkPolicies);
      const narrowed = ["Listener office on port 9095 admits only 10.0.0.0/8"];
      assert.deepEqual(titles(withPolicy("Cluster"), withPolicy("Local")), narrowed);
      assert.deepEqual(titles(withPolicy("Local", false), withPolicy("Local")), narrowed);
      assert.deepEqual(titles(withPolicy("Local"), withPolicy("Cluster")), []);
      assert.deepEqual(titles(withPolicy("Cluster", false), withPolicy("Local", false)), []);
      assert.equal(effectOf({}, { trafficPolicy: "Local" }), "");
    });

    it("do not include its addition, annotations or more sources", () => {
      assert.deepEqual(titles(stack({}), stack({ office })), []);
      assert.equal(
        effectOf({}, { annotations: { team: "a" }, bootstrapHost: "kafka.corp.test", advertisedPort: 9095 }),
        "",
      );
      assert.equal(effectOf({ sourceRanges: ["10.0.0.0/8"] }, { sourceRanges: ["10.0.0.0/8", "192.0.2.0/24"] }), "");
      assert.equal(effectOf({ sourceRanges: ["10.0.0.0/8"] }, { sourceRanges: [] }), "");
    });
  });

  it("include the upgrade to Kafka 4", () => {
    assert.deepEqual(titles({ kafka: { version: "3.9.2" } }, { kafka: { version: "4.3.1" } }), [
      "Kafka 4.3.1 disconnects very old clients",
    ]);
  });
});

describe("the owner of a client", () => {
  const consumer = (group: string) => [{ role: "consumer" as const, topics: ["orders"], groups: [group] }];
  const stack = (items: NonNullable<NonNullable<SettingsInput["teams"]>["items"]>) =>
    settings({
      security: { mode: "scram" },
      clients: { namespaces: { billing: {}, apps: {} } },
      teams: { defaults: { contact: "#kafka" }, items },
      users: {
        items: {
          invoices: { namespaces: ["billing"], roles: consumer("ledger") },
          everywhere: { namespaces: ["billing", "apps"], roles: consumer("reports") },
        },
      },
    });
  const running = stack({ billing: { contact: "#billing" } });
  const ownerOf = createOwnerLookup(running);
  const [BILLING, NO_TEAM] = [
    { team: "billing", contact: "#billing" },
    { team: null, contact: "#kafka" },
  ];

  it("follows from the team's prefix, its namespaces, or the only users that may use a group", () => {
    const clients = [
      { group: "billing.sync" },
      { user: "billing.batch" },
      { pod: "billing/api-0" },
      { user: "invoices" },
      { group: "ledger" },
    ];
    for (const client of clients) assert.deepEqual(ownerOf(client), BILLING, JSON.stringify(client));
  });

  it("is no team, with the default contact, if the client is unknown or shared", () => {
    for (const client of [{ group: "other" }, { group: "reports" }, { user: "everywhere" }, { pod: "10.0.0.7" }, {}])
      assert.deepEqual(ownerOf(client), NO_TEAM, JSON.stringify(client));
  });

  it("has the planned contact, or the previous contact if the plan removes the team", () => {
    const client = { group: "billing.sync" };
    assert.equal(createOwnerLookup(running, stack({ billing: { contact: "#money" } }))(client).contact, "#money");
    assert.deepEqual(createOwnerLookup(running, stack({}))(client), BILLING);
  });
});
