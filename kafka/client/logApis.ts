/**
 * Reads and writes raw record batches. The library's own requests decode the records and lose some of their content.
 */
import { createAPI, type Reader, Writer } from "@platformatic/kafka";
import { createFetchApi, type FetchPartitionRequest } from "./fetch.ts";

const PRODUCE = 0;
const ACKS_ALL = -1;
const WAIT_MS = 500;
const TIMEOUT_MS = 30_000;

export interface FetchByTopicIdRequest extends FetchPartitionRequest {
  readonly topicId: string;
}

/**
 * Fetches the committed batches of one partition. It needs Kafka 3.1 or later. A recreated topic has a new id, so it
 * returns nothing.
 */
const fetchLog = createFetchApi<FetchByTopicIdRequest>(13, WAIT_MS, {
  append: (writer, { topicId }) => writer.appendUUID(topicId),
  skip: (reader) => reader.readUUID(),
});

export interface AppendBatchRequest {
  readonly topic: string;
  readonly partition: number;
  readonly batch: Buffer;
}
export interface AppendBatchResponse {
  readonly errorCode: number;
  readonly errorMessage: string | null;
}

/** Appends one batch unchanged. The response arrives once all in-sync replicas have the batch. */
const appendBatch = createAPI<[request: AppendBatchRequest], AppendBatchResponse>(
  PRODUCE,
  9,
  ({ topic, partition, batch }: AppendBatchRequest) =>
    Writer.create()
      .appendString(null)
      .appendInt16(ACKS_ALL)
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
      return topic.readArray((partition): AppendBatchResponse => {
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
    return topics[0]?.[0] ?? { errorCode: -1, errorMessage: "the response contains no partition" };
  },
);

export const RAW_LOG_APIS = { FetchLog: fetchLog, AppendBatch: appendBatch } as const;
