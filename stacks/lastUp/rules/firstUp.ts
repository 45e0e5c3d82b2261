/** What the first `up` of a stack settles for good: it is said while it can still be another. */

import type { Settings } from "../../../components/settings.ts";
import type { Problem } from "../../../components/shared/settings/problem.ts";
import { isDynamic } from "../../../kafka/quorum.ts";
import { hasVoters, isDedicated } from "./rule.ts";

/** @param isUp whether an `up` of the stack has come to its end */
export function settledByFirstUp(isUp: boolean, settings: Settings): Problem[] {
  if (isUp || !hasVoters(settings) || isDedicated(settings) || isDynamic(settings)) return [];
  const { replicas } = settings.kafka;
  return [
    {
      rule: "voters-changed",
      severity: "warning",
      path: "controllers.mode",
      found: `combined: ${replicas === 1 ? "one node is" : `${replicas} nodes are`} broker and controller`,
      expected: "as many brokers as the stack will ever need, since their number cannot change after the first up",
      remedy: "for one that is to grow set controllers.mode=dedicated and controllers.replicas=3 now; else go on",
    },
  ];
}
