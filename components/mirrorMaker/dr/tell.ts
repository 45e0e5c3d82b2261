/** The roles that move no client: `dr-status` and `dr-rehearse`. */

import { explain } from "../../../kafka/client/retry.ts";
import { count } from "../../../kafka/values/words.ts";
import { EXIT, type ExitCode } from "../../shared/runtime/exit.ts";
import { connectorsNow, copyProblem, hasSwitched } from "./copying.ts";
import { renewEnded } from "./ended.ts";
import { sourceOf } from "./flow.ts";
import { lessKept } from "./keeping.ts";
import { keepEnds, noteOf } from "./knownEnds.ts";
import { answers } from "./lost.ts";
import { openLogs } from "./partition.ts";
import { raiseProducerIds } from "./producerIds.ts";
import { comparedLine, rehearsed } from "./rehearse.ts";
import { changeAlong, copiedTopics, deniedTopics, endsOf, type Scene, stayingTopics } from "./scene.ts";
import { closingSteps, outsideState } from "./sharedHost.ts";
import { isInSync, statusLine, statusOf, stayLine } from "./status.ts";

export async function tellStatus(
  scene: Scene,
  { here, topics: chosen, note }: { readonly here: string; readonly topics?: string; readonly note: boolean },
): Promise<ExitCode> {
  const { flow, from, to, workers, retry, out } = scene;
  const found = await connectorsNow(workers);
  const isStandby = flow.to === here && flow.prefix === "";
  if (isStandby) await renewEnded(to, flow.from, retry());
  if (hasSwitched(flow, found)) {
    out.line(`clients have moved from ${flow.from} to ${flow.to}: nothing is copied; \`dr back\` is the failback`);
    // A lost cluster comes back open, and clients that still know its brokers would write there.
    const isAsked = scene.sharedHost && !note && !found.has(sourceOf(flow.to, flow.from)) && (await answers(from));
    const steps = isAsked ? await closingSteps(from, flow.from, retry()) : [];
    for (const step of steps) out.error(`x ${step}`);
    return steps.length > 0 ? EXIT.drift : EXIT.ok;
  }
  if (!(await answers(from))) {
    out.error(`${flow.from} doesn't answer; if it is lost, \`dr switch --source-lost\` says what is missing`);
    return EXIT.failed;
  }
  const topics = await copiedTopics(from, flow, retry(), chosen);
  // Where clients can go on after a loss.
  if (isStandby) {
    const [sources, copies] = [await openLogs(from, topics, retry()), await openLogs(to, topics, retry())];
    await keepEnds(to, noteOf(flow.from, sources, copies, Date.now()), retry());
    if (scene.sharedHost) await raiseProducerIds(from, to, retry);
  }
  if (note) return EXIT.ok;
  const problem = copyProblem(flow, found);
  if (problem !== undefined) out.error(`x ${problem}`);
  const rows = await statusOf(endsOf(scene, topics));
  for (const row of rows) (isInSync(row) ? out.line : out.error)(statusLine(row));
  const staying = chosen === undefined && isStandby ? await stayingTopics(scene) : [];
  for (const stay of staying) (stay.isUnmeant ? out.error : out.line)(stayLine(flow, stay));
  for (const line of await lessKept(endsOf(scene, topics), flow)) out.line(line);
  // A login that only copies may lack the right to see it.
  const notChecked = (error: unknown): string[] => {
    out.line(`not checked whether topics are closed to writers at ${flow.from}: ${explain(error)}`);
    return [];
  };
  const moved = isStandby ? await deniedTopics(scene, topics).catch(notChecked) : [];
  if (moved.length > 0) out.line(`no longer written to at ${flow.from}: ${moved.join(", ")}`);
  const outside = isStandby && scene.sharedHost ? await outsideState(changeAlong(scene, topics, 0)) : undefined;
  const { problems = [], opening = [] } = outside ?? {};
  const unready = [...problems, ...opening];
  for (const line of unready) out.error(`x ${line}`);
  const late = rows.filter((row) => !isInSync(row));
  const unmeant = staying.some(({ isUnmeant }) => isUnmeant);
  out.line(
    late.length === 0
      ? `in sync: all of ${count(rows.length, "topic")} at ${flow.from} is at ${flow.to}`
      : `${late.length} of ${count(rows.length, "topic")} not in sync`,
  );
  out.document({ from: flow.from, to: flow.to, topics: rows, staying, problem, outside: unready });
  return late.length === 0 && problem === undefined && !unmeant && unready.length === 0 ? EXIT.ok : EXIT.drift;
}

export async function tellRehearsal(
  scene: Scene,
  { topics: chosen, records }: { readonly topics?: string; readonly records: number },
): Promise<ExitCode> {
  const { flow, from, retry, out } = scene;
  const topics = await copiedTopics(from, flow, retry(), chosen);
  const found = await rehearsed(endsOf(scene, topics), records);
  for (const one of found) (one.problem === undefined ? out.line : out.error)(comparedLine(one));
  const wrong = found.filter(({ problem }) => problem !== undefined);
  const sum = found.reduce((total, one) => total + one.records, 0);
  out.line(
    wrong.length === 0
      ? `equal: ${count(sum, "record")} of ${count(found.length, "partition")}; nothing was written`
      : `${wrong.length} of ${count(found.length, "partition")} differ; nothing was written`,
  );
  out.document({ from: flow.from, to: flow.to, partitions: found });
  return wrong.length === 0 ? EXIT.ok : EXIT.drift;
}
