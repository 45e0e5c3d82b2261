/** Runs the agent's bundle as its Job does, against a real broker with authentication and authorisation. */
import assert from "node:assert/strict";
import type { ReconcileReport } from "../../components/topics/job/reconcile.ts";
import { readAclsByPrincipal } from "../../components/users/job/observe.ts";
import { findPermittedWriters, findUserGroups } from "../../deploy/affected/users.ts";
import { ANY_CLIENT_ID, type QuotaKey } from "../../kafka/access/userFile.ts";
import type { KafkaClusterClient } from "../../kafka/client/connection.ts";
import { startGroupReader } from "../support/clients/groupReader.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import {
  type ReconcileOutcome,
  SecuredBroker,
  testPassword,
  testPasswords,
  userWithRole,
} from "../support/processes/securedBroker.ts";
import { authorizedTopicOperations } from "../support/security/aclProbes.ts";
import { uncheckedSettings } from "../support/settings/changes.ts";

const WRITER = userWithRole(
  "writer",
  { topics: ["orders"] },
  { quotas: { [ANY_CLIENT_ID]: { producer_byte_rate: 1_048_576 } } },
);
const READER = userWithRole("reader", { role: "consumer", topics: ["orders"], groups: ["billing"] });

/** The operations that each role allows on each topic. They are written out here to check the derived ACLs against. */
const ALLOWED = {
  producer: { orders: "Write Describe", totals: "", "team.a": "Write Describe", "app-store": "", other: "" },
  consumer: { orders: "Read Describe", totals: "", "team.a": "Read Describe", "app-store": "", other: "" },
  streamProcessor: {
    orders: "Read Describe",
    totals: "Write Describe",
    "team.a": "",
    "app-store": "Read Write Create Delete Describe DescribeConfigs",
    other: "",
  },
  admin: {
    orders: "Read Create Delete Alter Describe DescribeConfigs AlterConfigs",
    totals: "",
    "team.a": "Read Create Delete Alter Describe DescribeConfigs AlterConfigs",
    "app-store": "",
    other: "",
  },
};

describe("reconciling users, ACLs and quotas on a real broker", function () {
  this.timeout(180_000);
  let broker: SecuredBroker;
  let admin: KafkaClusterClient;
  const opens = (username: string, password: string) => broker.opens(username, password);
  const reconcile = (...of: Parameters<SecuredBroker["reconcile"]>): Promise<ReconcileOutcome> =>
    broker.reconcile(...of);
  const kinds = ({ plan }: ReconcileReport) =>
    plan.actions.map((action) => ("login" in action ? `${action.kind} ${action.login}` : action.kind));

  before(async () => {
    broker = await SecuredBroker.start();
    ({ admin } = broker);
  });
  after(() => broker.stop());

  it("R-USR-04 creates users that can authenticate, with their ACLs and quotas, and changes nothing in a second run", async () => {
    const { code, report, lines } = await reconcile([WRITER, READER]);
    assert.equal(code, 0, lines);
    assert.deepEqual(kinds(report), [
      "create",
      "rights reader",
      "rights writer",
      "quotas writer",
      "credential reader",
      "credential writer",
    ]);
    assert.match(lines, /^~ ACLs of user writer {2}\+ allow Write on topic "orders" from "\*"$/m);
    assert.equal(await opens("writer", testPassword("writer")), true);
    assert.equal(await opens("writer", "another"), false);
    const again = await reconcile([WRITER, READER]);
    assert.deepEqual([again.code, again.report.outcome, again.report.plan.actions], [0, "unchanged", []]);
  });

  it("lets a preview find a topic's writers, and the active groups of a user", async () => {
    const settings = { running: uncheckedSettings({}), ownerOf: () => ({ team: null, contact: null }) };
    assert.deepEqual(
      (await findPermittedWriters(admin, "orders", settings)).map(({ name }) => name),
      ["writer"],
    );
    const changes = ["reader", "writer"].map((subject) => ({ kind: "access", subject, title: "" }) as const);
    const pods = Promise.resolve((address: string) => (address === "127.0.0.1" ? "shop/billing-0" : undefined));
    const groups = async (): Promise<string[][]> => {
      const { found } = await findUserGroups(admin, changes, settings, pods);
      return [...found.values()].map(({ clients }) => clients.map(({ name, effect }) => `${name}: ${effect}`));
    };
    const sasl = { mechanism: "SCRAM-SHA-512", username: "reader", password: testPassword("reader") } as const;
    const reader = startGroupReader({ brokers: [broker.address], sasl }, "orders", "billing");
    try {
      await pollUntil("the group to be listed", 60, async () => (await groups()).flat().length > 0);
      assert.deepEqual(await groups(), [["billing: 1 active member at shop/billing-0"], []]);
    } finally {
      await reader.stop();
    }
  });

  it("R-USR-11 replaces a password, after which the old password is rejected", async () => {
    const passwords = { ...testPasswords([WRITER, READER]), writer: "a new one" };
    const { report } = await reconcile([WRITER, READER], passwords);
    assert.deepEqual(kinds(report), ["credential writer"]);
    assert.deepEqual(
      [await opens("writer", "a new one"), await opens("writer", testPassword("writer"))],
      [true, false],
    );
    await reconcile([WRITER, READER]);
  });

  it("R-USR-11 keeps both usernames valid during a password rotation, and then revokes the old username", async () => {
    const both = { ...WRITER, logins: ["writer.2", "writer"] };
    await reconcile([both, READER]);
    assert.deepEqual(
      [await opens("writer", testPassword("writer")), await opens("writer.2", testPassword("writer.2"))],
      [true, true],
    );
    const later = { ...WRITER, logins: ["writer.2"] };
    const { report } = await reconcile([later, READER]);
    assert.deepEqual(kinds(report), ["rights writer", "quotas writer", "credential writer"]);
    assert.deepEqual(
      [await opens("writer", testPassword("writer")), await opens("writer.2", testPassword("writer.2"))],
      [false, true],
    );
    await reconcile([WRITER, READER]);
  });

  it("R-USR-04 reverts manual changes to ACLs and quotas, and leaves undeclared users alone", async () => {
    const [entry] = WRITER.acls;
    assert.ok(entry);
    const coded = {
      resourceType: 2,
      resourceName: "orders",
      resourcePatternType: 3,
      host: "*",
      permissionType: 3,
    } as const;
    await admin.call("controller", "DeleteAcls", [{ ...coded, principal: "User:writer", operation: 4 }]);
    await admin.call("controller", "CreateAcls", [
      { ...coded, principal: "User:reader", operation: 6 },
      { ...coded, principal: "User:stranger", operation: 3 },
    ]);
    const quota = [{ key: "consumer_byte_rate" satisfies QuotaKey, value: 5, remove: false } as const];
    const entities = [{ entityType: "user", entityName: "reader" } as const];
    await admin.call("controller", "AlterClientQuotas", [{ entities, ops: quota }], false);
    const check = await reconcile([WRITER, READER], undefined, { check: true });
    assert.deepEqual([check.code, check.report.outcome], [2, "drift"]);
    const { report } = await reconcile([WRITER, READER]);
    assert.deepEqual(kinds(report), ["rights reader", "rights writer", "quotas reader"]);
    assert.deepEqual(report.plan.unmanagedUsers, ["stranger"]);
    assert.equal((await reconcile([WRITER, READER])).report.outcome, "unchanged");
  });

  it("R-USR-13 sets a quota for one client id of a user, and removes quotas that were set by hand", async () => {
    const limits = async (client: string) => {
      const [user, id] = [
        { entityType: "user", matchType: 0, match: "writer" } as const,
        { entityType: "client-id", matchType: 0, match: client } as const,
      ];
      const { entries } = await admin.call("any", "DescribeClientQuotas", [user, id], true);
      return Object.fromEntries((entries ?? []).flatMap(({ values }) => values.map(({ key, value }) => [key, value])));
    };
    const limited = { ...WRITER, quotas: { ...WRITER.quotas, nightly: { producer_byte_rate: 1024 } } };
    const { report, lines } = await reconcile([limited, READER]);
    assert.deepEqual(kinds(report), ["quotas writer"]);
    assert.match(lines, /^~ quotas of user writer by client id nightly {2}producer_byte_rate none → 1024$/m);
    assert.deepEqual(await limits("nightly"), { producer_byte_rate: 1024 });
    assert.equal((await reconcile([limited, READER])).report.outcome, "unchanged");
    const ops = [{ key: "consumer_byte_rate" satisfies QuotaKey, value: 5, remove: false } as const];
    // A quota without a client id is the default for every client id that has no quota of its own.
    for (const entityName of ["by-hand", null]) {
      const entities = [
        { entityType: "user", entityName: "writer" } as const,
        { entityType: "client-id", entityName } as const,
      ];
      await admin.call("controller", "AlterClientQuotas", [{ entities, ops }], false);
    }
    const taken = await reconcile([WRITER, READER]);
    assert.deepEqual(kinds(taken.report), ["quotas writer", "quotas writer", "quotas writer"]);
    assert.deepEqual([await limits("by-hand"), await limits("nightly")], [{}, {}]);
    assert.equal((await reconcile([WRITER, READER])).report.outcome, "unchanged");
  });

  it("R-TOP-18 R-USR-05 R-USR-06 R-VAL-20 grants each role exactly its topic operations, as the broker reports them in 160 cases", async () => {
    const topic = (name: string) => ({ name, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] });
    await admin.call("controller", "CreateTopics", Object.keys(ALLOWED.producer).slice(1).map(topic), 30_000, false);
    const users = {
      producer: userWithRole("producer", { topics: ["orders"], prefixes: ["team."] }),
      consumer: userWithRole("consumer", { role: "consumer", topics: ["orders"], prefixes: ["team."] }),
      streamProcessor: userWithRole("streams", {
        role: "streamProcessor",
        topics: ["orders"],
        outputs: ["totals"],
        applicationId: "app",
      }),
      admin: userWithRole("manager", { role: "admin", topics: ["orders"], prefixes: ["team."] }),
    };
    await reconcile([WRITER, READER, ...Object.values(users)]);
    const found: Record<string, Record<string, string>> = {};
    for (const [role, { name }] of Object.entries(users)) {
      const client = broker.open(name);
      found[role] = await authorizedTopicOperations(client, Object.keys(ALLOWED.producer));
      await client.close();
    }
    assert.deepEqual(found, ALLOWED);
  });

  it("gives a ServiceAccount its user's ACLs and quotas, and removes them when no user lists it any more", async () => {
    const [first, second] = ["system:serviceaccount:shop:writer", "system:serviceaccount:shop:reader"] as const;
    const owned = { owned: ["system:serviceaccount:"] };
    const rights = async () => [...(await readAclsByPrincipal(admin)).keys()].filter((name) => name.includes("shop"));
    const both = { ...WRITER, accounts: [first, second] };
    const { report } = await reconcile([both, READER], undefined, owned);
    assert.deepEqual(
      kinds(report).filter((one) => one.includes("shop")),
      [`rights ${first}`, `rights ${second}`, `quotas ${first}`, `quotas ${second}`],
    );
    assert.deepEqual((await rights()).sort(), [`User:${second}`, `User:${first}`]);
    const less = [{ ...WRITER, accounts: [first] }, READER];
    const cleared = await reconcile(less, undefined, owned);
    assert.deepEqual(kinds(cleared.report), [`rights ${second}`, `quotas ${second}`]);
    assert.deepEqual(await rights(), [`User:${first}`]);
    assert.equal((await reconcile(less, undefined, owned)).report.outcome, "unchanged");
    await reconcile([WRITER, READER], undefined, owned);
  });

  it("revokes only the users that are declared absent, and they stay revoked after a broker restart", async () => {
    // Because of its hash, a broker that replays its metadata log processes this user name first. See
    // components/users/job/disabledCredential.ts for why that matters.
    const app = userWithRole("app", { topics: ["orders"] });
    await reconcile([WRITER, READER, app]);
    const left = [WRITER, app].map((one) => ({ ...one, state: "absent" as const }));
    const { report } = await reconcile([...left, READER]);
    assert.deepEqual(kinds(report).slice(-2), ["credential app", "credential writer"]);
    const who = async () => [
      await opens("writer", testPassword("writer")),
      await opens("app", testPassword("app")),
      await opens("reader", testPassword("reader")),
    ];
    assert.deepEqual(await who(), [false, false, true]);
    await broker.restart();
    assert.deepEqual(await who(), [false, false, true]);
    const again = await reconcile([...left, READER]);
    assert.deepEqual([again.report.outcome, again.report.plan.actions], ["unchanged", []], again.lines);
  });

  it("removes an undeclared ACL while a topic is refused because of a partition that was added by hand", async () => {
    await reconcile([
      userWithRole("reader", { role: "consumer", topics: ["orders", "payments"], groups: ["billing"] }),
    ]);
    await admin.call(
      "controller",
      "CreatePartitions",
      [{ name: "orders", count: 2, assignments: null }],
      10_000,
      false,
    );
    const { code, lines } = await reconcile([READER]);
    assert.equal(code, 3, lines);
    assert.match(lines, /- allow Read on topic "payments"/);
    assert.deepEqual(kinds((await reconcile([READER], undefined, { check: true })).report), ["refuse"]);
    assert.match(lines, /^orders: partitions: Kafka has 2, the stack file says 1\./m);
  });
});
