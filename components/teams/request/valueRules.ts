/** Finds values in a request that Kafka would reject or misinterpret. Stack files get the same checks. */
import { suggestPropertyValueFix } from "../../../kafka/catalogue/propertyRemedy.ts";
import { findTopicConflicts } from "../../../kafka/catalogue/topicLimits.ts";
import { validateTopicConfigValue } from "../../../kafka/catalogue/validateValue.ts";
import {
  findMissingUnitProblem,
  findShortRetentionProblem,
  findTinyRecordLimitProblem,
  parseRetentionMs,
} from "../../../kafka/values/implausibleValues.ts";
import { formatRedacted } from "../../../kafka/values/redaction.ts";
import { formatSettingPath } from "../../../kafka/values/settingPath.ts";
import { parseDurationMs } from "../../../kafka/values/units.ts";
import { type RequestProblem, requestProblem } from "./problem.ts";
import type { RequestedTopic, RequestedUser, TeamRequest } from "./request.ts";

type ProblemDetails = Parameters<typeof requestProblem>[2];

const optionalWarning = (rule: string, at: readonly string[], details: ProblemDetails | undefined): RequestProblem[] =>
  details === undefined ? [] : [{ ...requestProblem(rule, at, details), severity: "warning" }];

function topicValueProblems(
  at: readonly string[],
  { retention, retentionBytes, config = {} }: RequestedTopic,
): RequestProblem[] {
  const retentionPath = [...at, "retention"];
  return [
    ...(retention === undefined
      ? []
      : optionalWarning(
          "retention-under-check",
          retentionPath,
          findShortRetentionProblem(parseRetentionMs(retention), formatSettingPath(retentionPath)),
        )),
    ...optionalWarning("bytes-without-unit", [...at, "retentionBytes"], findMissingUnitProblem(retentionBytes)),
    ...Object.entries(config).flatMap(([key, value]) => {
      const path = [...at, "config", key];
      const expected = validateTopicConfigValue(key, value);
      if (expected === undefined)
        return optionalWarning("bytes-without-unit", path, findTinyRecordLimitProblem(key, value));
      const remedy = suggestPropertyValueFix(key, value);
      return [requestProblem("property-value-invalid", path, { found: formatRedacted(value, key), expected, remedy })];
    }),
    ...findTopicConflicts(config, {}).flatMap(({ lower, upper, expected, value, isRejected }) => {
      const key = lower.topic in config ? lower.topic : upper.topic;
      const details = {
        found: formatRedacted(config[key]),
        expected,
        remedy: `raise ${upper.topic} to ${value}, or lower ${lower.topic}`,
      };
      const problem = requestProblem("property-over-another", [...at, "config", key], details);
      return { ...problem, severity: isRejected ? ("error" as const) : ("warning" as const) };
    }),
  ];
}

function localRetentionProblems(at: readonly string[], topic: RequestedTopic): RequestProblem[] {
  const { tiered, retention, localRetention, localRetentionBytes } = topic;
  const warning = (key: string, details: ProblemDetails) =>
    optionalWarning("tiered-local-retention", [...at, key], details);
  if (tiered !== true) {
    const details = {
      expected: "no value, unless the topic has tiered: true",
      remedy: "remove it, or write tiered: true",
    };
    return Object.entries({ localRetention, localRetentionBytes }).flatMap(([key, found]) =>
      found === undefined ? [] : warning(key, { ...details, found }),
    );
  }
  if (localRetentionBytes !== undefined)
    return optionalWarning(
      "bytes-without-unit",
      [...at, "localRetentionBytes"],
      findMissingUnitProblem(localRetentionBytes),
    );
  const total = parseDurationMs(retention ?? "") ?? Number.POSITIVE_INFINITY;
  if (localRetention === undefined || (parseDurationMs(localRetention) ?? 0) < total) return [];
  const expected = "less than the topic's retention";
  return warning("localRetention", { found: localRetention, expected, remedy: "lower it, or raise retention" });
}

const userValueProblems = (at: readonly string[], { quotas = {} }: RequestedUser): RequestProblem[] =>
  Object.entries(quotas).flatMap(([key, rate]) =>
    optionalWarning("bytes-without-unit", [...at, "quotas", key], findMissingUnitProblem(rate)),
  );

export const requestValueProblems = ({ topics, users }: TeamRequest): RequestProblem[] => [
  ...Object.entries(topics).flatMap(([name, topic]) => [
    ...topicValueProblems(["topics", name], topic),
    ...localRetentionProblems(["topics", name], topic),
  ]),
  ...Object.entries(users).flatMap(([name, user]) => userValueProblems(["users", name], user)),
];
