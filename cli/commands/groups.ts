/** Implements `group list` and `group reset`. */

import type {
  OffsetResetTarget,
  PartitionOffsetReset,
  TopicPartitionSelection,
} from "../../components/groups/job/input.ts";
import type { Settings } from "../../components/settings.ts";
import {
  applyOffsetReset,
  createConsumerGroupsAgent,
  listGroupLags,
  OffsetResetRejectedError,
  planOffsetReset,
  type TeamGroupLag,
} from "../../deploy/cluster/groups.ts";
import { pinContext } from "../../deploy/cluster/pinContext.ts";
import { UsageError } from "../../deploy/usageError.ts";
import { alignTableRows, pluralize } from "../../kafka/values/messageText.ts";
import { formatDuration } from "../../kafka/values/units.ts";
import { offsetRetentionMs } from "../../stacks/state/recordLoss.ts";
import { EXIT_CODES } from "../parser/exitCodes.ts";
import { type ConfirmationFlags, requireConfirmation } from "./confirm.ts";
import { type OutputFlags, printResult, printStderr, printStdout } from "./output.ts";
import { resolveStackCluster, type StackInput } from "./target/cluster.ts";

interface ListInput extends StackInput, OutputFlags {
  readonly group?: string;
  readonly team?: string;
}

interface ResetInput extends StackInput, OutputFlags, ConfirmationFlags {
  readonly group: string;
  readonly to: OffsetResetTarget;
  readonly topic?: readonly TopicPartitionSelection[];
}

export async function runGroupList(input: ListInput): Promise<void> {
  const { stack, group, team } = input;
  const target = await resolveStackCluster(stack, input);
  const teams = Object.keys(target.settings.teams?.items ?? {});
  if (team !== undefined && !teams.includes(team))
    throw new Error(
      `--team: found ${JSON.stringify(team)}, expected a team of the stack: ${teams.join(", ") || "none"}.`,
    );
  const all = await listGroupLags(createConsumerGroupsAgent(target), target.settings);
  const groups = all.filter((entry) => entry.group === (group ?? entry.group) && entry.team === (team ?? entry.team));
  if (group !== undefined && groups.length === 0) throw new Error(`There is no group ${JSON.stringify(group)}.`);
  printResult(groups, formatGroupLags(groups), input);
}

async function resetOffsets(input: ResetInput): Promise<void> {
  const { stack, group, to, topic: topics = [] } = input;
  const target = pinContext(await resolveStackCluster(stack, input));
  const agent = createConsumerGroupsAgent(target);
  const { partitions, newGroup } = await planOffsetReset(agent, { group, topics, to });
  const plan = newGroup
    ? formatNewGroupOffsets(group, partitions, newGroup.similar, target.settings)
    : formatOffsetReset(group, partitions);
  (input.json ? printStderr : printStdout)(plan);
  const committed = !input.dryRun && partitions.some((partition) => partition.from !== partition.to);
  if (committed) {
    const action = newGroup ? "Create offsets for the new group" : "Reset the offsets of group";
    await requireConfirmation(`${action} ${group} in context ${target.context}?`, input);
    await applyOffsetReset(agent, group, partitions);
  }
  printResult(
    { group, committed, partitions, isNew: newGroup !== undefined, similarGroups: newGroup?.similar ?? [] },
    committed ? "The offsets are committed." : "Nothing was changed.",
    input,
  );
}

export async function runGroupReset(input: ResetInput): Promise<void> {
  try {
    await resetOffsets(input);
  } catch (error) {
    if (!(error instanceof OffsetResetRejectedError)) throw error;
    printStderr(error.message);
    process.exitCode = EXIT_CODES.refused;
  }
}

/** Implements the released `deploy groups`, which resets a group if `--to` is given, and otherwise lists groups. */
export function runGroups(input: ListInput & Partial<ResetInput>): Promise<void> {
  const { group, to } = input;
  if (to === undefined) {
    if (input.topic || input.dryRun) throw new UsageError("--topic and --dry-run go with --to.");
    return runGroupList(input);
  }
  if (group === undefined) throw new UsageError("--to needs the group to reset.");
  return runGroupReset({ ...input, group, to });
}

export function formatGroupLags(groups: readonly TeamGroupLag[]): string {
  if (groups.length === 0) return "There is no consumer group.";
  const rows = groups.flatMap(({ team, group, state, members, topics }) => {
    const lags = topics.map(({ topic, lag }) => [topic, String(lag ?? "no leader")]);
    return (lags.length > 0 ? lags : [["-", "-"]]).map((lag) => [team ?? "-", group, state, String(members), ...lag]);
  });
  return alignTableRows([["TEAM", "GROUP", "STATE", "MEMBERS", "TOPIC", "LAG"], ...rows]).join("\n");
}

export function formatNewGroupOffsets(
  group: string,
  partitions: readonly PartitionOffsetReset[],
  similar: readonly string[],
  settings: Settings,
): string {
  const rows = partitions.map(({ topic, partition, to, lag }) => [topic, partition, to, lag].map(String));
  const suggestion = similar.length > 0 ? ` Did you mean the existing group ${similar.join(" or ")}?` : "";
  return [
    ...alignTableRows([["TOPIC", "PARTITION", "NEW OFFSET", "NEW LAG"], ...rows]),
    `Group ${group} is new: it has no committed offsets.${suggestion}`,
    `Start its consumers within ${formatDuration(offsetRetentionMs(settings))} (offsets.retention.minutes), because Kafka then deletes unused offsets.`,
  ].join("\n");
}

export function formatOffsetReset(group: string, partitions: readonly PartitionOffsetReset[]): string {
  const rows = partitions.map(({ topic, partition, from, to, readTwice, skipped, lag }) =>
    [topic, partition, from ?? "-", to, readTwice, skipped, lag].map(String),
  );
  const sum = (key: "readTwice" | "skipped") =>
    pluralize(
      partitions.reduce((all, partition) => all + partition[key], 0),
      "record",
    );
  const unread = partitions.filter(({ from }) => from === null).length;
  return [
    ...alignTableRows([["TOPIC", "PARTITION", "OFFSET", "NEW OFFSET", "READ TWICE", "SKIPPED", "NEW LAG"], ...rows]),
    `Group ${group} will read up to ${sum("readTwice")} twice, and skip up to ${sum("skipped")}.`,
    ...(unread > 0 ? [`Not counted: ${pluralize(unread, "partition")} without a committed offset.`] : []),
  ].join("\n");
}
