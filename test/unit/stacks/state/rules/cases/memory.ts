/** Rejected changes to memory, each with the nearest change that passes. */
import type { SettingsInput } from "../../../../../../components/schema.ts";
import type { ChangeCases } from "./case.ts";

const brokers = (heap: string, buffer?: string): SettingsInput => ({
  kafka: { heap, config: buffer === undefined ? {} : { "log.cleaner.dedupe.buffer.size": buffer } },
});

export const MEMORY: ChangeCases = {
  "heap-lowered-too-soon": [
    {
      what: "a smaller heap together with the log cleaner's smaller buffer",
      from: brokers("6g", "2000000000"),
      bad: brokers("1g", "134217728"),
      good: brokers("6g", "134217728"),
      at: "kafka.heap",
      says: "kafka.heap=6g now",
    },
    {
      what: "a smaller heap together with the removal of the setting for the log cleaner's buffer",
      from: brokers("6g", "2000000000"),
      bad: brokers("1g"),
      good: brokers("4g"),
      at: "kafka.heap",
      says: "until log.cleaner.dedupe.buffer.size is no longer 2000000000",
    },
  ],
};
