/**
 * Keeps the topics' lists of throttled replicas to the partitions that are moving. Kafka never slows down a replica that is in sync,
 * but it counts the traffic of every listed replica against the rate. A partition that stayed listed after its move would therefore
 * use up the rate of the remaining copies.
 */
import { ConfigResourceTypes, ConfigSources, IncrementalAlterConfigOperationTypes } from "@platformatic/kafka";
import type { Cluster } from "../../../kafka/client/connection.ts";
import { describeTopics } from "../../../kafka/client/topicConfigs.ts";
import { groupBy } from "../../../kafka/values/lists.ts";
import { count, some } from "../../../kafka/values/words.ts";
import { added, type Move, type Placement } from "../planner/model.ts";
import { alter, type Change } from "./configs.ts";
import { type ClusterState, type PartitionState, partitionName } from "./state.ts";

const [LEADER, FOLLOWER] = ["leader.replication.throttled.replicas", "follower.replication.throttled.replicas"];
const LISTS = [LEADER, FOLLOWER];
const EVERY_REPLICA = "*";
const { SET, DELETE, APPEND, SUBTRACT } = IncrementalAlterConfigOperationTypes;

/** The most partitions of a topic that are listed one by one, because Kafka accepts no value of more than 32,767 bytes. */
export const MOST_LISTED = 500;

const nameOf = ({ topic, partition }: Placement): string => partitionName(topic, partition);
const entries = ({ partition }: Placement, ids: readonly number[]): string[] => ids.map((id) => `${partition}:${id}`);
const ofTopic = (resourceName: string, configs: Change["configs"]): Change[] =>
  configs.length > 0 ? [{ resourceType: ConfigResourceTypes.TOPIC, resourceName, configs }] : [];
const byTopic = <T extends Placement>(partitions: readonly T[]) => groupBy(partitions, ({ topic }) => topic);

/** By topic, the lists that are set on it. */
async function listsOf(cluster: Cluster, topics: Iterable<string>): Promise<Map<string, Map<string, string>>> {
  const described = await describeTopics(cluster, [...topics], LISTS);
  return new Map(
    described.map(({ resourceName, configs }) => {
      const set = configs.filter(({ configSource }) => configSource === ConfigSources.DYNAMIC_TOPIC_CONFIG);
      return [resourceName, new Map(set.map(({ name, value }) => [name, value ?? ""]))];
    }),
  );
}

/** The platform sets `*` only on topics that are too large for a list, so on any other topic it belongs to an administrator. */
const isForeign = (list: string, partitions: number): boolean => list === EVERY_REPLICA && partitions <= MOST_LISTED;

/**
 * Deletes the lists of all topics, except an administrator's `*`.
 * @returns the topics that listed a replica
 */
export async function removeLists(cluster: Cluster, { partitions }: ClusterState): Promise<string[]> {
  const topics = byTopic(partitions);
  const found = [...(await listsOf(cluster, topics.keys()))].map(([topic, lists]) => ({
    topic,
    lists: [...lists].filter(([, list]) => !isForeign(list, topics.get(topic)?.length ?? 0)),
  }));
  const deletion = ([name]: readonly [string, string]) => ({ name, configOperation: DELETE });
  await alter(
    cluster,
    "controller",
    found.flatMap(({ topic, lists }) => ofTopic(topic, lists.map(deletion))),
  );
  return found.filter(({ lists }) => lists.some(([, list]) => list !== "")).map(({ topic }) => topic);
}

/** The lists during one run. Kafka has all that matters, so a run that follows an interrupted one starts with a new instance. */
export class ThrottledReplicas {
  readonly #say: (line: string) => void;
  /** The partitions that are moving, each with its old and new replicas. */
  readonly #listed = new Map<string, Placement>();
  /** The topics that list `*`, because too many of their partitions are moving. */
  readonly #whole = new Set<string>();
  #hasSwept = false;

  constructor(say: (line: string) => void = () => undefined) {
    this.#say = say;
  }

  /** Lists the replicas of moves that are about to begin. */
  async add(cluster: Cluster, state: ClusterState, moves: readonly Move[]): Promise<void> {
    await this.#sweep(cluster, state);
    const topics = byTopic(moves);
    const [current, moving] = [await listsOf(cluster, topics.keys()), byTopic(movingIn(state))];
    for (const move of moves) this.#listed.set(nameOf(move), { ...move, replicas: [...move.from, ...added(move)] });
    const changes = [...topics].flatMap(([topic, own]) => {
      if (own.length + (moving.get(topic)?.length ?? 0) > MOST_LISTED) this.#whole.add(topic);
      const configs = LISTS.flatMap((name): Change["configs"] => {
        // Kafka rejects a list that contains `*` and anything else.
        if (this.#whole.has(topic)) return [{ name, configOperation: SET, value: EVERY_REPLICA }];
        if (current.get(topic)?.get(name) === EVERY_REPLICA) return [];
        const value = own.flatMap((move) => entries(move, name === LEADER ? move.from : added(move))).join();
        return [{ name, configOperation: APPEND, value }];
      });
      return ofTopic(topic, configs);
    });
    await alter(cluster, "controller", changes);
  }

  /** Takes the partitions whose moves have ended off the lists. Call it with every new state, before more moves begin. */
  async releaseFinished(cluster: Cluster, state: ClusterState): Promise<void> {
    const moving = movingIn(state);
    if (moving.length > 0) await this.#sweep(cluster, state);
    const [names, left] = [new Set(moving.map(nameOf)), byTopic(moving)];
    const finished = [...this.#listed.values()].filter((one) => !names.has(nameOf(one)));
    const narrowed = [...this.#whole].filter((topic) => (left.get(topic)?.length ?? 0) <= MOST_LISTED);
    const subtractions = [...byTopic(finished)].flatMap(([topic, own]) => {
      const value = own.flatMap((one) => entries(one, one.replicas)).join();
      return ofTopic(
        topic,
        this.#whole.has(topic) ? [] : LISTS.map((name) => ({ name, configOperation: SUBTRACT, value })),
      );
    });
    const replacements = narrowed.flatMap((topic) => ofTopic(topic, listing(left.get(topic) ?? [])));
    await alter(cluster, "controller", [...subtractions, ...replacements]);
    for (const topic of narrowed) this.#whole.delete(topic);
    for (const one of finished) this.#listed.delete(nameOf(one));
    for (const one of moving) if (!this.#listed.has(nameOf(one))) this.#listed.set(nameOf(one), one);
  }

  /** Once in a run, releases the partitions whose moves ended while no run was watching. */
  async #sweep(cluster: Cluster, state: ClusterState): Promise<void> {
    if (this.#hasSwept) return;
    const changes: Change[] = [];
    const topics = byTopic(state.partitions);
    for (const [topic, lists] of await listsOf(cluster, topics.keys())) {
      const partitions = topics.get(topic) ?? [];
      const moving = new Set(partitions.filter((one) => one.moving).map(({ partition }) => partition));
      const configs = [...lists].flatMap(([name, list]): Change["configs"] => {
        if (list === EVERY_REPLICA && !isForeign(list, partitions.length)) this.#whole.add(topic);
        const ended = list.split(",").filter((entry) => entry.includes(":") && !moving.has(Number.parseInt(entry, 10)));
        return ended.length > 0 ? [{ name, configOperation: SUBTRACT, value: ended.join() }] : [];
      });
      changes.push(...ofTopic(topic, configs));
    }
    await alter(cluster, "controller", changes);
    this.#hasSwept = true;
    const names = changes.map(({ resourceName }) => resourceName);
    if (names.length > 0)
      this.#say(
        `replicas that are not moving are no longer throttled in ${count(names.length, "topic")}: ${some(names)}`,
      );
  }
}

const movingIn = ({ partitions }: ClusterState): PartitionState[] => partitions.filter(({ moving }) => moving);

/** Replaces both lists of a topic with these partitions, whose replicas that are not in sync are the ones being copied. */
function listing(moving: readonly PartitionState[]): Change["configs"] {
  const behind = ({ target, isr }: PartitionState) => target.filter((id) => !isr.includes(id));
  return LISTS.map((name) => ({
    name,
    configOperation: SET,
    value: moving.flatMap((one) => entries(one, name === LEADER ? one.isr : behind(one))).join(),
  }));
}
