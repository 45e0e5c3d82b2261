/** Formats the rebalance settings as command-line flags. */
import { type RebalanceSettings, reassignmentTimeoutMs } from "../../components/shared/jobs/rebalance.ts";

export const reassignmentCliArgs = (settings: RebalanceSettings): string[] => [
  "--throttle",
  settings.throttle,
  "--timeout",
  `${reassignmentTimeoutMs(settings)}ms`,
];
