/** Implements the Kafka requests that the client library lacks, using the library's own API format. */
import { createAPI, type Reader, ResponseError, Writer } from "@platformatic/kafka";
import { FETCH_BY_NAME_APIS } from "./fetchByName.ts";
import { SHARE_AND_STREAMS_GROUP_APIS } from "./groupApis.ts";
import { RAW_LOG_APIS } from "./logApis.ts";

const API_VERSIONS = 18;
const ELECT_LEADERS = 43;
const DESCRIBE_CLUSTER = 60;
/**
 * The election type that moves leadership back to each partition's first replica. It never elects an out-of-sync
 * replica.
 */
const PREFERRED_ELECTION = 0;
const BROKER_ENDPOINT_TYPE = 1;

export interface ElectLeadersTopic {
  readonly name: string;
  readonly partitions: readonly number[];
}
export interface ElectLeadersResponse {
  readonly errorCode: number;
  readonly topics: readonly {
    readonly name: string;
    readonly partitions: readonly {
      readonly partitionIndex: number;
      readonly errorCode: number;
      readonly errorMessage: string | null;
    }[];
  }[];
}
/** Lists every registered broker, including brokers that are down (KIP-1073). */
export interface DescribeClusterResponse {
  readonly errorCode: number;
  readonly errorMessage: string | null;
  readonly brokers: readonly { readonly brokerId: number; readonly isFenced: boolean }[];
}

/** Succeeds if a broker is at the other end of a connection. Every broker responds to this version of ApiVersions. */
export const pingBroker = createAPI<[], undefined>(
  API_VERSIONS,
  0,
  () => Writer.create(),
  () => undefined,
  false,
  false,
);

/** Elects preferred leaders (KIP-460). It needs Kafka 2.4 or later. */
const electLeaders = createAPI<[topics: readonly ElectLeadersTopic[], timeoutMs: number], ElectLeadersResponse>(
  ELECT_LEADERS,
  2,
  (topics: readonly ElectLeadersTopic[], timeoutMs: number) =>
    Writer.create()
      .appendInt8(PREFERRED_ELECTION)
      .appendArray([...topics], (writer, { name, partitions }) => {
        writer.appendString(name).appendArray([...partitions], (inner, index) => inner.appendInt32(index), true, false);
      })
      .appendInt32(timeoutMs)
      .appendTaggedFields(),
  (_correlation, apiKey, apiVersion, reader) => {
    reader.readInt32();
    const errorCode = reader.readInt16();
    const topics = reader.readArray((topic) => ({
      name: topic.readString(),
      partitions: topic.readArray((partition) => ({
        partitionIndex: partition.readInt32(),
        errorCode: partition.readInt16(),
        errorMessage: partition.readNullableString(),
      })),
    }));
    reader.readTaggedFields();
    return responseOrThrow(apiKey, apiVersion, errorCode, null, { errorCode, topics });
  },
);

/** Lists the brokers, including fenced brokers. It needs Kafka 4.0 or later. */
const describeCluster = createAPI<[], DescribeClusterResponse>(
  DESCRIBE_CLUSTER,
  2,
  () => Writer.create().appendBoolean(false).appendInt8(BROKER_ENDPOINT_TYPE).appendBoolean(true).appendTaggedFields(),
  (_correlation, apiKey, apiVersion, reader: Reader) => {
    reader.readInt32();
    const errorCode = reader.readInt16();
    const errorMessage = reader.readNullableString();
    reader.readInt8();
    reader.readString();
    reader.readInt32();
    const brokers = reader.readArray((broker) => {
      const brokerId = broker.readInt32();
      broker.readString();
      broker.readInt32();
      broker.readNullableString();
      return { brokerId, isFenced: broker.readBoolean() };
    });
    reader.readInt32();
    reader.readTaggedFields();
    return responseOrThrow(apiKey, apiVersion, errorCode, errorMessage, { errorCode, errorMessage, brokers });
  },
);

/** Identifies a replica of the metadata log that is a voter or can become one (KIP-853). */
export interface RaftVoterId {
  readonly id: number;
  /** The id of the directory that holds the log. */
  readonly directory: string;
}
/** The address at which a voter accepts connections from other nodes. */
export interface VoterEndpoint {
  readonly name: string;
  readonly host: string;
  readonly port: number;
}
export interface RaftVoterResponse {
  readonly errorCode: number;
  readonly errorMessage: string | null;
}

const ADD_VOTER = 80;
const REMOVE_VOTER = 81;

function readVoterResponse(
  _correlation: number,
  apiKey: number,
  apiVersion: number,
  reader: Reader,
): RaftVoterResponse {
  reader.readInt32();
  const errorCode = reader.readInt16();
  const errorMessage = reader.readNullableString();
  reader.readTaggedFields();
  return responseOrThrow(apiKey, apiVersion, errorCode, errorMessage, { errorCode, errorMessage });
}

/**
 * Adds a voter, using the only request version that Kafka 4.1 supports. The response arrives once a majority of voters
 * has the change.
 */
const addVoter = createAPI<
  [voter: RaftVoterId, endpoints: readonly VoterEndpoint[], timeoutMs: number],
  RaftVoterResponse
>(
  ADD_VOTER,
  0,
  ({ id, directory }: RaftVoterId, endpoints: readonly VoterEndpoint[], timeoutMs: number) =>
    Writer.create()
      .appendString(null)
      .appendInt32(timeoutMs)
      .appendInt32(id)
      .appendUUID(directory)
      .appendArray([...endpoints], (writer, { name, host, port }) => {
        writer.appendString(name).appendString(host).appendUnsignedInt16(port);
      })
      .appendTaggedFields(),
  readVoterResponse,
);

const removeVoter = createAPI<[voter: RaftVoterId], RaftVoterResponse>(
  REMOVE_VOTER,
  0,
  ({ id, directory }: RaftVoterId) =>
    Writer.create().appendString(null).appendInt32(id).appendUUID(directory).appendTaggedFields(),
  readVoterResponse,
);

export const CUSTOM_KAFKA_APIS = {
  ElectLeaders: electLeaders,
  DescribeCluster: describeCluster,
  AddRaftVoter: addVoter,
  RemoveRaftVoter: removeVoter,
  ...RAW_LOG_APIS,
  ...FETCH_BY_NAME_APIS,
  ...SHARE_AND_STREAMS_GROUP_APIS,
} as const;

function responseOrThrow<T>(key: number, version: number, code: number, message: string | null, response: T): T {
  if (code !== 0) throw new ResponseError(key, version, { "/": [code, message] }, response);
  return response;
}
