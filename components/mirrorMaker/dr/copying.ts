/** The connectors of a copy: stopped while clients are at the cluster that it led to, and started again where it goes on. */
import { setTimeout as sleep } from "node:timers/promises";
import { type RetryOptions, retryUntil, TransientError } from "../../../kafka/client/retry.ts";
import { type Connector, MOVED_GROUPS, SWITCHED } from "../../connect/config/connector.ts";
import { joined, leavingMoved, listed } from "../../connect/config/patternLists.ts";
import { isSwitched } from "../../connect/job/plan.ts";
import type { ConnectApi, ConnectorInfo, SourceOffset } from "../../connect/job/rest.ts";
import { type Flow, isCheckpoint } from "./flow.ts";

export interface Workers {
  readonly api: ConnectApi;
  readonly retry: () => RetryOptions;
}

const LOOK_EVERY_MS = 250;

export const connectorsNow = ({ api, retry }: Workers): Promise<Map<string, ConnectorInfo>> =>
  retryUntil("the workers", retry(), () => api.connectors());

/** Whether clients have changed over to where a copy led. */
export const hasSwitched = (flow: Flow, found: ReadonlyMap<string, ConnectorInfo>): boolean =>
  isSwitched(found.get(flow.source.name));

/** Whether a copy is stopped, as it is while clients change over or return. */
export const isStopped = (flow: Flow, found: ReadonlyMap<string, ConnectorInfo>): boolean =>
  found.get(flow.source.name)?.state === "STOPPED";

/** What keeps a copy from being one; undefined where it runs. */
export function copyProblem(flow: Flow, found: ReadonlyMap<string, ConnectorInfo>): string | undefined {
  const source = found.get(flow.source.name);
  if (source === undefined) return `connector ${flow.source.name} is missing: bring the stack up first`;
  const states = [source.state, ...source.tasks.map(({ state }) => state)];
  const wrong = states.find((state) => state !== "RUNNING");
  if (wrong === undefined) return undefined;
  const remedy = wrong === "STOPPED" ? "; `dr switch --undo` starts it again" : "";
  return `connector ${flow.source.name} is ${wrong}, expected RUNNING${remedy}`;
}

/**
 * Ends a copy for good: an `up` leaves it stopped.
 * @param isLost whether its source is gone: a connector that asks there has no tasks any more, but calls itself stopped a minute later
 */
export async function endCopy(flow: Flow, workers: Workers, isLost = false): Promise<void> {
  const found = await connectorsNow(workers);
  const there = flow.connectors.filter(({ name }) => found.has(name));
  for (const { name } of there) await change(workers, `stop of ${name}`, (api) => api.change(name, "stop"));
  for (const { name } of there) {
    await untilStopped(name, workers, isLost);
    const config = { ...found.get(name)?.config, [SWITCHED]: "true" };
    await change(workers, `mark of ${name}`, (api) => api.put(name, config));
  }
}

/** Has a copy go on that {@link endCopy} has ended. @param from where; default where it was */
export async function resumeCopy(flow: Flow, workers: Workers, from: readonly SourceOffset[] = []): Promise<void> {
  const found = await connectorsNow(workers);
  if (from.length > 0) {
    await untilStopped(flow.source.name, workers);
    await change(workers, "offsets of the copy", (api) => api.setOffsets(flow.source.name, from));
  }
  for (const { name } of flow.connectors) {
    const marked = found.get(name)?.config;
    if (marked === undefined) continue;
    const config = Object.fromEntries(Object.entries(marked).filter(([key]) => key !== SWITCHED));
    await change(workers, `mark of ${name}`, (api) => api.put(name, config));
    await change(workers, `start of ${name}`, (api) => api.change(name, "resume"));
  }
}

/**
 * Has a copy set no more offsets of groups that have changed over, or set them again. MirrorMaker takes a group that had members when it
 * last looked for a new one: where all of them have stopped since, it would set the group back to where it was at the source.
 * @param patterns gives those of all such groups for those of before
 */
export async function excludeGroups(
  flow: Flow,
  workers: Workers,
  patterns: (before: readonly string[]) => readonly string[],
): Promise<void> {
  const declared = flow.connectors.find(isCheckpoint);
  const there = declared && (await connectorsNow(workers)).get(declared.name);
  if (!there) return;
  const { [MOVED_GROUPS]: before = "", ...config } = there.config;
  const moved = joined(patterns(before === "" ? [] : listed([before])));
  if (moved !== before) {
    await change(workers, `stop of ${declared.name}`, (api) => api.change(declared.name, "stop"));
    // One that still runs may set offsets once more.
    await untilStopped(declared.name, workers);
    const left = { ...config, "groups.exclude": declared.config["groups.exclude"] ?? "" };
    await change(workers, `groups of ${declared.name}`, (api) => api.put(declared.name, leavingMoved(left, moved)));
  }
  await change(workers, `start of ${declared.name}`, (api) => api.change(declared.name, "resume"));
}

/** Makes a connector that the stack doesn't declare, and has it begin at these offsets. */
export async function createConnector(
  { name, config }: Connector,
  workers: Workers,
  from: readonly SourceOffset[],
): Promise<void> {
  await change(workers, `creation of ${name}`, (api) => api.create(name, { ...config, name }, "stopped"));
  await untilStopped(name, workers);
  await change(workers, `offsets of ${name}`, (api) => api.setOffsets(name, from));
  await change(workers, `start of ${name}`, (api) => api.change(name, "resume"));
}

/** Takes such a connector away, with its offsets: another time it begins elsewhere. */
export async function deleteConnector(name: string, workers: Workers): Promise<void> {
  if (!(await connectorsNow(workers)).has(name)) return;
  await change(workers, `stop of ${name}`, (api) => api.change(name, "stop"));
  await untilStopped(name, workers);
  await change(workers, `offsets of ${name}`, (api) => api.forgetOffsets(name));
  await change(workers, `end of ${name}`, (api) => api.delete(name));
}

const change = ({ api, retry }: Workers, goal: string, request: (api: ConnectApi) => Promise<void>): Promise<void> =>
  retryUntil(goal, retry(), () => request(api));

/** Its last offsets are written when its tasks are gone. */
async function untilStopped(name: string, workers: Workers, isLost = false): Promise<void> {
  await retryUntil(`the end of ${name}`, workers.retry(), async () => {
    for (let look = 0; look < 20; look += 1) {
      const found = (await workers.api.connectors()).get(name);
      if ((isLost || found?.state === "STOPPED") && found?.tasks.length === 0) return;
      await sleep(LOOK_EVERY_MS);
    }
    throw new TransientError(`${name} is not stopped yet`);
  });
}

const KEYS = { topic: "topic", partition: "partition", cluster: "cluster" } as const;

/** An offset as MirrorMaker keeps it: that of the last record which was copied. @param next the first one that is to be */
export const sourceOffset = (cluster: string, topic: string, partition: number, next: number): SourceOffset[] =>
  next === 0
    ? []
    : [
        {
          partition: { [KEYS.cluster]: cluster, [KEYS.topic]: topic, [KEYS.partition]: partition },
          offset: { offset: next - 1 },
        },
      ];

/** `orders/0` → the first offset that was not copied, as the workers know it. */
export async function copiedTo(flow: Flow, workers: Workers): Promise<Map<string, number>> {
  const { name } = flow.source;
  if (!(await connectorsNow(workers)).has(name)) return new Map();
  const found = await retryUntil("offsets of the copy", workers.retry(), () => workers.api.offsets(name));
  return new Map(
    found.flatMap(({ partition, offset }) =>
      offset === null ? [] : [[`${partition[KEYS.topic]}/${partition[KEYS.partition]}`, (offset["offset"] ?? -1) + 1]],
    ),
  );
}
