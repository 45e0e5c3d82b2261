/** What the brokers are to keep up with, against what their volumes take. */

import { humanBytes } from "../../kafka/values/units.ts";
import { bytes, type Rule, WARNING } from "../rule.ts";
import { volumeNeed, volumeSum } from "./volumeLoad.ts";

export const BENCHMARK_RULES: readonly Rule[] = [
  {
    id: "target-over-volumes",
    severity: WARNING,
    overridable: true,
    summary: "The brokers' volumes have the throughput that the target needs, all replicas included.",
    check: ({ benchmark, kafka }) => {
      const { target, recordBytes, volumeThroughput } = benchmark;
      if (target === null || volumeThroughput === null) return [];
      const { replicationFactor, replicas: brokers } = kafka;
      const load = { rate: target.messagesPerSecond, recordBytes, replicationFactor, brokers };
      const [need, each] = [volumeNeed(load), bytes(volumeThroughput)];
      if (need <= each) return [];
      return [
        {
          path: "benchmark.target.messagesPerSecond",
          found: `${volumeSum(load)}, if nothing is compressed`,
          expected: `at most the ${humanBytes(each)}/s of benchmark.volumeThroughput`,
          remedy: `set kafka.replicas=${Math.ceil((brokers * need) / each)}, or benchmark.volumeThroughput to what faster volumes take`,
        },
      ];
    },
  },
];
