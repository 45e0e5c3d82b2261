/** Values of a request that Kafka refuses, or takes for something else than is meant: as stack files are told of theirs. */
import { propertyRemedy } from "../../../kafka/catalogue/propertyRemedy.ts";
import { wrongTopicValue } from "../../../kafka/catalogue/wrongValue.ts";
import { keptTooShort, retentionMs, tooFewBytes, withoutUnit } from "../../../kafka/values/magnitudes.ts";
import { show } from "../../../kafka/values/plainSecrets.ts";
import { formatPath } from "../../../kafka/values/settingPath.ts";
import { type RequestProblem, refusal } from "./problem.ts";
import type { RequestTopic, RequestUser, TeamRequest } from "./request.ts";

type Said = Parameters<typeof refusal>[2];

const warning = (rule: string, at: readonly string[], said: Said | undefined): RequestProblem[] =>
  said === undefined ? [] : [{ ...refusal(rule, at, said), severity: "warning" }];

function ofTopic(at: readonly string[], { retention, retentionBytes, config = {} }: RequestTopic): RequestProblem[] {
  const time = [...at, "retention"];
  return [
    ...(retention === undefined
      ? []
      : warning("retention-under-check", time, keptTooShort(retentionMs(retention), formatPath(time)))),
    ...warning("bytes-without-unit", [...at, "retentionBytes"], withoutUnit(retentionBytes)),
    ...Object.entries(config).flatMap(([key, value]) => {
      const path = [...at, "config", key];
      const expected = wrongTopicValue(key, value);
      if (expected === undefined) return warning("bytes-without-unit", path, tooFewBytes(key, value));
      const remedy = propertyRemedy(key, value);
      return [refusal("property-value-invalid", path, { found: show(value, key), expected, remedy })];
    }),
  ];
}

const ofUser = (at: readonly string[], { quotas = {} }: RequestUser): RequestProblem[] =>
  Object.entries(quotas).flatMap(([key, rate]) =>
    warning("bytes-without-unit", [...at, "quotas", key], withoutUnit(rate)),
  );

export const valueProblems = ({ topics, users }: TeamRequest): RequestProblem[] => [
  ...Object.entries(topics).flatMap(([name, topic]) => ofTopic(["topics", name], topic)),
  ...Object.entries(users).flatMap(([name, user]) => ofUser(["users", name], user)),
];
