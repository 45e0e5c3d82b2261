/** Requests that the client library does not have, in its own form. */
import { createAPI, type Reader, ResponseError, Writer } from "@platformatic/kafka";
import { NAMED_LOG_APIS } from "./fetchByName.ts";
import { GROUP_APIS } from "./groupApis.ts";
import { LOG_APIS } from "./logApis.ts";

const ELECT_LEADERS = 43;
const DESCRIBE_CLUSTER = 60;
/** Leaders go back to the first replica of each partition; never to one that is out of sync. */
const PREFERRED = 0;
const BROKERS = 1;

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
/** Every registered broker, those included that are down (KIP-1073). */
export interface DescribeClusterResponse {
  readonly errorCode: number;
  readonly errorMessage: string | null;
  readonly brokers: readonly { readonly brokerId: number; readonly isFenced: boolean }[];
}

/** Election of preferred leaders (KIP-460), from Kafka 2.4. */
const electLeaders = createAPI<[topics: readonly ElectLeadersTopic[], timeoutMs: number], ElectLeadersResponse>(
  ELECT_LEADERS,
  2,
  (topics: readonly ElectLeadersTopic[], timeoutMs: number) =>
    Writer.create()
      .appendInt8(PREFERRED)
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
    return answered(apiKey, apiVersion, errorCode, null, { errorCode, topics });
  },
);

/** Brokers with those that are fenced, from Kafka 4.0. */
const describeCluster = createAPI<[], DescribeClusterResponse>(
  DESCRIBE_CLUSTER,
  2,
  () => Writer.create().appendBoolean(false).appendInt8(BROKERS).appendBoolean(true).appendTaggedFields(),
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
    return answered(apiKey, apiVersion, errorCode, errorMessage, { errorCode, errorMessage, brokers });
  },
);

/** A replica of the metadata log that votes or may be made to (KIP-853). */
export interface Voter {
  readonly id: number;
  /** Id of the directory that has the log. */
  readonly directory: string;
}
/** Where a voter listens for others. */
export interface VoterEndpoint {
  readonly name: string;
  readonly host: string;
  readonly port: number;
}
export interface VoterResponse {
  readonly errorCode: number;
  readonly errorMessage: string | null;
}

const ADD_VOTER = 80;
const REMOVE_VOTER = 81;

function readVoterResponse(_correlation: number, apiKey: number, apiVersion: number, reader: Reader): VoterResponse {
  reader.readInt32();
  const errorCode = reader.readInt16();
  const errorMessage = reader.readNullableString();
  reader.readTaggedFields();
  return answered(apiKey, apiVersion, errorCode, errorMessage, { errorCode, errorMessage });
}

/** Kafka 4.1 knows this version alone; answered once most voters have it. */
const addVoter = createAPI<[voter: Voter, endpoints: readonly VoterEndpoint[], timeoutMs: number], VoterResponse>(
  ADD_VOTER,
  0,
  ({ id, directory }: Voter, endpoints: readonly VoterEndpoint[], timeoutMs: number) =>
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

const removeVoter = createAPI<[voter: Voter], VoterResponse>(
  REMOVE_VOTER,
  0,
  ({ id, directory }: Voter) =>
    Writer.create().appendString(null).appendInt32(id).appendUUID(directory).appendTaggedFields(),
  readVoterResponse,
);

export const OWN_APIS = {
  ElectLeaders: electLeaders,
  DescribeCluster: describeCluster,
  AddRaftVoter: addVoter,
  RemoveRaftVoter: removeVoter,
  ...LOG_APIS,
  ...NAMED_LOG_APIS,
  ...GROUP_APIS,
} as const;

function answered<T>(key: number, version: number, code: number, message: string | null, response: T): T {
  if (code !== 0) throw new ResponseError(key, version, { "/": [code, message] }, response);
  return response;
}
