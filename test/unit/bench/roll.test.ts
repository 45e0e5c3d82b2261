/** Checks how the benchmark `roll` derives its figures, and that it can deploy its stack. */
import assert from "node:assert/strict";
import { rollSettings } from "../../../bench/deployment/settings.ts";
import { type Acknowledgement, findPauses, summarizeRound, type TimelineEvent } from "../../../bench/roll/round.ts";
import { formatTimeline } from "../../../bench/roll/timeline.ts";
import { rollingRestartBenchmark, toMeasurements } from "../../../bench/rows/roll.ts";
import { loadSettings } from "../../../stacks/settings/load.ts";

const SPAN = { start: 10_000, end: 30_000 };
const EVENTS: readonly TimelineEvent[] = [
  { at: 11_000, kind: "job-start", subject: "kafka-restart-brokers-0a1b" },
  { at: 14_000, kind: "stop", subject: "kafka-1" },
  { at: 15_500, kind: "client", subject: "Node 1 disconnected." },
  { at: 19_000, kind: "ready", subject: "kafka-1" },
  { at: 20_000, kind: "stop", subject: "kafka-0" },
  { at: 27_000, kind: "ready", subject: "kafka-0" },
  { at: 28_000, kind: "job-end", subject: "kafka-restart-brokers-0a1b" },
];

/** A record every 100 ms for 40 s. A record that is sent during a stall is acknowledged when the stall ends. */
const writes = (partition: number, ...stalls: (readonly [number, number])[]): Acknowledgement[] =>
  Array.from({ length: 400 }, (_, index) => {
    const sent = index * 100;
    return { partition, sent, at: stalls.find(([from, to]) => sent > from && sent < to)?.[1] ?? sent };
  });

const RECORDS = [...writes(0, [1_000, 9_000], [15_000, 17_000]), ...writes(1, [15_100, 17_000]), ...writes(2)].sort(
  (a, b) => a.at - b.at,
);

describe("the benchmark roll", () => {
  it("splits the command into its steps, and ignores the pauses of the warm-up", () => {
    assert.deepEqual(summarizeRound(SPAN, EVENTS, RECORDS, 2), {
      beforeFirstStop: 4_000,
      restart: 13_000,
      afterLastReady: 3_000,
      total: 20_000,
      jobs: new Map([["kafka-restart-brokers", 17_000]]),
      longestPause: 2_000,
      // The slowest 1 % are six of 603 records. One took 1.9 s, and two each took 1.8 s, 1.7 s and 1.6 s.
      p99: 1_600,
    });
  });

  it("counts the whole of a pause that outlasts the command", () => {
    assert.equal(summarizeRound(SPAN, EVENTS, writes(0, [29_000, 35_000]), 2).longestPause, 6_000);
  });

  it("fails if a pod did not restart", () => {
    assert.throws(() => summarizeRound(SPAN, EVENTS, RECORDS, 3), /found 2 stopped and 2 new Ready pods, expected 3/);
  });

  it("shows a pause between the events around it, with its partitions and the producer's log", () => {
    const lines = formatTimeline(SPAN, EVENTS, findPauses(RECORDS, SPAN).slice(0, 2)).map((line) => line.trim());
    assert.deepEqual(lines.slice(1, 6), [
      "4.00 s  kafka-1 is told to stop",
      "5.00 s  PAUSE 1: 2.00 s, partitions 0, 1",
      "5.50 s    producer: Node 1 disconnected.",
      "7.00 s  PAUSE 1 ends",
      "9.00 s  kafka-1 is Ready",
    ]);
  });

  it("has valid settings, with which a write needs two of three replicas", () => {
    const input = rollSettings({ platform: "bench", clients: "bench-app" }, 1);
    const { kafka } = loadSettings(input, { today: "2027-01-01" }).settings;
    assert.deepEqual([kafka.replicationFactor, kafka.minInSyncReplicas], [3, 2]);
  });

  it("rejects a folder that is no checkout before it starts a cluster", async () => {
    process.env["BENCH_CHECKOUT"] = import.meta.dirname;
    try {
      await assert.rejects(
        rollingRestartBenchmark.run(() => undefined),
        /expected a checkout of kafka-platform/,
      );
    } finally {
      delete process.env["BENCH_CHECKOUT"];
    }
  });
});

describe("the rows of the benchmark roll", () => {
  it("compare with the release, except for a Job that it lacks, and judge the pause only with busy cores", () => {
    const times = { beforeFirstStop: 1, afterLastReady: 1, total: 1, longestPause: 1_000, p99: 1, idlePercent: 50 };
    const ours = { ...times, restart: 12_000, jobs: new Map([["new", 1_000]]) };
    const theirs = { ...times, restart: 20_000, jobs: new Map() };
    const rows = toMeasurements(
      { rounds: [ours], busyRounds: [ours], baseline: 10_000 },
      { rounds: [theirs], busyRounds: [{ ...theirs, longestPause: 2_000 }] },
    );
    assert.deepEqual(
      rows.filter(({ goal }) => goal).map(({ figure, met }) => [figure, met]),
      [
        ["1.20× (12.00 s against 10.00 s)", true],
        ["0.60× (12.00 s against 20.00 s)", true],
        ["1.00× (0.00 s against 0.00 s)", false],
        ["0.50× (1.00 s against 2.00 s)", true],
      ],
    );
    assert.equal(rows.find(({ what }) => what === "The Job `new`")?.figure, "1.00 s");
  });
});
