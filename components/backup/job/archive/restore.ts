/**
 * Implements the `restore-records` command, which restores an archived topic, or one day of it, into a new topic.
 * Records keep their partition and their order.
 */

import type { KafkaClusterClient } from "../../../../kafka/client/connection.ts";
import type { ConsumerGroupOffsets } from "../../../../kafka/client/groupOffsets.ts";
import { commitConsumerGroupOffsets, readConsumerGroups } from "../../../../kafka/client/groupOffsets.ts";
import { forEachConcurrently } from "../../../../kafka/client/parallel.ts";
import { type RetryOptions, retryUntilDeadline, TransientError } from "../../../../kafka/client/retry.ts";
import { describeTopicConfigs } from "../../../../kafka/client/topicConfigs.ts";
import { commandLine } from "../../../../kafka/values/commandLine.ts";
import { pluralize } from "../../../../kafka/values/messageText.ts";
import { formatBytes } from "../../../../kafka/values/units.ts";
import { type ConfirmedEffectsOption, describeUnconfirmedEffects } from "../../../shared/runtime/confirmedEffects.ts";
import { AGENT_EXIT_CODES, type AgentExitCode } from "../../../shared/runtime/exit.ts";
import type { Reporter } from "../../../shared/runtime/reporter.ts";
import type { BackupStore } from "../metadata/store.ts";
import type { SchemaRegistryContents } from "../schemas/contents.ts";
import { findSchemaIdConflict } from "../schemas/records.ts";
import { readTopicOffsetBounds, type TopicOffsetBounds } from "./bounds.ts";
import { createRestoreTopic, TIMESTAMP_TYPE_CONFIG } from "./createTopic.ts";
import { ALL_TIME, calendarDaySpan, type TimeSpan } from "./day.ts";
import { canResumeRestore, fillTopicFromArchive, type RecordRestoreContext } from "./fill.ts";
import {
  findLatestTopicIncarnation,
  offsetsInRestoredTopic,
  topicIncarnationsAfterBackup,
  topicIncarnationsInBackup,
} from "./groupOffsets.ts";
import { countSliceRecords, findTopicIncarnationsInTimeSpan, type TopicIncarnation } from "./select.ts";

export interface RestoreRecordsOptions extends ConfirmedEffectsOption {
  readonly topic: string;
  /** The topic id, if several topics with that name are archived. The default is the latest topic. */
  readonly id?: string | undefined;
  /** A backup id. It selects the latest topic that this backup or an older one contains. */
  readonly backup?: string | undefined;
  /** The day to restore. The default is everything that is archived. */
  readonly date?: string | undefined;
  readonly zone: string;
  /** The topic to restore into. It is created if it does not exist, and must otherwise be empty. */
  readonly to: string;
  /** Whether to carry out the plan instead of only printing it. */
  readonly yes: boolean;
  /** The registry in which consumers look up the records' schemas. */
  readonly registry?: SchemaRegistryContents | undefined;
  readonly retry: () => RetryOptions;
}

/** The output of `--json`. */
export interface RestoreRecordsReport {
  readonly outcome: "nothing" | "planned" | "refused" | "restored" | "failed";
  readonly records: number;
  /** The size of the records in the bucket, in bytes. */
  readonly bytes: number;
  /** The consumer group offsets. They are only restored if the topic is restored under its original name. */
  readonly groups: readonly ConsumerGroupOffsets[];
  /** The effects that the user is asked to confirm. Only a plan has them. */
  readonly effects?: readonly string[];
}

const REPLACED_TOPIC_HINT =
  "That topic is newer, but no backup lists it. If the topic was recreated before the cluster was lost, restore the newer topic instead";

/** How many objects are counted at once. */
const COUNT_CONCURRENCY = 2;

/**
 * Prints the restore plan, and carries it out if `yes` is set.
 * @throws Error if the archive is damaged or the cluster rejects the records
 */
export async function restoreRecords(
  cluster: KafkaClusterClient,
  store: BackupStore,
  { topic, id, backup, date, zone, to, yes, confirmed, registry, retry }: RestoreRecordsOptions,
  out: Reporter,
): Promise<AgentExitCode> {
  const span = date === undefined ? ALL_TIME : calendarDaySpan(date, zone);
  const [original, existing] = await retryUntilDeadline("topics", retry(), () =>
    Promise.all([readTopicOffsetBounds(cluster, topic), readTopicOffsetBounds(cluster, to)]),
  );
  const found = await findTopicIncarnationsInTimeSpan(store, topic, span);
  // Skip the existing topic, because its archive may hold only the records that an interrupted restore wrote into it.
  const earlier = found.filter(({ topicId }) => topicId !== existing?.id);
  const generation =
    id === undefined
      ? ((await findLatestTopicIncarnation(store, topic, await topicIncarnationsInBackup(store, backup, earlier))) ??
        found[0])
      : found.find(({ topicId }) => topicId === id);
  const { records, bytes } = generation ? await measureSpan(store, generation, span) : { records: 0, bytes: 0 };
  const groups = generation && to === topic ? await offsetsInRestoredTopic(store, topic, generation, span) : [];
  const finish = (outcome: RestoreRecordsReport["outcome"], line: string, effects?: readonly string[]) => {
    const succeeded = outcome !== "refused" && outcome !== "failed";
    (succeeded ? out.line : out.error)(line);
    out.document({ outcome, records, bytes, groups, ...(effects && { effects }) } satisfies RestoreRecordsReport);
    return succeeded ? AGENT_EXIT_CODES.ok : AGENT_EXIT_CODES[outcome];
  };
  out.line(
    date === undefined ? `${topic}, all archived records` : `${topic} on ${date} in ${zone}, ${formatTimeSpan(span)}`,
  );
  const unknown = backup && generation ? await topicIncarnationsAfterBackup(store, generation, earlier) : [];
  for (const other of found.filter((candidate) => candidate !== generation)) {
    const line = `not included: ${pluralize(other.records, "record")} of another topic with the same name. To restore that topic, use --id ${other.topicId}`;
    out.line(unknown.includes(other) ? `! ${line}. ${REPLACED_TOPIC_HINT}` : `  ${line}`);
  }
  if (!generation || records === 0)
    return finish(
      "nothing",
      `found no matching records in ${store.bucket.name}. \`${commandLine("backup list <stack>")}\` shows the archived topics`,
    );

  if (generation.missing > 0) {
    const missing = pluralize(generation.missing, "offset");
    out.line(
      `! ${missing} in between are not archived. If Kafka still has these records, \`${commandLine("backup create <stack>")}\` archives them`,
    );
  }
  const size = `${pluralize(records, "record")}, ${formatBytes(bytes)}`;
  const context: RecordRestoreContext = { cluster, store, topic: to, generation, span, retry };
  const partitions = Math.max(original?.partitions.length ?? 0, generation.width);
  const reason =
    (await findRestoreBlocker(context, existing, groups)) ??
    (registry &&
      (await findSchemaIdConflict(registry, { store, topic, generation, span }, retry()).catch((error: unknown) => {
        // Restoring the records matters more than this check, so continue if the registry is unavailable.
        if (!(error instanceof TransientError)) throw error;
        out.line(`! could not check whether the registry has the schemas of these records: ${error.message}`);
        return undefined;
      })));
  if (reason !== undefined) return finish("refused", `refused: ${size}; ${reason}`);
  const existingRecords = existing ? totalRecords(existing) : 0;
  out.line(
    existing
      ? `~ fill ${to}  already has ${existingRecords} of these records; its retention stays unchanged`
      : `+ create ${to}  ${pluralize(partitions, "partition")}, retention unlimited`,
  );
  if (existing && (await usesLogAppendTime(cluster, to, retry())))
    out.line(
      `! ${to} has message.timestamp.type=LogAppendTime: the restored records get the time of the restore as their timestamp`,
    );
  for (const { name, offsets } of groups)
    out.line(
      `~ group ${name}  continues at its next record in ${pluralize(Object.keys(offsets[topic] ?? {}).length, "partition")}`,
    );
  const effects = [
    `restore the archived topic with the id ${generation.topicId}`,
    ...(existing ? [`write into the existing topic ${to} with the id ${existing.id}`] : []),
    ...groups.map(({ name }) => `overwrite the offsets of group ${name} in ${to}`),
  ];
  if (!yes)
    return finish("planned", `plan: ${size} into ${to}; nothing was changed. To restore them, add --yes`, effects);
  const unconfirmed = describeUnconfirmedEffects(effects, confirmed);
  if (unconfirmed.length > 0) return finish("refused", unconfirmed.map((line) => `refused: ${line}`).join("\n"));

  await fillTopicFromArchive(context, existing ?? (await createRestoreTopic(cluster, to, partitions, retry())));
  const filled = await retryUntilDeadline(`ends of ${to}`, retry(), () => readTopicOffsetBounds(cluster, to));
  if (!filled || totalRecords(filled) !== records)
    throw new Error(`found ${filled ? totalRecords(filled) : "no"} records in ${to}, expected ${records}`);
  const rejections = await commitGroupOffsets(cluster, groups, retry);
  for (const line of rejections) out.error(`x ${line}`);
  if (rejections.length > 0)
    return finish("failed", `failed: all records are in ${to}, but the offsets of some groups were not set`);
  return finish("restored", `restored: ${size} into ${to}`);
}

/** Returns why the restore must not write anything and how to fix that, or undefined if it can go ahead. */
async function findRestoreBlocker(
  context: RecordRestoreContext,
  existing: TopicOffsetBounds | undefined,
  groups: readonly ConsumerGroupOffsets[],
): Promise<string | undefined> {
  const { cluster, topic, generation } = context;
  if (existing && existing.partitions.length < generation.width)
    return `the topic ${topic} has ${existing.partitions.length} partitions, expected at least ${generation.width}. Choose another topic with --to`;
  if (existing && !(await canResumeRestore(context, existing)))
    return `the topic ${topic} contains or once contained other records. Delete it, or choose another topic with --to`;
  if (groups.length === 0) return undefined;
  const { busy } = await readConsumerGroups(cluster);
  const consuming = groups.flatMap(({ name }) => (busy.has(name) ? [name] : []));
  return consuming.length === 0
    ? undefined
    : `consumers are active in ${consuming.join(", ")}. Stop these consumers, and restore again`;
}

async function usesLogAppendTime(cluster: KafkaClusterClient, topic: string, retry: RetryOptions): Promise<boolean> {
  const found = await retryUntilDeadline(`configs of ${topic}`, retry, () =>
    describeTopicConfigs(cluster, [topic], [TIMESTAMP_TYPE_CONFIG]),
  );
  return found.some(({ configs }) =>
    configs.some(({ name, value }) => name === TIMESTAMP_TYPE_CONFIG && value === "LogAppendTime"),
  );
}

const formatTimeSpan = ({ from, to }: TimeSpan): string =>
  `from ${new Date(from).toISOString()} until before ${new Date(to).toISOString()}`;

/** Returns how many records were ever written to a topic, assuming that only restores have written to it. */
const totalRecords = ({ partitions }: TopicOffsetBounds): number =>
  partitions.reduce((sum, partition) => sum + partition.end, 0);

/**
 * Commits the groups' offsets.
 * @returns the commits that the coordinators rejected, for example because a group has active consumers
 */
async function commitGroupOffsets(
  cluster: KafkaClusterClient,
  groups: readonly ConsumerGroupOffsets[],
  retry: () => RetryOptions,
): Promise<string[]> {
  const rejections: string[] = [];
  for (const group of groups) {
    const what = `group ${group.name}`;
    const lines = await retryUntilDeadline(`committed offsets of ${what}`, retry(), () =>
      commitConsumerGroupOffsets(cluster, group),
    );
    rejections.push(...lines.map((line) => `${what} in ${line}`));
  }
  return rejections;
}

/** Counts the records and bytes in the time span. Objects that straddle either end of the span have to be read. */
async function measureSpan(store: BackupStore, { partitions }: TopicIncarnation, span: TimeSpan) {
  let [records, bytes] = [0, 0];
  await forEachConcurrently([...partitions.values()].flat(), COUNT_CONCURRENCY, async (piece) => {
    const recordsInSpan = await countSliceRecords(store, piece, span);
    records += recordsInSpan;
    bytes += Math.round((piece.object.size * recordsInSpan) / piece.object.records);
  });
  return { records, bytes };
}
