/** Checks on a real broker the roles' permissions for resources other than topics, the quotas, and unusual names. */
import assert from "node:assert/strict";
import * as fc from "fast-check";
import { readClientQuotas, setGuardProducerRate } from "../../components/balance/job/guard/guard.ts";
import { createReporter } from "../../components/shared/runtime/reporter.ts";
import { readActualAccess } from "../../components/users/job/observe.ts";
import { platformUserAcls } from "../../components/users/platformAcls.ts";
import { verifyJobExpectations } from "../../components/verify/expectations.ts";
import type { VerifyCheck } from "../../components/verify/job/checks.ts";
import { createHealthChecks } from "../../components/verify/job/healthChecks.ts";
import { runVerifyChecks } from "../../components/verify/job/verify.ts";
import type { VerifySpec } from "../../components/verify/spec.ts";
import { type Acl, formatAcl } from "../../kafka/access/acl.ts";
import { PLATFORM_USERS, VERIFY_CONSUMER_GROUP, VERIFY_TOPIC } from "../../kafka/access/platformUsers.ts";
import type { RoleGrant } from "../../kafka/access/roles.ts";
import { ANY_CLIENT_ID } from "../../kafka/access/userFile.ts";
import { currentDiskGuardProducerRate, LEGACY_GUARD_RATES } from "../../kafka/admin/guardQuotas.ts";
import type { KafkaClusterClient } from "../../kafka/client/connection.ts";
import { runAgentCommand } from "../support/agent/runCommand.ts";
import { pollUntil } from "../support/cluster/kube.ts";
import { testTopic } from "../support/mocks/fixtures.ts";
import { ADMIN_CREDENTIALS, SecuredBroker, userWithRole } from "../support/processes/securedBroker.ts";
import {
  ACL_PROBES,
  authorizedTopicOperations,
  isProbeAllowed,
  type RawKafkaCall,
} from "../support/security/aclProbes.ts";
import { loadTestSettings } from "../support/settings/load.ts";

const USERS = {
  producer: userWithRole("writer", {
    topics: ["orders"],
    transactionalIds: ["pay-1"],
    transactionalIdPrefixes: ["tx-"],
  }),
  consumer: userWithRole("reader", {
    role: "consumer",
    topics: ["orders"],
    groups: ["billing"],
    groupPrefixes: ["team."],
  }),
  streams: userWithRole("streams", { role: "streamProcessor", topics: ["orders"], applicationId: "app" }),
  admin: userWithRole("manager", {
    role: "admin",
    topics: ["orders"],
    prefixes: ["team."],
    groups: ["billing"],
    groupPrefixes: ["team."],
  }),
  verification: userWithRole(PLATFORM_USERS.verify, {}, { acls: platformUserAcls(PLATFORM_USERS.verify) }),
};
type Who = keyof typeof USERS;

/**
 * Each operation, its resource, and the users who may perform it. They are written out here to check the derived ACLs
 * against. The super user may perform all of them.
 */
const ALLOWED: readonly (readonly [attempt: keyof typeof ACL_PROBES, name: string, who: readonly Who[]])[] = [
  ["commit", "billing", ["consumer", "admin"]],
  ["commit", "team.a", ["consumer", "admin"]],
  ["commit", "app", ["streams"]],
  ["commit", VERIFY_CONSUMER_GROUP, []],
  ["commit", "foreign", []],
  ["deleteGroup", "billing", ["admin"]],
  ["deleteGroup", "team.a", ["admin"]],
  ["deleteGroup", "app", ["streams"]],
  ["deleteGroup", VERIFY_CONSUMER_GROUP, []],
  ["deleteGroup", "foreign", []],
  ["transaction", "pay-1", ["producer"]],
  ["transaction", "pay-2", []],
  ["transaction", "tx-7", ["producer"]],
  ["transaction", "app-3", ["streams"]],
  ["transaction", `${VERIFY_CONSUMER_GROUP}-1`, ["verification"]],
  ["createTopic", "team.new", ["admin"]],
  ["createTopic", "app-new", ["streams"]],
  ["createTopic", "elsewhere", []],
  ["alterTopic", "orders", ["admin"]],
  ["alterTopic", "app-store", []],
  ["alterBroker", "0", []],
  ["allow", "User:friend", []],
  ["limit", "friend", []],
];

const SEEN = "Describe DescribeConfigs";

/** Names that need escaping in a file format, a shell or a line of text. */
const ODD = fc.oneof(
  fc.string({ unit: "binary", minLength: 1, maxLength: 40 }),
  fc.constantFrom('a"b', "a\\b", "a b", "$HOME", "${env:X}", "a;b=c", "ü§😀", "a\nb", "#", "'", "a,b", "*x", "\t"),
);

describe("ACLs and quotas on a real broker", function () {
  this.timeout(180_000);
  let broker: SecuredBroker;
  const as = async <T>(
    name: string,
    work: (client: KafkaClusterClient) => Promise<T>,
    password?: string,
  ): Promise<T> => {
    const client = broker.open(name, password);
    try {
      return await work(client);
    } finally {
      await client.close();
    }
  };

  before(async () => {
    broker = await SecuredBroker.start();
    const { code, lines } = await broker.reconcile(Object.values(USERS));
    assert.equal(code, 0, lines);
    const topic = { name: "app-store", numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] };
    await broker.admin.call("controller", "CreateTopics", [topic], 30_000, false);
    // The first coordinator lookup creates the internal topics for groups and transactions. On a new platform, the
    // verify Job makes that lookup.
    await as(PLATFORM_USERS.verify, async (client) => {
      await client.call("any", "FindCoordinator", 0, [VERIFY_CONSUMER_GROUP]);
      await client.call("any", "FindCoordinator", 1, [`${VERIFY_CONSUMER_GROUP}-0`]);
    });
  });
  after(() => broker.stop());

  it("R-USR-05 R-USR-06 R-USR-15 R-VAL-20 each role can perform only its operations on groups, transactions, topics and the cluster", async () => {
    const found = await Promise.all(
      ALLOWED.map(async ([attempt, name]) => {
        const may: string[] = [];
        for (const [who, { name: login }] of Object.entries(USERS)) {
          if (await as(login, (client) => isProbeAllowed(ACL_PROBES[attempt], client, name))) may.push(who);
        }
        return [attempt, name, may];
      }),
    );
    assert.deepEqual(found, ALLOWED);
    for (const [attempt, name] of ALLOWED) {
      const may = await as(
        ADMIN_CREDENTIALS.username,
        (client) => isProbeAllowed(ACL_PROBES[attempt], client, name),
        ADMIN_CREDENTIALS.password,
      );
      assert.ok(may, `the super user: ${attempt} ${name}`);
    }
  });

  it("R-USR-14 R-VAL-12 the verification passes as its dedicated user, which can alter no topic and write only to its test topic", async () => {
    const options = broker.options(PLATFORM_USERS.verify);
    const [host = "", port] = options.brokers[0]?.split(":") ?? [];
    const spec: VerifySpec = {
      mode: "kraft",
      brokers: 1,
      controllers: [0],
      roundTripTopic: VERIFY_TOPIC,
      services: [{ name: "kafka", host, port: Number(port) }],
      criticalTopics: [{ name: "orders", replicationFactor: 1, minInSyncReplicas: 1 }],
    };
    const topics = [testTopic("orders", { partitions: 1, config: {} })];
    let said = "";
    const streams = { out: { write: () => "" }, err: { write: (text: string) => (said += text) } };
    await as(PLATFORM_USERS.verify, async (cluster) => {
      const context = { cluster, options, spec, topics, retry: { deadline: Date.now() + 30_000, say: () => "" } };
      const records = { topic: VERIFY_TOPIC, records: 10 };
      assert.equal(await runVerifyChecks(context, records, createReporter(true, streams)), 0, said);
      assert.deepEqual(
        await authorizedTopicOperations(cluster, ["orders", "app-store", "__consumer_offsets", VERIFY_TOPIC]),
        {
          orders: SEEN,
          "app-store": SEEN,
          __consumer_offsets: SEEN,
          [VERIFY_TOPIC]: `Read Write Create ${SEEN}`,
        },
      );
    });
    // The skipped checks do not apply to this cluster. See VERIFY_CHECKS.
    assert.equal(said.match(/^skip/gm)?.length, 6, said);
  });

  it("the verification's user detects the disk guard's throttle, and still writes its records without waiting", async () => {
    const options = broker.options(PLATFORM_USERS.verify);
    const { spec, health } = verifyJobExpectations(
      loadTestSettings({ preset: "none", environment: "dev", kafka: { replicas: 1 } }).settings,
    );
    assert.ok(health);
    const run = (checks: readonly VerifyCheck[]) =>
      as(PLATFORM_USERS.verify, (cluster) => {
        const retry = { deadline: Date.now() + 30_000, say: () => "" };
        const records = { topic: VERIFY_TOPIC, records: 10 };
        return runAgentCommand((out) =>
          runVerifyChecks({ cluster, options, spec, topics: undefined, retry }, records, out, checks),
        );
      });
    const healthy = await run(createHealthChecks(health));
    assert.equal(healthy.code, 0, healthy.lines.join("\n"));

    const throttle = async (rate: number | undefined) => {
      await setGuardProducerRate(broker.admin, await readClientQuotas(broker.admin), rate);
      await pollUntil(
        "the guard's quotas",
        20,
        async () => currentDiskGuardProducerRate(await readClientQuotas(broker.admin)) === rate,
      );
    };
    await throttle(Math.min(...LEGACY_GUARD_RATES));
    try {
      // Another Job of the same user has written far more than the guard allows, as happens in a cluster without logins.
      const messages = [{ topic: VERIFY_TOPIC, partition: 0, value: Buffer.alloc(900_000) }];
      await pollUntil("a throttled write", 20, async () => {
        const write = (client: KafkaClusterClient) =>
          (client.call as RawKafkaCall)("any", "Produce", -1, 10_000, messages, {});
        const answer = await as(PLATFORM_USERS.verify, write);
        return (answer as { readonly throttleTimeMs: number }).throttleTimeMs > 30_000;
      });
      const start = Date.now();
      const { lines } = await run(createHealthChecks(health));
      assert.match(
        lines.join("\n"),
        /^FAIL +producers are not throttled: .*\nok .*\nok +records written and read back/m,
      );
      assert.ok(Date.now() - start < 20_000, `took ${Date.now() - start} ms`);
    } finally {
      await throttle(undefined);
    }
  });

  it("R-USR-13 a quota throttles the user that exceeds it, and not another user", async () => {
    const [slow, free] = ["slow", "free"].map((name) => userWithRole(name, { topics: ["orders"] }));
    assert.ok(slow && free);
    const limited = { ...slow, quotas: { [ANY_CLIENT_ID]: { producer_byte_rate: 1024 } } };
    await broker.reconcile([...Object.values(USERS), limited, free]);
    const throttled = (name: string) =>
      as(name, async (client) => {
        const messages = [{ topic: "orders", partition: 0, value: Buffer.alloc(32_768) }];
        const answer = await (client.call as RawKafkaCall)("any", "Produce", -1, 10_000, messages, {});
        return (answer as { readonly throttleTimeMs: number }).throttleTimeMs;
      });
    // A quota takes effect on the brokers shortly after it has been accepted.
    await pollUntil("a throttled write", 20, async () => (await throttled("slow")) > 0);
    assert.equal(await throttled("free"), 0);
  });

  it("R-USR-04 ACLs with unusual resource names reach the broker unchanged, and a second run changes nothing", async () => {
    const [odd = []] = await fc.sample(fc.uniqueArray(ODD, { minLength: 60, maxLength: 60 }), {
      numRuns: 1,
      seed: 20261130,
    });
    const part = (from: number) => odd.slice(from, from + 15);
    const grants: Partial<RoleGrant>[] = [
      { topics: part(0), transactionalIds: part(15), transactionalIdPrefixes: part(30) },
      { role: "consumer", topics: ["orders"], prefixes: part(15), groups: part(30), groupPrefixes: part(45) },
    ];
    const named = grants.map((grant, index) => userWithRole(`odd-${index}`, grant));
    const all = [...Object.values(USERS), ...named];
    const first = await broker.reconcile(all);
    assert.equal(first.code, 0, first.lines);
    const { acls } = await readActualAccess(broker.admin, [], () => Promise.resolve(false));
    const lines = (entries: readonly Acl[] = []) => entries.map(formatAcl).sort();
    for (const one of named) assert.deepEqual(lines(acls.get(one.name)), lines(one.acls));
    const again = await broker.reconcile(all);
    assert.deepEqual([again.code, again.report.outcome, again.report.plan.actions], [0, "unchanged", []], again.lines);
    const may = (name: string, attempt: keyof typeof ACL_PROBES, of: string) =>
      as(name, (client) => isProbeAllowed(ACL_PROBES[attempt], client, of));
    for (const id of part(15)) assert.equal(await may("odd-0", "transaction", id), true, JSON.stringify(id));
    for (const group of part(30)) assert.equal(await may("odd-1", "commit", group), true, JSON.stringify(group));
    assert.deepEqual(
      [await may("odd-0", "transaction", "other"), await may("odd-1", "commit", "other")],
      [false, false],
    );
  });
});
