/**
 * The failback: clients return to the cluster that they left by a switchover or failover. What was written since goes there first, by a
 * connector of its own that begins behind the last record which both clusters have. The copy of before stands still meanwhile: with names
 * that stay, each of the two would copy what the other one has brought.
 */

import { inParallel } from "../../../kafka/client/parallel.ts";
import { type RetryOptions, retryUntil } from "../../../kafka/client/retry.ts";
import { count, some } from "../../../kafka/values/words.ts";
import type { Connector } from "../../connect/config/connector.ts";
import { joined } from "../../connect/config/patternLists.ts";
import type { SourceOffset } from "../../connect/job/rest.ts";
import { EXIT, type ExitCode } from "../../shared/runtime/exit.ts";
import { exactly } from "../filters.ts";
import { AT_A_TIME, arrival } from "./arrival.ts";
import { changeOver, obstacles, removeDenyAcls, resources } from "./changeOver.ts";
import {
  connectorsNow,
  copiedTo,
  copyProblem,
  createConnector,
  deleteConnector,
  excludeGroups,
  hasSwitched,
  resumeCopy,
  sourceOffset,
} from "./copying.ts";
import { forgetEnded, readEnded } from "./ended.ts";
import { chosenTopics } from "./flow.ts";
import { groupsOf } from "./groups.ts";
import { answers } from "./lost.ts";
import { openLogs } from "./partition.ts";
import { raiseProducerIds } from "./producerIds.ts";
import { changeAlong, changeBack, copiedTopics, type Scene } from "./scene.ts";
import { endedAt } from "./search.ts";
import { outsideState, recordLine, stillClosed } from "./sharedHost.ts";

export interface BackOptions {
  readonly yes: boolean;
  readonly within: number;
  /** Patterns of topics that the other cluster never had and that go there as well; those that it has go anyway. */
  readonly topics?: string;
  /** The connector that leads back, which the stack doesn't declare. */
  readonly connector: Connector;
}

/** A copy that brings what is new within this time has caught up. */
const CAUGHT_UP_MS = 5_000;
const SAY_MS = 30_000;
const MAY_WRITE = 1 << 4;

/** A partition on the way back. */
interface Fork {
  readonly topic: string;
  readonly index: number;
  /** The first offset here that the other cluster lacks, and how many there are. */
  readonly next: number;
  readonly fresh: number;
  /** Records that the other cluster alone has: this one was without them when clients changed over. */
  readonly alone: readonly [first: number, next: number];
}

export async function switchBack(scene: Scene, options: BackOptions): Promise<ExitCode> {
  const { yes, within } = options;
  const { flow, from: old, to: here, workers, sharedHost, retry, out } = scene;
  if (!(await answers(old))) {
    out.error(`refused: ${flow.from} doesn't answer`);
    return EXIT.refused;
  }
  const found = await connectorsNow(workers);
  if (!hasSwitched(flow, found)) {
    out.error(
      `refused: the switchover from ${flow.from} is not complete: \`dr switch\` moves the other topics; \`dr switch --undo\` opens those again that nobody has written to at ${flow.to}`,
    );
    if (sharedHost) out.line(`if a failback has just ended, ${recordLine(sharedHost, flow.from)}`);
    return EXIT.refused;
  }
  const { topics, own } = await returning(scene, options.topics);
  const connector = leadingBack(options.connector, own);
  const change = changeBack(scene, connector, topics, within);
  const forks = await forksOf(scene, topics, await change.noted());
  tellForks(scene, forks, topics);
  for (const topic of own) out.line(`  ${topic}  stays at ${flow.to}: ${flow.from} never had it; --topics names it`);
  const running = found.get(connector.name);
  const isOther = running && running.config["topics.exclude"] !== connector.config["topics.exclude"];
  const refused = await obstacles(change);
  if (sharedHost) refused.push(...(await outsideState(changeAlong(scene, topics, 0))).problems);
  if (isOther) refused.push("a run before has begun with other topics: give --topics as it was then");
  for (const line of refused) out.error(`refused: ${line}`);
  if (refused.length > 0) return EXIT.refused;
  if (!yes) {
    out.line("nothing was changed. Again with --yes does it");
    return EXIT.ok;
  }
  // One that runs is of a run before, and knows where it is.
  if (copyProblem({ ...flow, source: connector }, found) !== undefined) {
    if (!(await mayWrite(old, topics, retry())))
      await allowMirrorMaker(old, scene.copiers.from, topics, scene, flow.from);
    await deleteConnector(connector.name, workers);
    await createConnector(
      connector,
      workers,
      forks.flatMap(({ topic, index, next }) => sourceOffset(flow.to, topic, index, next)),
    );
    out.line(`what is new at ${flow.to} is on its way to ${flow.from}`);
  }
  if (sharedHost) await raiseProducerIds(here, old, retry);
  await untilCaughtUp(scene, topics, connector);
  // Only now: clients outside would wait for as long as the copy takes.
  const steps = sharedHost ? (await outsideState(change)).steps : [];
  if (steps.length > 0) {
    out.line(`${flow.from} has caught up, and the copy goes on. Do this, then run the same command again:`);
    for (const step of steps) out.error(`  ${step}`);
    return EXIT.drift;
  }
  const changed = await changeOver(change, out);
  if (!changed) {
    if (sharedHost) out.error(stillClosed(flow.to));
    return EXIT.failed;
  }

  // The next failover has to begin above the ids that the other cluster gives out from now on.
  if (sharedHost) await raiseProducerIds(old, here, retry);
  // Neither of them may run while the other one does.
  await deleteConnector(connector.name, workers);
  const positions = [...changed.copyEnds].flatMap(([what, { copied, next }]): SourceOffset[] => {
    const at = what.lastIndexOf("/");
    // Nothing was ever here: what the other cluster has is copied from its beginning.
    if (copied === 0) return [];
    return sourceOffset(flow.from, what.slice(0, at), Number(what.slice(at + 1)), next);
  });
  await allowMirrorMaker(here, scene.copiers.to, topics, scene, flow.to);
  const { all } = await groupsOf({ ...change, from: here }, change.isCopiedGroup);
  await removeDenyAcls(
    here,
    resources(
      "group",
      all.map(({ name }) => name),
    ),
    scene.copiers.to,
    scene,
  );
  await excludeGroups(flow, workers, () => []);
  await forgetEnded(here, flow.from, topics, retry());
  await resumeCopy(flow, workers, positions);
  out.line(`${flow.from} is copied to ${flow.to} again`);
  if (sharedHost) out.line(recordLine(sharedHost, flow.from));
  out.document({ outcome: "back", topics, pauseMs: changed.ms });
  return EXIT.ok;
}

/** Topics that change over, and those that are this cluster's own. @param named patterns of such that change over as well */
async function returning(
  { flow, from: old, to: here, retry }: Scene,
  named: string | undefined,
): Promise<{ readonly topics: readonly string[]; readonly own: readonly string[] }> {
  const all = await copiedTopics(here, flow, retry());
  const there = new Set(await copiedTopics(old, flow, retry()));
  const chosen = named === undefined ? [] : chosenTopics(all, named);
  const topics = all.filter((topic) => there.has(topic) || chosen.includes(topic));
  return { topics, own: all.filter((topic) => !topics.includes(topic)) };
}

/** The connector without topics that stay. */
function leadingBack(connector: Connector, own: readonly string[]): Connector {
  const { "topics.exclude": left = "", ...config } = connector.config;
  const exclude = joined([left, ...own.map(exactly)].filter((list) => list !== ""));
  return { ...connector, config: exclude === "" ? config : { ...config, "topics.exclude": exclude } };
}

/**
 * Where both clusters parted, for each partition here.
 * @param brought up to where an earlier run has copied back
 */
async function forksOf(
  { flow, from: old, to: here, workers, retry }: Scene,
  topics: readonly string[],
  brought: ReadonlyMap<string, number>,
): Promise<Fork[]> {
  const [ended, noted] = [await readEnded(here, flow.from, retry()), await copiedTo(flow, workers)];
  const [there, own] = [await openLogs(old, topics, retry()), await openLogs(here, topics, retry())];
  const forks: Fork[] = [];
  const all = [...own].flatMap(([topic, logs]) => logs.map((log) => ({ topic, log })));
  await inParallel(all, AT_A_TIME, async ({ topic, log }) => {
    const former = there.get(topic)?.[log.index];
    const { copied, next } = !former
      ? { copied: 0, next: log.start }
      : (ended.get(log.what) ?? (await endedAt(former, log, noted.get(log.what) ?? former.start)));
    const begun = brought.get(log.what);
    const first = Math.max(next, begun ?? 0);
    // What has come back already stands behind these.
    const alone = [copied, begun === undefined ? (former?.end ?? 0) : copied] as const;
    forks.push({ topic, index: log.index, next: first, fresh: log.end - first, alone });
  });
  return forks.toSorted((a, b) => a.topic.localeCompare(b.topic) || a.index - b.index);
}

function tellForks({ flow, out }: Scene, forks: readonly Fork[], topics: readonly string[]): void {
  const fresh = forks.reduce((sum, fork) => sum + fork.fresh, 0);
  out.line(
    `plan: failback from ${flow.to} to ${flow.from}, with ${count(fresh, "offset")} that it lacks: ${topics.join(", ") || "no topic"}`,
  );
  for (const { topic, index, alone } of forks) {
    const [first, next] = alone;
    if (next > first)
      out.line(
        `! ${topic}/${index}: ${flow.from} alone has offsets ${first} to ${next - 1}; they stay there, before what comes from ${flow.to}`,
      );
  }
}

/** Whether a login may write to topics, also where others are denied, as that of a super user. */
async function mayWrite(cluster: Scene["from"], topics: readonly string[], retry: RetryOptions): Promise<boolean> {
  const answer = await retryUntil("rights to topics", retry, () =>
    cluster.call("any", "Metadata", [...topics], false, true),
  );
  return answer.topics.every(
    ({ errorCode, topicAuthorizedOperations }) => errorCode !== 0 || (topicAuthorizedOperations & MAY_WRITE) !== 0,
  );
}

/** Lets MirrorMaker write where clients are denied. */
async function allowMirrorMaker(
  cluster: Scene["from"],
  copier: string,
  topics: readonly string[],
  { retry, out }: Scene,
  name: string,
): Promise<void> {
  const opened = await removeDenyAcls(cluster, resources("topic", topics), copier, { retry });
  if (opened > 0)
    out.line(`${name} takes records of ${count(opened, "topic")} again, so that the copy can write there`);
}

/** Waits until what is new arrives as it is written. */
async function untilCaughtUp(scene: Scene, topics: readonly string[], source: Connector): Promise<void> {
  const ends = changeBack(scene, source, topics, 0);
  for (;;) {
    const sources = await openLogs(ends.from, topics, ends.retry());
    const begun = Date.now();
    for (;;) {
      const { left } = await arrival(sources, ends, Date.now() + SAY_MS, true);
      if (left.length === 0) break;
      const problem = copyProblem({ ...scene.flow, source }, await connectorsNow(scene.workers));
      if (problem?.includes("FAILED"))
        throw new Error(`${problem}: the log of the workers says why; the same command continues after that`);
      scene.out.progress(`not copied back yet: ${some(left)}`);
    }
    if (Date.now() - begun < CAUGHT_UP_MS) return;
  }
}
