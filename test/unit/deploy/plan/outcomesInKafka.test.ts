import assert from "node:assert/strict";
import { ScramMechanisms } from "@platformatic/kafka";
import type { SettingsInput } from "../../../../components/schema.ts";
import { NO_TOPIC_ID } from "../../../../components/topics/approvals.ts";
import { readActualTopics } from "../../../../components/topics/job/observe.ts";
import { UNDECLARED_TOPICS } from "../../../../components/topics/losses.ts";
import { DISABLED_SCRAM_ITERATIONS, SCRAM_ITERATIONS } from "../../../../components/users/job/disabledCredential.ts";
import type { Step } from "../../../../deploy/engine/results.ts";
import { readKafkaMarks } from "../../../../deploy/plan/outcomes/lookups.ts";
import type { Effect } from "../../../../deploy/plan/outcomes/types.ts";
import type { Acl } from "../../../../kafka/access/acl.ts";
import { certificatePrincipals } from "../../../../kafka/access/certificatePrincipals.ts";
import { addMarkerForEachDenyAcl, USER_LOCK_ACLS } from "../../../../kafka/access/denials.ts";
import { encodeAcl } from "../../../../kafka/admin/aclCodes.ts";
import type { Loss } from "../../../../stacks/plan/types.ts";
import { flattenAppliedSettings, toAppliedSettings } from "../../../../stacks/state/appliedSettings.ts";
import { type FakeKafka, fakeKafka } from "../../../support/fakes/fakeKafka.ts";
import { uncheckedSettings } from "../../../support/settings/changes.ts";

const stored = (input: SettingsInput) =>
  toAppliedSettings(flattenAppliedSettings(uncheckedSettings({ preset: "none", ...input })));

async function outcomeOf(kafka: FakeKafka, effect: Effect, from: SettingsInput, to: SettingsInput, runningJob?: Step) {
  const marks = await readKafkaMarks(
    kafka.cluster,
    [effect],
    { earlier: [stored(from)], planned: stored(to) },
    runningJob,
  );
  return marks.get(effect)?.outcome ?? "not shown";
}

describe("the losses that Kafka shows after a failed deployment", () => {
  const orders = (topic: object): SettingsInput => ({ topics: { items: { orders: topic } } });
  const withOrders = (config: Record<string, string> = {}, partitions = 6) =>
    fakeKafka({ orders: { partitions, replicationFactor: 1, config } });
  const loss = (line: string, topicId?: string): Loss => ({
    line,
    causedBy: "reconcile",
    isApproval: true,
    ...(topicId && { topicId }),
  });
  const DELETION = "orders: deleted, with all its records";

  it("marks a deletion as done once the topic of the plan is gone", async () => {
    const check = (kafka: FakeKafka, topicId?: string) =>
      outcomeOf(kafka, loss(DELETION, topicId), {}, orders({ state: "absent" }));
    const kafka = withOrders();
    const { topicId } = (await readActualTopics(kafka.cluster, new Set())).topics.get("orders") ?? assert.fail();
    assert.equal(await check(kafka), "not done");
    assert.equal(await check(kafka, topicId), "not done");
    assert.equal(await check(fakeKafka()), "done");
    assert.equal(await check(withOrders(), topicId), "done");
    assert.equal(await check(withOrders(), NO_TOPIC_ID), "not done");
  });

  it("needs the topic's id to tell that a topic was recreated", async () => {
    const line = "orders: recreated if it has more than 2 partitions in Kafka; all its records are then deleted";
    const check = (kafka: FakeKafka, topicId?: string) =>
      outcomeOf(kafka, loss(line, topicId), {}, orders({ partitions: 2, recreate: true }));
    assert.equal(await check(withOrders()), "not done");
    assert.equal(await check(withOrders({}, 2)), "not shown");
    assert.equal(await check(withOrders({}, 2), "the old id"), "done");
  });

  it("marks a lower limit as done once it deletes records", async () => {
    const lower = loss("orders: retention.ms 7d → 1d: older records are deleted");
    const check = (config: Record<string, string>) =>
      outcomeOf(withOrders(config), lower, {}, orders({ retention: "1d" }));
    assert.equal(await check({ "retention.ms": "604800000" }), "not done");
    assert.equal(await check({ "retention.ms": "2592000000" }), "not done");
    assert.equal(await check({ "retention.ms": "86400000" }), "done");
    assert.equal(await check({ "retention.ms": "604800000", "cleanup.policy": "compact" }), "not shown");
  });

  it("follows the brokers' default, also for a topic that inherits it", async () => {
    const to = { kafka: { retentionBytes: "1Mi" }, ...orders({}) };
    for (const topic of [UNDECLARED_TOPICS, "orders"]) {
      const lower = loss(
        `${topic}: retention.bytes unlimited → 1 MiB: the oldest records of larger partitions are deleted`,
      );
      const kafka = withOrders();
      assert.equal(await outcomeOf(kafka, lower, {}, to), "not done");
      kafka.brokerConfig.set("log.retention.bytes", String(2 ** 20));
      assert.equal(await outcomeOf(kafka, lower, {}, to), "done");
    }
  });

  it("does not mark a loss as not done while the Job is running", async () => {
    const job = { name: "topics-reconcile" } as Step;
    const to = orders({ state: "absent" });
    assert.equal(await outcomeOf(withOrders(), loss(DELETION), {}, to, job), "unknown");
    assert.equal(await outcomeOf(fakeKafka(), loss(DELETION), {}, to, job), "done");
  });
});

describe("the revocations that Kafka shows after a failed deployment", () => {
  const producer = (...topics: string[]) => ({ roles: [{ role: "producer" as const, topics }] });
  const app = (user: object = {}): SettingsInput => ({
    security: { mode: "scram" },
    users: { items: { app: { ...producer("orders"), ...user } } },
  });
  const aclsOf = (input: SettingsInput): readonly Acl[] => stored(input).users.items["app"]?.acls ?? assert.fail();
  const ACLS = aclsOf(app());

  /** @param passwords the logins that have a usable password. The login `app` otherwise has a disabled password. */
  function check(from: SettingsInput, to: SettingsInput, acls: Record<string, readonly Acl[]>, passwords = ["app"]) {
    const kafka = fakeKafka();
    const mechanism = ScramMechanisms.SCRAM_SHA_512;
    kafka.credentials.set("app", { mechanism, iterations: DISABLED_SCRAM_ITERATIONS });
    for (const login of passwords) kafka.credentials.set(login, { mechanism, iterations: SCRAM_ITERATIONS });
    for (const [login, list] of Object.entries(acls))
      kafka.acls.push(
        ...addMarkerForEachDenyAcl(list).map((acl) => ({ ...encodeAcl(acl), principal: `User:${login}` })),
      );
    return outcomeOf(kafka, { user: "app", line: "" }, from, to);
  }

  it("marks a removal as done only if the password and the ACLs are gone", async () => {
    const to = app({ state: "absent" });
    assert.equal(await check(app(), to, { app: ACLS }, []), "not done");
    assert.equal(await check(app(), to, {}), "not done");
    assert.equal(await check(app(), to, { other: ACLS }, ["other"]), "done");
  });

  it("marks a lock as done only if the ACLs deny everything", async () => {
    const to = app({ state: "locked" });
    assert.equal(await check(app(), to, { app: ACLS }, []), "not done");
    assert.equal(await check(app(), to, { app: [...ACLS, ...USER_LOCK_ACLS], "app.2": USER_LOCK_ACLS }, []), "done");
  });

  it("ignores permissions that the user has not gained yet", async () => {
    const to = app(producer("refunds"));
    assert.equal(await check(app(), to, { app: ACLS }), "not done");
    assert.equal(await check(app(), to, {}), "done");
  });

  it("checks the ACLs of a token login and of a certificate that the user no longer has", async () => {
    const token = app({ serviceAccounts: ["shop/web"] });
    assert.equal(await check(token, app(), { app: ACLS, "system:serviceaccount:shop:web": ACLS }), "not done");
    assert.equal(await check(token, app(), { app: ACLS }), "done");
    const certificate = app({ certificate: true });
    const [principal = ""] = certificatePrincipals("app", stored(certificate).users.items["app"] ?? assert.fail());
    const omitted = { security: { mode: "scram" } } as const;
    assert.equal(await check(certificate, omitted, { app: ACLS, [principal]: ACLS }), "not done");
    assert.equal(await check(certificate, omitted, { app: ACLS }), "done");
  });

  it("sees that an old login is disabled, but not that a login has another password", async () => {
    const generation = (number: number) => app({ credential: { generation: number } });
    assert.equal(await check(app(), generation(2), {}, ["app", "app.2"]), "not done");
    assert.equal(await check(app(), generation(2), {}, ["app.2"]), "done");
    assert.equal(await check(app(), generation(3), { app: ACLS }), "not shown");
  });
});
