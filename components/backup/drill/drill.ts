/**
 * The role `drill`: restores a part of each topic's archive into a topic of its own, and compares what came back with the archive, and
 * with the topic itself. What is damaged or missing is found here before somebody needs it.
 */

import type { Cluster } from "../../../kafka/client/connection.ts";
import { explain, type RetryOptions, retryUntil } from "../../../kafka/client/retry.ts";
import { humanBytes } from "../../../kafka/values/units.ts";
import { count } from "../../../kafka/values/words.ts";
import { EXIT, type ExitCode } from "../../shared/runtime/exit.ts";
import type { Output } from "../../shared/runtime/output.ts";
import { topicOf } from "../archive/bounds.ts";
import { type Gap, padded, partitionFolder } from "../archive/objects.ts";
import type { Store } from "../metadata/store.ts";
import { type Inventory, placeOf, takeInventory } from "./inventory.ts";
import { type Note, readNote, writeNote } from "./note.ts";
import { openRestore, type Restore } from "./restoreObject.ts";
import { makeScratch, removeLeftBehind, removeTopic } from "./scratch.ts";
import { missing } from "./spans.ts";

export interface DrillOptions {
  readonly topics: readonly string[];
  /** Bytes of each topic's archive, about. */
  readonly sample: number;
  /** Milliseconds after which no further object is begun. */
  readonly within: number;
  /** Writes down when a restore of a topic was last proven. */
  readonly tell: (topic: string, at: Date) => Promise<void>;
  readonly retry: () => RetryOptions;
}

/** The document of `--json`. */
export interface DrillReport {
  readonly topics: readonly DrilledTopic[];
}
interface DrilledTopic {
  readonly topic: string;
  /** Of the sample, as far as they came back as they are archived. */
  readonly objects: number;
  readonly records: number;
  readonly bytes: number;
  /** How many of the records the topic itself still has. */
  readonly compared: number;
  readonly problems: readonly string[];
}

/** What goes wrong with one topic keeps no other from being tried. */
export async function drill(cluster: Cluster, store: Store, options: DrillOptions, out: Output): Promise<ExitCode> {
  const { within, retry, tell } = options;
  const until = Date.now() + within;
  for (const name of await removeLeftBehind(cluster, Date.now(), retry()))
    out.line(`deleted ${name}, which an interrupted drill had left`);
  const topics: DrilledTopic[] = [];
  for (const topic of options.topics) {
    const one = await drillTopic(cluster, store, topic, { ...options, until }, out);
    const problems = [...one.problems];
    if (problems.length === 0 && one.objects > 0) {
      const size = `${count(one.records, "record")} of ${count(one.objects, "object")}, ${humanBytes(one.bytes)}`;
      out.line(`${topic}  restored as archived: ${size}; ${one.compared} of them are the same in the topic`);
      await tell(topic, new Date()).catch((error: unknown) => problems.push(explain(error)));
    } else if (problems.length === 0) out.line(`${topic}  nothing is archived yet`);
    for (const problem of problems) out.error(`${topic}  ${problem}`);
    topics.push({ ...one, problems });
  }
  out.document({ topics } satisfies DrillReport);
  return topics.some(({ problems }) => problems.length > 0) ? EXIT.failed : EXIT.ok;
}

interface Run extends DrillOptions {
  readonly until: number;
}

async function drillTopic(
  cluster: Cluster,
  store: Store,
  topic: string,
  { sample, retry, until }: Run,
  out: Output,
): Promise<DrilledTopic> {
  const sum = { objects: 0, records: 0, bytes: 0, compared: 0 };
  const problems: string[] = [];
  try {
    const note = await readNote(store, topic, out.line);
    const inventory = await takeInventory(store, topic, note, sample);
    // After the objects were listed: what Kafka has deleted by then is no loss of the archive's.
    const original = await retryUntil(`partitions of ${topic}`, retry(), () => topicOf(cluster, topic));
    const kept = (place: string): Gap | undefined => {
      const found = original?.partitions.find(({ index }) => `${original.id}/${index}` === place);
      return found && { first: found.start, next: found.end };
    };
    problems.push(...lostObjects(store, topic, note, inventory, kept, out));

    const damaged: string[] = [];
    let last = note.last;
    const turn = [...inventory.first, ...inventory.inTurn];
    const restored = async (restore: Restore) => {
      for (const [index, object] of turn.entries()) {
        if (Date.now() > until) {
          const left = turn.length - index;
          if (index === 0) problems.push("not tried: the topics before it took all of the time");
          else
            out.line(`${topic}  ${count(left, "object")} of the sample left for the next drill, as the time is over`);
          return;
        }
        const { problem, ...one } = await restore(object, kept(placeOf(object)));
        if (inventory.inTurn.includes(object)) last = object.key;
        if (problem !== undefined) {
          damaged.push(object.key);
          problems.push(problem);
          continue;
        }
        sum.objects += 1;
        sum.bytes += object.size;
        sum.records += one.records;
        sum.compared += one.compared;
      }
    };
    if (turn.length > 0) {
      const scratch = await makeScratch(cluster, topic, retry());
      try {
        await restored(openRestore(cluster, store, scratch, retry));
      } finally {
        await removeTopic(cluster, scratch.name, retry());
      }
    }
    await writeNote(store, topic, { last, damaged: [...damaged, ...inventory.waiting], covered: inventory.covered });
  } catch (error) {
    problems.push(explain(error));
  }
  return { topic, ...sum, problems };
}

/** Says once which objects are gone; from then on `list` counts their offsets. */
function lostObjects(
  store: Store,
  topic: string,
  { covered }: Note,
  inventory: Inventory,
  kept: (place: string) => Gap | undefined,
  out: Output,
): string[] {
  const places = new Set([...Object.keys(covered), ...Object.keys(inventory.covered)]);
  return [...places].flatMap((place) => {
    const [topicId = "", partition = ""] = place.split("/");
    const { lost, expired } = missing(covered[place] ?? [], inventory.covered[place] ?? [], kept(place));
    for (const { first, next } of expired)
      out.line(`${topic}  offsets ${first} to ${next - 1} of partition ${partition} have expired in the bucket`);
    const folder = partitionFolder(store, { topic, topicId, partition: Number(partition) });
    return lost.map(
      ({ first, next }) =>
        `${store.bucket.name}/${folder}${padded(first)}-… is missing: no object has offsets ${first} to ${next - 1}`,
    );
  });
}
