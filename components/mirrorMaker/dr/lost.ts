/** A failover, when the source is gone: with what is there, and with what is known to be missing. */
import { setTimeout as sleep } from "node:timers/promises";
import { askVersions, type Cluster } from "../../../kafka/client/connection.ts";
import { explain } from "../../../kafka/client/retry.ts";
import { count, some } from "../../../kafka/values/words.ts";
import type { Output } from "../../shared/runtime/output.ts";
import { isAuthenticationFailure } from "../../users/job/changes.ts";
import { type Ends, type Logs } from "./arrival.ts";
import { type KnownEnds, readKnownEnds } from "./knownEnds.ts";
import { openLogs } from "./partition.ts";
import { lastOf } from "./search.ts";

const TRIES = 3;
const PAUSE_MS = 2_000;

/** A cluster that rejects the login is running, so it must not be mistaken for a lost cluster. */
export class LoginRejectedError extends Error {}

/**
 * Whether any broker of a cluster answers, asked a few times.
 * @throws LoginRejectedError if a broker answers by rejecting the login
 */
export async function answers(cluster: Cluster): Promise<boolean> {
  for (let tried = 1; ; tried += 1) {
    try {
      await askVersions(cluster);
      return true;
    } catch (error) {
      if (tried === TRIES && isAuthenticationFailure(error)) {
        throw new LoginRejectedError(
          `the source cluster is running, but rejects the login (${explain(error)}). Correct the Secret of that cluster in mirrorMaker.clusters`,
        );
      }
      if (tried === TRIES) return false;
      await sleep(PAUSE_MS);
    }
  }
}

export interface TopicLoss {
  readonly topic: string;
  /** The first offset of each partition of the source that was not copied. */
  readonly copied: readonly number[];
  /** How many offsets of what was known of the source are missing: of records, and of markers that end transactions. */
  readonly missing: number;
}

/** @param copied `orders/0` → the first offset that was not copied */
export function lossOf(
  topic: string,
  partitions: number,
  copied: ReadonlyMap<string, number>,
  { ends }: KnownEnds,
): TopicLoss {
  const each = Array.from({ length: partitions }, (_, index) => `${topic}/${index}`);
  const missing = each.reduce((sum, what) => sum + Math.max(0, (ends.get(what) ?? 0) - (copied.get(what) ?? 0)), 0);
  return { topic, copied: each.map((what) => copied.get(what) ?? 0), missing };
}

/** Time of the newest record of each topic in the copy. */
export async function newestOf(
  { to, retry }: Pick<Ends, "to" | "retry">,
  topics: readonly string[],
): Promise<{ readonly topic: string; readonly partitions: number; readonly newest: string }[]> {
  const logs: Logs = await openLogs(to, topics, retry());
  const rows = [...logs].sort(([a], [b]) => (a < b ? -1 : 1));
  return Promise.all(
    rows.map(async ([topic, own]) => {
      const times = await Promise.all(own.map(async (log) => (await lastOf(log))?.time ?? 0));
      const time = Math.max(0, ...times);
      return { topic, partitions: own.length, newest: time === 0 ? "no record" : `a record of ${timeText(time)}` };
    }),
  );
}

const timeText = (time: number): string => new Date(time).toISOString();

/**
 * Says what is missing of each topic.
 * @param copied `orders/0` → the first offset that was not copied, as the copy has told when it ended
 */
export async function tellLoss(
  ends: Pick<Ends, "to" | "retry">,
  { name, topics }: { readonly name: string; readonly topics: readonly string[] },
  copied: ReadonlyMap<string, number>,
  out: Output,
): Promise<void> {
  const known = await readKnownEnds(ends.to, name, ends.retry());
  // Others are this cluster's own.
  const came = new Set([...copied.keys(), ...known.ends.keys()].map((what) => what.slice(0, what.lastIndexOf("/"))));
  const copies = topics.filter((topic) => came.has(topic));
  const losses = (await newestOf(ends, copies)).map((row) => ({
    ...row,
    ...lossOf(row.topic, row.partitions, copied, known),
  }));
  for (const { topic, newest, copied: from } of losses)
    out.line(`  ${topic}  copied up to ${newest}; missing from offsets ${from.join(", ")} on`);
  const missing = losses.filter((loss) => loss.missing > 0);
  const sum = missing.reduce((total, loss) => total + loss.missing, 0);
  const asked =
    known.time === undefined
      ? `nobody has noted where ${name} ended`
      : `as ${name} was at ${timeText(known.time)}; what came to it after that is not counted`;
  const what =
    sum === 0
      ? "no record is known to be missing"
      : `${count(sum, "offset")} of ${some(missing.map(({ topic }) => topic))} missing, with markers of transactions`;
  out.line(`${what}: ${asked}`);
  out.document({ outcome: "switched", lost: losses, known: known.time });
}
