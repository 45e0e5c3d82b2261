/** Numbers that a setting takes, and that nobody means: a unit is missing, or stands for another one. */

import { ERROR, type Rule, topicPath, WARNING } from "../../../components/rule.ts";
import { formatPath, leaves } from "../../../components/shared/settings/path.ts";
import { keptTooShort, RETENTION_CHECK, tooFewBytes, withoutUnit } from "../../../kafka/values/magnitudes.ts";
import { cpuCores } from "../../../kafka/values/units.ts";

/** The machines that Kubernetes runs on have fewer by far. */
const MOST_CORES = 200;
const IN_BYTES = new Set(["retentionBytes", "throttle", "producerRate", "consumerRate"]);

export const MAGNITUDE_RULES: readonly Rule[] = [
  {
    id: "cores-over-node",
    severity: ERROR,
    overridable: true,
    summary: "A pod requests no more cores than a node has: a number without m counts whole cores.",
    check: (settings) =>
      leaves(settings).flatMap(([path, value]) => {
        const cores = path.slice(-2).join(".") === "requests.cpu" ? (cpuCores(String(value)) ?? 0) : 0;
        if (cores <= MOST_CORES) return [];
        const name = formatPath(path);
        return [
          {
            path: name,
            found: String(value),
            expected: `at most ${MOST_CORES} cores`,
            remedy: `set ${name}=${cores}m`,
          },
        ];
      }),
  },
  {
    id: "bytes-without-unit",
    severity: WARNING,
    overridable: true,
    summary:
      "Size limits and rates have a unit: a small bare number is of bytes, and keeps or lets through next to nothing.",
    check: (_, { parsed: { kafka, topics, users, connect, mirrorMaker } }) =>
      leaves({ kafka, topics, users, connect, mirrorMaker }).flatMap(([path, value]) => {
        const key = path.at(-1) ?? "";
        const isProperty = path.at(-2) === "config" && typeof value === "string";
        const said = isProperty ? tooFewBytes(key, value) : IN_BYTES.has(key) ? withoutUnit(value) : undefined;
        return said === undefined ? [] : [{ path: formatPath(path), ...said }];
      }),
  },
  {
    id: "percent-as-ratio",
    severity: WARNING,
    overridable: true,
    summary:
      "`kafka.rebalance.within` is a percentage. Cruise Control's balance threshold of 1.1 corresponds to `within: 10`.",
    check: ({ kafka: { rebalance } }) => {
      const { within } = rebalance;
      if (within <= 1 || within >= 2) return [];
      const percent = Math.max(1, Math.round((within - 1) * 100));
      return [
        {
          path: "kafka.rebalance.within",
          found: `${within}, which moves replicas as soon as a broker is ${within} % over the average`,
          expected: `a percentage, such as ${percent} for ${within} times the average`,
          remedy: `set kafka.rebalance.within=${percent}`,
        },
      ];
    },
  },
  {
    id: "retention-under-check",
    severity: WARNING,
    overridable: true,
    summary:
      "Records are kept for 5 minutes at least, as brokers look for old ones that often; 1m is a minute, and no month.",
    check: ({ kafka: { config } }, { parsed: { kafka, topics } }) => {
      const often = Number(config["log.retention.check.interval.ms"] ?? RETENTION_CHECK);
      const stated = Object.entries(topics.items).map(
        ([name, topic]) => [topicPath(name, "retention"), topic.retention] as const,
      );
      return [["kafka.retention", kafka.retention] as const, ...stated].flatMap(([path, time = -1]) => {
        const said = keptTooShort(time, path, often);
        return said === undefined ? [] : [{ path, ...said }];
      });
    },
  },
];
