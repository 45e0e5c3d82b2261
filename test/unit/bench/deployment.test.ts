/** Checks how the benchmarks time a deployment and count connections. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { createConnectionCounter } from "../../../bench/connectionCounter.ts";
import { editSettings, teamSettings } from "../../../bench/deployment/settings.ts";
import { timeUp } from "../../../bench/deployment/timedUp.ts";
import { compare, readRounds } from "../../../bench/row.ts";
import { runTimedProcess, withTemporaryFolder } from "../../../bench/tools.ts";
import { loadSettings } from "../../../stacks/settings/load.ts";

describe("a timed deployment", () => {
  const effectOf = (isReached: () => boolean) => ({
    description: "the topic is usable",
    intervalMs: 1,
    check: () => (isReached() ? Promise.resolve() : Promise.reject(new Error("not yet"))),
  });

  it("ends when the change is in effect, and not when the command exits", async () => {
    const lines: string[] = [];
    let [isReached, isSeen] = [false, false];
    const run = async (onOutput: (line: string) => void) => {
      const start = Date.now();
      onOutput("Plan");
      await sleep(20);
      isReached = true;
      while (!isSeen) await sleep(1);
      await sleep(20);
      return { start, end: Date.now() };
    };
    const events = [{ at: 0, kind: "output" as const, subject: "an earlier command" }];
    const effect = effectOf(() => (isSeen = isReached));
    const times = await timeUp({ run, effect, events }, (line) => lines.push(line.replace(/^.*? s +/, "")));
    assert.ok(
      times.firstLine >= 0 && times.firstLine < times.effect && times.effect < times.exit,
      JSON.stringify(times),
    );
    assert.deepEqual(lines, ["up: Plan", "IN EFFECT: the topic is usable", "the command exits"]);
  });

  it("fails with the command's error, and still prints the timeline", async () => {
    const lines: string[] = [];
    const run = (onOutput: (line: string) => void) => {
      onOutput("error: refused");
      return Promise.reject(new Error("up ended with 3"));
    };
    const timed = timeUp({ run, effect: effectOf(() => false), events: [] }, (line) => lines.push(line));
    await assert.rejects(timed, /up ended with 3/);
    assert.match(lines[0] ?? "", /up: error: refused/);
  });

  it("has valid settings", () => {
    for (const settings of [editSettings, teamSettings])
      assert.doesNotThrow(() => loadSettings(settings({ platform: "a", clients: "b" }), { today: "2027-01-01" }));
  });
});

describe("the helpers of the benchmarks", () => {
  it("compare medians, and judge the exact ratio", () => {
    const row = { what: "A topic", baseline: "Java", theirs: [1_000, 9_000, 900], goal: 0.35, how: "" };
    const previous = { ours: [2_000], theirs: [1_000] };
    assert.deepEqual(compare({ ...row, ours: [351], previous }), {
      what: "A topic, compared with Java",
      figure: "0.35× (0.35 s against 1.00 s)",
      previous: "2.00× (2.00 s against 1.00 s)",
      goal: "≤ 0.35×",
      met: false,
      how: "",
    });
    assert.equal(compare({ ...row, ours: [349] }).met, true);
  });

  it("reject a number of rounds that would measure nothing", () => {
    assert.equal(readRounds(3, { BENCH_ROUNDS: "1" }), 1);
    assert.throws(() => readRounds(3, { BENCH_ROUNDS: "0" }), /BENCH_ROUNDS: found "0"/);
  });

  it("count a process's plain and TLS connections to one port", () =>
    withTemporaryFolder(async (folder) => {
      const servers = [0, 1].map(() => createServer((socket) => socket.destroy()).listen(0, "127.0.0.1"));
      try {
        await Promise.all(servers.map((server) => once(server, "listening")));
        const [counted = 0, other = 0] = servers.map((server) => (server.address() as AddressInfo).port);
        const counter = createConnectionCounter(folder, counted);
        const script = `for (const [library, port] of [[net, ${counted}], [tls, ${counted}], [net, ${other}]])
          library.connect(port, "127.0.0.1").on("error", () => {}).resume()`;
        await runTimedProcess(process.execPath, ["-e", script], { env: counter.env });
        assert.deepEqual([counter.take(), counter.take()], [2, 0]);
      } finally {
        for (const server of servers) server.close();
      }
    }));
});
