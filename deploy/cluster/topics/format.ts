/** Formats the result of `topic describe` for a terminal. */
import { alignTableRows, printable, summarizeList } from "../../../kafka/values/messageText.ts";
import { formatBytes, formatDuration } from "../../../kafka/values/units.ts";
import { type Colors, NO_COLORS } from "../../colors.ts";
import { MAIN_TOPIC_CONFIGS, type TopicDescription, type TopicPartitionState } from "./describe.ts";
import type { TopicUsage } from "./usage.ts";

const LISTED_PARTITIONS = 8;
/** A reassignment sets these configs to a list of all replicas that move. */
const MAX_CONFIG_LENGTH = 60;

export function formatTopicUsage(usage: TopicUsage | TopicDescription, colors: Colors = NO_COLORS): string {
  const { topic, team, contact, anonymous, users, groups } = usage;
  const table = (rows: readonly (readonly string[])[]): string[] =>
    alignTableRows(rows.map((row) => row.map(printable))).map((line, index) =>
      index === 0 ? colors.heading(line) : line,
    );
  const userRows = users.map((access) => [
    access.user === "*" ? "(every user)" : access.user,
    access.write ?? "-",
    access.read ?? "-",
    access.team ?? "-",
  ]);
  const groupRows = groups.map(({ group, members, lag }) => [group, String(members), String(lag ?? "-")]);
  const isIncomplete = "allGroupsListed" in usage && !usage.allGroupsListed;
  return [
    `Topic ${topic} belongs to ${team === null ? "no team" : `team ${team}`}${contact === null ? "" : `; contact: ${contact}`}.`,
    "",
    ...("partitions" in usage ? [...formatLayout(usage, colors), ""] : []),
    ...(anonymous ? ["Every client that reaches the plaintext listener may write and read, without a login."] : []),
    ...(userRows.length > 0 ? table([["USER", "WRITE", "READ", "TEAM"], ...userRows]) : []),
    ...(userRows.length > 0 || anonymous ? [] : ["Only the admin may write or read this topic."]),
    "",
    ...(groupRows.length > 0 ? table([["CONSUMER GROUP", "MEMBERS", "LAG"], ...groupRows]) : []),
    ...(groupRows.length > 0 || isIncomplete ? [] : ["No consumer group reads this topic."]),
    ...(isIncomplete
      ? [colors.warning("Groups may be missing, because __consumer_offsets has offline partitions.")]
      : []),
  ].join("\n");
}

function formatLayout({ partitions, configs }: TopicDescription, colors: Colors): string[] {
  const factors = [...new Set(partitions.map(({ replicas }) => replicas.length))].sort((a, b) => a - b);
  const listed = (label: string, matches: (partition: TopicPartitionState) => boolean): string[] => {
    const ids = partitions.filter(matches).map(({ partition }) => String(partition));
    return ids.length === 0 ? [] : [`${ids.length} ${label} (${summarizeList(ids, LISTED_PARTITIONS)})`];
  };
  const isBehind = ({ leader, replicas, inSyncReplicas }: TopicPartitionState): boolean =>
    leader !== null && inSyncReplicas.length < replicas.length;
  const problems = [
    ...listed("offline", ({ leader }) => leader === null).map((text) => colors.danger(text)),
    ...listed("under-replicated", isBehind).map((text) => colors.warning(text)),
  ];
  const others = Object.entries(configs)
    .filter(([key]) => !MAIN_TOPIC_CONFIGS.includes(key))
    .map(
      ([key, value]) => `${key}=${value.length > MAX_CONFIG_LENGTH ? `${value.slice(0, MAX_CONFIG_LENGTH)}…` : value}`,
    );
  return alignTableRows([
    ["Partitions:", `${partitions.length}, ${problems.join(", ") || "all in sync"}`],
    ["Replicas:", `${factors.join(" or ")}, min.insync.replicas=${configs["min.insync.replicas"] ?? "unknown"}`],
    ["Retention:", formatRetention(configs)],
    ...(others.length > 0 ? [["Configs:", others.join(", ")]] : []),
  ]);
}

/** Kafka applies the limits only if the cleanup policy includes `delete`. A negative limit means none. */
function formatRetention(configs: TopicDescription["configs"]): string {
  const policies = (configs["cleanup.policy"] ?? "delete").split(",").map((policy) => policy.trim());
  const [ms, bytes] = [Number(configs["retention.ms"] ?? -1), Number(configs["retention.bytes"] ?? -1)];
  const limits = [
    ...(ms >= 0 ? [formatDuration(ms)] : []),
    ...(bytes >= 0 ? [`${formatBytes(bytes)} per partition`] : []),
  ];
  const retention = (policies.includes("delete") && limits.join(" or ")) || "unlimited";
  return policies.includes("compact") ? `${retention}, compacted` : retention;
}
