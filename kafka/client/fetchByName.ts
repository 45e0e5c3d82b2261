/** Reading a partition by its topic's name, as brokers from 2.7 on take it: the cluster that is moved from may be older than topic ids. */
import { fetchApi, type PartitionRequest } from "./fetch.ts";

const WAIT_MS = 100;

export interface NamedLogRequest extends PartitionRequest {
  readonly topic: string;
}

const fetchNamedLog = fetchApi<NamedLogRequest>(12, WAIT_MS, {
  append: (writer, { topic }) => writer.appendString(topic),
  skip: (reader) => reader.readString(),
});

export const NAMED_LOG_APIS = { FetchNamedLog: fetchNamedLog } as const;
