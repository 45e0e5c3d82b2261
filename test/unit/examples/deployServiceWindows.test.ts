/** Tests over HTTP how examples/deploy-service treats a change that waits for a maintenance window. */
import assert from "node:assert/strict";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { mock } from "node:test";
import * as deploy from "../../../deploy/index.ts";
import type { DeployProposal } from "../../../examples/deploy-service/proposal.ts";
import {
  diffOf,
  type RunningUp,
  refused,
  ServiceUnderTest,
  stackFileWithHeap,
  suppressServiceLog,
  WAITING_LINES,
} from "../../support/deployService/serviceUnderTest.ts";

const MINUTE = 60_000;
const DAY = 24 * 60 * MINUTE;
const FILE = "Pulumi.prod.yaml";
const STEP: deploy.Step = { op: "update", urn: "urn", type: "a:b:Job", name: "restart", diff: [], replaceKeys: [] };

describe("the deploy service with maintenance windows", () => {
  let service: ServiceUnderTest;
  let skipped: number;
  let opensAt: string;
  beforeEach(async () => {
    suppressServiceLog();
    const { now } = Date;
    skipped = 0;
    mock.method(Date, "now", () => now() + skipped);
    opensAt = new Date(Date.now() + 3 * DAY).toISOString();
    service = await new ServiceUnderTest().start();
  });
  afterEach(async () => {
    await service.close();
    mock.restoreAll();
  });

  const stateOf = async (id: number): Promise<string> => (await service.settled(id)).state;
  const stackFileOf = ({ configFile = "" }: RunningUp): string => readFileSync(configFile, "utf8");

  async function deployFirstCommit(): Promise<void> {
    (await service.apply(await service.propose("alice"))).end();
    await service.settled(1);
  }

  /** dana merges a heap of 3g, alice proposes it, and bob approves and applies it outside the window. */
  async function holdHeap(): Promise<DeployProposal> {
    service.repository.commit({ [FILE]: stackFileWithHeap("3g") }, "dana");
    const proposal = await service.propose("alice");
    (await service.apply(proposal)).hold(opensAt);
    return service.settled(proposal.id);
  }

  async function skipAndStart(ms: number): Promise<RunningUp> {
    skipped += ms;
    return (await service.applyDue()) ?? assert.fail("no update has started");
  }
  const openWindow = (): Promise<RunningUp> => skipAndStart(3 * DAY);

  describe("a held proposal", () => {
    it("shows what waits and until when, on the pages, in the API and in the metrics", async () => {
      const { state, held } = await holdHeap();
      assert.deepEqual([state, held], ["held", { lines: WAITING_LINES, opensAt }]);
      assert.match(
        await service.page("carol", "/proposals/1"),
        /Waiting for the window.*window opens <time[^>]*>in 3 days.*The change that waits.*kafka\.heap: &#34;2g/s,
      );
      assert.match(await service.page("carol", "/"), /Not yet deployed.*#1<\/a> is waiting.*in 3 days/s);
      const comment = await (await service.api("/proposals/1", undefined, { accept: "text/markdown" })).text();
      assert.ok(comment.endsWith(`: held until the maintenance window opens at ${opensAt}\n`), comment);
      assert.match(await (await fetch(`${service.url}/metrics`)).text(), /{stack="prod",state="held"} 1\n/);
    });

    it("is applied once when the window opens, with its approval, also after a restart of the service", async () => {
      service.review = { losesData: true };
      const proposal = await service.propose("alice", { text: stackFileWithHeap("3g") });
      await service.approve("bob", proposal, { confirmed: "prod" });
      (await service.apply(proposal)).hold(opensAt);
      await service.settled(1);
      skipped += 3 * DAY - MINUTE;
      assert.equal(await service.applyDue(), undefined);
      await service.start();
      const up = await skipAndStart(MINUTE);
      assert.deepEqual(
        [up.approved, up.dataLoss, up.now, stackFileOf(up)],
        [proposal.review?.fingerprint, "allow", undefined, stackFileWithHeap("3g")],
      );
      await service.applyDue();
      up.end();
      const { state, held } = await service.settled(1);
      assert.deepEqual([state, held, existsSync(up.workDir ?? "")], ["applied", undefined, false]);
      await service.start();
      await service.applyDue();
      assert.equal(service.ups.length, 2);
    });

    it("is not deployed from the start again if somebody has withdrawn its change", async () => {
      await holdHeap();
      const up = await skipAndStart(3 * DAY);
      const check = (plan: object) => () => up.checkPlan?.({ steps: [{}], ...plan } as never);
      const held = { change: "heap" };
      assert.throws(check({ pending: ["waiting"], platformPlans: [{ held }] }), /no longer has this waiting change/);
      // One platform's window has opened, and the other platform still waits.
      check({ pending: ["waiting"], platformPlans: [{ lastHeld: held }, { held, lastHeld: held }] })();
      up.end();
      assert.equal(await stateOf(1), "applied");
    });

    it("waits for the next window if the service has missed one", async () => {
      await holdHeap();
      const next = new Date(Date.now() + 10 * DAY).toISOString();
      (await skipAndStart(4 * DAY)).hold(next, ["waiting for a later window"]);
      assert.deepEqual((await service.settled(1)).held, { lines: ["waiting for a later window"], opensAt: next });
      assert.equal(await service.applyDue(), undefined);
      (await skipAndStart(6 * DAY)).end();
      assert.equal(await stateOf(1), "applied");
    });

    it("is tried again every 5 minutes while the stack is locked, until an approver releases the lock", async () => {
      const { history } = await holdHeap();
      for (const ms of [3 * DAY, 5 * MINUTE, 5 * MINUTE]) {
        (await skipAndStart(ms)).end(new deploy.StackLockedError("prod", ["created by ci (pid 7)"]));
        assert.equal(await stateOf(1), "held");
        assert.equal(await service.applyDue(), undefined);
      }
      assert.equal((await service.get(1)).history.length, history.length + 2);
      assert.match(await service.page("bob", "/proposals/1"), /tries again every 5 minutes.*pid 7.*\/unlock/s);
      await service.post("bob", "/proposals/1/unlock");
      (await skipAndStart(0)).end();
      assert.deepEqual([service.cancelled, await stateOf(1)], [["prod"], "applied"]);
    });

    it("can be cancelled only by the proposer or an approver, and is then never applied", async () => {
      await holdHeap();
      await refused(service.post("carol", "/proposals/1/close"), 403, /Only alice@example\.com and members of/);
      assert.match(await service.page("bob", "/proposals/1"), /\/close"><button[^>]*>Cancel the waiting change/);
      await service.post("bob", "/proposals/1/close");
      skipped += 3 * DAY;
      assert.deepEqual([await service.applyDue(), await stateOf(1)], [undefined, "closed"]);
    });

    it("cannot be previewed again, because that would replace the approved files", async () => {
      await holdHeap();
      await refused(service.post("carol", "/proposals/1/again"), 409, /is held/);
    });

    for (const [what, error] of Object.entries({
      "the update fails": new deploy.EngineError("prod", "The Job failed."),
      "the plan has changed": new deploy.NotApprovedError("prod", ["state"], {} as deploy.OperationResult),
    })) {
      it(`fails and needs a new approval if ${what} in the window`, async () => {
        await holdHeap();
        (await openWindow()).end(error);
        const failed = await service.settled(1);
        assert.deepEqual([failed.state, failed.error, failed.held], ["failed", error.message, undefined]);
        assert.equal(await service.applyDue(), undefined);
        service.repository.commit({ "notes.md": "a" }, "erik");
        await service.post("bob", "/proposals/1/again");
        await refused(service.approve("dana", await service.settled(1)), 403, /Somebody else/);
      });
    }

    it("stays held if the service exits before the first step, and fails if it exits later", async () => {
      await holdHeap();
      await openWindow();
      await service.end();
      assert.deepEqual([await service.applyDue(), await stateOf(1)], [undefined, "held"]);
      await service.start();
      await skipAndStart(0);
      await service.start();
      (await skipAndStart(0)).onEvent?.({ kind: "started", step: STEP });
      await service.start();
      assert.match((await service.get(1)).error ?? "", /exited during this update/);
      assert.equal(await service.applyDue(), undefined);
    });

    it("is not applied again after somebody has stopped its update, even if the service is killed meanwhile", async () => {
      await holdHeap();
      const { signal } = await openWindow();
      service.ignoresSignals = true;
      await service.post("bob", "/proposals/1/stop");
      service.ignoresSignals = false;
      await service.start();
      assert.deepEqual([signal?.aborted, await service.applyDue(), await stateOf(1)], [true, undefined, "failed"]);
    });
  });

  describe("a newer proposal", () => {
    it("has the waiting change in its diff, and cannot be approved by the author of that change", async () => {
      await deployFirstCommit();
      await holdHeap();
      service.repository.commit({ "notes.md": "a" }, "erik");
      service.repository.pullRequest(7, { "notes.md": "b" }, "erik");
      for (const form of [{}, { pullRequest: "7" }]) {
        const newer = await service.propose("carol", form);
        assert.deepEqual(diffOf(newer), [FILE, "-  heap: 2g", "+  heap: 3g"]);
        for (const name of ["dana", "alice"]) await refused(service.approve(name, newer), 403, /Somebody else/);
      }
    });

    it("cannot be approved by that author after a cancellation either, although no commit was applied yet", async () => {
      await holdHeap();
      await service.post("bob", "/proposals/1/close");
      service.repository.commit({ "notes.md": "a" }, "erik");
      await refused(service.approve("dana", await service.propose("carol")), 403, /Somebody else/);
    });

    it("can be approved by that author once the change is deployed", async () => {
      await holdHeap();
      service.repository.commit({ [FILE]: stackFileWithHeap("4g") }, "erik");
      await service.propose("carol");
      (await openWindow()).end();
      await service.settled(1);
      const newer = await service.settled(2);
      assert.deepEqual(diffOf(newer), [FILE, "-  heap: 3g", "+  heap: 4g"]);
      assert.equal((await service.approve("dana", newer)).status, 303);
    });

    it("neither inherits the approval nor changes what is deployed in the window, unless it is applied", async () => {
      service.repository.pullRequest(7, { [FILE]: stackFileWithHeap("3g") });
      service.review = { fingerprint: "the same" };
      (await service.apply(await service.propose("alice", { pullRequest: "7" }))).hold(opensAt);
      await service.settled(1);
      service.repository.pullRequest(7, { [FILE]: stackFileWithHeap("4g") });
      assert.equal((await service.propose("alice", { pullRequest: "7" })).state, "waiting");
      await service.post("bob", "/proposals/2/close");
      service.review = {};
      service.repository.commit({ [FILE]: stackFileWithHeap("5g") }, "erik");
      await service.approve("bob", await service.propose("carol"));
      (await service.apply(await service.propose("carol", { text: "config: {}\n" }))).end(new Error("It failed."));
      for (const id of [4, 3]) await service.settled(id);
      const up = await openWindow();
      assert.deepEqual([up.approved, stackFileOf(up)], ["the same", stackFileWithHeap("3g")]);
    });

    it("announces that it replaces the held proposal, and does so when it is applied", async () => {
      await holdHeap();
      const newer = await service.propose("carol", { text: stackFileWithHeap("2g") });
      assert.equal(Reflect.get(newer, "replaces"), 1);
      assert.match(await service.page("bob", "/proposals/2"), /replaces <a href="\/proposals\/1">.*kafka\.heap/s);
      const comment = await service.api("/proposals/2", undefined, { accept: "text/markdown" });
      assert.match(await comment.text(), /it replaces \[proposal 1\]/);
      const up = await service.apply(newer);
      skipped += 3 * DAY;
      await service.applyDue();
      assert.equal((await service.get(1)).state, "held");
      up.end();
      await service.settled(2);
      const { state, history } = await service.get(1);
      assert.deepEqual([state, history.at(-1)?.what], ["closed", "replaced it with #2"]);
      assert.equal(await service.applyDue(), undefined);
    });

    it("is held instead of the earlier proposal if it includes the waiting change", async () => {
      await holdHeap();
      service.repository.commit({ [FILE]: stackFileWithHeap("4g") }, "erik");
      const newer = await service.propose("carol");
      (await service.apply(newer)).hold(opensAt);
      assert.deepEqual([await stateOf(2), await stateOf(1)], ["held", "closed"]);
      const up = await openWindow();
      assert.deepEqual([up.approved, stackFileOf(up)], [newer.review?.fingerprint, stackFileWithHeap("4g")]);
    });

    it("of another stack leaves the held proposal alone", async () => {
      await holdHeap();
      const other = await service.propose("carol", { stack: "dev", text: stackFileWithHeap("4g") });
      assert.deepEqual([other.source?.authors, "replaces" in other], [[], false]);
      (await service.apply(other)).end();
      assert.deepEqual([await stateOf(2), await stateOf(1)], ["applied", "held"]);
    });
  });

  it("a plan in which everything already waits needs an approval, which covers the window", async () => {
    service.review = { outcome: "unchanged", pending: WAITING_LINES, opensAt };
    const proposal = await service.propose("alice");
    assert.match(await service.page("bob", "/proposals/1"), /Your approval includes the change that waits/);
    (await service.apply(proposal)).hold(opensAt);
    assert.equal(await stateOf(1), "held");
  });

  it("the stored proposals of release 0.6.0 open unchanged, and those that need approval are never applied", async () => {
    const parts = [{ kind: "change", title: "Not deployed yet", lines: WAITING_LINES }];
    const stored = ["applied", "waiting"].map((state, index) => ({
      stack: "prod",
      title: "More heap",
      apply: true,
      id: index + 1,
      by: "CI",
      isTyped: false,
      state,
      history: [{ at: Date.now(), who: "service", what: "previewed it" }],
      source: { commit: service.repository.git("rev-parse", "HEAD"), authors: ["dana@example.com"] },
      review: { stack: "prod", outcome: "changes", parts, fingerprint: "1.a", losesData: false, steps: 2 },
    }));
    for (const proposal of stored)
      writeFileSync(join(service.home, "data", "proposals", `${proposal.id}.json`), JSON.stringify(proposal));
    await service.start();
    skipped += 3 * DAY;
    assert.equal(await service.applyDue(), undefined);
    for (const proposal of stored)
      assert.deepEqual(await service.get(proposal.id), { ...proposal, url: `${service.url}/proposals/${proposal.id}` });
    assert.match(await service.page("bob", "/proposals/2"), /Needs approval.*\/approve/s);
  });
});
