/** The role `restore-records`: one day of an archived topic into a new topic, in the partitions and the order that its records had. */

import type { Cluster } from "../../../kafka/client/connection.ts";
import type { GroupEntry } from "../../../kafka/client/groupOffsets.ts";
import { commitOffsets, readGroups } from "../../../kafka/client/groupOffsets.ts";
import { inParallel } from "../../../kafka/client/parallel.ts";
import { type RetryOptions, retryUntil, TransientError } from "../../../kafka/client/retry.ts";
import { describeTopics } from "../../../kafka/client/topicConfigs.ts";
import { humanBytes } from "../../../kafka/values/units.ts";
import { count } from "../../../kafka/values/words.ts";
import { EXIT, type ExitCode } from "../../shared/runtime/exit.ts";
import type { Output } from "../../shared/runtime/output.ts";
import type { Store } from "../metadata/store.ts";
import type { RegistryContents } from "../schemas/contents.ts";
import { unreadable } from "../schemas/records.ts";
import { type Topic, topicOf } from "./bounds.ts";
import { createTopic, TIMES } from "./createTopic.ts";
import { EVER, type Span, spanOf } from "./day.ts";
import { type Filling, fill, isBegun } from "./fill.ts";
import { knownTo, lastInUse, newerInNoBackup, positionsIn } from "./groupOffsets.ts";
import { countIn, type Generation, selected } from "./select.ts";

export interface RestoreRecordsOptions {
  readonly topic: string;
  /** Id of the topic, where several of that name are archived; default the last one. */
  readonly id?: string | undefined;
  /** Id of a backup: then the last one that this or an older backup knows. */
  readonly backup?: string | undefined;
  /** A day; default all that is archived. */
  readonly date?: string | undefined;
  readonly zone: string;
  /** The topic that they go into. It is made, or empty. */
  readonly to: string;
  /** Whether the plan is carried out. */
  readonly yes: boolean;
  /** Where consumers look up the schemas of records. */
  readonly registry?: RegistryContents | undefined;
  readonly retry: () => RetryOptions;
}

/** The document of `--json`. */
export interface RestoreRecordsReport {
  readonly outcome: "nothing" | "planned" | "refused" | "restored" | "failed";
  readonly records: number;
  /** Bytes in the bucket. */
  readonly bytes: number;
  /** Offsets of consumer groups, where the topic comes back under its own name. */
  readonly groups: readonly GroupEntry[];
}

const REPLACED =
  "they are newer, and no backup has that topic: if it replaced this one before the loss, restore it instead";

/** Objects that are counted at a time. */
const AT_A_TIME = 2;

/** @throws Error where the archive is damaged, or the cluster does not take the records */
export async function restoreRecords(
  cluster: Cluster,
  store: Store,
  { topic, id, backup, date, zone, to, yes, registry, retry }: RestoreRecordsOptions,
  out: Output,
): Promise<ExitCode> {
  const span = date === undefined ? EVER : spanOf(date, zone);
  const [original, existing] = await retryUntil("topics", retry(), () =>
    Promise.all([topicOf(cluster, topic), topicOf(cluster, to)]),
  );
  const found = await selected(store, topic, span);
  // The archive may have taken what a restore that was cut short had brought into the topic: that is not all there is.
  const former = found.filter(({ topicId }) => topicId !== existing?.id);
  const generation =
    id === undefined
      ? ((await lastInUse(store, topic, await knownTo(store, backup, former))) ?? found[0])
      : found.find(({ topicId }) => topicId === id);
  const { records, bytes } = generation ? await measure(store, generation, span) : { records: 0, bytes: 0 };
  const groups = generation && to === topic ? await positionsIn(store, topic, generation, span) : [];
  const end = (outcome: RestoreRecordsReport["outcome"], line: string) => {
    const isWell = outcome !== "refused" && outcome !== "failed";
    (isWell ? out.line : out.error)(line);
    out.document({ outcome, records, bytes, groups } satisfies RestoreRecordsReport);
    return isWell ? EXIT.ok : EXIT[outcome];
  };
  out.line(date === undefined ? `${topic}, all that is archived` : `${topic} on ${date} in ${zone}, ${spanText(span)}`);
  const unknown = backup && generation ? await newerInNoBackup(store, generation, former) : [];
  for (const other of found.filter((one) => one !== generation)) {
    const line = `without ${count(other.records, "record")} of another topic of that name: --id ${other.topicId} has those`;
    out.line(unknown.includes(other) ? `! ${line}; ${REPLACED}` : `  ${line}`);
  }
  if (!generation || records === 0)
    return end("nothing", `no such record is in ${store.bucket.name}; \`list\` says what is`);

  if (generation.missing > 0) {
    const missing = count(generation.missing, "offset");
    out.line(
      `! ${missing} in between are not archived; \`npm run backup -- now\` archives what Kafka still has of them`,
    );
  }
  const size = `${count(records, "record")}, ${humanBytes(bytes)}`;
  const filling: Filling = { cluster, store, topic: to, generation, span, retry };
  const partitions = Math.max(original?.partitions.length ?? 0, generation.width);
  const reason =
    (await blocker(filling, existing, groups)) ??
    (registry &&
      (await unreadable(registry, { store, topic, generation, span }, retry()).catch((error: unknown) => {
        // Records are worth more than the registry's word on them.
        if (!(error instanceof TransientError)) throw error;
        out.line(`! not checked whether consumers find the schemas of these records: ${error.message}`);
        return undefined;
      })));
  if (reason !== undefined) return end("refused", `refused: ${size}; ${reason}`);
  const there = existing ? lengthOf(existing) : 0;
  out.line(
    existing
      ? `~ fill ${to}  which has ${there} of them, and keeps records as it is set to`
      : `+ create ${to}  ${count(partitions, "partition")}, retention unlimited`,
  );
  if (existing && (await hasTimesOfBrokers(cluster, to, retry())))
    out.line(`! ${to} has message.timestamp.type=LogAppendTime: its records get the time of the restore`);
  for (const { name, offsets } of groups)
    out.line(
      `~ group ${name}  goes on at its next record in ${count(Object.keys(offsets[topic] ?? {}).length, "partition")}`,
    );
  if (!yes) return end("planned", `plan: ${size} into ${to}; nothing was changed. Again with --yes restores them`);

  await fill(filling, existing ?? (await createTopic(cluster, to, partitions, retry())));
  const filled = await retryUntil(`ends of ${to}`, retry(), () => topicOf(cluster, to));
  if (!filled || lengthOf(filled) !== records)
    throw new Error(`found ${filled ? lengthOf(filled) : "no"} records in ${to}, expected ${records}`);
  const refused = await commit(cluster, groups, retry);
  for (const line of refused) out.error(`x ${line}`);
  if (refused.length > 0) return end("failed", `failed: all records are in ${to}, but not all groups have their place`);
  return end("restored", `restored: ${size} into ${to}`);
}

/** Why nothing may be written, and what to do about it. */
async function blocker(
  filling: Filling,
  existing: Topic | undefined,
  groups: readonly GroupEntry[],
): Promise<string | undefined> {
  const { cluster, topic, generation } = filling;
  if (existing && existing.partitions.length < generation.width)
    return `the topic ${topic} has ${existing.partitions.length} partitions, expected ${generation.width} at least; name another one`;
  if (existing && !(await isBegun(filling, existing)))
    return `the topic ${topic} has other records, or had some; name another one, or delete it`;
  if (groups.length === 0) return undefined;
  const { busy } = await readGroups(cluster);
  const consuming = groups.flatMap(({ name }) => (busy.has(name) ? [name] : []));
  return consuming.length === 0
    ? undefined
    : `somebody consumes in ${consuming.join(", ")}; stop these consumers, and restore again`;
}

async function hasTimesOfBrokers(cluster: Cluster, topic: string, retry: RetryOptions): Promise<boolean> {
  const found = await retryUntil(`configs of ${topic}`, retry, () => describeTopics(cluster, [topic], [TIMES]));
  return found.some(({ configs }) => configs.some(({ name, value }) => name === TIMES && value === "LogAppendTime"));
}

const spanText = ({ from, to }: Span): string =>
  `from ${new Date(from).toISOString()} until before ${new Date(to).toISOString()}`;

/** How many records were ever written to a topic that nobody has written to but restores. */
const lengthOf = ({ partitions }: Topic): number => partitions.reduce((sum, one) => sum + one.end, 0);

/** @returns what coordinators did not take, such as offsets of a group in which somebody consumes */
async function commit(cluster: Cluster, groups: readonly GroupEntry[], retry: () => RetryOptions): Promise<string[]> {
  const refused: string[] = [];
  for (const group of groups) {
    const what = `group ${group.name}`;
    const lines = await retryUntil(`committed offsets of ${what}`, retry(), () => commitOffsets(cluster, group));
    refused.push(...lines.map((line) => `${what} in ${line}`));
  }
  return refused;
}

/** Counts what is of the span; objects that lie across its ends are read for that. */
async function measure(store: Store, { partitions }: Generation, span: Span) {
  let [records, bytes] = [0, 0];
  await inParallel([...partitions.values()].flat(), AT_A_TIME, async (piece) => {
    const own = await countIn(store, piece, span);
    records += own;
    bytes += Math.round((piece.object.size * own) / piece.object.records);
  });
  return { records, bytes };
}
