/**
 * What a team has asked for so far. It stands in the team's catalogue, in the platform's namespace: Kafka doesn't tell who asked, nor since
 * when nobody does.
 */

import type { TopicSpec } from "../../../kafka/topicFile.ts";
import type { Catalogue } from "../request/catalogue.ts";
import { type LimitedTopic, storageOf } from "../request/limits.ts";
import type { RequestTopic, RequestUser, TeamRequest } from "../request/request.ts";

interface Remembered<T> {
  /** As it was asked for last; of a topic as brokers have taken it last, by which others may use it. */
  readonly item: T;
  /** The request that did, as `namespace/name`. */
  readonly by: string;
  /** It was in the team's file, and what that said of it is not known: it stays as it is. */
  readonly ofFile?: true;
  /** Since when no request has it, in milliseconds; absent while one does. */
  readonly left?: number;
}

export interface KnownTopic extends Remembered<RequestTopic> {
  /** What counts towards the team's limits. */
  readonly spec: LimitedTopic;
  /** Since when it is to be deleted. */
  readonly absent?: number;
}

export interface Memory {
  readonly topics: Readonly<Record<string, KnownTopic>>;
  /** By their names without the team's. */
  readonly users: Readonly<Record<string, Remembered<RequestUser>>>;
  /** Digest of the decision that was carried out last. */
  readonly applied?: string;
}

/** Of a team that had a file until now: the last `up` with it has left a catalogue. */
export function ofFile({ topics, users }: Catalogue): Memory {
  const known = { by: "a file", ofFile: true } as const;
  const spec = (name: string) => ({ name, partitions: 0, config: {}, state: "present" as const });
  return {
    topics: Object.fromEntries(
      // Schemas are not the team's to ask for.
      Object.entries(topics).map(([name, topic]) => [
        name,
        { ...known, item: { ...topic, schemas: undefined }, spec: spec(name) },
      ]),
    ),
    users: Object.fromEntries(users.map((name) => [name, { ...known, item: {} }])),
  };
}

export const NO_MEMORY: Memory = { topics: {}, users: {} };

/** With topics as brokers have taken them last: an edit that they refuse shares nothing. */
export function asTaken(request: TeamRequest, { topics }: Memory): TeamRequest {
  const taken = Object.keys(request.topics).map((name) => [name, topics[name]?.item ?? {}] as const);
  return { ...request, topics: Object.fromEntries(taken) };
}

/** The most that there may be while brokers are asked for a change: nobody knows how much of it they have if that is cut off. */
export function counted(spec: TopicSpec, known: KnownTopic | undefined, defaultBytes: string): LimitedTopic {
  if (known?.spec.state !== "present") return limited(spec);
  if (spec.state === "absent") return known.spec;
  const { config } = storageOf(spec, defaultBytes) > storageOf(known.spec, defaultBytes) ? spec : known.spec;
  return { ...limited(spec), config, partitions: Math.max(spec.partitions, known.spec.partitions) };
}

export const limited = ({ name, partitions, config, state }: TopicSpec): LimitedTopic => ({
  name,
  partitions,
  config,
  state,
});
