/**
 * Change rules for broker memory. A deployment restarts the brokers before it updates their dynamic configs, so a new
 * heap size must also be large enough for the old log cleaner buffer.
 */
import type { Settings } from "../../../components/settings.ts";
import type { RuleFinding } from "../../../components/shared/settings/problem.ts";
import { type BrokerPool, listBrokerPools } from "../../../kafka/brokers/pools.ts";
import { LOG_CLEANER_BUFFER } from "../../../kafka/sizing.ts";
import { cleanerBufferFindings } from "../../settings/rules/memory.ts";
import type { AppliedSettings } from "../appliedSettings.ts";
import { poolSpecifies } from "./poolPairs.ts";
import {
  ALWAYS_ERROR,
  CHANGE_RULE_DEFAULTS,
  type ChangeRule,
  formatNewAndAppliedValue,
  keepAppliedValueRemedy,
} from "./rule.ts";

const bufferFits = ({ kafka: { config } }: AppliedSettings, { heap }: BrokerPool): boolean =>
  cleanerBufferFindings({ kafka: { config, heap } }).length === 0;

function heapFindings(previous: AppliedSettings, next: Settings): RuleFinding[] {
  const buffer = previous.kafka.config[LOG_CLEANER_BUFFER.key];
  if (buffer === undefined) return [];
  const until = `until ${LOG_CLEANER_BUFFER.key} is no longer ${buffer}`;
  const running = listBrokerPools(previous).filter(({ replicas }) => replicas > 0);
  // If the old or the new settings already have a buffer that is too large for their own heap, the order of the changes
  // is not the problem. The rule `cleaner-buffer-over-heap` reports that case.
  const tooSmall = listBrokerPools(next).filter(
    (pool) => pool.replicas > 0 && bufferFits(next, pool) && !bufferFits(previous, pool),
  );
  const findings = tooSmall.flatMap((after): RuleFinding[] => {
    const before = running.find(({ name }) => name === after.name);
    if (before === undefined) {
      const path = `${after.path}.replicas`;
      const found = `${after.replicas}, with a heap of ${after.heap}`;
      return [
        { path, found, expected: `0 ${until}`, remedy: `set ${path}=0 now, and raise it in the next deployment` },
      ];
    }
    if (!bufferFits(previous, before)) return [];
    const hasOwnHeap = (settings: AppliedSettings): boolean =>
      poolSpecifies(settings, after, "heap") || poolSpecifies(settings, after, "resources", "requests", "memory");
    const path = `${hasOwnHeap(previous) || hasOwnHeap(next) ? after.path : "kafka"}.heap`;
    return [
      {
        path,
        found: formatNewAndAppliedValue(after.heap, before.heap),
        expected: `${before.heap} ${until}`,
        remedy: `${keepAppliedValueRemedy(path, before.heap)} now, and lower it in the next deployment`,
      },
    ];
  });
  return [...new Map(findings.map((finding) => [finding.path, finding])).values()];
}

export const MEMORY_CHANGE_RULES: readonly ChangeRule[] = [
  {
    ...CHANGE_RULE_DEFAULTS,
    id: "heap-lowered-too-soon",
    severity: ALWAYS_ERROR,
    summary:
      "If the log cleaner's buffer would not fit into a smaller heap, you must lower the buffer in an earlier deployment. Otherwise brokers restart with the new heap and the old buffer size.",
    check: heapFindings,
  },
];
