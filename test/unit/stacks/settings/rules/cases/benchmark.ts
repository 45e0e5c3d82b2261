/** The cases for benchmark targets. */
import type { CasesByRule } from "./case.ts";

const target = (messagesPerSecond: number) => ({ benchmark: { target: { messagesPerSecond, p99: null } } });

export const BENCHMARK: CasesByRule = {
  "target-over-volumes": [
    {
      what: "a benchmark target that exceeds the volumes' throughput",
      rows: "R-PRF-02",
      bad: target(1_000_000),
      good: target(100_000),
      at: "benchmark.target.messagesPerSecond",
      says: "benchmark.volumeThroughput",
    },
  ],
};
