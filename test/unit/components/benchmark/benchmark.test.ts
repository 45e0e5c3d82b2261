import assert from "node:assert/strict";
import { configureBenchmarkPod, planBenchmarkJob } from "../../../../cli/commands/benchmarkRun.ts";
import { type BenchmarkMeasurements, evaluateBenchmark } from "../../../../components/benchmark/job/judge.ts";
import { LatencyHistogram } from "../../../../components/benchmark/job/latencies.ts";
import { generateRecordValues } from "../../../../components/benchmark/job/payload.ts";
import { BenchmarkSendSchedule, splitByWeight } from "../../../../components/benchmark/job/schedule.ts";
import { presetSettings } from "../../../support/settings/load.ts";

const latencies = (...ms: number[]) => {
  const count = new LatencyHistogram();
  for (const one of ms) count.add(one);
  return count;
};
const fine: BenchmarkMeasurements = {
  asked: 1000,
  rate: 999,
  failed: 0,
  unread: 0,
  ownDelay: 0.4,
  busy: 0.3,
  writing: latencies(3).summary(10),
};
const volumes = { brokers: 3, replicationFactor: 3, recordBytes: 1024, throughput: 131_072_000 };
const answer = (change: Partial<BenchmarkMeasurements>, target = { rate: 1000, p99: 10 }) =>
  evaluateBenchmark(target, { ...fine, ...change }, volumes);

describe("the benchmark", () => {
  it("measures latencies in tenths of a millisecond, and counts those above the limit as late", () => {
    const summary = latencies(...Array.from({ length: 99 }, (_, index) => (index + 1) / 10), 2_000.04).summary(5);
    assert.deepEqual(summary, { records: 100, p50: 5, p99: 9.9, p999: 2000.1, max: 2000, late: 50 });
  });

  it("merges the latency histograms of several threads", () => {
    const all = latencies(1);
    all.merge(latencies(7, 9).raw);
    const { records, max } = all.summary(8);
    assert.deepEqual([records, max], [3, 9]);
  });

  it("schedules all records in advance, so that a pause does not postpone their due times", () => {
    const lane = new BenchmarkSendSchedule(100, 500);
    assert.equal(lane.due(0), 1);
    lane.sent = 1;
    assert.equal(lane.due(2e9), 200);
    assert.equal(lane.due(60e9), 499);
    assert.equal(lane.dueAt(200), 2e9);
  });

  it("splits a record count by weight without losing records to rounding", () => {
    assert.deepEqual(splitByWeight(10, [1, 1, 1]), [3, 4, 3]);
    assert.deepEqual(splitByWeight(1, [1, 1]), [1, 0]);
  });

  it("generates distinct values of the requested size", () => {
    const [first, second] = generateRecordValues(1000);
    assert.equal(first?.length, 1000);
    assert.notDeepEqual(first, second);
  });
});

describe("benchmark verdict", () => {
  it("R-PRF-06 is met if the target rate is reached within the latency limit", () => {
    assert.equal(answer({}).answer, "met");
  });

  it("is missed if records are late, not written or not read back, or if the rate is too low", () => {
    const slow = latencies(30).summary(10);
    for (const change of [{ writing: slow }, { failed: 1 }, { unread: 1 }, { rate: 500 }]) {
      assert.equal(answer(change).answer, "missed", JSON.stringify(change));
    }
  });

  it("includes the reason why records were not written", () => {
    assert.match(
      answer({ failed: 3, problem: "NOT_ENOUGH_REPLICAS" }).why,
      /3 not written, first error: NOT_ENOUGH_REPLICAS/,
    );
  });

  it("R-PRF-02 is inconclusive if the volumes' throughput is the limit, and shows the calculation", () => {
    const target = { rate: 1_000_000, p99: 10 };
    const { answer: found, why } = answer({ asked: 1_000_000, rate: 90_000 }, target);
    assert.equal(found, "inconclusive");
    assert.match(
      why,
      /1,000,000 records\/s × 1,024 B × 3 replicas over 3 volumes = 977 MiB\/s per volume, but each provides 125 MiB\/s/,
    );
  });

  it("explains that the client was the bottleneck, or ran below the target rate", () => {
    const slow = latencies(30).summary(10);
    assert.match(answer({ writing: slow, busy: 0.97 }).why, /the client was the limit/);
    assert.match(answer({ writing: slow, ownDelay: 25 }).why, /the client was the limit/);
    assert.match(answer({}, { rate: 5000, p99: 10 }).why, /--rate 5000/);
  });
});

describe("benchmark of a stack", () => {
  it("R-PRF-01 R-PRF-07 uses the preset's target and codec, on a topic modelled on its busiest topic", () => {
    const { settings } = presetSettings("llm-analytics-hub", "prod");
    const { args } = planBenchmarkJob(settings, {});
    const said = (name: string) => args[args.indexOf(`--${name}`) + 1];
    assert.deepEqual(["like", "rate", "target-rate", "target-p99", "compression", "acks"].map(said), [
      "llm-events",
      "100000",
      "100000",
      "50ms",
      "lz4",
      "all",
    ]);
  });

  it("R-PRF-03 targets a million events a day with a p99 of 10 ms for SelfMonitor", () => {
    const { args } = planBenchmarkJob(presetSettings("selfmonitor", "prod").settings, {});
    assert.deepEqual(args.slice(args.indexOf("--target-rate"), args.indexOf("--target-rate") + 4), [
      ...["--target-rate", "11.6", "--target-p99", "10ms"],
    ]);
  });

  it("fills at most a tenth of the volumes, and rejects a larger --records", () => {
    const { settings } = presetSettings("voicecore", "prod");
    const { args } = planBenchmarkJob(settings, {});
    const records = Number(args[args.indexOf("--records") + 1]);
    assert.ok(records * 1024 <= 10.01 * 2 ** 30, String(records));
    assert.throws(() => planBenchmarkJob(settings, { records: 60_000_000 }), /--records 60000000: expected at most/);
  });

  it("runs in a pod with the same credentials as the agent's other Jobs", () => {
    const { settings } = presetSettings("selfmonitor", "prod");
    const login = ["--client-config", "/etc/kafka-platform/login/client.properties"];
    const command = ["node", "/opt/agent/agent.mjs", "reconcile", "--topics", "/topics", ...login];
    const pod = { containers: [{ name: "reconcile", command }] };
    configureBenchmarkPod(pod, { args: ["--like", "orders"], seconds: 1 }, settings);
    assert.deepEqual(pod.containers[0]?.command, [...command.slice(0, 2), "benchmark", "--like", "orders", ...login]);
  });
});
