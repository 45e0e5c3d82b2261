/**
 * Fetches a partition by topic name, which works from Kafka 2.7. The source cluster of a migration may be too old for
 * topic ids.
 */
import { createFetchApi, type FetchPartitionRequest } from "./fetch.ts";

const WAIT_MS = 100;

export interface FetchByTopicNameRequest extends FetchPartitionRequest {
  readonly topic: string;
}

const fetchNamedLog = createFetchApi<FetchByTopicNameRequest>(12, WAIT_MS, {
  append: (writer, { topic }) => writer.appendString(topic),
  skip: (reader) => reader.readString(),
});

export const FETCH_BY_NAME_APIS = { FetchNamedLog: fetchNamedLog } as const;
