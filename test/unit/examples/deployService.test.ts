/**
 * Tests examples/deploy-service over HTTP. test/endurance/deployService.test.ts tests it with an engine, a broker and a
 * browser.
 */
import assert from "node:assert/strict";
import { existsSync, globSync, mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { mock } from "node:test";
import { PROGRAM_ENTRY_SOURCE } from "../../../deploy/entryFile.mjs";
import * as deploy from "../../../deploy/index.ts";
import { readServiceConfig } from "../../../examples/deploy-service/config.ts";
import { pollUntil } from "../../support/cluster/kube.ts";
import { CI_TOKEN, PROXY_SECRET, proxyHeaders } from "../../support/deployService/fixtures.ts";
import {
  diffOf,
  refused,
  ServiceUnderTest,
  stackFileWithHeap,
  suppressServiceLog,
} from "../../support/deployService/serviceUnderTest.ts";

const STEP: deploy.Step = {
  op: "update",
  urn: "urn",
  type: "kubernetes:apps/v1:StatefulSet",
  name: "kafka",
  diff: [],
  replaceKeys: [],
};

function affectedClients(name: string): deploy.Affected {
  const group = {
    kind: "group",
    name,
    effect: "120 unread records",
    team: "billing",
    contact: "#billing-oncall",
  } as const;
  const deletion = (subject: string) =>
    ({ kind: "topic-deleted", subject, title: `Topic ${subject} is deleted` }) as const;
  const changes = [
    { ...deletion("orders"), clients: [group], isComplete: true },
    { ...deletion("refunds"), clients: [], isComplete: false },
  ];
  return { changes, notes: ["A note."], checkedAt: new Date().toISOString(), seconds: 1 };
}

describe("the deploy service", () => {
  let service: ServiceUnderTest;
  beforeEach(async () => {
    suppressServiceLog();
    service = await new ServiceUnderTest().start();
  });
  afterEach(async () => {
    await service.close();
    mock.restoreAll();
  });

  describe("approvals", () => {
    it("let a plan be applied only after somebody else approved it, with the stack's own credentials", async () => {
      const one = await service.propose("alice", { text: stackFileWithHeap("3g") });
      await refused(
        service.post("alice", "/proposals/1/apply"),
        409,
        /is waiting, but for this action it must be approved/,
      );
      const up = await service.apply(one);
      assert.deepEqual(
        [up.approved, up.dataLoss, { ...up.env }],
        [one.review?.fingerprint, "refuse", { KUBECONFIG: "/prod" }],
      );
      assert.equal(readFileSync(up.configFile ?? "", "utf8"), stackFileWithHeap("3g"));
      up.end();
      assert.equal((await service.settled(1)).state, "applied");
      assert.equal(existsSync(up.workDir ?? ""), false);
      assert.match(await (await fetch(`${service.url}/metrics`)).text(), /{stack="prod",state="applied"} 1\n/);
    });

    it("are rejected from the proposer, from the author of any of its commits, and from non-approvers", async () => {
      const { repository } = service;
      repository.git("switch", "--quiet", "--detach");
      repository.commit({ "teams/shop.yaml": "" }, "Dana");
      repository.pullRequest(7, { "Pulumi.prod.yaml": stackFileWithHeap("3g") }, "erik");
      const one = await service.propose("alice", { pullRequest: "7" });
      for (const name of ["alice", "dana", "erik"]) await refused(service.approve(name, one), 403, /Somebody else/);
      await refused(service.approve("carol", one), 403, /group kafka-approvers/);
      assert.doesNotMatch(await service.page("alice", "/proposals/1"), /\/approve/);
      assert.match(await service.page("bob", "/proposals/1"), /\/approve/);
    });

    it("are rejected from the author of settings that were merged earlier but are not applied yet", async () => {
      (await service.apply(await service.propose("alice"))).end();
      await service.settled(1);
      service.repository.commit({ "Pulumi.prod.yaml": stackFileWithHeap("3g") }, "dana");
      service.repository.commit({ "notes.md": "a" }, "bob");
      service.repository.commit({ "notes.md": "b" }, "erik");
      const one = await service.propose("alice");
      await refused(service.approve("dana", one), 403, /Somebody else/);
      assert.equal((await service.approve("bob", one)).status, 303);
    });

    it("are rejected for a plan that has changed since the approver saw it", async () => {
      const [first, second] = [
        await service.propose("alice"),
        await service.propose("alice", { text: stackFileWithHeap("3g") }),
      ];
      (await service.apply(first)).end();
      await service.settled(first.id);
      await service.settled(second.id);
      await refused(service.approve("bob", second), 409, /The plan has changed/);
    });

    it("require typing the stack's name if the plan loses data", async () => {
      service.review = { losesData: true };
      const one = await service.propose("alice");
      await refused(service.approve("bob", one, { confirmed: "dev" }), 400, /Type prod/);
      await service.approve("bob", one, { confirmed: "prod" });
      assert.equal((await service.apply(one)).dataLoss, "allow");
    });

    it("can be discarded only by the proposer or an approver", async () => {
      await service.approve("bob", await service.propose("alice"));
      await refused(service.post("carol", "/proposals/1/close"), 403, /Only alice@example\.com and members of/);
      assert.doesNotMatch(await service.page("carol", "/proposals/1"), /\/close/);
      // A proposal with the same plan inherits the approval, but its author may not discard the approved proposal.
      assert.equal((await service.propose("carol")).state, "approved");
      await refused(service.post("carol", "/proposals/2/close"), 403, /Only alice@example\.com/);
      assert.equal((await service.post("dana", "/proposals/2/close")).status, 303);
      await service.propose("carol");
      await service.post("Carol", "/proposals/3/close", {}, { "x-forwarded-groups": "staff" });
      assert.equal((await service.get(3)).state, "closed");
    });

    it("are not discarded by somebody who takes one over and then replaces their own proposal", async () => {
      service.repository.pullRequest(7, { "Pulumi.prod.yaml": stackFileWithHeap("3g") });
      await service.approve("bob", await service.propose("alice", { pullRequest: "7" }));
      await service.propose("carol", { pullRequest: "7" });
      const { state, owner } = await service.propose("carol", { pullRequest: "7" });
      assert.deepEqual([state, owner], ["approved", "alice@example.com"]);
    });

    it("are not accepted from a header that a proxy has folded into one line", async () => {
      const { review } = await service.propose("alice");
      const folded = { "x-forwarded-email": "alice@example.com, alice@example.com" };
      const form = { fingerprint: review?.fingerprint ?? "" };
      await refused(service.post("alice", "/proposals/1/approve", form, folded), 401, /found several addresses/);
    });

    it("expire after 8 hours", async () => {
      await service.approve("bob", await service.propose("alice"));
      const later = Date.now() + 8.01 * 3_600_000;
      mock.method(Date, "now", () => later);
      await refused(service.post("bob", "/proposals/1/apply"), 409, /is waiting/);
    });

    it("carry over from a pull request to its merged commit only if the plan is the same", async () => {
      const commit = service.repository.pullRequest(7, { "Pulumi.prod.yaml": stackFileWithHeap("3g") });
      await service.approve("bob", await service.propose("alice", { pullRequest: "7" }));
      assert.equal((await service.propose("alice", { text: stackFileWithHeap("4g") })).state, "waiting");
      assert.equal((await service.propose("bob", { text: stackFileWithHeap("3g") })).state, "waiting", "bob's own");
      service.repository.git("merge", "--quiet", commit);
      await service.api("/proposals", { stack: "prod", title: "Merged", commit, apply: true });
      await pollUntil("it is applied", 60, () => Promise.resolve(service.ups[0]));
      assert.deepEqual(
        [(await service.get(1)).state, (await service.get(4)).approval?.by],
        ["closed", "bob@example.com"],
      );
    });
  });

  describe("updates", () => {
    it("run one at a time per stack but concurrently across stacks, and reset the stack's other approvals", async () => {
      const [first, second] = [
        await service.propose("alice"),
        await service.propose("alice", { text: stackFileWithHeap("3g") }),
      ];
      await service.approve("bob", second);
      const up = await service.apply(first);
      await refused(service.post("bob", "/proposals/2/apply"), 409, /#1 is being applied to prod/);
      assert.equal((await service.apply(await service.propose("alice", { stack: "dev" }))).stack, "dev");
      up.end();
      await service.settled(1);
      assert.equal((await service.settled(2)).state, "waiting");
    });

    it("show their progress to somebody who opens the page later, and can be stopped", async () => {
      const up = await service.apply(await service.propose("alice"));
      up.onEvent?.({ kind: "done", step: { ...STEP, name: "first" }, seconds: 1 });
      up.onEvent?.({ kind: "started", step: STEP });
      assert.match(
        await service.page("carol", "/proposals/1"),
        /value="1" max="2".*StatefulSet kafka.*updated StatefulSet first/s,
      );
      await refused(service.post("carol", "/proposals/1/stop"), 403, /Only alice@example\.com and members of/);
      assert.doesNotMatch(await service.page("carol", "/proposals/1"), /\/stop/);
      assert.equal(up.signal?.aborted, false);
      await service.post("bob", "/proposals/1/stop");
      assert.match((await service.settled(1)).error ?? "", /was stopped/);
    });

    it("are stopped when the service shuts down, and the service waits for them", async () => {
      const up = await service.apply(await service.propose("alice"));
      await service.end();
      assert.deepEqual([up.signal?.reason, (await service.get(1)).state], ["SIGTERM", "failed"]);
    });

    it("that were interrupted are reported at the next start, and need a new approval", async () => {
      (await service.apply(await service.propose("alice", { text: stackFileWithHeap("3g") }))).onEvent?.({
        kind: "started",
        step: STEP,
      });
      await service.start();
      assert.match(
        await service.page("bob", "/proposals/1"),
        /exited during this update.*StatefulSet kafka.*was in progress/s,
      );
      await service.post("bob", "/proposals/1/again");
      assert.equal((await service.settled(1)).state, "waiting");
      assert.equal(readFileSync(service.previews.at(-1)?.configFile ?? "", "utf8"), stackFileWithHeap("3g"));
    });

    it("that find the stack locked keep their approval, and an approver releases the lock", async () => {
      const one = await service.propose("alice");
      await refused(service.post("bob", "/proposals/1/unlock"), 409, /has not found the stack locked/);
      (await service.apply(one)).end(new deploy.StackLockedError("prod", ["created by ci (pid 7)"]));
      assert.equal((await service.settled(1)).state, "approved");
      assert.match(await service.page("bob", "/proposals/1"), /pid 7.*\/unlock/s);
      await refused(service.post("carol", "/proposals/1/unlock"), 403, /Only members/);
      const later = Date.now() + 6 * 60_000;
      const clock = mock.method(Date, "now", () => later);
      await refused(service.post("bob", "/proposals/1/unlock"), 409, /in the last 5 minutes/);
      clock.mock.restore();
      await service.post("bob", "/proposals/1/unlock");
      assert.deepEqual(service.cancelled, ["prod"]);
    });
  });

  describe("proposed commits", () => {
    it("contribute only settings to the preview, which runs the reviewed program", async () => {
      const schemas = "  kafka-platform:schemaRegistry: { schemas: { a: schemas/a.avsc } }\n";
      const others = ["index.mjs", "Pulumi.yaml", "package.json", "node_modules/a/index.js", "teams/a.js", "b.avsc"];
      service.repository.pullRequest(7, {
        ...Object.fromEntries([...others, "teams/shop.yaml", "schemas/a.avsc"].map((path) => [path, "proposed"])),
        "Pulumi.prod.yaml": stackFileWithHeap("3g") + schemas,
      });
      await service.propose("alice", { pullRequest: "7" });
      const cwd = service.previews[0]?.workDir ?? "";
      const read = (path: string) => readFileSync(join(cwd, path), "utf8");
      const taken = globSync("**/*.*", { cwd }).filter((path) => read(path) === "proposed");
      assert.deepEqual(taken.sort(), ["schemas/a.avsc", "teams/shop.yaml"]);
      assert.equal(read("index.mjs"), PROGRAM_ENTRY_SOURCE);
    });

    it("can be specified by an abbreviated hash or a branch name", async () => {
      const commit = service.repository.pullRequest(7, { "Pulumi.prod.yaml": stackFileWithHeap("3g") });
      service.repository.git("branch", "topics/refunds", commit);
      for (const form of [{ commit: commit.slice(0, 7) }, { branch: "topics/refunds" }])
        assert.deepEqual((await service.propose("bob", form)).source, { commit, authors: ["alice@example.com"] });
      assert.match((await service.propose("bob", { commit: "0000000" })).error ?? "", /Use the full hash/);
    });

    it("are refused before any preview if they contain a symlink or another kubeconfig", async () => {
      mkdirSync(join(service.repository.folder, "teams"));
      symlinkSync("../Pulumi.yaml", join(service.repository.folder, "teams", "shop.yaml"));
      const commit = service.repository.pullRequest(7, {});
      assert.match((await service.propose("alice", { commit })).error ?? "", /teams\/shop\.yaml: found a link/);
      const text = `${stackFileWithHeap("2g")}  kafka-platform:kubernetes: { kubeconfig: typed-kubeconfig }\n`;
      const one = await service.propose("alice", { text });
      assert.deepEqual([one.state, one.review?.parts[0]?.title], ["refused", "Refused by rule unreviewed-access"]);
      assert.doesNotMatch(JSON.stringify(one), /typed-kubeconfig/);
      assert.deepEqual(service.previews, []);
    });

    it("are refused before any preview if they exceed the size limits", async () => {
      const doubling = Array.from({ length: 40 }, (_, i) => `l${i + 1}: &l${i + 1} [*l${i}, *l${i}]\n`).join("");
      const typed = await service.propose("alice", { text: `l0: &l0 []\n${doubling}` });
      service.repository.pullRequest(7, { "Pulumi.prod.yaml": "#".repeat(17 * 2 ** 20) });
      const pulled = await service.propose("alice", { pullRequest: "7" });
      assert.deepEqual([typed.state, pulled.state, service.previews], ["refused", "refused", []]);
      assert.match(JSON.stringify(typed.review), /more than 1,000,000 keys and values/);
      assert.match(JSON.stringify(pulled.review), /a file of 17 MiB/);
    });

    it("that cannot be fetched are reported without the repository's token", async () => {
      await service.start({ REPOSITORY: `${service.url.replace("//", "//git:repository-token@")}/project.git` });
      const { error = "" } = await service.propose("alice");
      assert.match(error, /^git fetch failed: /);
      assert.doesNotMatch(error, /repository-token/);
    });
  });

  describe("a proposal's page", () => {
    it("shows losses, who is affected, the other changes, and last the collapsed objects", async () => {
      const part = (kind: deploy.PlanPart["kind"], title: string) => ({ kind, title, lines: ["a line"] });
      const parts = [part("danger", "Data that is lost"), part("change", "Restarts"), part("detail", "Objects")];
      service.review = { parts, affected: affectedClients("invoices") };
      await service.propose("alice");
      const page = await service.page("bob", "/proposals/1");
      assert.match(page, /Data that is lost.*Who is affected.*<h3>Restarts.*<summary>Objects.*\/approve/s);
      assert.match(page, /orders is deleted.*invoices.*120 unread.*billing.*#billing-oncall/s);
      assert.match(page, /refunds is deleted<\/h4><p>The clients could not be checked.*A note/s);
    });

    it("looks up the affected clients again on request", async () => {
      service.review = { affected: affectedClients("invoices") };
      await service.propose("alice");
      assert.match(await service.page("bob", "/proposals/1"), /looked up <time.*\/again/s);
      service.review = { affected: affectedClients("reports") };
      await service.post("bob", "/proposals/1/again");
      assert.equal((await service.settled(1)).review?.affected?.changes[0]?.clients[0]?.name, "reports");
    });

    it("shows a diff of the settings, and lists the changed files that the preview left out", async () => {
      const changed = { "Pulumi.prod.yaml": stackFileWithHeap("3g"), "teams/shop.yaml": "topics: {}\n" };
      service.repository.pullRequest(7, { ...changed, "package.json": "{}", "index.mjs": "" });
      service.repository.commit({ "notes.md": "only on main" }, "bob");
      const proposal = await service.propose("alice", { pullRequest: "7" });
      assert.deepEqual(proposal.files?.leftOut, ["index.mjs", "package.json"]);
      assert.deepEqual(diffOf(proposal), [
        "Pulumi.prod.yaml",
        "-  heap: 2g",
        "+  heap: 3g",
        "teams/shop.yaml",
        "+topics: {}",
      ]);
      assert.match(
        await service.page("bob", "/proposals/1"),
        /"added">\+ {2}heap: 3g.*not in this plan.*package\.json/s,
      );
      const comment = await service.api("/proposals/1", undefined, { accept: "text/markdown" });
      assert.match(await comment.text(), /Other files have changed too/);
    });

    it("compares a merged change with the last deployment", async () => {
      (await service.apply(await service.propose("alice"))).end();
      await service.settled(1);
      service.repository.commit({ "Pulumi.prod.yaml": stackFileWithHeap("3g"), "notes.md": "a" }, "dana");
      const proposal = await service.propose("alice");
      assert.deepEqual(diffOf(proposal), ["Pulumi.prod.yaml", "-  heap: 2g", "+  heap: 3g"]);
      assert.deepEqual(proposal.files?.leftOut, []);
    });

    it("has no secret in the diff, and no diff of refused settings", async () => {
      const secrets = [
        "kafka-platform:kubernetes: { kubeconfig: hidden-1 }",
        "aws:profile: hidden-2",
        "kafka-platform:ui: { password: hidden-3, image: { secure: hidden-4 } } # hidden-5",
      ].map((line) => `  ${line}\n`);
      const file = (heap: string) =>
        `encryptionsalt: hidden-6\nconfig:\n${secrets[0]}${secrets[1]}  kafka-platform:kafka: { heap: ${heap} }\n`;
      service.repository.commit({ "Pulumi.prod.yaml": file("2g") }, "bob");
      const proposal = await service.propose("alice", { text: `${file("3g")}${secrets[2]}` });
      assert.match(proposal.files?.diff.join("\n") ?? "", /kubernetes: \(not shown\).*\+ {2}heap: 3g.*secure/s);
      assert.doesNotMatch(JSON.stringify(proposal), /hidden/);
      service.review = { outcome: "refused" };
      assert.deepEqual(diffOf(await service.propose("alice", { text: file("4g") })), []);
    });

    it("links to the pull request, without the repository's token", async () => {
      await service.start({ REPOSITORY_PAGE: "https://git.example.com/shop/platform/" });
      service.repository.pullRequest(7, { "Pulumi.prod.yaml": stackFileWithHeap("3g") });
      await service.propose("alice", { pullRequest: "7" });
      assert.match(
        await service.page("bob", "/proposals/1"),
        /href="https:\/\/git\.example\.com\/shop\/platform\/pull\/7"/,
      );
      const env = { PUBLIC_URL: service.url, PROXY_SECRET, STACKS: service.home };
      const addresses = ["https://ci:token@git.example.com/a/b.git?token=1", "git@git.example.com:a/b.git", "/a/b"];
      assert.deepEqual(
        addresses.map((address) => readServiceConfig({ ...env, REPOSITORY: address }).repositoryPage),
        ["https://git.example.com/a/b", "https://git.example.com/a/b", undefined],
      );
    });
  });

  describe("callers", () => {
    it("get Markdown if they prefer it to JSON", async () => {
      await service.propose("alice");
      for (const [accept, type] of Object.entries({
        "text/markdown, */*": "text/markdown",
        "application/json;q=0.5, Text/Markdown; charset=utf-8": "text/markdown",
        "application/json, text/markdown;q=0.9": "application/json",
        "text/markdown;q=0": "application/json",
        "*/*": "application/json",
      })) {
        const { headers } = await service.api("/proposals/1", undefined, { accept });
        assert.equal(headers.get("content-type"), `${type}; charset=utf-8`, accept);
      }
    });

    it("are authenticated only together with the proxy's password", async () => {
      const { authorization = "", ...claimed } = proxyHeaders("bob");
      const token = { ...claimed, authorization: `Bearer ${CI_TOKEN}` };
      for (const headers of [
        {},
        claimed,
        proxyHeaders("bob", "guess"),
        proxyHeaders("bob", ""),
        { authorization },
        token,
      ])
        await refused(fetch(service.url, { headers }), 401, /login proxy/);
      assert.equal((await fetch(`${service.url}/health`)).status, 200);
    });

    it("send forms only from the service's own pages", async () => {
      const form = { stack: "prod", title: "A change" };
      for (const origin of ["http://other.test", "null", "", `${service.url}0`])
        await refused(service.post("alice", "/proposals", form, { origin }), 403, /only from pages at/);
    });

    it("with the CI token can propose and read, but cannot approve", async () => {
      service.repository.pullRequest(7, { "Pulumi.prod.yaml": stackFileWithHeap("3g") });
      const change = { stack: "prod", title: "Pull request 7", pullRequest: 7 };
      for (const authorization of ["", `Bearer ${PROXY_SECRET}`, proxyHeaders("bob")["authorization"]])
        await refused(service.api("/proposals", change, { authorization }), 401, /CI_TOKEN/);
      for (const _ of ["a push", "another"]) assert.equal((await service.api("/proposals", change)).status, 201, _);
      const comment = await service.api("/proposals/2?wait=60", undefined, { accept: "text/markdown" });
      assert.match(await comment.text(), /^### prod: changes\n\nFingerprint: .*\/proposals\/2\): waiting\n$/s);
      assert.equal((await service.get(1)).state, "closed");
      await refused(service.api("/proposals/2/approve", {}), 404, /nothing at this address/);
      await service.start({ CI_TOKEN: "" });
      await refused(service.api("/proposals/2", undefined, { authorization: "Bearer " }), 401, /CI_TOKEN/);
    });

    it("are told what is wrong with their input", async () => {
      for (const [change, why] of [
        [{ stack: "../prod" }, /stack: found .*expected one of dev, prod/],
        [{ title: "a".repeat(201) }, /title: .*at most 200/],
        [{ commit: "--all" }, /commit: .*hash of a commit/],
        [{ commit: "abc123" }, /commit: .*7 or more/],
        [{ branch: "--all" }, /branch: /],
        [{ branch: "a..b" }, /branch: /],
        [{ branch: "main:refs/heads/reviewed" }, /branch: /],
        [{ branch: "*" }, /branch: /],
        [{ branch: "main", pullRequest: 7 }, /several sources/],
        [{ commit: "main:refs/heads/reviewed" }, /commit: /],
        [{ pullRequest: "7/head" }, /pullRequest: /],
        [{ pullRequest: 7, commit: "a".repeat(40) }, /several sources/],
        [{ text: stackFileWithHeap("3g") }, /a pipeline must propose a pull request/],
        [{ apply: "yes" }, /apply: /],
        [{ by: "bob" }, /Found the key by/],
      ] as const)
        await refused(service.api("/proposals", { stack: "prod", title: "A change", ...change }), 400, why);
      await refused(service.api("/proposals", null), 400, /stack: found nothing/);
      await refused(service.post("alice", "/proposals", { text: "a".repeat(2 ** 20) }), 413, /at most 1048576 bytes/);
      await refused(service.api("/proposals/1"), 404, /no proposal #1/);
    });

    it("cannot put markup into a page", async () => {
      const markup = `"'><img src=x>`;
      const parts = [{ kind: "danger", title: markup, lines: [markup] }] as const;
      service.review = { fingerprint: markup, parts, affected: affectedClients(markup) };
      service.repository.pullRequest(7, { [markup]: "", "teams/shop.yaml": markup });
      await service.propose("alice", { title: markup, pullRequest: "7" });
      const error = await (await service.post("alice", "/proposals", { [markup]: "a" })).text();
      for (const page of [await service.page("bob", "/"), await service.page("bob", "/proposals/1"), error]) {
        assert.ok(page.includes("&#34;&#39;&#62;&#60;img src=x&#62;"));
        assert.doesNotMatch(page, /<img src=x/);
      }
    });
  });

  it("does not start with a weak secret, and does not print it", () => {
    assert.throws(
      () =>
        readServiceConfig({ PUBLIC_URL: "https://deploys.example.com", REPOSITORY: "/project", PROXY_SECRET: "short" }),
      /^Error: PROXY_SECRET: found another value, expected 32 or more/,
    );
  });
});
