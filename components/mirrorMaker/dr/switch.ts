/** The role `dr-switch`: the switchover (planned) or failover (the other cluster is lost) to the stack's own cluster, and its undo. */

import { inParallel } from "../../../kafka/client/parallel.ts";
import { count, some } from "../../../kafka/values/words.ts";
import { EXIT, type ExitCode } from "../../shared/runtime/exit.ts";
import { exactly } from "../filters.ts";
import { AT_A_TIME } from "./arrival.ts";
import { changeOver, obstacles, removeDenyAcls, resources } from "./changeOver.ts";
import {
  connectorsNow,
  copiedTo,
  copyProblem,
  deleteConnector,
  endCopy,
  excludeGroups,
  hasSwitched,
  isStopped,
  resumeCopy,
  sourceOffset,
} from "./copying.ts";
import { isDenied, readAcls } from "./deny.ts";
import { forgetEnded, keepEnded, readEnded } from "./ended.ts";
import { sourceOf } from "./flow.ts";
import { groupsOf } from "./groups.ts";
import { lessKept } from "./keeping.ts";
import { answers, LoginRejectedError, newestOf, tellLoss } from "./lost.ts";
import { openLogs } from "./partition.ts";
import { raiseProducerIds } from "./producerIds.ts";
import { changeAlong, copiedTopics, deniedTopics, endsOf, type Scene, stayingTopics } from "./scene.ts";
import { endedAt, firstOf, hasNewest, lastOf, type Shared } from "./search.ts";
import { openingSteps, outsideState, recordLine, stillClosed } from "./sharedHost.ts";
import { isInSync, leftBehind, statusLine, statusOf, stayLine } from "./status.ts";

export interface SwitchOptions {
  /** Patterns of topics; default all that are copied. */
  readonly topics?: string;
  /** Whether the plan is carried out. */
  readonly yes: boolean;
  /** Longest time, in milliseconds, that writers wait. */
  readonly within: number;
}

const AGAIN = "nothing was changed. Again with --yes does it";

function tellRecord({ sharedHost, flow, out }: Scene): void {
  if (sharedHost) out.line(recordLine(sharedHost, flow.to, sharedHost.own));
}

export async function switchOver(scene: Scene, { topics: chosen, yes, within }: SwitchOptions): Promise<ExitCode> {
  const { flow, from, workers, sharedHost, retry, out } = scene;
  const found = await connectorsNow(workers);
  if (hasSwitched(flow, found)) {
    out.line(`the switchover from ${flow.from} to ${flow.to} is done already; \`dr back\` is the failback`);
    tellRecord(scene);
    return EXIT.ok;
  }
  if (!(await answers(from))) {
    out.error(
      `refused: ${flow.from} doesn't answer; if it is lost, \`dr switch --source-lost\` fails over with what was copied`,
    );
    return EXIT.refused;
  }
  const topics = await copiedTopics(from, flow, retry(), chosen);
  const closed = await deniedTopics(scene, topics);
  const change = {
    ...changeAlong(scene, topics, within),
    ended: await endedBefore(scene, closed),
    keep: (ended: ReadonlyMap<string, Shared>) => keepEnded(scene.to, flow.from, ended, retry()),
    leave: (names: readonly string[]) => excludeGroups(flow, workers, (before) => [...before, ...names.map(exactly)]),
  };
  const status = await statusOf(change);
  // A run that was cut off as it ended the copy has left it stopped.
  const isEnding = closed.length === topics.length && isStopped(flow, found);
  const problem = isEnding ? undefined : copyProblem(flow, found);
  const refused = [...(problem === undefined ? [] : [problem]), ...(await obstacles(change))];
  const { own: groups } = await groupsOf(change, change.isCopiedGroup);
  const others = (await copiedTopics(from, flow, retry())).filter((topic) => !topics.includes(topic));
  // Then the copy ends.
  const isLast = (await deniedTopics(scene, others)).length === others.length;
  const staying = isLast ? await stayingTopics(scene) : [];
  const unmeant = staying.filter(({ isUnmeant }) => isUnmeant).map(({ topic }) => topic);
  if (unmeant.length > 0 && !isEnding) refused.push(leftBehind(flow, unmeant));
  const missing = status.filter(({ isMissing }) => isMissing).map(({ topic }) => topic);
  if (missing.length > 0) refused.push(`${some(missing)}: no such topic at ${flow.to} yet`);
  const { problems = [], steps = [] } = sharedHost ? await outsideState(change) : {};
  // The DENY ACLs would make the records of clients outside fail, and these clients would stay where they are.
  refused.push(...problems, ...(yes ? steps : []));
  if (sharedHost && !isLast)
    refused.push(`${sharedHost.name} moves the clients of all topics: leave out --topics, or add --no-shared-host`);

  for (const row of status.filter((one) => !isInSync(one))) out.line(statusLine(row));
  for (const line of await lessKept(change, flow)) out.line(line);
  out.line(`plan: switchover from ${flow.from} to ${flow.to}`);
  out.line(`  1. ${flow.from} takes no more records of ${count(topics.length, "topic")}: ${some(topics)}`);
  out.line(
    `  2. once all are at ${flow.to}, writers go on there; where that takes over ${within / 1000} s, at ${flow.from}`,
  );
  const names = groups.map(({ name }) => name);
  const follow = names.length === 1 ? "follows" : "follow";
  out.line(`  3. ${count(names.length, "consumer group")} ${follow}: ${some(names) || "none"}`);
  if (sharedHost) out.line(`  4. clients outside follow once the DNS record ${sharedHost.name} leads to ${flow.to}`);
  for (const stay of staying) out.line(stayLine(flow, stay));
  for (const line of refused) out.error(`refused: ${line}`);
  if (refused.length > 0) return EXIT.refused;
  // Also without --yes, while clients still write: a large gap takes minutes.
  if (sharedHost) await raiseProducerIds(from, scene.to, retry);
  if (!yes) {
    for (const step of steps) out.line(`before --yes: ${step}`);
    out.line(AGAIN);
    return EXIT.ok;
  }
  const changed = await changeOver(change, out);
  if (!changed) {
    if (sharedHost) out.error(stillClosed(flow.from));
    return EXIT.failed;
  }
  await endIfAllSwitched(scene, topics);
  tellRecord(scene);
  out.document({ outcome: "switched", topics, pauseMs: changed.ms });
  return EXIT.ok;
}

/** Where copies ended of topics that have changed over before; a run that was cut off may have closed them alone. */
async function endedBefore(scene: Scene, closed: readonly string[]): Promise<ReadonlyMap<string, Shared>> {
  const { flow, from, to, workers, retry } = scene;
  if (closed.length === 0) return new Map();
  const ended = await readEnded(to, flow.from, retry());
  const copied = await copiedTo(flow, workers);
  const copies = await openLogs(to, closed, retry());
  const sources = [...(await openLogs(from, closed, retry()))];
  const unknown = sources.flatMap(([topic, logs]) =>
    logs.map((log) => ({ log, copy: copies.get(topic)?.[log.index] })),
  );
  // Of a release that did not keep them.
  await inParallel(unknown, AT_A_TIME, async ({ log, copy }) => {
    if (!copy || ended.has(log.what)) return;
    const last = await lastOf(log);
    if (last && last.offset < (copied.get(log.what) ?? 0)) ended.set(log.what, await endedAt(log, copy, log.end));
  });
  return ended;
}

/** Ends the copy once no topic is left that writers have at the source. */
async function endIfAllSwitched(scene: Scene, switched: readonly string[]): Promise<void> {
  const { flow, from, workers, retry, out } = scene;
  const all = await copiedTopics(from, flow, retry());
  const closed = await deniedTopics(scene, all);
  const left = all.filter((name) => !switched.includes(name) && !closed.includes(name));
  if (left.length > 0) {
    out.line(`still written to at ${flow.from}, and copied on: ${some(left)}`);
    return;
  }
  await endCopy(flow, workers);
  out.line(`the copy from ${flow.from} has ended; \`dr back\` is the failback`);
}

/** Topics that have changed over, while others are still copied; else all of them. */
async function changedOver(scene: Scene, chosen: string | undefined): Promise<string[]> {
  const { flow, from, workers, retry } = scene;
  const topics = await copiedTopics(from, flow, retry(), chosen);
  if (chosen !== undefined || hasSwitched(flow, await connectorsNow(workers))) return topics;
  const closed = await deniedTopics(scene, topics);
  return closed.length > 0 ? closed : topics;
}

/** Undoes a switchover: clients go on at the source, as long as nobody has written at the other cluster. */
export async function takeBack(scene: Scene, { topics: chosen, yes }: SwitchOptions): Promise<ExitCode> {
  const { flow, from, workers, copiers, retry, out } = scene;
  const topics = await changedOver(scene, chosen);
  const ends = endsOf(scene, topics);
  // In this order, as what is copied meanwhile would count as written there.
  const copies = await openLogs(ends.to, topics.map(ends.copyOf), retry());
  const sources = await openLogs(from, topics, retry());
  // Of a return that did not come to its end.
  const back = sourceOf(flow.to, flow.from);
  const isReturning = (await connectorsNow(workers)).has(back);
  const [ended, copied] = [await readEnded(ends.to, flow.from, retry()), await ends.noted()];
  const written: string[] = [];
  for (const [topic, logs] of sources)
    for (const log of logs) {
      const copy = copies.get(ends.copyOf(topic))?.[log.index];
      if (!copy) continue;
      const next = isReturning ? undefined : ended.get(log.what)?.next;
      const isWritten =
        next === undefined
          ? !(await hasNewest(log, copy, copied.get(log.what) ?? 0))
          : (await firstOf(copy, next)) !== undefined;
      if (isWritten) written.push(log.what);
    }
  if (written.length > 0) {
    out.error(
      `refused: ${flow.to} has records that ${flow.from} lacks, in ${some(written)}; after the switchover of all topics, a failback (\`dr back\`) takes them along`,
    );
    return EXIT.refused;
  }
  out.line(`plan: writers and consumer groups of ${count(topics.length, "topic")} go on at ${flow.from}`);
  if (!yes) {
    out.line(AGAIN);
    return EXIT.ok;
  }
  const { all } = await groupsOf(ends, changeAlong(scene, topics, 0).isCopiedGroup);
  const groups = all.filter(({ offsets }) => topics.some((topic) => topic in offsets)).map(({ name }) => name);
  // Neither may run while the other one does, nor copy what that has brought.
  await deleteConnector(back, workers);
  const now = await connectorsNow(workers);
  const positions = isReturning
    ? [...(await openLogs(from, topics, retry()))].flatMap(([topic, logs]) =>
        logs.flatMap(({ index, end }) =>
          copies.get(ends.copyOf(topic))?.[index]?.end === 0 ? [] : sourceOffset(flow.from, topic, index, end),
        ),
      )
    : [];
  await forgetEnded(ends.to, flow.from, topics, retry());
  await removeDenyAcls(from, [...resources("group", groups), ...resources("topic", topics)], copiers.from, scene);
  const entries = (await readAcls(from, retry())) ?? [];
  const isMoved = (topic: string) => isDenied(entries, { resource: "topic", name: topic });
  // One that also reads topics which have changed over by themselves keeps its offsets there.
  const returned = all.filter(({ name, offsets }) => groups.includes(name) && !Object.keys(offsets).some(isMoved));
  const patterns = returned.map(({ name }) => exactly(name));
  await excludeGroups(flow, workers, (before) => before.filter((one) => !patterns.includes(one)));
  if (hasSwitched(flow, now) || isStopped(flow, now)) await resumeCopy(flow, workers, positions);
  out.line(`clients may go on at ${flow.from}`);
  if (scene.sharedHost) {
    out.line(
      `if the DNS record has led to ${flow.to}, deploy that with externalAccess.closed=true until clients have left`,
    );
    for (const step of await openingSteps(from, flow.from, retry())) out.line(step);
    out.line(recordLine(scene.sharedHost, flow.from));
  }
  return EXIT.ok;
}

/** The failover: clients go on with what was copied. */
export async function switchFromLost(scene: Scene, { yes }: SwitchOptions): Promise<ExitCode> {
  const { flow, from, to, workers, copiers, retry, out } = scene;
  const isRunning = await answers(from).catch((error: unknown) => {
    if (!(error instanceof LoginRejectedError)) throw error;
    // A source that was rebuilt without its users rejects the login too, and that must not block the failover.
    out.line(`! ${error.message}. If it still has its records, a failover loses those that were not copied`);
    return false;
  });
  if (isRunning) {
    out.error(`refused: ${flow.from} answers, so nothing has to be lost: leave out --source-lost`);
    return EXIT.refused;
  }
  const topics = await copiedTopics(to, flow, retry());
  if (!yes) {
    for (const { topic, newest } of await newestOf(scene, topics)) out.line(`  ${topic}  copied up to ${newest}`);
    out.line(`plan: failover: the copy from ${flow.from} ends, and clients go on at ${flow.to} with what is there`);
    out.line(`the end of the copy tells which offsets are missing; ${AGAIN}`);
    return EXIT.ok;
  }
  if (scene.sharedHost) await raiseProducerIds(to, to, retry);
  await endCopy(flow, workers, true);
  const copied = await copiedTo(flow, workers);
  await keepEnded(to, flow.from, await endedNow(scene, topics, copied), retry());
  await tellLoss(scene, { name: flow.from, topics }, copied, out);
  const { all } = await groupsOf({ ...endsOf(scene, topics), from: to }, changeAlong(scene, topics, 0).isCopiedGroup);
  const groups = all.map(({ name }) => name);
  await removeDenyAcls(to, [...resources("topic", topics), ...resources("group", groups)], copiers.to, scene);
  out.line(
    `writers and ${count(groups.length, "consumer group")} may go on at ${flow.to}: groups at their last copied offsets, ${some(groups) || "none"}`,
  );
  out.line(`when ${flow.from} is there again, \`dr back\` says which records it alone has`);
  if (scene.sharedHost) {
    out.line(
      `keep clients outside away from ${flow.from}, and deploy it with externalAccess.closed=true once it answers`,
    );
    for (const step of await openingSteps(to, flow.to, retry())) out.line(step);
  }
  tellRecord(scene);
  return EXIT.ok;
}

/** Where copies end that have ended with their source, and where those did that had changed over before. */
async function endedNow(
  { flow, to, retry }: Scene,
  topics: readonly string[],
  copied: ReadonlyMap<string, number>,
): Promise<ReadonlyMap<string, Shared>> {
  const before = await readEnded(to, flow.from, retry());
  const logs = [...(await openLogs(to, topics, retry())).values()].flat();
  return new Map(
    logs.map(({ what, end }) => [what, before.get(what) ?? { copied: copied.get(what) ?? 0, next: end }] as const),
  );
}
