/** Reading the log of a partition as it is: one request, whichever way its version names the topic. */
import { createAPI, type Reader, Writer } from "@platformatic/kafka";

const FETCH = 1;
const COMMITTED = 1;
const [CONSUMER, SESSIONLESS, ANY_EPOCH, ANY_OFFSET] = [-1, -1, -1, -1n];
/** THROTTLING_QUOTA_EXCEEDED, which passes. */
const THROTTLED = 89;

export interface PartitionRequest {
  readonly partition: number;
  readonly offset: number;
  /** Bytes; a batch that is larger comes all the same. */
  readonly size: number;
}
export interface LogAnswer {
  readonly errorCode: number;
  /** Transactions that were given up and have records in the answer, or may have. */
  readonly aborted: readonly { readonly producer: bigint; readonly first: number }[];
  /** The offset after the last that the broker knows as committed: one that has just come to lead says a lower one at first. */
  readonly stable?: number;
  /** Batches up to the first transaction that is open, the last one perhaps cut off. */
  readonly bytes: Buffer;
}

/** How a version names a topic. */
interface Naming<R> {
  readonly append: (writer: Writer, request: R) => Writer;
  readonly skip: (reader: Reader) => unknown;
}

/** @param waitMs how long a broker waits for something new */
export const fetchApi = <R extends PartitionRequest>(version: number, waitMs: number, topic: Naming<R>) =>
  createAPI<[request: R], LogAnswer>(
    FETCH,
    version,
    (request: R) =>
      Writer.create()
        .appendInt32(CONSUMER)
        .appendInt32(waitMs)
        .appendInt32(1)
        .appendInt32(request.size)
        .appendInt8(COMMITTED)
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
      const topics = reader.readArray((one) => {
        topic.skip(one);
        return one.readArray((partition): LogAnswer => {
          partition.readInt32();
          const own = partition.readInt16();
          partition.readInt64();
          const stable = Number(partition.readInt64());
          partition.readInt64();
          const aborted = partition.readNullableArray((given) => ({
            producer: given.readInt64(),
            first: Number(given.readInt64()),
          }));
          partition.readInt32();
          return { errorCode: own, stable, aborted: aborted ?? [], bytes: partition.readBytes() };
        });
      });
      // A broker leaves the partition out where a quota is used up, and calls that no error: it is not the end of the log.
      return topics[0]?.[0] ?? { errorCode: errorCode || THROTTLED, aborted: [], bytes: Buffer.alloc(0) };
    },
  );
