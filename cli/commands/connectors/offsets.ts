/** Implements `connector offsets` and `connector reset`. */

import { matchesWholeName } from "../../../components/connect/config/javaPatterns.ts";
import { type ConnectorOffsets, toSortedJson } from "../../../components/connect/job/offsets.ts";
import type { ConnectorOffset } from "../../../components/connect/job/rest.ts";
import type { OffsetResetTarget, TopicPartitionSelection } from "../../../components/groups/job/input.ts";
import type { DeployedStack } from "../../../deploy/cluster/adminPod.ts";
import {
  assertChangeFits,
  changeConnectorOffsets,
  readConnectorOffsets,
} from "../../../deploy/cluster/connectors/offsets.ts";
import {
  createConsumerGroupsAgent,
  OffsetResetRejectedError,
  planOffsetReset,
} from "../../../deploy/cluster/groups.ts";
import { pinContext } from "../../../deploy/cluster/pinContext.ts";
import { UsageError } from "../../../deploy/usageError.ts";
import { completeCommands } from "../../../kafka/values/commandLine.ts";
import { stringifyExactJson } from "../../../kafka/values/exactJson.ts";
import { alignTableRows, summarizeList } from "../../../kafka/values/messageText.ts";
import { EXIT_CODES } from "../../parser/exitCodes.ts";
import { formatClusterFlags } from "../../parser/formatClusterFlags.ts";
import { type ConfirmationFlags, requireConfirmation } from "../confirm.ts";
import { formatOffsetReset } from "../groups.ts";
import { type OutputFlags, printStderr, printStdout } from "../output.ts";
import { resolveStackCluster, type StackInput } from "../target/cluster.ts";
import { readOffsetsFile } from "./offsetsFile.ts";

interface OffsetsInput extends StackInput, OutputFlags {
  readonly connector: string;
}

interface ResetInput extends OffsetsInput, ConfirmationFlags {
  readonly to?: OffsetResetTarget;
  readonly topic?: readonly TopicPartitionSelection[];
  readonly file?: string;
}

interface ResetPlan {
  /** The offsets that change, with null for an offset that is deleted. */
  readonly changes: readonly ConnectorOffset[];
  readonly text: string;
}

/** Offsets are printed without redaction, because the output must work as the input of a reset. */
const printExactJson = (value: unknown): void => {
  process.stdout.write(`${stringifyExactJson(value, 2)}\n`);
};

const formatFields = (fields: object | null | undefined): string => (fields ? stringifyExactJson(fields) : "-");

export function formatConnectorOffsets({ group, offsets }: Pick<ConnectorOffsets, "group" | "offsets">): string {
  if (offsets.length === 0) return "The connector has no offsets.";
  const rows = offsets.map(({ partition, offset }) =>
    group === null
      ? [formatFields(partition), formatFields(offset)]
      : [partition["kafka_topic"], partition["kafka_partition"], offset?.["kafka_offset"]].map((cell) =>
          JSON.stringify(cell ?? "-").replaceAll('"', ""),
        ),
  );
  const sorted = rows.sort((a, b) => a.join(" ").localeCompare(b.join(" "), "en", { numeric: true }));
  return alignTableRows([[...(group === null ? [] : ["TOPIC"]), "PARTITION", "OFFSET"], ...sorted]).join("\n");
}

export async function runConnectorOffsets(input: OffsetsInput): Promise<void> {
  const found = await readConnectorOffsets(await resolveStackCluster(input.stack, input), input.connector);
  if (input.json) printExactJson({ offsets: found.offsets });
  else printStdout(formatConnectorOffsets(found));
}

const readsTopic = ({ subscription: { topics, pattern } }: ConnectorOffsets, topic: string): boolean =>
  pattern === undefined ? topics.includes(topic) : matchesWholeName(pattern, topic) !== false;

/** The workers have no ACL for another topic, and Kafka would commit the remaining offsets before it reports that. */
function assertReadsTopics(found: ConnectorOffsets, topics: readonly string[]): void {
  const other = topics.find((topic) => !readsTopic(found, topic));
  const { topics: listed, pattern } = found.subscription;
  if (other !== undefined)
    throw new OffsetResetRejectedError(
      `Found the topic ${JSON.stringify(other)}, expected a topic that the sink reads: ${pattern ?? summarizeList(listed)}. Nothing was changed.`,
    );
}

const topicOf = ({ partition }: ConnectorOffset): string => String(partition["kafka_topic"]);

/** Connect accepts any partition and any offset, so the plan points out what the connector has never had. */
export function planGivenOffsets(found: ConnectorOffsets, wanted: readonly ConnectorOffset[]): ResetPlan {
  const { group, offsets } = found;
  const current = new Map(offsets.map(({ partition, offset }) => [toSortedJson(partition), offset]));
  const oldOffset = ({ partition }: ConnectorOffset) => current.get(toSortedJson(partition)) ?? null;
  const changes = wanted.filter((entry) => toSortedJson(oldOffset(entry)) !== toSortedJson(entry.offset));
  if (group !== null) assertReadsTopics(found, changes.map(topicOf));
  if (group !== null && changes.some(({ offset }) => offset === null))
    throw new OffsetResetRejectedError(
      "Found the offset null for a sink, expected a number in kafka_offset. To read a partition from its start, use --to earliest --topic <topic>:<partition>. Nothing was changed.",
    );
  if (changes.length === 0) return { changes, text: "The connector already has these offsets." };
  const rows = changes.map((entry) => [entry.partition, oldOffset(entry), entry.offset].map(formatFields));
  const lines = [
    ...alignTableRows([["PARTITION", "OFFSET", "NEW OFFSET"], ...rows]),
    "The connector will continue from the new offsets, so it may repeat or skip records. Without an offset, it starts as a new connector would.",
    ...(changes.some((entry) => oldOffset(entry) === null)
      ? [
          "! The connector has no offset for some of these partitions. If a partition is misspelt, its offset has no effect.",
        ]
      : []),
  ];
  return { changes, text: lines.join("\n") };
}

async function planPosition(
  stack: DeployedStack,
  found: ConnectorOffsets,
  to: OffsetResetTarget,
  topics: readonly TopicPartitionSelection[],
): Promise<ResetPlan> {
  const { group, offsets } = found;
  if (group === null) {
    if (to === "earliest" && topics.length === 0)
      return planGivenOffsets(
        found,
        offsets.map(({ partition }) => ({ partition, offset: null })),
      );
    throw new OffsetResetRejectedError(
      "Found a position in Kafka for a source connector, whose offsets are positions in another system. Use --to earliest without --topic, or --file. Nothing was changed.",
    );
  }
  assertReadsTopics(
    found,
    topics.map(({ topic }) => topic),
  );
  const read = [...new Set(offsets.map(topicOf))].filter((topic) => readsTopic(found, topic));
  const selected = topics.length > 0 ? topics : read.map((topic) => ({ topic }));
  if (selected.length === 0)
    throw new OffsetResetRejectedError(
      "The sink has no offsets. To create offsets, add --topic <topic>. Nothing was changed.",
    );
  const { partitions } = await planOffsetReset(createConsumerGroupsAgent(stack), { group, topics: selected, to });
  const changes = partitions
    .filter(({ from, to: target }) => from !== target)
    .map(({ topic, partition, to: target }) => ({
      partition: { kafka_topic: topic, kafka_partition: partition },
      offset: { kafka_offset: target },
    }));
  return { changes, text: formatOffsetReset(group, partitions) };
}

async function resetOffsets(input: ResetInput): Promise<void> {
  const { connector, to, topic = [], file } = input;
  if (to === undefined && file === undefined) throw new UsageError("Add --to <position> or --file <path>.");
  const given = file === undefined ? [] : readOffsetsFile(file);
  const target = pinContext(await resolveStackCluster(input.stack, input));
  const found = await readConnectorOffsets(target, connector);
  if (found.obstacle !== undefined) throw new OffsetResetRejectedError(`${found.obstacle} Nothing was changed.`);
  const { changes, text } =
    to === undefined ? planGivenOffsets(found, given) : await planPosition(target, found, to, topic);
  const offsets = to !== undefined && found.group === null ? null : changes;
  assertChangeFits(offsets);
  (input.json ? printStderr : printStdout)(text);
  const committed = !input.dryRun && changes.length > 0;
  if (committed) {
    await requireConfirmation(`Reset the offsets of connector ${connector} in context ${target.context}?`, input);
    await changeConnectorOffsets(target, connector, { digest: found.digest, offsets });
  }
  if (input.json) printExactJson({ connector, committed, offsets: changes });
  else if (committed)
    printStdout("The offsets are changed. To start the connector, remove its state from the stack file and deploy.");
  else printStdout("Nothing was changed.");
}

export async function runConnectorReset(input: ResetInput): Promise<void> {
  try {
    await resetOffsets(input);
  } catch (error) {
    if (!(error instanceof OffsetResetRejectedError)) throw error;
    printStderr(completeCommands(error.message, input.stack, formatClusterFlags(input)));
    process.exitCode = EXIT_CODES.refused;
  }
}
