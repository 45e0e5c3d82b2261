/**
 * Rules for numbers that are valid but almost certainly unintended, because a unit is missing or was confused with
 * another.
 */

import { ALWAYS_ERROR, ALWAYS_WARNING, type SettingsRule, topicSettingPath } from "../../../components/rule.ts";
import { formatSettingPath, listLeafValues } from "../../../components/shared/settings/path.ts";
import {
  findMissingUnitProblem,
  findShortRetentionProblem,
  findTinyRecordLimitProblem,
  RETENTION_CHECK_INTERVAL_MS,
} from "../../../kafka/values/implausibleValues.ts";
import { parseCpuCores } from "../../../kafka/values/units.ts";

/**
 * The largest plausible CPU request. Kubernetes nodes typically have far fewer cores, so a larger number probably lacks
 * the suffix `m`.
 */
const MAX_CORES = 200;
const BYTE_SETTINGS = new Set(["retentionBytes", "throttle", "producerRate", "consumerRate"]);

export const UNIT_MISTAKE_RULES: readonly SettingsRule[] = [
  {
    id: "cores-over-node",
    severity: ALWAYS_ERROR,
    overridable: true,
    summary:
      "A pod must not request more CPU cores than any Kubernetes node can have. Note that `500` means 500 cores, and `500m` means half a core.",
    check: (settings) =>
      listLeafValues(settings).flatMap(([path, value]) => {
        const cores = path.slice(-2).join(".") === "requests.cpu" ? (parseCpuCores(String(value)) ?? 0) : 0;
        if (cores <= MAX_CORES) return [];
        const name = formatSettingPath(path);
        return [
          {
            path: name,
            found: String(value),
            expected: `at most ${MAX_CORES} cores`,
            remedy: `set ${name}=${cores}m`,
          },
        ];
      }),
  },
  {
    id: "bytes-without-unit",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "A size limit or rate should have a unit such as `Mi`, because a plain number means bytes, and a small number of bytes allows almost nothing.",
    check: (_, { parsed: { kafka, topics, users, connect, mirrorMaker } }) =>
      listLeafValues({ kafka, topics, users, connect, mirrorMaker }).flatMap(([path, value]) => {
        const key = path.at(-1) ?? "";
        const isProperty = path.at(-2) === "config" && typeof value === "string";
        const finding = isProperty
          ? findTinyRecordLimitProblem(key, value)
          : BYTE_SETTINGS.has(key)
            ? findMissingUnitProblem(value)
            : undefined;
        return finding === undefined ? [] : [{ path: formatSettingPath(path), ...finding }];
      }),
  },
  {
    id: "percent-as-ratio",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "`kafka.rebalance.within` should be a percentage instead of a ratio. For example, Cruise Control's balance threshold of 1.1 corresponds to `within: 10`.",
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
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "Retention should be at least 5 minutes, because brokers check for old records only that often. Note that `1m` means one minute, not one month.",
    check: ({ kafka: { config } }, { parsed: { kafka, topics } }) => {
      const checkIntervalMs = Number(config["log.retention.check.interval.ms"] ?? RETENTION_CHECK_INTERVAL_MS);
      const topicRetentions = Object.entries(topics.items).map(
        ([name, topic]) => [topicSettingPath(name, "retention"), topic.retention] as const,
      );
      return [["kafka.retention", kafka.retention] as const, ...topicRetentions].flatMap(([path, time = -1]) => {
        const finding = findShortRetentionProblem(time, path, checkIntervalMs);
        return finding === undefined ? [] : [{ path, ...finding }];
      });
    },
  },
];
