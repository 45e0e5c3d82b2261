/** The metadata quorum: what its leader tells of it, and changes of its voters (KIP-853). */
import { type Address, type Request, refuse } from "./requests.ts";
import { int16, int32, list, NONE, type Reader, TAGS, text } from "./wire.ts";

/** A node that has the metadata log, by the directory that it has it in: one that lost its volume is another replica. */
export interface QuorumReplica {
  readonly id: number;
  /** Hex; zeros in a static quorum. */
  readonly directory: string;
  readonly votes: boolean;
  /** Milliseconds since it last fetched; infinite before the first time. */
  readonly silent: number;
  /** Milliseconds that it is behind the leader; infinite before its first fetch. */
  readonly lag: number;
}

export interface Endpoint extends Address {
  /** Name of the listener. */
  readonly name: string;
}

export interface Quorum {
  /** -1 where the node that answered is not the leader itself. */
  readonly leader: number;
  /** Milliseconds that each voter is behind the leader; infinite before its first fetch. */
  readonly lag: ReadonlyMap<number, number>;
  /** Brokers and new controllers: milliseconds since each last fetched. */
  readonly observers: ReadonlyMap<number, number>;
  readonly replicas: readonly QuorumReplica[];
  /** Where voters listen. */
  readonly endpoints: ReadonlyMap<number, readonly Endpoint[]>;
}

const NO_ANSWER: Quorum = { leader: -1, lag: new Map(), observers: new Map(), replicas: [], endpoints: new Map() };

/** The metadata quorum as its leader sees it. */
export function quorum(): Request<Quorum> {
  const topic = Buffer.concat([text("__cluster_metadata"), list([Buffer.concat([int32(0), TAGS])]), TAGS]);
  return {
    name: "DescribeQuorum",
    key: 55,
    version: 2,
    body: Buffer.concat([list([topic]), TAGS]),
    parse: (reader) => {
      refuse("DescribeQuorum", reader.int16(), reader.text());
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
      return { ...(topics[0]?.[0] ?? NO_ANSWER), endpoints: new Map(endpoints) };
    },
  };
}

function readPartition(reader: Reader): Quorum {
  reader.skip(4);
  const error = reader.int16();
  reader.text();
  const leader = reader.int32();
  reader.skip(12);
  const voters = reader.list(() => readReplica(reader));
  const observers = reader.list(() => readReplica(reader));
  reader.tags();
  if (error !== 0) return NO_ANSWER;
  // One that has taken itself out leads on until another does.
  const now = [...voters, ...observers].find(({ id }) => id === leader)?.caughtUp;
  if (now === undefined) return NO_ANSWER;
  const since = (then: number) => (then < 0 ? Number.POSITIVE_INFINITY : now - then);
  const replica = (votes: boolean) => (one: ReturnType<typeof readReplica>) => ({
    id: one.id,
    directory: one.directory,
    votes,
    silent: one.id === leader && votes ? 0 : since(one.fetched),
    lag: since(one.caughtUp),
  });
  const replicas = [...voters.map(replica(true)), ...observers.map(replica(false))];
  const heard = new Map<number, number>();
  // One that has just left its old directory is there twice.
  for (const { id, votes, silent } of replicas) {
    if (!votes) heard.set(id, Math.min(silent, heard.get(id) ?? silent));
  }
  return {
    leader,
    lag: new Map(replicas.filter(({ votes }) => votes).map(({ id, lag }) => [id, lag])),
    observers: heard,
    replicas,
    endpoints: new Map(),
  };
}

function readReplica(reader: Reader) {
  const id = reader.int32();
  const directory = reader.hex(DIRECTORY_BYTES);
  reader.skip(8);
  const replica = { id, directory, fetched: reader.int64(), caughtUp: reader.int64() };
  reader.tags();
  return replica;
}

const DIRECTORY_BYTES = 16;
/** A change is answered once most voters have it. */
const CHANGE_MS = 5_000;
const DUPLICATE_VOTER = 126;
const VOTER_NOT_FOUND = 127;

type Replica = Pick<QuorumReplica, "id" | "directory">;

/** Takes a voter out; one that is out already is no error. To be sent to the leader. */
export const removeVoter = ({ id, directory }: Replica): Request<void> => ({
  name: "RemoveRaftVoter",
  key: 81,
  version: 0,
  body: Buffer.concat([NONE, int32(id), Buffer.from(directory, "hex"), TAGS]),
  parse: (reader) => {
    accepted("RemoveRaftVoter", reader, VOTER_NOT_FOUND);
  },
});

/** Makes a replica a voter; one that is one already is no error. To be sent to the leader. */
export const addVoter = ({ id, directory }: Replica, endpoints: readonly Endpoint[]): Request<void> => {
  const listeners = endpoints.map(({ name, host, port }) => Buffer.concat([text(name), text(host), int16(port), TAGS]));
  return {
    name: "AddRaftVoter",
    key: 80,
    // Kafka 4.1 knows no other.
    version: 0,
    body: Buffer.concat([NONE, int32(CHANGE_MS), int32(id), Buffer.from(directory, "hex"), list(listeners), TAGS]),
    parse: (reader) => {
      accepted("AddRaftVoter", reader, DUPLICATE_VOTER);
    },
  };
};

function accepted(api: string, reader: Reader, done: number): void {
  reader.skip(4);
  const code = reader.int16();
  refuse(api, code === done ? 0 : code, reader.text());
}
