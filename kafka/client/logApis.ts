/** Reading and writing a log as it is: the library's own requests take records apart, and lose some of what they hold. */
import { createAPI, type Reader, Writer } from "@platformatic/kafka";
import { fetchApi, type PartitionRequest } from "./fetch.ts";

const PRODUCE = 0;
const ALL_IN_SYNC = -1;
const WAIT_MS = 500;
const TIMEOUT_MS = 30_000;

export interface LogRequest extends PartitionRequest {
  readonly topicId: string;
}

/** One partition's batches up to what is committed, from Kafka 3.1. A topic that was made anew has another id, and gives none. */
const fetchLog = fetchApi<LogRequest>(13, WAIT_MS, {
  append: (writer, { topicId }) => writer.appendUUID(topicId),
  skip: (reader) => reader.readUUID(),
});

export interface AppendRequest {
  readonly topic: string;
  readonly partition: number;
  readonly batch: Buffer;
}
export interface AppendAnswer {
  readonly errorCode: number;
  readonly errorMessage: string | null;
}

/** Appends one batch as it is; answered when all replicas that are in sync have it. */
const appendBatch = createAPI<[request: AppendRequest], AppendAnswer>(
  PRODUCE,
  9,
  ({ topic, partition, batch }: AppendRequest) =>
    Writer.create()
      .appendString(null)
      .appendInt16(ALL_IN_SYNC)
      .appendInt32(TIMEOUT_MS)
      .appendArray([topic], (topics, name) => {
        topics.appendString(name).appendArray([partition], (partitions, index) => {
          partitions.appendInt32(index).appendBytes(batch);
        });
      })
      .appendTaggedFields(),
  (_correlation, _key, _version, reader: Reader) => {
    const topics = reader.readArray((topic) => {
      topic.readString();
      return topic.readArray((partition): AppendAnswer => {
        partition.readInt32();
        const errorCode = partition.readInt16();
        partition.readInt64();
        partition.readInt64();
        partition.readInt64();
        const reasons = partition.readArray((record) => {
          record.readInt32();
          return record.readNullableString();
        });
        return { errorCode, errorMessage: partition.readNullableString() ?? reasons[0] ?? null };
      });
    });
    return topics[0]?.[0] ?? { errorCode: -1, errorMessage: "the answer names no partition" };
  },
);

export const LOG_APIS = { FetchLog: fetchLog, AppendBatch: appendBatch } as const;
