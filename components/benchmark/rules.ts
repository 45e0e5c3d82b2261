/** The rule that compares the throughput target with the throughput of the brokers' volumes. */

import { countBrokers } from "../../kafka/brokers/ids.ts";
import { formatBytes } from "../../kafka/values/units.ts";
import { addBrokersRemedy } from "../brokers/rules/poolAdvice.ts";
import { MAX_BROKERS } from "../brokers/rules/sizeLimits.ts";
import { ALWAYS_WARNING, type SettingsRule, sizeInBytes } from "../rule.ts";
import { describeVolumeLoad, requiredVolumeThroughput } from "./volumeLoad.ts";

export const BENCHMARK_RULES: readonly SettingsRule[] = [
  {
    id: "target-over-volumes",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "The brokers' volumes should provide the throughput that the benchmark target needs, including all replicas.",
    check: (settings) => {
      const { target, recordBytes, volumeThroughput } = settings.benchmark;
      if (target === null || volumeThroughput === null) return [];
      const { replicationFactor } = settings.kafka;
      const brokers = countBrokers(settings);
      const load = { rate: target.messagesPerSecond, recordBytes, replicationFactor, brokers };
      const [required, available] = [requiredVolumeThroughput(load), sizeInBytes(volumeThroughput)];
      if (required <= available) return [];
      const enough = Math.ceil((brokers * required) / available);
      const addBrokers = enough <= MAX_BROKERS ? addBrokersRemedy(settings, enough) : "lower the target";
      return [
        {
          path: "benchmark.target.messagesPerSecond",
          found: `${describeVolumeLoad(load)}, without compression`,
          expected: `at most ${formatBytes(available)}/s (benchmark.volumeThroughput)`,
          remedy: `${addBrokers}, or use faster volumes and raise benchmark.volumeThroughput`,
        },
      ];
    },
  },
];
