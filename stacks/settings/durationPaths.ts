/** Tells which settings the schema converts to milliseconds, so that they can be shown as durations again. */

const DURATION_PATHS = /(?:^|\.)(?:retention|terminationGrace|startupBudget|rebalance\.timeout)$|\["retention\.ms"\]$/;

export const isDurationPath = (path: string): boolean => DURATION_PATHS.test(path);
