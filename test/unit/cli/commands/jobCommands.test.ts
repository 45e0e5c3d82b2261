/** The plans, questions, exit codes and JSON of `backup`, `dr` and `benchmark`, against an API server on loopback. */

import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { mock } from "node:test";
import { confirmedEffectsArgs } from "../../../../components/shared/runtime/confirmedEffects.ts";
import { type FakeJobs, startFakeJobs } from "../../../support/fakes/fakeJobs.ts";
import { runCommandInProcess } from "../../../support/processes/inProcessCommand.ts";

const BACKUP_ID = "2027-01-31T02-17-04Z-3f9a";
const CRON_JOBS = ["backup", "restore", "dr-status", "dr-switch"];

interface AgentRun {
  readonly code?: number;
  readonly lines?: readonly string[];
  readonly report?: object;
}

/** Answers as `restore` and `dr-switch` of release 0.5.0 do if there is something to change. */
const changingAgent = (args: readonly string[]): AgentRun =>
  args.includes("--yes")
    ? { lines: ["+ create orders", "restored: 1 change"], report: { outcome: "restored" } }
    : {
        lines: ["+ create orders", `plan: 1 change from ${BACKUP_ID}; nothing was changed. To restore them, add --yes`],
        report: { outcome: "planned" },
      };

describe("the commands that run a Job", () => {
  let folder: string;
  let api: FakeJobs;
  let agent: (args: readonly string[]) => AgentRun;
  const argsOfJobs = () => api.jobs.map(({ spec }) => spec.template.spec.containers[0]?.command.slice(2) ?? []);
  const changes = () => argsOfJobs().filter((args) => args.includes("--yes"));
  const podOf = (name: string, ...args: string[]) => ({
    containers: [{ name, command: ["node", "agent.mjs", name, ...args] }],
  });
  const addJob = (name: string, spec: ReturnType<typeof podOf>) =>
    api.jobs.push({ metadata: { name, labels: {} }, spec: { template: { spec } }, status: {} });

  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), "kafka-platform-jobs-"));
    api = await startFakeJobs();
    api.scheduled.push(...CRON_JOBS.map((name) => podOf(name)));
    agent = changingAgent;
    // The Jobs never count as finished, just as a real Job's status lags behind its pod.
    api.pod = (job) => {
      if (job !== api.jobs.at(-1)?.metadata.name) return undefined;
      const args = argsOfJobs().at(-1) ?? [];
      const { code = 0, lines = [], report } = agent(args);
      api.log = [...lines, ...(report && args.includes("--json") ? [JSON.stringify(report, null, 2)] : [])].join("\n");
      const containerStatuses = [{ state: { terminated: { exitCode: code } } }];
      return { phase: code === 0 ? "Succeeded" : "Failed", containerStatuses };
    };
    const config = { preset: "none", topics: { items: { orders: {} } }, kubernetes: { kubeconfig: api.kubeconfig } };
    writeFileSync(join(folder, "Pulumi.shop.yaml"), JSON.stringify({ config }));
  });
  afterEach(() => {
    api.close();
    rmSync(folder, { recursive: true });
  });

  /** @param answer what the user types. Without it, standard input is not a terminal. */
  async function run(line: string, answer?: string) {
    const stdin = Object.assign(new PassThrough(), { isTTY: answer !== undefined });
    stdin.write(`${answer ?? ""}\n`);
    const stub = mock.getter(process, "stdin", () => stdin);
    try {
      const [name = "", ...args] = line.replace("shop", join(folder, "Pulumi.shop.yaml")).split(" ");
      return await runCommandInProcess(name, args);
    } finally {
      stub.mock.restore();
    }
  }
  async function runJson(line: string): Promise<Record<string, unknown>> {
    const { status, stdout } = await run(`${line} --json`);
    return { status, ...(JSON.parse(stdout) as object) };
  }

  it("shows the plan once, asks, and restores the backup that the plan was made from", async () => {
    const { status, stdout, stderr } = await run("backup restore shop latest", "y");
    assert.deepEqual([status, stdout], [0, `+ create orders\nplan: 1 change from ${BACKUP_ID}\nrestored: 1 change\n`]);
    assert.match(stderr, /Restore this backup in context fake\? \[y\/N\]/);
    assert.deepEqual(changes(), [["restore", BACKUP_ID, "--yes"]]);
  });

  for (const [line, answer, status] of [
    ["backup restore shop", "n", 2],
    ["backup restore shop", undefined, 2],
    ["backup restore shop --dry-run --yes", "y", 0],
    ["backup restore --stack shop", "y", 0],
    ["backup restore --stack shop --dry-run --yes", "y", 0],
    ["dr switch --stack shop --source-lost", "y", 0],
    ["dr failover shop --yes", undefined, 8],
    ["dr failover shop --yes", "y", 2],
    ["dr failover shop --allow-data-loss", undefined, 2],
    ["dr failover shop --yes --allow-data-loss --dry-run", undefined, 0],
  ] as const) {
    it(`only plans \`${line}\` with ${answer ? `the answer ${answer}` : "no terminal"}, and exits with ${status}`, async () => {
      const result = await run(`${line} --json`, answer);
      const { outcome } = JSON.parse(result.stdout) as { outcome: string };
      assert.deepEqual([result.status, outcome, changes()], [status, "planned", []]);
    });
  }

  for (const [line, answer, args] of [
    ["dr switchover shop --within 5m", "y", "--within 5m --yes"],
    ["dr failback shop --yes", undefined, "--back --yes"],
    ["dr failover shop", "Pulumi.shop.yaml", "--source-lost --yes"],
    ["dr failover shop --yes --allow-data-loss", undefined, "--source-lost --yes"],
    ["dr switch --stack shop --source-lost --yes", undefined, "--source-lost --yes"],
  ] as const) {
    it(`moves the clients with \`${line}\``, async () => {
      const { status, stderr } = await run(line, answer);
      assert.deepEqual([status, changes()], [0, [["dr-switch", ...args.split(" ")]]], stderr);
    });
  }

  for (const [outcome, code] of [
    ["nothing", 0],
    ["refused", 3],
  ] as const) {
    it(`does not ask if the plan's outcome is "${outcome}"`, async () => {
      agent = () => ({ code, report: { outcome } });
      assert.deepEqual([(await run("dr switchover shop", "y")).status, changes()], [code, []]);
    });
  }

  for (const line of ["backup restore shop", "backup restore shop --topic a --to b", "dr failback shop"]) {
    it(`passes the confirmed effects of \`${line}\` to the Job that makes the change`, async () => {
      const effects = ["overwrite the offsets of group billing in orders"];
      agent = (args) => (args.includes("--yes") ? { code: 3 } : { report: { outcome: "planned", effects } });
      assert.deepEqual([(await run(line, "y")).status, api.jobs.length], [3, 2]);
      assert.deepEqual(changes()[0]?.slice(-2), [...confirmedEffectsArgs(effects), "--yes"]);
    });
  }

  for (const [line, confirmed, afterTraffic, added] of [
    ["backup restore shop", "~ group a in t  0 at 7", "~ group a in t  0 at 7, 1 at 3", "~ group b in t  0 at 7"],
    [
      "backup restore shop --topic t --to u",
      "plan: 5 records into u",
      "plan: 9 records into u",
      "~ fill u  already has 0",
    ],
    [
      "dr switchover shop",
      "  3. 1 consumer group follows: a",
      "  3. 2 consumer groups follow: a, b",
      "  1. old takes no more records of 2 topics: t, u",
    ],
    [
      "dr failback shop",
      "plan: failback from eu to old, with 5 offsets that it lacks: t",
      "plan: failback from eu to old, with 9 offsets that it lacks: t",
      "! t/0: old alone has offsets 3 to 4",
    ],
  ] as const) {
    it(`compares the plans of \`${line}\` itself if the agent is from an earlier release`, async () => {
      const runWithSecondPlan = (lines: readonly string[]) => {
        api.jobs.length = 0;
        agent = () => {
          for (const job of api.jobs) job.status = { conditions: [{ type: "Complete", status: "True" }] };
          return { lines: api.jobs.length === 1 ? [confirmed] : lines };
        };
        return run(line, "y");
      };
      const { status, stderr } = await runWithSecondPlan([afterTraffic, added]);
      assert.deepEqual([status, changes()], [3, []]);
      assert.ok(stderr.includes(`refused: new in the plan: ${added.trim()}\nrefused: the plan has changed`), stderr);
      assert.deepEqual([(await runWithSecondPlan([afterTraffic])).status, changes().length], [0, 1]);
    });
  }

  it("confirms nothing if the Job that it wanted to follow has just ended", async () => {
    addJob("kafka-dr-switch-1", podOf("dr-switch", "--yes"));
    let listings = 0;
    api.disturb = (call) => {
      if (/^GET .*\/jobs$/.test(call) && ++listings === 2) api.jobs.length = 0;
      return undefined;
    };
    await run("dr switchover shop");
    assert.deepEqual(changes(), [["dr-switch", "--confirmed=", "--yes"]]);
  });

  it("inserts the stack or namespace into the commands that a Job suggests", async () => {
    agent = () => ({ lines: ["To return, run `npx kafka-platform dr failback <stack>`"] });
    assert.match((await run("dr status shop")).stdout, /dr failback \S+Pulumi\.shop\.yaml`/);
    const target = `--namespace kafka --kubeconfig ${api.kubeconfig}`;
    const { stdout } = await run(`dr status ${target}`);
    assert.equal(stdout, `To return, run \`npx kafka-platform dr failback ${target}\`\n`);
  });

  it("follows a switchover that is already running, and rejects a failback in the meantime", async () => {
    addJob("kafka-dr-switch-1", podOf("dr-switch", ...confirmedEffectsArgs(["reject writes"]), "--yes"));
    assert.deepEqual((await runJson("dr switchover shop"))["outcome"], "done");
    assert.match(String((await runJson("dr failback shop --yes"))["message"]), /^Job kafka-dr-switch-1 is moving/);
    assert.equal(api.jobs.length, 1);
  });

  for (const [line, podCode, status] of [
    ["backup diff shop", 2, 4],
    ["backup diff shop", 64, 2],
    ["backup diff --stack shop", 2, 2],
    ["backup diff --stack shop", 64, 64],
    ["dr compare shop", 2, 4],
    ["dr compare shop", 137, 1],
    ["dr rehearse --stack shop", 2, 2],
  ] as const) {
    it(`exits \`${line}\` with ${status} if the pod exits with ${podCode}`, async () => {
      agent = () => ({ code: podCode });
      assert.equal((await run(line)).status, status);
    });
  }

  it("does not treat a misspelt stack name as a backup id in the default namespace", async () => {
    const { status, stderr } = await run(`backup restore shpo --yes --kubeconfig ${api.kubeconfig}`);
    assert.deepEqual([status, api.jobs], [7, []], stderr);
  });

  it("prints one document for the two Jobs of `backup create`", async () => {
    api.scheduled.push(podOf("archive"));
    agent = ([role = ""]) => ({ lines: [role], report: role === "backup" ? { pruned: [] } : { topics: ["orders"] } });
    assert.deepEqual(await runJson("backup create shop"), {
      status: 0,
      outcome: "written",
      pruned: [],
      archived: ["orders"],
      lines: ["backup", "archive"],
    });
  });

  it("lists the backups of a stack whose agent is from an earlier release", async () => {
    agent = (args) =>
      args.includes("--with-archives") ? { code: 64, lines: ["unknown option"] } : { report: [{ id: BACKUP_ID }] };
    assert.deepEqual(await runJson("backup list shop"), {
      status: 0,
      outcome: "listed",
      backups: [{ id: BACKUP_ID }],
      archives: null,
      lines: [],
    });
  });

  it("prints a document for a benchmark, and keeps its released exit code", async () => {
    addJob("kafka-topics-init-1", podOf("reconcile"));
    agent = () => ({ code: 2, lines: ["missed"], report: { runs: [] } });
    assert.deepEqual(await runJson("benchmark shop"), { status: 2, outcome: "missed", runs: [], lines: ["missed"] });
  });

  it("prints a document if no Job can start", async () => {
    const { status, outcome, message } = await runJson("backup drill shop");
    assert.deepEqual([status, outcome], [1, "failed"]);
    assert.match(String(message), /has no CronJob for drills/);
  });
});
