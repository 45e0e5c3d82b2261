/** The two clusters that clients change between, and what a copy says of them. */
import { readFileSync } from "node:fs";
import { type Cluster, openCluster } from "../../../kafka/client/connection.ts";
import { readVarint } from "../../../kafka/client/recordBatch.ts";
import { type RetryOptions, retryUntil } from "../../../kafka/client/retry.ts";
import type { Connector } from "../../connect/config/connector.ts";
import { ConnectApi } from "../../connect/job/rest.ts";
import type { Output } from "../../shared/runtime/output.ts";
import type { Ends } from "./arrival.ts";
import type { ChangeOver } from "./changeOver.ts";
import { copiedTo, type Workers } from "./copying.ts";
import { isDenied, readAcls } from "./deny.ts";
import { chosenTopics, copiedGroups, copiedNames, endOf, type Flow, type Stay, staysOf } from "./flow.ts";
import { groupOfEnds } from "./knownEnds.ts";
import { openLogs, type Seen } from "./partition.ts";
import { lastOf } from "./search.ts";
import type { SharedHost } from "./sharedHost.ts";

export interface Scene {
  readonly flow: Flow;
  /** The end that is copied, and the one that it is copied to. */
  readonly from: Cluster;
  readonly to: Cluster;
  readonly copiers: { readonly from: string; readonly to: string };
  readonly workers: Workers;
  /** Undefined unless clients outside move by name. */
  readonly sharedHost?: SharedHost | undefined;
  readonly retry: () => RetryOptions;
  readonly out: Output;
}

export interface SceneOptions {
  /** What the stack's own cluster is called in copies. */
  readonly here: string;
  /** REST API of the workers. */
  readonly url: string;
  readonly sharedHost?: string | false;
  readonly ownHost?: string;
  readonly timeout: number;
}

/** Opens the other cluster of a copy beside the stack's own, and closes it again. */
export async function inScene<T>(
  flow: Flow,
  own: Cluster,
  { here, url, timeout, sharedHost: name, ownHost }: SceneOptions,
  out: Output,
  body: (scene: Scene) => Promise<T>,
): Promise<T> {
  const read = (path: string): string => readFileSync(path, "utf8");
  const [source, target] = [endOf(flow, "source", read), endOf(flow, "target", read)];
  const other = openCluster(flow.from === here ? target : source);
  const retry = () => ({ deadline: Date.now() + timeout, say: out.progress });
  const copiers = { from: source.principal, to: target.principal };
  const [from, to] = flow.from === here ? [own, other] : [other, own];
  const workers = { api: new ConnectApi(url), retry };
  const sharedHost = name ? { name, own: ownHost } : undefined;
  try {
    return await body({ flow, from, to, copiers, workers, sharedHost, retry, out });
  } finally {
    await other.close();
  }
}

/** Topics that a cluster has. */
async function topicsAt(cluster: Cluster, retry: RetryOptions): Promise<string[]> {
  const { topics } = await retryUntil("topics", retry, () => cluster.call("any", "Metadata", null, false, false));
  return topics.flatMap(({ name }) => (name == null ? [] : [name])).sort();
}

/** Topics that a cluster has and a copy takes. */
export const copiedTopics = async (
  cluster: Cluster,
  flow: Flow,
  retry: RetryOptions,
  chosen?: string,
): Promise<string[]> => chosenTopics((await topicsAt(cluster, retry)).filter(copiedNames(flow)), chosen);

/** Topics that stay at the source, and why; those that belong to a cluster alone are none. */
export async function stayingTopics({ flow, from, retry }: Scene): Promise<(Stay & { readonly topic: string })[]> {
  const stays = staysOf(flow);
  const found = (await topicsAt(from, retry())).flatMap((topic) => {
    const stay = stays(topic);
    return stay === undefined || stay === "none" ? [] : [{ topic, ...stay }];
  });
  const logs = await openLogs(
    from,
    found.filter(({ isUnmeant }) => isUnmeant).map(({ topic }) => topic),
    retry(),
  );
  const records = await Promise.all(
    found.map(async ({ topic }) =>
      (await Promise.all((logs.get(topic) ?? []).map((log) => lastOf(log)))).find(Boolean),
    ),
  );
  return found.flatMap((one, index) => {
    const last = records[index];
    return last && isHeartbeat(last) ? [] : [{ ...one, isUnmeant: last !== undefined }];
  });
}

/** What MirrorMaker writes to tell that it runs: a version of two bytes and a time, under the names of two clusters. */
function isHeartbeat({ content }: Seen): boolean {
  const cursor = { bytes: content, at: 0 };
  const length = readVarint(cursor);
  const key = content.subarray(cursor.at, cursor.at + length);
  cursor.at += Math.max(0, length);
  const first = length < 4 ? length : key.readInt16BE(0);
  const isKey = first >= 0 && first + 4 <= length && first + 4 + key.readInt16BE(2 + first) === length;
  return isKey && readVarint(cursor) === 10 && content.readInt16BE(cursor.at) === 0;
}

/** Topics that are closed to writers at the source, as they have changed over or are about to. */
export async function deniedTopics({ from, retry }: Scene, topics: readonly string[]): Promise<string[]> {
  const entries = (await readAcls(from, retry())) ?? [];
  return topics.filter((name) => isDenied(entries, { resource: "topic", name }));
}

export const endsOf = ({ flow, from, to, workers, retry }: Scene, topics: readonly string[]): Ends => ({
  from,
  to,
  topics,
  retry,
  copyOf: (topic) => `${flow.prefix}${topic}`,
  noted: () => copiedTo(flow, workers),
});

/** The change along the copy. */
export function changeAlong(scene: Scene, topics: readonly string[], limit: number): ChangeOver {
  const { flow, copiers } = scene;
  const isCopied = copiedGroups(flow);
  const isCopiedGroup = (group: string): boolean => isCopied(group) && !group.startsWith(groupOfEnds(""));
  return { ...endsOf(scene, topics), names: { from: flow.from, to: flow.to }, copiers, isCopiedGroup, limit };
}

/** The change against it. @param source the connector that leads back */
export function changeBack(scene: Scene, source: Connector, topics: readonly string[], limit: number): ChangeOver {
  const along = changeAlong(scene, topics, limit);
  const noted = () => copiedTo({ ...scene.flow, source }, scene.workers);
  const turned = <T>({ from, to }: { readonly from: T; readonly to: T }) => ({ from: to, to: from });
  return { ...along, ...turned(along), noted, names: turned(along.names), copiers: turned(along.copiers) };
}
