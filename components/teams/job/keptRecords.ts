/** Describes the topics for which Kafka keeps more records than a request specifies, and how a team can delete them. */

import type { UnapprovedLoss } from "../../topics/job/unapproved.ts";
import { formatLimit } from "../../topics/losses.ts";
import { type RequestProblem, requestProblem } from "../request/problem.ts";

/** Returns a topic config as a team writes it in a request. */
function formatRequestEntry(key: string, value: string): string {
  const limit = (): string => formatLimit({ [key]: value }, key).replace(/ |B$/g, "");
  switch (key) {
    case "retention.ms":
      return `retention: ${limit()}`;
    case "retention.bytes":
      return `retentionBytes: ${limit()}`;
    case "cleanup.policy":
      return `cleanupPolicy: "${value.replaceAll(" ", "").split(",").sort().join(",")}"`;
    case "remote.storage.enable":
      return `tiered: ${value}`;
    default:
      return `config: { ${key}: ${value} }`;
  }
}

/** Topics without any size limit are left out, because the team's limits would then allow every size for them. */
export const findKeptSizeLimits = (losses: readonly UnapprovedLoss[]): Map<string, string> =>
  new Map(
    losses
      .filter(({ key, found }) => key === "retention.bytes" && Number(found) >= 0)
      .map(({ topic, found }) => [topic, found]),
  );

export function keptRecordsProblem(
  { topic, key, found, wanted, endsCompaction }: UnapprovedLoss,
  contact: string | null,
): RequestProblem {
  const at = ["topics", topic];
  if (key === "state") {
    return requestProblem("topic-loses-records", at, {
      found: "a topic that was created after you set state: absent",
      expected: "no topic",
      remedy: "to delete this topic too, remove state: absent, wait for the answer, and set it again",
    });
  }
  const [current, requested] = [formatRequestEntry(key, found), formatRequestEntry(key, wanted)];
  const ask = `ask ${contact ?? "the platform's owner"}`;
  const remedy =
    endsCompaction || key === "remote.storage.enable"
      ? `Set ${current}, or ${ask} to change the topic`
      : `To delete them, set ${current}, wait for the answer, and then set ${requested}. If that exceeds your limits, ${ask} to change the topic`;
  const details = {
    found: `${current} in Kafka`,
    expected: requested,
    remedy: `Kafka keeps its value and the records. ${remedy}`,
  };
  return { ...requestProblem("topic-keeps-records", at, details), severity: "warning" };
}
