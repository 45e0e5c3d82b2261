/**
 * Controls the connectors of a replication flow. They are stopped while clients use the target cluster, and resumed at
 * the right offsets afterwards.
 */

import { setTimeout as sleep } from "node:timers/promises";
import { type RetryOptions, retryUntilDeadline, TransientError } from "../../../kafka/client/retry.ts";
import { commandLine } from "../../../kafka/values/commandLine.ts";
import {
  type ConnectorSpec,
  MOVED_GROUPS_CONNECTOR_KEY,
  SWITCHED_OVER_CONNECTOR_KEY,
  SYNC_CONFIGS_KEY,
} from "../../connect/config/connector.ts";
import { joinPatternList, splitPatternList, withMovedGroupsExcluded } from "../../connect/config/patternLists.ts";
import { isConnectorSwitchedOver } from "../../connect/job/plan.ts";
import type { ConnectorInfo, ConnectorSourceOffset, ConnectRestClient } from "../../connect/job/rest.ts";
import { toLiteralPattern } from "../filters.ts";
import { isCheckpointConnector, type ReplicationFlow } from "./flow.ts";

export interface MirrorWorkersClient {
  readonly api: ConnectRestClient;
  readonly retry: () => RetryOptions;
}

const POLL_INTERVAL_MS = 250;

export const fetchMirrorConnectors = ({ api, retry }: MirrorWorkersClient): Promise<Map<string, ConnectorInfo>> =>
  retryUntilDeadline("the workers", retry(), () => api.connectors());

/** Whether clients have moved to the target of a flow. */
export const hasFlowSwitchedOver = (flow: ReplicationFlow, found: ReadonlyMap<string, ConnectorInfo>): boolean =>
  isConnectorSwitchedOver(found.get(flow.source.name));

/** Whether a flow is stopped, as it is during a switchover or a failback. */
export const isFlowStopped = (flow: ReplicationFlow, found: ReadonlyMap<string, ConnectorInfo>): boolean =>
  found.get(flow.source.name)?.state === "STOPPED";

/** Returns the reason why a flow is not replicating, or undefined if it is running. */
export function findFlowProblem(flow: ReplicationFlow, found: ReadonlyMap<string, ConnectorInfo>): string | undefined {
  const source = found.get(flow.source.name);
  if (source === undefined) return `connector ${flow.source.name} is missing. Deploy the stack first`;
  const states = [source.state, ...source.tasks.map(({ state }) => state)];
  const badState = states.find((state) => state !== "RUNNING");
  if (badState === undefined) return undefined;
  const remedy =
    badState === "STOPPED" ? `. To start it again, run \`${commandLine("dr switchover <stack> --undo")}\`` : "";
  return `connector ${flow.source.name} is ${badState}, expected RUNNING${remedy}`;
}

/**
 * Stops the connectors of a flow and marks them as switched, so that later deployments leave them stopped.
 * @param isSourceLost whether the source cluster is gone. A connector that is waiting for a lost source drops its
 * tasks, but reports STOPPED only a minute later.
 */
export async function stopFlowPermanently(
  flow: ReplicationFlow,
  workers: MirrorWorkersClient,
  isSourceLost = false,
): Promise<void> {
  const found = await fetchMirrorConnectors(workers);
  const existing = flow.connectors.filter(({ name }) => found.has(name));
  for (const { name } of existing) await callWorkers(workers, `stop of ${name}`, (api) => api.change(name, "stop"));
  for (const { name, config: declared } of existing) {
    await waitUntilStopped(name, workers, isSourceLost);
    const syncsConfigs = declared[SYNC_CONFIGS_KEY];
    const config = {
      ...found.get(name)?.config,
      ...(syncsConfigs !== undefined && { [SYNC_CONFIGS_KEY]: syncsConfigs }),
      [SWITCHED_OVER_CONNECTOR_KEY]: "true",
    };
    await callWorkers(workers, `the update of connector ${name}`, (api) => api.put(name, config));
  }
}

/**
 * Lets a stopped flow copy records until {@link stopFlowPermanently} is called again. The flow stays marked as switched,
 * and syncs neither offsets nor topic configs, because both may have changed on the target since.
 * @param offsets the source offsets to correct. They are ignored if an interrupted run has left the connector running.
 */
export async function resumeRecordsOnly(
  flow: ReplicationFlow,
  workers: MirrorWorkersClient,
  offsets: readonly ConnectorSourceOffset[],
): Promise<void> {
  const { name } = flow.source;
  const found = await fetchMirrorConnectors(workers);
  if (isFlowStopped(flow, found)) {
    await callWorkers(workers, `offsets of ${name}`, (api) => api.setOffsets(name, offsets));
    const config = { ...found.get(name)?.config, [SYNC_CONFIGS_KEY]: "false", [SWITCHED_OVER_CONNECTOR_KEY]: "true" };
    await callWorkers(workers, `the update of connector ${name}`, (api) => api.put(name, config));
  }
  await callWorkers(workers, `start of ${name}`, (api) => api.change(name, "resume"));
}

/**
 * Stops the connector that copies records, and sets some of its offsets.
 * @param resumes whether the connector runs afterwards
 */
export async function moveSourceConnector(
  { source: { name } }: ReplicationFlow,
  workers: MirrorWorkersClient,
  offsets: readonly ConnectorSourceOffset[],
  resumes: boolean,
): Promise<void> {
  await callWorkers(workers, `stop of ${name}`, (api) => api.change(name, "stop"));
  await waitUntilStopped(name, workers);
  await callWorkers(workers, `offsets of ${name}`, (api) => api.setOffsets(name, offsets));
  if (resumes) await callWorkers(workers, `start of ${name}`, (api) => api.change(name, "resume"));
}

/**
 * Resumes a flow that {@link stopFlowPermanently} has stopped.
 * @param offsets the source offsets to resume from. By default, the flow continues where it stopped.
 */
export async function resumeMirrorFlow(
  flow: ReplicationFlow,
  workers: MirrorWorkersClient,
  offsets: readonly ConnectorSourceOffset[] = [],
): Promise<void> {
  const found = await fetchMirrorConnectors(workers);
  if (offsets.length > 0) {
    await waitUntilStopped(flow.source.name, workers);
    await callWorkers(workers, "the offsets of the MirrorMaker connector", (api) =>
      api.setOffsets(flow.source.name, offsets),
    );
  }
  for (const { name } of flow.connectors) {
    const marked = found.get(name)?.config;
    if (marked === undefined) continue;
    const config = Object.fromEntries(Object.entries(marked).filter(([key]) => key !== SWITCHED_OVER_CONNECTOR_KEY));
    await callWorkers(workers, `the update of connector ${name}`, (api) => api.put(name, config));
    await callWorkers(workers, `start of ${name}`, (api) => api.change(name, "resume"));
  }
}

/** Returns a predicate for the groups that {@link excludeMovedGroups} has excluded. */
export function excludedGroupMatcher(
  flow: ReplicationFlow,
  found: ReadonlyMap<string, ConnectorInfo>,
): (group: string) => boolean {
  const list = found.get(flow.connectors.find(isCheckpointConnector)?.name ?? "")?.config[MOVED_GROUPS_CONNECTOR_KEY];
  const patterns = new Set(splitPatternList([list ?? ""]));
  return (group) => patterns.has(toLiteralPattern(group));
}

/**
 * Updates the list of moved groups whose offsets the flow no longer syncs. MirrorMaker treats a group as new if it had
 * members at the last check. If all of them have stopped since, MirrorMaker would reset the group to its position on
 * the source.
 * @param updatePatterns receives the current patterns of the moved groups and returns the new ones
 */
export async function excludeMovedGroups(
  flow: ReplicationFlow,
  workers: MirrorWorkersClient,
  updatePatterns: (before: readonly string[]) => readonly string[],
): Promise<void> {
  const declared = flow.connectors.find(isCheckpointConnector);
  const current = declared && (await fetchMirrorConnectors(workers)).get(declared.name);
  if (!current) return;
  const { [MOVED_GROUPS_CONNECTOR_KEY]: before = "", ...config } = current.config;
  const moved = joinPatternList(updatePatterns(before === "" ? [] : splitPatternList([before])));
  if (moved !== before) {
    await callWorkers(workers, `stop of ${declared.name}`, (api) => api.change(declared.name, "stop"));
    // Wait, because a task that is still running could sync the offsets once more.
    await waitUntilStopped(declared.name, workers);
    const baseConfig = { ...config, "groups.exclude": declared.config["groups.exclude"] ?? "" };
    await callWorkers(workers, `groups of ${declared.name}`, (api) =>
      api.put(declared.name, withMovedGroupsExcluded(baseConfig, moved)),
    );
  }
  await callWorkers(workers, `start of ${declared.name}`, (api) => api.change(declared.name, "resume"));
}

/** Creates a connector that the stack does not declare, and starts it at the given offsets. */
export async function createConnectorAtOffsets(
  { name, config }: ConnectorSpec,
  workers: MirrorWorkersClient,
  offsets: readonly ConnectorSourceOffset[],
): Promise<void> {
  await callWorkers(workers, `creation of ${name}`, (api) => api.create(name, { ...config, name }, "stopped"));
  await waitUntilStopped(name, workers);
  await callWorkers(workers, `offsets of ${name}`, (api) => api.setOffsets(name, offsets));
  await callWorkers(workers, `start of ${name}`, (api) => api.change(name, "resume"));
}

/** Deletes an undeclared connector. Its offsets are deleted too, because the next run starts at different ones. */
export async function deleteConnectorAndOffsets(name: string, workers: MirrorWorkersClient): Promise<void> {
  if (!(await fetchMirrorConnectors(workers)).has(name)) return;
  await callWorkers(workers, `stop of ${name}`, (api) => api.change(name, "stop"));
  await waitUntilStopped(name, workers);
  await callWorkers(workers, `offsets of ${name}`, (api) => api.forgetOffsets(name));
  await callWorkers(workers, `end of ${name}`, (api) => api.delete(name));
}

const callWorkers = (
  { api, retry }: MirrorWorkersClient,
  goal: string,
  request: (api: ConnectRestClient) => Promise<void>,
): Promise<void> => retryUntilDeadline(goal, retry(), () => request(api));

/** Waits until a connector has no tasks left, because only then are its final offsets committed. */
async function waitUntilStopped(name: string, workers: MirrorWorkersClient, isSourceLost = false): Promise<void> {
  await retryUntilDeadline(`the end of ${name}`, workers.retry(), async () => {
    for (let attempt = 0; attempt < 20; attempt += 1) {
      const found = (await workers.api.connectors()).get(name);
      if ((isSourceLost || found?.state === "STOPPED") && found?.tasks.length === 0) return;
      await sleep(POLL_INTERVAL_MS);
    }
    throw new TransientError(`${name} is not stopped yet`);
  });
}

const SOURCE_PARTITION_KEYS = { topic: "topic", partition: "partition", cluster: "cluster" } as const;

/**
 * Returns a source offset in MirrorMaker's format, which stores the offset of the last replicated record.
 * @param next the first offset to replicate
 */
export const toMirrorSourceOffsets = (
  cluster: string,
  topic: string,
  partition: number,
  next: number,
): ConnectorSourceOffset[] =>
  next === 0
    ? []
    : [
        {
          partition: {
            [SOURCE_PARTITION_KEYS.cluster]: cluster,
            [SOURCE_PARTITION_KEYS.topic]: topic,
            [SOURCE_PARTITION_KEYS.partition]: partition,
          },
          offset: { offset: next - 1 },
        },
      ];

/** Returns the first unreplicated offset of each partition according to the workers, keyed like `orders/0`. */
export async function fetchMirroredOffsets(
  flow: ReplicationFlow,
  workers: MirrorWorkersClient,
): Promise<Map<string, number>> {
  const { name } = flow.source;
  if (!(await fetchMirrorConnectors(workers)).has(name)) return new Map();
  const found = await retryUntilDeadline("the offsets of the MirrorMaker connector", workers.retry(), () =>
    workers.api.offsets(name),
  );
  return new Map(
    found.flatMap(({ partition, offset }) =>
      offset === null
        ? []
        : [
            [
              `${partition[SOURCE_PARTITION_KEYS.topic]}/${partition[SOURCE_PARTITION_KEYS.partition]}`,
              (offset["offset"] ?? -1) + 1,
            ],
          ],
    ),
  );
}
