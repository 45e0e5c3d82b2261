/**
 * Change rules for broker memory. A deployment restarts the brokers before it updates their dynamic configs, so a new
 * heap size must also be large enough for the old log cleaner buffer.
 */
import { LOG_CLEANER_BUFFER } from "../../../kafka/sizing.ts";
import { cleanerBufferFindings } from "../../settings/rules/memory.ts";
import {
  ALWAYS_ERROR,
  CHANGE_RULE_DEFAULTS,
  type ChangeRule,
  formatNewAndAppliedValue,
  keepAppliedValueRemedy,
} from "./rule.ts";

const HEAP = "kafka.heap";

export const MEMORY_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "heap-lowered-too-soon",
    severity: ALWAYS_ERROR,
    summary:
      "The log cleaner's buffer must be lowered before the heap, because brokers restart with the new heap before the buffer is updated.",
    check: (previous, next) => {
      const { config, heap } = previous.kafka;
      const buffer = config[LOG_CLEANER_BUFFER.key];
      const fits = (kafka: Parameters<typeof cleanerBufferFindings>[0]["kafka"]) =>
        cleanerBufferFindings({ kafka }).length === 0;
      // If the old or the new settings already have a buffer that is too large for their own heap, the order of the
      // changes is not the problem. The rule `cleaner-buffer-over-heap` reports that case.
      if (buffer === undefined || !fits(previous.kafka) || !fits(next.kafka)) return [];
      if (fits({ config, heap: next.kafka.heap })) return [];
      return [
        {
          path: HEAP,
          found: formatNewAndAppliedValue(next.kafka.heap, heap),
          expected: `${heap} until ${LOG_CLEANER_BUFFER.key} is no longer ${buffer}`,
          remedy: `${keepAppliedValueRemedy(HEAP, heap)} now, and lower it in the next deployment`,
        },
      ];
    },
  },
];
