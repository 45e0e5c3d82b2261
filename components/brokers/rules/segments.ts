/** Segments of topics: a stated time that keeps records for longer than the retention says. */

import { segmentTime, segmentTimeOf, statedRoll } from "../../../kafka/segments.ts";
import { humanDuration } from "../../../kafka/values/units.ts";
import { presentTopics, type Rule, WARNING } from "../../rule.ts";
import type { Settings } from "../../settings.ts";
import { formatPath } from "../../shared/settings/path.ts";
import type { Finding } from "../../shared/settings/problem.ts";

const finding = (path: string, time: number, retention: number, whose: string): Finding => ({
  path,
  found: `segments that take records for ${humanDuration(time)}, with a retention of ${humanDuration(retention)}${whose}`,
  expected: "no more than the retention: brokers delete whole segments, so records stay for that much longer",
  remedy: "take it out, and it follows from the retention",
});

function check(settings: Settings): Finding[] {
  const { kafka } = settings;
  const stated = statedRoll(kafka.config);
  const outlives = (retention: number, time: number) =>
    retention >= 0 && time > Math.max(retention, segmentTime(retention));
  const short = presentTopics(settings)
    .filter(({ config }) => config["cleanup.policy"]?.includes("delete"))
    .map(({ name, config }) => ({ name, config, retention: Number(config["retention.ms"]) }))
    .filter(({ config, retention }) => outlives(retention, segmentTimeOf(config, kafka)));
  const own = short.filter(({ config }) => config["segment.ms"] !== undefined);
  const [first] = [
    ...(stated && outlives(kafka.retention, stated.time) ? [{ retention: kafka.retention, whose: "" }] : []),
    ...short
      .filter((topic) => !own.includes(topic))
      .map(({ name, retention }) => ({ retention, whose: ` of ${name}` })),
  ];
  return [
    ...(stated && first
      ? [finding(formatPath(["kafka", "config", stated.key]), stated.time, first.retention, first.whose)]
      : []),
    ...own.map(({ name, config, retention }) =>
      finding(
        formatPath(["topics", "items", name, "config", "segment.ms"]),
        Number(config["segment.ms"]),
        retention,
        "",
      ),
    ),
  ];
}

export const SEGMENT_RULES: readonly Rule[] = [
  {
    id: "segment-over-retention",
    severity: WARNING,
    overridable: true,
    summary:
      "Segments are rolled at least as often as records expire: brokers only delete whole segments, after their last record has expired.",
    check,
  },
];
