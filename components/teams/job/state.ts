/**
 * Defines the stored record of what a team has requested so far. It is kept in the team's catalogue in the platform's
 * namespace, because Kafka records neither who requested an item nor since when nobody has.
 */

import type { TopicSpec } from "../../../kafka/topicFile.ts";
import type { TeamCatalogue } from "../request/catalogue.ts";
import {
  isTieredAndPresent,
  maxRemoteStorageBytes,
  maxTopicStorageBytes,
  type TopicLimitFields,
} from "../request/limits.ts";
import type { RequestedTopic, RequestedUser, TeamRequest } from "../request/request.ts";

interface StoredItem<T> {
  /**
   * The item as it was last requested. For a topic, this is the last version that the brokers accepted, which decides
   * who else may use it.
   */
  readonly item: T;
  /** The request that contained the item, as `namespace/name`. */
  readonly by: string;
  /** Whether the item came from the team's file. Its declaration is then unknown, so it stays unchanged. */
  readonly ofFile?: true;
  /** The time since which no request contains the item, in milliseconds. It is absent while the item is requested. */
  readonly left?: number;
}

export interface StoredTeamTopic extends StoredItem<RequestedTopic> {
  /** The values that count towards the team's limits. */
  readonly spec: TopicLimitFields;
  /** The time at which the topic was marked for deletion. */
  readonly absent?: number;
  /**
   * The id of the topic that `state: absent` refers to, or null if that topic is gone. It is forgotten only when the team
   * requests the topic as present, so that sending the same request again cannot delete a newer topic.
   */
  readonly idToDelete?: string | null;
  /** The losses that the edit since `item` no longer approves, because Kafka has had another value in the meantime. */
  readonly usedLosses?: readonly string[];
}

/** Release 0.5.0 and earlier stored no topic id, but accepted the item only after they had deleted the topic. */
export const withFinishedDeletion = (known: StoredTeamTopic): StoredTeamTopic =>
  known.item.state === "absent" && known.absent !== undefined && known.idToDelete === undefined
    ? { ...known, idToDelete: null }
    : known;

export interface AppliedTeamState {
  readonly topics: Readonly<Record<string, StoredTeamTopic>>;
  /** The users, keyed by name without the team prefix. */
  readonly users: Readonly<Record<string, StoredItem<RequestedUser>>>;
  /** The digest of the last plan that was applied. */
  readonly applied?: string;
}

/**
 * Returns the initial state of a team that used a file until now, based on the catalogue that the previous deployment
 * wrote.
 */
export function teamStateFromCatalogue({ topics, users }: TeamCatalogue): AppliedTeamState {
  const known = { by: "a file", ofFile: true } as const;
  const spec = (name: string) => ({ name, partitions: 0, config: {}, state: "present" as const });
  return {
    topics: Object.fromEntries(
      // Schemas are dropped, because a request cannot contain them.
      Object.entries(topics).map(([name, topic]) => [
        name,
        { ...known, item: { ...topic, schemas: undefined }, spec: spec(name) },
      ]),
    ),
    users: Object.fromEntries(users.map((name) => [name, { ...known, item: {} }])),
  };
}

export const EMPTY_TEAM_STATE: AppliedTeamState = { topics: {}, users: {} };

/**
 * Replaces the request's topics with the versions that the brokers last accepted, so that a rejected edit does not
 * share a topic.
 */
export function withAppliedTopics(request: TeamRequest, { topics }: AppliedTeamState): TeamRequest {
  const applied = Object.keys(request.topics).map((name) => [name, topics[name]?.item ?? {}] as const);
  return { ...request, topics: Object.fromEntries(applied) };
}

/**
 * Returns the largest usage that a topic can have while a change is in flight, because an interrupted change may be
 * partly applied.
 */
export function worstCaseTopicUsage(
  spec: TopicSpec,
  known: StoredTeamTopic | undefined,
  defaultBytes: string,
): TopicLimitFields {
  if (known?.spec.state !== "present") return pickTopicLimitFields(spec);
  if (spec.state === "absent") return known.spec;
  const { config } =
    maxTopicStorageBytes(spec, defaultBytes) > maxTopicStorageBytes(known.spec, defaultBytes) ? spec : known.spec;
  // The same change can free space on the brokers and take more in the remote store.
  const growsRemotely = maxRemoteStorageBytes(spec, defaultBytes) > maxRemoteStorageBytes(known.spec, defaultBytes);
  const remoteConfig = growsRemotely ? spec.config : (known.spec.remoteConfig ?? known.spec.config);
  return {
    ...pickTopicLimitFields(spec),
    config,
    partitions: Math.max(spec.partitions, known.spec.partitions),
    ...([spec, known.spec].some(isTieredAndPresent) ? { remoteConfig } : {}),
  };
}

export const pickTopicLimitFields = ({ name, partitions, config, state }: TopicSpec): TopicLimitFields => ({
  name,
  partitions,
  config,
  state,
});
