/** A rule that warns if a configured segment roll time keeps records for longer than their retention. */

import { configuredLogRoll, effectiveSegmentMs, segmentMsForRetention } from "../../../kafka/segments.ts";
import { formatDuration } from "../../../kafka/values/units.ts";
import { ALWAYS_WARNING, listNonAbsentTopics, type SettingsRule } from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import { formatSettingPath } from "../../shared/settings/path.ts";
import type { RuleFinding } from "../../shared/settings/problem.ts";

const finding = (path: string, time: number, retention: number, whose: string): RuleFinding => ({
  path,
  found: `segments that roll after ${formatDuration(time)}, with a retention of ${formatDuration(retention)}${whose}`,
  expected: "a segment time no longer than the retention",
  remedy: "remove it, so that it is derived from the retention",
});

function check(settings: Settings): RuleFinding[] {
  const { kafka } = settings;
  const brokerRoll = configuredLogRoll(kafka.config);
  const outlives = (retention: number, time: number) =>
    retention >= 0 && time > Math.max(retention, segmentMsForRetention(retention));
  const affected = listNonAbsentTopics(settings)
    .filter(({ config }) => config["cleanup.policy"]?.includes("delete"))
    .map(({ name, config }) => ({ name, config, retention: Number(config["retention.ms"]) }))
    .filter(({ config, retention }) => outlives(retention, effectiveSegmentMs(config, kafka)));
  const withSegmentMs = affected.filter(({ config }) => config["segment.ms"] !== undefined);
  const [first] = [
    ...(brokerRoll && outlives(kafka.retention, brokerRoll.time) ? [{ retention: kafka.retention, whose: "" }] : []),
    ...affected
      .filter((topic) => !withSegmentMs.includes(topic))
      .map(({ name, retention }) => ({ retention, whose: ` of ${name}` })),
  ];
  return [
    ...(brokerRoll && first
      ? [finding(formatSettingPath(["kafka", "config", brokerRoll.key]), brokerRoll.time, first.retention, first.whose)]
      : []),
    ...withSegmentMs.map(({ name, config, retention }) =>
      finding(
        formatSettingPath(["topics", "items", name, "config", "segment.ms"]),
        Number(config["segment.ms"]),
        retention,
        "",
      ),
    ),
  ];
}

export const SEGMENT_RULES: readonly SettingsRule[] = [
  {
    id: "segment-over-retention",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "Segments should roll at least once per retention period. Brokers delete only whole segments, so records would otherwise be kept much longer.",
    check,
  },
];
