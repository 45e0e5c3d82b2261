import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { renderStackManifests } from "../../../../cli/render/objects.ts";
import type { SettingsInput } from "../../../../components/schema.ts";
import { APPROVALS_ID_KEY, renderApprovalFiles } from "../../../../components/topics/approvals.ts";
import { readUnusedApprovals } from "../../../../components/topics/job/approvalFolder.ts";
import { topicOfLoss, UNDECLARED_TOPICS } from "../../../../components/topics/losses.ts";
import { planLosses } from "../../../../stacks/approvals/plannedLosses.ts";
import type { PreviousUpdate } from "../../../../stacks/state/read.ts";
import { begun, deployed, settings } from "../../../support/settings/deployments.ts";
import { allowUntilTomorrow } from "../../../support/settings/overrides.ts";

const orders = (topic: object, more: SettingsInput = {}): SettingsInput => ({
  topics: { items: { orders: topic } },
  ...more,
});
const unattended = (...allowDataLoss: string[]) => ({ unattended: true, deletionProtection: true, allowDataLoss });
const plan = (last: PreviousUpdate, next: SettingsInput, ...corrections: string[]) =>
  planLosses(last, settings(next), false, { corrections });
const lost = (...args: Parameters<typeof plan>) => plan(...args).losses.map(({ line }) => line);
const rules = (...args: Parameters<typeof plan>) => plan(...args).problems.map(({ rule }) => rule);
const lowered = (from: string) => `orders: retention.ms ${from} → 1d: older records are deleted`;
const [WEEK, DAY, ABSENT] = [{ retention: "7d" }, { retention: "1d" }, { state: "absent" }];
const DELETED = "orders: deleted, with all its records";

describe("the approvals of a plan", () => {
  let folder: string;
  before(() => {
    folder = mkdtempSync(join(tmpdir(), "approvals-"));
  });
  after(() => {
    rmSync(folder, { recursive: true });
  });

  const changes: Record<string, readonly [SettingsInput, SettingsInput]> = {
    "a deletion": [orders({}), orders(ABSENT)],
    "a deletion of an undeclared topic": [{}, orders(ABSENT)],
    "a recreation": [orders({ partitions: 3 }), orders({ partitions: 2, recreate: true })],
    "a lower retention": [orders(WEEK), orders({ ...DAY, retentionBytes: "1500M" })],
    "a switch to compaction": [orders({}), orders({ cleanupPolicy: "compact" })],
    "an end of compaction": [orders({ cleanupPolicy: "compact" }), orders({})],
    "a lower default": [orders({}), orders({}, { kafka: { retention: "1d" } })],
  };
  for (const [change, [before, after]] of Object.entries(changes)) {
    it(`are the lines that it lists for ${change}`, () => {
      const { approvals } = plan(deployed(before), after);
      assert.deepEqual(
        approvals?.losses.map(({ loss }) => loss),
        lost(deployed(before), after),
      );
    });
  }

  it("stay the same in a run without changes, and are removed by the next change without running the Job", () => {
    const last = deployed(orders(WEEK), orders(DAY));
    const { id } = last.record?.approvals ?? assert.fail();
    assert.deepEqual(plan(last, orders(DAY)).approvals, last.record?.approvals);
    assert.deepEqual(plan(last, orders(DAY, { verify: { enabled: false } })).approvals, { id, losses: [] });
  });

  it("keep their id in a retry, and get a new id if the same loss is approved again", () => {
    const interrupted = begun(deployed(orders(WEEK)), orders(DAY));
    const { id } = interrupted.record?.approvals ?? assert.fail();
    assert.equal(plan(interrupted, orders(DAY)).approvals?.id, id);
    assert.deepEqual(plan(interrupted, orders(WEEK)).approvals?.losses, []);
    assert.notEqual(
      plan(deployed(orders(WEEK), orders(DAY)), orders(DAY, { allowDataLoss: [lowered("7d")] })).approvals?.id,
      id,
    );
  });

  it("are not used again by a retry that lists further losses", () => {
    const interrupted = begun(deployed(orders({})), orders(ABSENT));
    const first = interrupted.record?.approvals?.id ?? assert.fail();
    const both: SettingsInput = { topics: { items: { orders: { state: "absent" }, refunds: { state: "absent" } } } };
    const approvals = plan(interrupted, both).approvals ?? assert.fail();
    const listed = mkdtempSync(join(folder, "listed-"));
    for (const [name, text] of renderApprovalFiles(approvals).flatMap(Object.entries))
      writeFileSync(join(listed, name), text as string);
    const unusedAfter = (id: string) => {
      const used = mkdtempSync(join(folder, "used-"));
      writeFileSync(join(used, APPROVALS_ID_KEY), id);
      return readUnusedApprovals({ listed, used }).map(({ loss }) => topicOfLoss(loss));
    };
    assert.deepEqual(unusedAfter("an older plan"), ["orders", "refunds"]);
    assert.deepEqual(unusedAfter(first), ["refunds"]);
    assert.deepEqual(unusedAfter(approvals.id ?? ""), []);
    assert.deepEqual(plan(begun(interrupted, both), both).approvals, approvals);
  });

  it("stay with the topic of the first attempt, unless somebody confirms a preview that saw its successor", () => {
    const interrupted = begun(deployed(orders({})), orders(ABSENT));
    const record = interrupted.record ?? assert.fail();
    const approvals = { id: "first", losses: [{ loss: DELETED, topicId: "old" }] };
    const retry = (more: SettingsInput, topicId?: string) =>
      planLosses({ ...interrupted, record: { ...record, approvals } }, settings(orders(ABSENT, more)), false, {
        confirmed: [{ line: DELETED, causedBy: "reconcile", isApproval: true, ...(topicId && { topicId }) }],
      }).approvals?.losses;
    assert.deepEqual(retry({}), approvals.losses);
    assert.deepEqual(retry(unattended(DELETED), "new"), approvals.losses);
    assert.deepEqual(retry({}, "new"), [{ loss: DELETED, topicId: "new" }]);
  });

  it("use Kafka's value instead of the value in the settings or in allowDataLoss", () => {
    const [last, next] = [deployed(orders(WEEK)), orders(DAY, unattended(lowered("9d")))];
    assert.deepEqual(lost(last, next), [lowered("9d")]);
    assert.deepEqual(lost(last, next, lowered("30d")), [lowered("30d")]);
    assert.ok(rules(last, next, lowered("30d")).includes("data-loss-unapproved"));
  });
});

describe("a default size limit that somebody has raised by hand", () => {
  const limited = (subject: string, from: string) =>
    `${subject}: retention.bytes ${from} → 1 GiB: the oldest records of larger partitions are deleted`;
  const withLimit = (retentionBytes: string, more: SettingsInput = {}): SettingsInput => ({
    kafka: { retentionBytes },
    topics: { items: { orders: {}, audit: { retentionBytes: "5Gi" }, profiles: { cleanupPolicy: "compact" } } },
    ...more,
  });
  const [DEFAULT, INHERITED] = [limited(UNDECLARED_TOPICS, "unlimited"), limited("orders", "unlimited")];

  it("is reverted with a line for each declared topic that inherits it", () => {
    const { losses, approvals } = plan(deployed(withLimit("1Gi")), withLimit("1Gi", { allowDataLoss: [DEFAULT] }));
    assert.deepEqual(
      losses.map(({ line }) => line),
      [DEFAULT, INHERITED],
    );
    assert.deepEqual(approvals?.losses, [{ loss: DEFAULT }]);
  });

  it("is the value in these lines if the deployment lowers the default, unless a topic has its own value", () => {
    const [last, next] = [deployed(withLimit("2Gi")), withLimit("1Gi")];
    assert.deepEqual(lost(last, next, DEFAULT), [DEFAULT, INHERITED]);
    const own = limited("orders", "9 GiB");
    assert.deepEqual(lost(last, next, DEFAULT, own), [DEFAULT, own]);
  });

  it("needs an entry for each of these topics in an unattended stack", () => {
    const last = deployed(withLimit("1Gi"));
    assert.deepEqual(rules(last, withLimit("1Gi", unattended(DEFAULT))), ["data-loss-unapproved"]);
    assert.deepEqual(rules(last, withLimit("1Gi", unattended(DEFAULT, INHERITED))), []);
  });
});

describe("allowDataLoss", () => {
  it("is required only in an unattended stack", () => {
    const last = deployed(orders({}));
    assert.deepEqual(rules(last, orders(ABSENT)), []);
    assert.deepEqual(rules(last, orders(ABSENT, unattended())), ["data-loss-unapproved"]);
    assert.deepEqual(rules(last, orders(ABSENT, unattended(DELETED))), []);
  });

  it("does not approve a second deletion, unless the entry is added once more", () => {
    const last = deployed(orders({}), orders(ABSENT, unattended(DELETED)), orders({}, unattended(DELETED)));
    assert.match(plan(last, orders(ABSENT, unattended(DELETED))).problems[0]?.remedy ?? "", /once more/);
    assert.deepEqual(rules(last, orders(ABSENT, unattended(DELETED, DELETED))), []);
  });

  it("approves nothing in a reinstall, which cannot tell whether an entry has been used", () => {
    const { approvals, problems } = planLosses({}, settings(orders(ABSENT, unattended(DELETED))), true);
    assert.deepEqual([approvals, problems], [undefined, []]);
  });

  it("warns about an entry that the settings cannot lead to, and lists no loss for it", () => {
    const [last, next] = [deployed(orders(WEEK)), orders(WEEK, unattended(DELETED, lowered("7d")))];
    assert.deepEqual(lost(last, next), []);
    assert.deepEqual(rules(last, next), ["data-loss-approval-unused", "data-loss-approval-unused"]);
  });

  it("limits the Job of rendered manifests only if the stack is unattended", async () => {
    const render = async (input: SettingsInput) =>
      (await renderStackManifests(settings(input))).filter(({ file }) => /topics-init|approved-losses/.test(file));
    assert.doesNotMatch(JSON.stringify(await render(orders(ABSENT))), /approvals/);
    assert.match(JSON.stringify(await render(orders(ABSENT, unattended(DELETED)))), /orders: deleted.*approvals/);
  });

  it("replaces the rule recreate-kept, whose overrides are still accepted", () => {
    assert.equal(
      settings(allowUntilTomorrow("as released", "recreate-kept")).allowUnsafe.at(-1)?.rule,
      "recreate-kept",
    );
  });
});
