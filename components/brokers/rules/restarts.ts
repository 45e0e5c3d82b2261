/** Rules for restarting several brokers at once. */

import { ALWAYS_WARNING, type SettingsRule } from "../../rule.ts";

const PATH = "kafka.maxConcurrentRestarts";

export const RESTART_RULES: readonly SettingsRule[] = [
  {
    id: "concurrent-restarts-ineffective",
    severity: ALWAYS_WARNING,
    overridable: true,
    summary:
      "If you raise `kafka.maxConcurrentRestarts`, you should have rack awareness and dedicated controllers. Otherwise nearly every broker still restarts alone.",
    check: ({ kafka: { maxConcurrentRestarts }, rackAwareness, coordination, controllers }) => {
      if (maxConcurrentRestarts === 1) return [];
      const problem = (found: string, because: string) => [
        {
          path: PATH,
          found: `${maxConcurrentRestarts} with ${found}`,
          expected: `1, because ${because}`,
          remedy: `set ${PATH}=1`,
        },
      ];
      if (coordination.mode === "kraft" && controllers.mode === "combined")
        return problem("controllers.mode=combined", "a broker that is also a controller always restarts alone");
      return rackAwareness.enabled
        ? []
        : problem("rackAwareness.enabled=false", "without zones, nearly all brokers share partitions with each other");
    },
  },
];
