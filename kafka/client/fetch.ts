/**
 * Implements a Fetch request that returns a partition's raw log. It supports versions that identify the topic by name
 * and by id.
 */
import { createAPI, type Reader, Writer } from "@platformatic/kafka";

const FETCH = 1;
const READ_COMMITTED = 1;
const [CONSUMER, SESSIONLESS, ANY_EPOCH, ANY_OFFSET] = [-1, -1, -1, -1n];
/** The error code THROTTLING_QUOTA_EXCEEDED, which is retriable. */
const THROTTLED = 89;

export interface FetchPartitionRequest {
  readonly partition: number;
  readonly offset: number;
  /** The maximum response size in bytes. A single larger batch is still returned. */
  readonly size: number;
}
export interface FetchLogResponse {
  readonly errorCode: number;
  /** The aborted transactions that may have records in the response. */
  readonly aborted: readonly { readonly producer: bigint; readonly first: number }[];
  /**
   * The offset after the last record that the broker knows to be committed. A new leader reports a lower offset at
   * first.
   */
  readonly stable?: number;
  /** The batches up to the first open transaction. The last batch may be truncated. */
  readonly bytes: Buffer;
}

/** Writes and skips the topic field, which is a name or an id depending on the request version. */
interface TopicCodec<R> {
  readonly append: (writer: Writer, request: R) => Writer;
  readonly skip: (reader: Reader) => unknown;
}

/**
 * Creates the Fetch API for one request version.
 * @param waitMs how long the broker waits for new records
 */
export const createFetchApi = <R extends FetchPartitionRequest>(
  version: number,
  waitMs: number,
  topic: TopicCodec<R>,
) =>
  createAPI<[request: R], FetchLogResponse>(
    FETCH,
    version,
    (request: R) =>
      Writer.create()
        .appendInt32(CONSUMER)
        .appendInt32(waitMs)
        .appendInt32(1)
        .appendInt32(request.size)
        .appendInt8(READ_COMMITTED)
        .appendInt32(0)
        .appendInt32(SESSIONLESS)
        .appendArray([request], (topics, { partition, offset, size }) => {
          topic.append(topics, request).appendArray([partition], (partitions, index) => {
            partitions
              .appendInt32(index)
              .appendInt32(ANY_EPOCH)
              .appendInt64(BigInt(offset))
              .appendInt32(ANY_EPOCH)
              .appendInt64(ANY_OFFSET)
              .appendInt32(size);
          });
        })
        .appendArray([], () => undefined)
        .appendString("")
        .appendTaggedFields(),
    (_correlation, _key, _version, reader: Reader) => {
      reader.readInt32();
      const errorCode = reader.readInt16();
      reader.readInt32();
      const topics = reader.readArray((topicReader) => {
        topic.skip(topicReader);
        return topicReader.readArray((partition): FetchLogResponse => {
          partition.readInt32();
          const partitionErrorCode = partition.readInt16();
          partition.readInt64();
          const stable = Number(partition.readInt64());
          partition.readInt64();
          const aborted = partition.readNullableArray((transaction) => ({
            producer: transaction.readInt64(),
            first: Number(transaction.readInt64()),
          }));
          partition.readInt32();
          return { errorCode: partitionErrorCode, stable, aborted: aborted ?? [], bytes: partition.readBytes() };
        });
      });
      // If a quota is exhausted, the broker omits the partition without an error. That must not be mistaken for the end
      // of the log.
      return topics[0]?.[0] ?? { errorCode: errorCode || THROTTLED, aborted: [], bytes: Buffer.alloc(0) };
    },
  );
