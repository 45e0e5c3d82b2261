/** Requests that describe the metadata quorum and change its voters (KIP-853). */
import { type NodeAddress, type SidecarRequest, throwOnErrorCode } from "./requests.ts";
import {
  encodeCompactArray,
  encodeCompactString,
  encodeInt16,
  encodeInt32,
  type KafkaResponseReader,
  NO_TAGGED_FIELDS,
  NULL_COMPACT_STRING,
} from "./wire.ts";

/**
 * A replica of the metadata log, identified by node id and directory id. A node that lost its volume is a different
 * replica.
 */
export interface QuorumReplica {
  readonly id: number;
  /** The directory id in hex. It is all zeros in a static quorum. */
  readonly directory: string;
  readonly votes: boolean;
  /** The milliseconds since the replica last fetched. Infinite before its first fetch. */
  readonly silent: number;
  /** The milliseconds by which the replica lags behind the leader. Infinite before its first fetch. */
  readonly lag: number;
}

export interface VoterListenerEndpoint extends NodeAddress {
  /** Name of the listener. */
  readonly name: string;
}

export interface QuorumStatus {
  /** The leader's node id, or -1 if the responding node is not the leader. */
  readonly leader: number;
  /** The milliseconds by which each voter lags behind the leader. Infinite before its first fetch. */
  readonly lag: ReadonlyMap<number, number>;
  /** The milliseconds since each broker or non-voting controller last fetched. */
  readonly observers: ReadonlyMap<number, number>;
  readonly replicas: readonly QuorumReplica[];
  /** The listeners of each voter. */
  readonly endpoints: ReadonlyMap<number, readonly VoterListenerEndpoint[]>;
}

const UNKNOWN_QUORUM: QuorumStatus = {
  leader: -1,
  lag: new Map(),
  observers: new Map(),
  replicas: [],
  endpoints: new Map(),
};

/** Builds a request for the metadata quorum as its leader sees it. */
export function describeQuorumRequest(): SidecarRequest<QuorumStatus> {
  const topic = Buffer.concat([
    encodeCompactString("__cluster_metadata"),
    encodeCompactArray([Buffer.concat([encodeInt32(0), NO_TAGGED_FIELDS])]),
    NO_TAGGED_FIELDS,
  ]);
  return {
    name: "DescribeQuorum",
    key: 55,
    version: 2,
    body: Buffer.concat([encodeCompactArray([topic]), NO_TAGGED_FIELDS]),
    parse: (reader) => {
      throwOnErrorCode("DescribeQuorum", reader.int16(), reader.text());
      const topics = reader.list(() => {
        reader.text();
        const partitions = reader.list(() => readPartition(reader));
        reader.tags();
        return partitions;
      });
      const endpoints = reader.list(() => {
        const id = reader.int32();
        const listeners = reader.list(() => {
          const listener = { name: reader.text(), host: reader.text(), port: reader.uint16() };
          reader.tags();
          return listener;
        });
        reader.tags();
        return [id, listeners] as const;
      });
      return { ...(topics[0]?.[0] ?? UNKNOWN_QUORUM), endpoints: new Map(endpoints) };
    },
  };
}

function readPartition(reader: KafkaResponseReader): QuorumStatus {
  reader.skip(4);
  const error = reader.int16();
  reader.text();
  const leader = reader.int32();
  reader.skip(12);
  const voters = reader.list(() => readReplica(reader));
  const observers = reader.list(() => readReplica(reader));
  reader.tags();
  if (error !== 0) return UNKNOWN_QUORUM;
  // A leader that removed itself from the voters keeps leading until another node takes over.
  const now = [...voters, ...observers].find(({ id }) => id === leader)?.caughtUp;
  if (now === undefined) return UNKNOWN_QUORUM;
  const since = (then: number) => (then < 0 ? Number.POSITIVE_INFINITY : now - then);
  const replica = (votes: boolean) => (entry: ReturnType<typeof readReplica>) => ({
    id: entry.id,
    directory: entry.directory,
    votes,
    silent: entry.id === leader && votes ? 0 : since(entry.fetched),
    lag: since(entry.caughtUp),
  });
  const replicas = [...voters.map(replica(true)), ...observers.map(replica(false))];
  const observerSilence = new Map<number, number>();
  // A node that just changed its directory appears twice.
  for (const { id, votes, silent } of replicas) {
    if (!votes) observerSilence.set(id, Math.min(silent, observerSilence.get(id) ?? silent));
  }
  return {
    leader,
    lag: new Map(replicas.filter(({ votes }) => votes).map(({ id, lag }) => [id, lag])),
    observers: observerSilence,
    replicas,
    endpoints: new Map(),
  };
}

function readReplica(reader: KafkaResponseReader) {
  const id = reader.int32();
  const directory = reader.hex(DIRECTORY_BYTES);
  reader.skip(8);
  const replica = { id, directory, fetched: reader.int64(), caughtUp: reader.int64() };
  reader.tags();
  return replica;
}

const DIRECTORY_BYTES = 16;
/** The leader responds once a majority of the voters has the change. */
const CHANGE_TIMEOUT_MS = 5_000;
const DUPLICATE_VOTER = 126;
const VOTER_NOT_FOUND = 127;

type Replica = Pick<QuorumReplica, "id" | "directory">;

/** Builds a request that removes a voter, and succeeds if it is already removed. Send it to the quorum leader. */
export const removeVoterRequest = ({ id, directory }: Replica): SidecarRequest<void> => ({
  name: "RemoveRaftVoter",
  key: 81,
  version: 0,
  body: Buffer.concat([NULL_COMPACT_STRING, encodeInt32(id), Buffer.from(directory, "hex"), NO_TAGGED_FIELDS]),
  parse: (reader) => {
    assertVoterChanged("RemoveRaftVoter", reader, VOTER_NOT_FOUND);
  },
});

/**
 * Builds a request that makes a replica a voter, and succeeds if it already is a voter. Send it to the quorum leader.
 */
export const addVoterRequest = (
  { id, directory }: Replica,
  endpoints: readonly VoterListenerEndpoint[],
): SidecarRequest<void> => {
  const listeners = endpoints.map(({ name, host, port }) =>
    Buffer.concat([encodeCompactString(name), encodeCompactString(host), encodeInt16(port), NO_TAGGED_FIELDS]),
  );
  return {
    name: "AddRaftVoter",
    key: 80,
    // Kafka 4.1 supports only this version.
    version: 0,
    body: Buffer.concat([
      NULL_COMPACT_STRING,
      encodeInt32(CHANGE_TIMEOUT_MS),
      encodeInt32(id),
      Buffer.from(directory, "hex"),
      encodeCompactArray(listeners),
      NO_TAGGED_FIELDS,
    ]),
    parse: (reader) => {
      assertVoterChanged("AddRaftVoter", reader, DUPLICATE_VOTER);
    },
  };
};

function assertVoterChanged(api: string, reader: KafkaResponseReader, alreadyDoneCode: number): void {
  reader.skip(4);
  const code = reader.int16();
  throwOnErrorCode(api, code === alreadyDoneCode ? 0 : code, reader.text());
}
